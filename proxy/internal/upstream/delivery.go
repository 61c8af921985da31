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

// Delivery sends one request to the servers of a backend, and remembers which servers it has tried. Each further call
// to Send therefore goes to a different server, until all have been tried. Its zero value is ready for use.
type Delivery struct {
	// cluster and request are the arguments of the last Send.
	cluster *Cluster
	request Request

	// tried are the servers to skip in the next pick. triedPrefill are the prefill servers that have failed the
	// request.
	tried, triedPrefill []*balancer.Record
	// count is how many times the request was sent. last is the address of the server that received it most recently.
	count int
	last  string
	// lastID is the ID of the server that received the request most recently.
	lastID uint64
	// refusedRank is a port that has rejected the request when it named a data-parallel rank, or nil. Once it is set,
	// the remaining attempts of this Send name no rank.
	refusedRank *port
	// unattributed are the failures that could be the fault of either the server or the request. The result from
	// another server decides which.
	unattributed health.UnattributedFailures
	// prompted is the most recent assignment whose server had to compute the prompt, or nil.
	prompted *assignment
}

// Sent returns how many times the request was sent, and the address of the server that received it most recently.
func (d *Delivery) Sent() (times int, last string) { return d.count, d.last }

// Send tries servers until one serves the request, and returns its response. If package resend allows no further
// attempt, Send returns the last failure. c can be a newer version of the Cluster than in an earlier call. The caller
// must close the body of r.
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
	corrected := d.serverForCorrection()
	switch {
	case request.Pinned != 0:
		d.skipAllButPinned()
	case round.sender.hasTriedAll():
		d.tried, d.triedPrefill = nil, nil
	}
	return round.run(cmp.Or(corrected, d.serverOfQueue()))
}

// sender returns the sender for the request: to prefill-decode pairs, or to single servers. It checks the current
// Cluster, because a newer version may no longer have a prefill role.
func (d *Delivery) sender() sender {
	if d.request.Pair != nil && d.cluster.prefill != nil {
		return pairSender{d}
	}
	return plainSender{d}
}

// serverOfQueue returns the ID of the server that the queue has chosen, or 0. The queue's choice applies only to the
// first attempt, and not to prefill-decode pairs.
func (d *Delivery) serverOfQueue() uint64 {
	if d.count > 0 || d.cluster.prefill != nil {
		return 0
	}
	return d.request.Ticket.Server()
}

// serverForCorrection returns the ID of the last server that was tried, if that server rejected only the form of the
// request and the request has since been corrected. That server then no longer counts as tried. In all other cases the
// result is 0.
func (d *Delivery) serverForCorrection() uint64 {
	call := d.request.Call
	if call == nil || !call.Corrected || len(d.tried) == 0 {
		return 0
	}
	call.Corrected = false
	d.tried = d.tried[:len(d.tried)-1]
	return d.lastID
}

// skipAllButPinned marks every server as tried, except those at the address to which the request is pinned.
func (d *Delivery) skipAllButPinned() {
	d.tried = nil
	for _, s := range d.cluster.servers {
		if s.AddressHash() != d.request.Pinned {
			d.tried = append(d.tried, s.Record)
		}
	}
}

// skip marks additional servers and prefill servers as tried, until restore is called.
func (d *Delivery) skip(servers, prefill []*balancer.Record) (restore func()) {
	tried, triedPrefill := d.tried, d.triedPrefill
	d.tried, d.triedPrefill = slices.Concat(tried, servers), slices.Concat(triedPrefill, prefill)
	return func() { d.tried, d.triedPrefill = tried, triedPrefill }
}

// assignNext assigns a server to the request, and moves the request's queue slot to that server. The argument named
// first is the ID of the preferred server.
func (d *Delivery) assignNext(s sender, first uint64) (*assignment, error) {
	a, err := s.pick(first)
	if err != nil {
		return nil, err
	}
	d.request.Ticket.NoteCall(a.ID)
	if d.request.Chosen != nil {
		d.request.Chosen(a.Address)
	}
	return a, nil
}

// Avoids reports whether the request must avoid the server with the given address hash, because that server does not
// know the requested model name.
func (d *Delivery) Avoids(address uint64) bool {
	return d.cluster != nil && d.cluster.picker.NameAvoids(&d.request.Affinity, address)
}

// NoteStoredResponse tells the balancer that the server of the last Send stores its response under the given id.
func (d *Delivery) NoteStoredResponse(id string) {
	if d.cluster != nil {
		d.cluster.picker.NoteStoredResponse(d.lastID, id)
	}
}

// CachedShare returns the fraction of the prompt, from 0 to 1, that the server of the last Send was expected to report
// as cached.
func (d *Delivery) CachedShare() float64 {
	a := d.prompted
	if a == nil || d.request.Call == nil {
		return 0
	}
	return a.prompt.CachedShare(a.target(), d.request.Call.Name)
}

// NoteUsage passes the token usage of the last Send's complete response to the balancer, which learns from it what the
// server had cached.
func (d *Delivery) NoteUsage(u prefix.Usage) {
	a := d.prompted
	// The token counts for several sequences, or for a continuation of a stored response, do not match the Prompt.
	if a == nil || d.request.Weight.Sequences > 1 || d.request.Pinned != 0 {
		return
	}
	if a.cluster.role == balancing.Prefill {
		u.Output, u.Cached = 0, 0 // The decode server generated the response, and may count the whole prompt as cached.
	}
	a.prompt.Learn(a.target(), u)
}
