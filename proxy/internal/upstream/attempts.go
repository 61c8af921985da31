package upstream

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/internal/spans"
)

// Attempts returns a transport for one request that is sent several times: to another server each time, until all had it.
func (c *Cluster) Attempts() *Attempts { return &Attempts{cluster: c} }

// Attempts sends one request several times. All of its exported fields are optional.
type Attempts struct {
	// Operation is what the request asks of a model. It decides whether a second server may get the request.
	Operation *inference.Operation
	// Call lets the attempts follow the answer of an engine, and tells the caller how that has ended.
	Call *engine.Call
	// Span gets a child for each attempt.
	Span *spans.Request
	// Pair is the plan for a model with prefill and decode.
	Pair *pair.Request
	// Ticket is the request's slot in the queue. It moves along to each server that is tried, also after RoundTrip has returned
	// a stream that has not begun.
	Ticket *queue.Ticket
	// Decompress says that the caller reads or edits the answer, and so needs it plain even if it arrives compressed.
	Decompress bool

	// Pinned is the address of the only server that may get the request, whatever its health.
	Pinned string
	// Preferred are the addresses of the servers that get the request first. Those that the Cluster does not have are
	// ignored.
	Preferred []string
	// SessionServer is the hash of the address of a server that gets the request even before those, while it is healthy.
	SessionServer uint64
	// Key is the hash for consistent hashing. 0: none.
	Key uint64
	// Prompt is for prefix-aware picking. Without it, the server with the fewest open requests is chosen.
	Prompt *prefix.Prompt
	// Informational gets the responses with a status of 1xx while RoundTrip runs.
	Informational func(status int, header http.Header)

	cluster *Cluster
	tried   []*state
	count   int
	last    string
	// again is the ID of a server that gets the request before all others, or 0.
	again uint64
	// pair is nil unless the model has prefill and decode. triedPrefill are the prefill servers that have failed the request.
	pair         *pair.Request
	triedPrefill []*state
	suspects     suspects
}

// MoveTo sends the further attempts to a later version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c }

// Made returns the number of attempts so far, and the address of the server of the last one.
func (a *Attempts) Made() (count int, last string) { return a.count, a.last }

// RoundTrip implements http.RoundTripper. The caller closes the body of the request.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	c, content := a.cluster, body.Of(r)
	if call := a.Call; call != nil && call.Corrected && len(a.tried) > 0 {
		call.Corrected, a.tried, a.again = false, a.tried[:len(a.tried)-1], affinity.Hash(a.last)
	}
	if a.pair = nil; c.prefill != nil {
		a.pair = a.Pair
	}
	if a.Pinned != "" {
		a.pin(a.Pinned)
	} else if a.hasTriedAll() {
		a.tried, a.triedPrefill = nil, nil
	}
	if isFirst := a.count == 0 && a.again == 0; isFirst && c.prefill == nil {
		a.again = a.Ticket.Server()
	}
	d := delivery{attempts: a, cluster: c, request: r, content: content, call: a.Call, repeat: c.repetition(r, a.Operation, content)}
	return d.run()
}

func (a *Attempts) hasTriedAll() bool {
	if a.pair.NeedsPair() && len(a.tried)+len(a.triedPrefill) > 0 {
		found, _ := a.cluster.hasPair(a)
		return !found
	}
	return len(a.tried) >= len(a.cluster.servers)
}

// pin leaves a request only the server at an address, whatever its health: all others count as tried. As with a session,
// the balancer is not asked.
func (a *Attempts) pin(address string) {
	a.tried, a.SessionServer = nil, affinity.Hash(address)
	for _, s := range a.cluster.servers {
		if s.Address != address {
			a.tried = append(a.tried, s.state)
		}
	}
}

// try sends a request to the server of a lease, and judges the server. The lease ends with the response or the error.
func (a *Attempts) try(r *http.Request, content *body.Body, l *lease, harmless bool) (*http.Response, error) {
	c, call := a.cluster, a.Call
	span := a.Span.StartAttempt(r.Context(), call, l.Address)
	span.SetRole(c.role)
	r = span.Propagate(r)
	if call != nil {
		l.awaitsEngine, l.client = c.Model() && call.AwaitsEngine(), call.Client
		l.attempt, r = call.Begin(r, c.settings.Balancing.Timeouts, l)
	}
	reuse := http1.Safe
	if harmless {
		reuse = http1.Any
	}
	response, err := a.send(r, content, l.server, reuse)
	if harmless && errors.Is(err, http1.ErrStale) && content.Repeatable() {
		// Only once: the request may be what ended the server.
		c.metrics.resends.Inc()
		response, err = a.send(r, content, l.server, http1.None)
		if c.Model() && endingOfError(err) == unsent { // The engine has died with the request open.
			err = fmt.Errorf("%w, and then: %w", http1.ErrStale, err)
		}
	}
	if err == nil && (a.Decompress || a.pair.WantsPair() || c.Model() && call.ReadsEvents(response)) {
		engine.Decompress(response)
	}
	if l.attempt != nil {
		response, err = l.attempt.Follow(response, err, c.Model())
	}
	if span.Follow(response, err); err != nil {
		l.judge(r.Context(), content, err)
		l.release()
		return nil, fmt.Errorf("%s: %w", l.Address, err)
	}
	if c.Model() {
		response = l.noteRefusal(response)
	}
	watch(response, l, content)
	return response, nil
}
