package upstream

import (
	"errors"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// This file asks the quarantine before each server gets a request, and tells it of failures. Package health has the rules.

// admit leases the next server of a request, unless the quarantine refuses the request. first is the ID of a server that goes
// before its equals, or 0.
func (d *round) admit(first uint64) (*assignment, error) {
	if !d.runsEngine() {
		d.beforePick()
		return d.leaseByVersion(first)
	}
	ctx, tracked := d.message.Context(), &d.request.Call.Quarantine
	if err := tracked.Check(ctx); err != nil {
		return nil, err
	}
	if tracked.IsolationState() == (requestquarantine.IsolationState{}) {
		d.beforePick()
		return d.leaseByVersion(first)
	}
	return d.admitForTrial(first)
}

// admitForTrial is for a suspect, and for a part of a list.
func (d *round) admitForTrial(first uint64) (l *assignment, leaseErr error) {
	isPlaced, err := health.AwaitIsolation(d.message.Context(), &d.request.Call.Quarantine, func() bool {
		d.beforePick()
		l, leaseErr = d.leaseApart(first)
		return !errors.Is(leaseErr, errBarred)
	})
	switch {
	case err != nil:
		return nil, err
	case isPlaced:
		return l, leaseErr
	}
	return d.leaseByVersion(first)
}

var errBarred = errors.New("a quarantine trial excludes the request from its servers")

// leaseApart is leaseByVersion without the servers from which a trial keeps the request.
func (d *round) leaseApart(first uint64) (*assignment, error) {
	d.cluster.placingTrial.Lock()
	defer d.cluster.placingTrial.Unlock()
	barred, barredPrefill := d.barredIn(d.cluster), d.barredIn(d.cluster.prefill)
	// A part that left its slot would overfill another server, although nothing has failed.
	keepsSlot := d.count == 0 && d.standing().IsPart
	if keepsSlot && slices.ContainsFunc(barred, func(s *balancer.Record) bool { return s.ID == d.request.Ticket.Server() }) {
		return nil, errBarred
	}
	// If the trial has only new servers, a second try waits for an old server. After a further failure, the request gets no more tries.
	restoreVersions := d.skipUnwantedVersions()
	defer restoreVersions()
	restore := d.skip(barred, barredPrefill)
	defer restore()
	if len(barred)+len(barredPrefill) > 0 && !d.sender.hasAlternative() {
		return nil, errBarred
	}
	l, err := d.leaseByVersion(first)
	for each := l; each != nil; each = each.prefill {
		d.request.Call.Quarantine.Reaches(each.Health.InQuarantine(), each != l)
	}
	return l, err
}

// barredIn returns the servers of a role from which a trial keeps the request. The Cluster can be nil.
func (d *round) barredIn(c *Cluster) (barred []*balancer.Record) {
	if c == nil {
		return nil
	}
	for _, i := range c.health.BarredFor(&d.request.Call.Quarantine, healthOf(c.servers), c != d.cluster) {
		barred = append(barred, c.servers[i].Record)
	}
	return barred
}

func (d *Delivery) standing() requestquarantine.IsolationState {
	if d.request.Call == nil {
		return requestquarantine.IsolationState{}
	}
	return d.request.Call.Quarantine.IsolationState()
}

// reportToQuarantine names the server that the request may have ended before any output, and the other server of its pair.
func (d *round) reportToQuarantine(r result, e resend.Ending) {
	if !d.runsEngine() {
		return
	}
	tracked := &d.request.Call.Quarantine
	if !e.MayBeCausedByRequest() {
		tracked.NotTaken(r.lease.Health.InQuarantine())
		return
	}
	tracked.Failed(r.asFailures(requestquarantine.Failure{ReportedCrash: e == resend.Dead, WasCut: e == resend.Broken}, tracked)...)
}

// reportAbandoned is for a call that nobody waits for any more. The Call can be nil.
func reportAbandoned(call *responsewatch.Call, r result) {
	if call != nil && call.Quarantine.IsPartOfFailedList() {
		call.Quarantine.Abandoned(r.asFailures(requestquarantine.Failure{}, &call.Quarantine)...)
	}
}

// asFailures completes f for the server of the result, and adds a Failure for its partner.
func (r result) asFailures(f requestquarantine.Failure, tracked *requestquarantine.Request) []requestquarantine.Failure {
	failures := r.lease.call.AsFailure(f, tracked.IsolationState())
	if r.partner != nil {
		failures = append(failures, r.partner.call.AsFailure(requestquarantine.Failure{WasCut: f.WasCut}, tracked.IsolationState())...)
	}
	return failures
}
