package upstream

import (
	"cmp"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// Delivery takes one request to the servers of a backend, and remembers those that have had it. So each further Send goes to
// another server, until all had it. Its zero value is ready for use.
type Delivery struct {
	// cluster and request are those of the last Send.
	cluster *Cluster
	request Request

	// tried are the servers that are skipped, and triedPrefill the prefill servers that have failed the request.
	tried, triedPrefill []*state
	// count is how often the request was sent, and last the address of the server that got it last.
	count int
	last  string
	// lastID is that of the server.
	lastID uint64
	// refusedRank is nil, or a port that has refused the request with a rank. The rest of this Send then names none.
	refusedRank *portState
	suspects    suspects
	// trial is zero unless the quarantine suspects the request.
	trial quarantine.Trial
	// prompted is the last lease whose server has got the prompt, or nil.
	prompted *lease
}

// Sent returns how often the request was sent, and the address of the server that got it last.
func (d *Delivery) Sent() (times int, last string) { return d.count, d.last }

// Send returns the response of the first server that answers, or the failure of the last one that package resend allows. c can
// be a later version of the Cluster of an earlier call. The caller closes the body of r.
func (d *Delivery) Send(c *Cluster, request Request, r *http.Request) (*http.Response, error) {
	d.cluster, d.request, d.refusedRank = c, request, nil
	if c.Model() && inference.AsksToAbort(r.URL.Path) {
		c.noteAbortCall()
	}
	content := body.Of(r)
	round := round{
		Delivery: d, sender: d.sender(), message: r, content: content,
		rules: resend.RulesFor(r.Method, c.Model(), request.Operation, content),
	}
	corrected := d.takeBackRefusal()
	switch {
	case request.Pinned != 0:
		d.skipAllButPinned()
	case round.sender.hasTriedAll():
		d.tried, d.triedPrefill = nil, nil
	}
	return round.run(cmp.Or(corrected, d.serverOfQueue()))
}

// sender returns the way in which the request is sent. A later version of the Cluster can have lost its prefill role.
func (d *Delivery) sender() sender {
	if d.request.Pair != nil && d.cluster.prefill != nil {
		return pairSender{d}
	}
	return plainSender{d}
}

// serverOfQueue returns the ID of the server that the queue has chosen, or 0. That is only the first one, and never a pair.
func (d *Delivery) serverOfQueue() uint64 {
	if d.count > 0 || d.cluster.prefill != nil {
		return 0
	}
	return d.request.Ticket.Server()
}

// takeBackRefusal returns the ID of the server that has refused only the form of a request which is now corrected, or 0. That
// server no longer counts as tried.
func (d *Delivery) takeBackRefusal() uint64 {
	call := d.request.Call
	if call == nil || !call.Corrected || len(d.tried) == 0 {
		return 0
	}
	call.Corrected = false
	d.tried = d.tried[:len(d.tried)-1]
	return d.lastID
}

// skipAllButPinned makes the servers at all other addresses count as tried.
func (d *Delivery) skipAllButPinned() {
	d.tried = nil
	for _, s := range d.cluster.servers {
		if s.state.port.id != d.request.Pinned {
			d.tried = append(d.tried, s.state)
		}
	}
}

// leaseNext leases a server, if possible the one with the ID first, and moves the request's slot there.
func (d *Delivery) leaseNext(s sender, first uint64) (*lease, error) {
	l, err := s.pick(first)
	if err != nil {
		return nil, err
	}
	d.request.Ticket.NoteCall(l.id)
	return l, nil
}
