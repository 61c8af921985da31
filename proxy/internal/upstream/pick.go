package upstream

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// pickRequest describes the request for package balancer. first is the ID of a server to prefer over equally healthy
// servers, or 0.
func (d *Delivery) pickRequest(first uint64) balancer.Request {
	return balancer.Request{
		Affinity: &d.request.Affinity, Preferred: d.request.Preferred, First: first,
		Tried: d.tried, TriedPrefill: d.triedPrefill, AvoidsFailing: len(d.unattributed) > 0, IsPart: d.isolationState().IsPart,
		SlotsAt: d.request.Ticket.Server(), Work: d.request.Ticket.Work(),
	}
}

// pick assigns the request to the best server that it has not tried yet.
func (c *Cluster) pick(d *Delivery, first uint64) (*assignment, error) {
	now, request := time.Now(), d.pickRequest(first)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isOverloaded() {
		return nil, ErrOverloaded
	}
	i := c.picker.Pick(&request, now)
	if i == balancer.None {
		return nil, c.noServerFor(d)
	}
	a := c.assign(i, d, now)
	a.spreads = d.request.Weight.Sequences > 1 && a.CanSpread(now)
	if a.spreads {
		a.call.Spread()
	}
	a.beginPrompt(d, now)
	return a, nil
}

// pickPair assigns the request to a prefill and a decode server. It returns the decode assignment, whose prefill field
// holds the other assignment.
func (c *Cluster) pickPair(d *Delivery, first uint64) (*assignment, error) {
	now, request := time.Now(), d.pickRequest(first)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isOverloaded() {
		return nil, ErrOverloaded
	}
	c.prefill.mu.Lock()
	defer c.prefill.mu.Unlock()
	prefill, decode := c.picker.PickPair(&request, d.request.Pair.NeedsPair(), now)
	if prefill == balancer.None {
		return nil, c.noServerFor(d)
	}
	ofPrefill := c.prefill.assign(prefill, d, now)
	ofPrefill.beginPrompt(d, now)
	d.request.Ticket.Work().HandPromptTo(ofPrefill.work)
	a := c.assign(decode, d, now)
	a.prompt.Occupy(a.target())
	a.prefill = ofPrefill
	return a, nil
}

// pickPartner assigns the request to a decode server in the given pool, or returns nil if none is left. It ignores the
// circuit breaker, because nothing may delay a request between its prefill and decode calls.
func (c *Cluster) pickPartner(d *Delivery, pool int, tried []*balancer.Record) *assignment {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	i := c.picker.PickInPool(&d.request.Affinity, pool, tried, now)
	if i == balancer.None {
		return nil
	}
	a := c.assign(i, d, now)
	a.prompt.Occupy(a.target())
	return a
}

// isOverloaded reports whether the circuit breaker's limit on open requests has been reached. The caller must hold the
// mutex.
func (c *Cluster) isOverloaded() bool {
	limit := c.settings.Balancing.MaxInflight
	return limit > 0 && c.load.Calls(c.countedAs()) >= limit
}

// noServerFor returns the error that explains why no server was picked for a request.
func (c *Cluster) noServerFor(d *Delivery) error {
	if c.picker.LacksName(&d.request.Affinity) {
		return ErrNoServerForName
	}
	return ErrNoServer
}

// assign begins a call to the server at the given index, and returns its assignment. The caller must hold the mutex.
func (c *Cluster) assign(index int, d *Delivery, now time.Time) *assignment {
	a := &assignment{server: &c.servers[index], cluster: c, work: d.request.Ticket.Work()}
	// A prefill call needs its own load record, even if the queue has already created one for the request.
	if !a.work.BelongsTo(c.load) || c.countedAs() != demand.Main {
		a.ownWork = c.load.NewWork(d.request.Weight)
		a.work = &a.ownWork
	}
	a.work.BeginCall(a.Load)
	a.call.Begin(a.healthConfig(), health.Request{HasOwnID: d.request.HasOwnID, Sequences: d.request.Weight.Sequences, IsolationState: d.isolationState()}, now)
	return a
}

// beginPrompt records that the server has to compute the request's prompt. The caller must hold the mutex.
func (a *assignment) beginPrompt(d *Delivery, now time.Time) {
	if d.request.Prompt == nil {
		// One short prompt is not worth announcing to other proxy Pods. But the prompts of a list arrive together, and
		// can fill an engine.
		if call := d.request.Call; d.request.Weight.Sequences > 1 || call != nil && call.Whole != nil {
			a.prompt.Occupy(a.target())
		}
		return
	}
	output := balancer.WithResponse
	switch call := d.request.Call; {
	case a.cluster.role == balancing.Prefill, call != nil && call.Streams:
		output = balancer.AfterPrompt
	case call != nil && call.Background:
		output = balancer.BeforePrompt
	}
	a.prompt.Begin(a.target(), d.request.Prompt, output, now)
	d.prompted = a
}
