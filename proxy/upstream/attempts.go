package upstream

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/internal/spans"
)

// maxDetours limits the further servers that get a request that one has refused, as all servers of an overloaded model may.
const maxDetours = 2

// Attempts returns a transport for one request that is sent several times: to another server each time, until all had it.
func (c *Cluster) Attempts() *Attempts { return &Attempts{cluster: c} }

// Attempts sends one request several times.
type Attempts struct {
	// Preferred are the addresses of the servers that get the request first. Those that the Cluster does not have are
	// ignored.
	Preferred []string
	// SessionServer is the hash of the address of a server that gets the request even before those, while it is healthy.
	SessionServer uint64
	// Key is the hash for consistent hashing. 0: none.
	Key uint64
	// Prompt is for prefix-aware picking. Without it, the server with the fewest open requests is chosen.
	Prompt *prefix.Prompt
	// Informational gets the responses with a status of 1xx while RoundTrip runs. Optional.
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
}

// MoveTo sends the further attempts to a later version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c }

// Made returns the number of attempts so far, and the address of the server of the last one.
func (a *Attempts) Made() (count int, last string) { return a.count, a.last }

// RoundTrip implements http.RoundTripper. The caller closes the body of the request.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	c, content := a.cluster, body.Of(r)
	if call := engine.Of(r.Context()); call != nil && call.Corrected && len(a.tried) > 0 {
		call.Corrected, a.tried, a.again = false, a.tried[:len(a.tried)-1], affinity.Hash(a.last)
	}
	if a.pair = nil; c.prefill != nil {
		a.pair = pair.Of(r.Context())
	}
	if address := affinity.Pinned(r.Context()); address != "" {
		a.pin(address)
	} else if a.hasTriedAll() {
		a.tried, a.triedPrefill = nil, nil
	}
	ticket := queue.Of(r.Context())
	if isFirst := a.count == 0 && a.again == 0; isFirst && c.prefill == nil {
		a.again = ticket.Server()
	}
	repeat := c.repetition(r, content)
	var failure error
	for detours := 0; ; {
		l, err := c.pick(a)
		if err != nil {
			if a.pair.NeedsPair() && len(c.servers) > 0 && !errors.Is(err, ErrOverloaded) {
				a.pair.NoPair()
			}
			return nil, cmp.Or(failure, err)
		}
		ticket.MoveTo(l.id)
		var response *http.Response
		if a.again = 0; l.prefill != nil {
			response, l, err = a.tryPair(r, l)
		} else {
			a.pair.NoPair()
			a.tried = append(a.tried, l.state)
			response, err = a.tryInRole(r, content, l, repeat.harmless)
		}
		switch _, unsent := errors.AsType[*connectError](err); {
		case r.Context().Err() != nil, !unsent && !repeat.elsewhere(l, response, err), !content.Repeatable():
			return response, err
		case unsent:
			failure = errors.Join(ErrNoServer, err)
		case detours > 0 && (l.foundDeadEngine(response) || l.brokePair(err)): // The request may be what ends the engines.
			return response, err
		case detours == maxDetours, !c.hasAlternative(a):
			return response, err
		default:
			if detours++; err == nil {
				_ = response.Body.Close() // Nobody reads it.
			}
		}
	}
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
	c, call := a.cluster, engine.Of(r.Context())
	span := spans.StartAttempt(r.Context(), l.Address)
	span.SetRole(c.role)
	r = span.Propagate(r)
	var attempt *engine.Attempt
	if call != nil {
		l.awaitsEngine = c.Model() && call.AwaitsEngine()
		attempt, r = call.Begin(r, c.settings.Balancing.Timeouts, l)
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
	}
	if attempt != nil {
		response, err = attempt.Follow(response, err, c.Model())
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

// repetition says when a request may be sent again.
type repetition struct {
	// harmless requests may be repeated although a server may have handled them.
	harmless bool
	// model says that its servers are engines, and known that it is one of their operations.
	model, known bool
}

func (c *Cluster) repetition(r *http.Request, content *body.Body) repetition {
	var repeat repetition
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodTrace, http.MethodPut, http.MethodDelete:
		repeat.harmless = true
	}
	if repeat.model = c.Model(); repeat.model {
		operation := inference.Of(r.Method, r.URL.EscapedPath())
		repeat.harmless, repeat.known = repeat.harmless || operation.Repeatable, operation.Known()
	}
	if (repeat.harmless || repeat.known) && content != nil && !content.Keep() {
		return repetition{}
	}
	return repeat
}

// elsewhere reports whether another server should get a request after this result.
func (r repetition) elsewhere(l *lease, response *http.Response, err error) bool {
	if _, noToken := errors.AsType[*engine.TimeoutError](err); noToken || l.full || l.foundDeadEngine(response) {
		return r.known || r.harmless // The client has nothing of this answer.
	}
	// A restarted engine answers 503 while it loads, and the endpoints show the restart only later.
	loads := err == nil && response.StatusCode == http.StatusServiceUnavailable
	harmless := r.harmless || l.cluster.role == balancing.Prefill
	return r.model && harmless && (loads || l.brokePair(err))
}
