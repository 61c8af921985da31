package upstream

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/naming"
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
	// Weight is what the request counts for at a server.
	load.Weight
	// Decompress says that the caller reads or edits the answer, and so needs it plain even if it arrives compressed.
	Decompress bool
	// KeepID says that an engine needs the X-Request-Id as it is. Otherwise each attempt at a model gets a unique one.
	KeepID bool

	// Name decides which servers get the request while they differ in their names.
	Name naming.Name
	// Pinned is the address of the only server that may get the request, whatever its health.
	Pinned string
	// Preferred are the addresses of the servers that get the request first. Those that the Cluster does not have are
	// ignored.
	Preferred []string
	// SessionServer is the hash of the address of a server that gets the request even before those, while it is healthy.
	SessionServer uint64
	// Key is the hash for consistent hashing. 0: none.
	Key uint64
	// Prompt is for prefix-aware picking. Without it, only the work of the servers counts.
	Prompt *prefix.Prompt
	// Informational gets the responses with a status of 1xx while RoundTrip runs.
	Informational func(status int, header http.Header)

	cluster *Cluster
	// tried are the servers that the next attempt skips, and triedPrefill the prefill servers that have failed the request.
	tried, triedPrefill []*state
	// count is how often the request was sent, and last the address of the server that got it last.
	count int
	last  string
	// again is the ID of a server that gets the request before all others, or 0.
	again    uint64
	suspects suspects
}

// MoveTo sends the further attempts to a later version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c }

// Made returns the number of attempts so far, and the address of the server of the last one.
func (a *Attempts) Made() (count int, last string) { return a.count, a.last }

// RoundTrip implements http.RoundTripper. The caller closes the body of the request.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	content := body.Of(r)
	d := delivery{
		attempts: a, sender: a.sender(), request: r, content: content, call: a.Call,
		repeat: a.cluster.repetition(r, a.Operation, content),
	}
	a.returnIfCorrected()
	switch {
	case a.Pinned != "":
		a.skipAllButPinned()
	case d.sender.hasTriedAll():
		a.tried, a.triedPrefill = nil, nil
	}
	a.startAtSlot()
	return d.run()
}

// sender returns the way in which the attempts are made. A later version of the Cluster can have lost its prefill role.
func (a *Attempts) sender() sender {
	if a.Pair != nil && a.cluster.prefill != nil {
		return pairSender{a}
	}
	return plainSender{a}
}

// returnIfCorrected sends a corrected request back to the server that has refused only its form.
func (a *Attempts) returnIfCorrected() {
	if a.Call == nil || !a.Call.Corrected || len(a.tried) == 0 {
		return
	}
	a.Call.Corrected = false
	a.tried = a.tried[:len(a.tried)-1]
	a.again = affinity.Hash(a.last)
}

// skipAllButPinned makes all other servers count as tried. As with a session, the balancer is not asked.
func (a *Attempts) skipAllButPinned() {
	a.tried, a.SessionServer = nil, affinity.Hash(a.Pinned)
	for _, s := range a.cluster.servers {
		if s.Address != a.Pinned {
			a.tried = append(a.tried, s.state)
		}
	}
}

// startAtSlot sends the first attempt to the server on which the queue has given the request a slot. The queue does not choose
// pairs.
func (a *Attempts) startAtSlot() {
	isFirst := a.count == 0 && a.again == 0
	if isFirst && a.cluster.prefill == nil {
		a.again = a.Ticket.Server()
	}
}

// leaseNext leases the server of the next attempt, and moves the request's slot there.
func (a *Attempts) leaseNext(s sender) (*lease, error) {
	l, err := s.pick()
	if err != nil {
		return nil, err
	}
	a.again = 0
	a.Ticket.NoteCall(l.id)
	return l, nil
}
