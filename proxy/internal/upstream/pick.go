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
		Tried: d.tried, TriedPrefill: d.triedPrefill, AvoidsFailing: len(d.doubts) > 0, IsPart: d.standing().IsPart,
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
	l := c.lease(i, d, now)
	l.spreads = d.request.Weight.Sequences > 1 && l.CanSpread(now)
	if l.spreads {
		l.call.Spread()
	}
	l.beginPrompt(d, now)
	return l, nil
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
	ofPrefill := c.prefill.lease(prefill, d, now)
	ofPrefill.beginPrompt(d, now)
	d.request.Ticket.Work().HandPromptTo(ofPrefill.work)
	l := c.lease(decode, d, now)
	l.prompt.Occupy(l.target())
	l.prefill = ofPrefill
	return l, nil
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
	l := c.lease(i, d, now)
	l.prompt.Occupy(l.target())
	return l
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
func (c *Cluster) lease(index int, d *Delivery, now time.Time) *assignment {
	l := &assignment{server: &c.servers[index], cluster: c, work: d.request.Ticket.Work()}
	// A prefill call needs its own load record, even if the queue has already created one for the request.
	if !l.work.BelongsTo(c.load) || c.countedAs() != demand.Main {
		l.ownWork = c.load.NewWork(d.request.Weight)
		l.work = &l.ownWork
	}
	l.work.BeginCall(l.Load)
	l.call.Begin(l.member(), health.Request{HasOwnID: d.request.HasOwnID, Sequences: d.request.Weight.Sequences, IsolationState: d.standing()}, now)
	return l
}

// beginPrompt records that the server has to compute the request's prompt. The caller must hold the mutex.
func (l *assignment) beginPrompt(d *Delivery, now time.Time) {
	if d.request.Prompt == nil {
		// One short prompt is not worth announcing to other proxy Pods. But the prompts of a list arrive together, and
		// can fill an engine.
		if call := d.request.Call; d.request.Weight.Sequences > 1 || call != nil && call.Whole != nil {
			l.prompt.Occupy(l.target())
		}
		return
	}
	output := balancer.WithResponse
	switch call := d.request.Call; {
	case l.cluster.role == balancing.Prefill, call != nil && call.Streams:
		output = balancer.AfterPrompt
	case call != nil && call.Background:
		output = balancer.BeforePrompt
	}
	l.prompt.Begin(l.target(), d.request.Prompt, output, now)
	d.prompted = l
}
