package upstream

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// Delivery takes one request to the servers of a backend, and remembers those that have had it. So each further Send goes to
// another server, until all had it. Its zero value is ready for use.
type Delivery struct {
	// cluster and request are the arguments of the last Send.
	cluster *Cluster
	request Request

	// tried are the servers that are skipped, and triedPrefill the prefill servers that have failed the request.
	tried, triedPrefill []*balancer.Record
	// count is how often the request was sent, and last the address of the server that got it last.
	count int
	last  string
	// lastID is the ID of that server.
	lastID uint64
	// refusedRank is nil, or a port that has refused the request with a rank. The rest of this Send then names no rank.
	refusedRank *port
	// doubts are the failures that another server has yet to explain.
	doubts health.UnattributedFailures
	// prompted is the last lease whose server has got the prompt, or nil.
	prompted *assignment
}

// Sent returns how often the request was sent, and the address of the server that got it last.
func (d *Delivery) Sent() (times int, last string) { return d.count, d.last }

// Send returns the response of the first server that answers, or the failure of the last server that package resend allows.
// c can be a later version of the Cluster of an earlier call. The caller closes the body of r.
func (d *Delivery) Send(c *Cluster, request Request, r *http.Request) (*http.Response, error) {
	d.cluster, d.request, d.refusedRank = c, request, nil
	if c.Model() && inference.AsksToAbort(r.URL.Path) {
		for role := c; role != nil; role = role.prefill {
			role.health.NoteAbortCall()
		}
	}
	content := body.Of(r)
	round := round{
		Delivery: d, sender: d.sender(), message: r, content: content,
		rules: resend.RulesFor(r.Method, c.Model(), request.Operation, content),
	}
	if c.settings.Balancing.Versions != nil { // During a rollout, successful requests count as evidence too.
		round.readEffects()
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

// serverOfQueue returns the ID of the server that the queue has chosen, or 0. The queue chooses only the first server, and no pair.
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
		if s.AddressHash() != d.request.Pinned {
			d.tried = append(d.tried, s.Record)
		}
	}
}

// skip makes further servers of both roles count as tried, until restore is called.
func (d *Delivery) skip(servers, prefill []*balancer.Record) (restore func()) {
	tried, triedPrefill := d.tried, d.triedPrefill
	d.tried, d.triedPrefill = slices.Concat(tried, servers), slices.Concat(triedPrefill, prefill)
	return func() { d.tried, d.triedPrefill = tried, triedPrefill }
}

// leaseNext leases a server, if possible the server with the ID first, and moves the request's slot there.
func (d *Delivery) leaseNext(s sender, first uint64) (*assignment, error) {
	l, err := s.pick(first)
	if err != nil {
		return nil, err
	}
	d.request.Ticket.NoteCall(l.ID)
	if d.request.Chosen != nil {
		d.request.Chosen(l.Address)
	}
	return l, nil
}

// Avoids reports whether the name of the request keeps it from the address with a hash.
func (d *Delivery) Avoids(address uint64) bool {
	return d.cluster != nil && d.cluster.picker.NameAvoids(&d.request.Affinity, address)
}

// NoteStoredResponse is for the id under which the server of the last Send stores its answer.
func (d *Delivery) NoteStoredResponse(id string) {
	if d.cluster != nil {
		d.cluster.picker.NoteStoredResponse(d.lastID, id)
	}
}

// CachedShare returns how much of its prompt the server of the last Send was expected to report as cached, from 0 to 1.
func (d *Delivery) CachedShare() float64 {
	l := d.prompted
	if l == nil || d.request.Call == nil {
		return 0
	}
	return l.prompt.CachedShare(l.target(), d.request.Call.Name)
}

// NoteUsage is for the tokens that the server of the last Send has reported for a whole answer. They show what its cache had.
func (d *Delivery) NoteUsage(u prefix.Usage) {
	l := d.prompted
	// The tokens of several sequences, or of a continued response, do not match the Prompt.
	if l == nil || d.request.Weight.Sequences > 1 || d.request.Pinned != 0 {
		return
	}
	if l.cluster.role == balancing.Prefill {
		u.Output, u.Cached = 0, 0 // Decode has made the answer, and can count the whole prompt as cached.
	}
	l.prompt.Learn(l.target(), u)
}
