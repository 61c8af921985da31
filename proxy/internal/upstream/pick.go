package upstream

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// pickRequest returns what package balancer needs to know. first is the ID of a server that goes before its equals, or 0.
func (d *Delivery) pickRequest(first uint64) balancer.Request {
	return balancer.Request{
		Affinity: &d.request.Affinity, Preferred: d.request.Preferred, First: first,
		Tried: d.tried, TriedPrefill: d.triedPrefill, AvoidsFailing: len(d.doubts) > 0, IsPart: d.standing().IsPart,
		SlotsAt: d.request.Ticket.Server(), Work: d.request.Ticket.Work(),
	}
}

// pick leases the best server that the request has not tried yet.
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

// pickPair returns the lease of a decode server, which has the lease of its prefill server.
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

// pickPartner leases a decode server of a pool, or returns nil. No limit applies, because nothing may wait between the two calls.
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

// isOverloaded reports whether the circuit breaker allows no further request. The caller holds the mutex.
func (c *Cluster) isOverloaded() bool {
	limit := c.settings.Balancing.MaxInflight
	return limit > 0 && c.load.Calls(c.countedAs()) >= limit
}

// noServerFor returns why no server was picked for a request.
func (c *Cluster) noServerFor(d *Delivery) error {
	if c.picker.LacksName(&d.request.Affinity) {
		return ErrNoServerForName
	}
	return ErrNoServer
}

// lease begins a call to the server with an index. The caller holds the mutex.
func (c *Cluster) lease(index int, d *Delivery, now time.Time) *assignment {
	l := &assignment{server: &c.servers[index], cluster: c, work: d.request.Ticket.Work()}
	// A call to prefill is work of its own, even if the queue has made a record for the request.
	if !l.work.BelongsTo(c.load) || c.countedAs() != demand.Main {
		l.ownWork = c.load.NewWork(d.request.Weight)
		l.work = &l.ownWork
	}
	l.work.BeginCall(l.Load)
	l.call.Begin(l.member(), health.Request{HasOwnID: d.request.HasOwnID, Sequences: d.request.Weight.Sequences, IsolationState: d.standing()}, now)
	return l
}

// beginPrompt notes that the server has to compute the request's prompt. The caller holds the mutex.
func (l *assignment) beginPrompt(d *Delivery, now time.Time) {
	if d.request.Prompt == nil {
		// One short prompt is not worth a notice. But the parts of a list come together, and can fill an engine.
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
