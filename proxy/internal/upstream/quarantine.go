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

// This file consults the quarantine, which isolates requests that may crash servers, before each attempt, and reports
// failures to it. Packages requestquarantine and health define the rules.

// admit assigns the next server to the request, unless the quarantine rejects the request. first is the ID of a server
// to prefer over equally healthy servers, or 0.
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

// admitIsolated assigns a server to a suspect (a request that may have crashed a server) or to one part of a list of
// prompts. It waits for a server that the quarantine allows, and takes any server if that wait times out.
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

// assignIsolated is like assignByVersion, but skips the servers from which the quarantine excludes the request. It
// returns errExcluded if the request has to wait.
func (d *round) leaseApart(first uint64) (*assignment, error) {
	d.cluster.placingTrial.Lock()
	defer d.cluster.placingTrial.Unlock()
	barred, barredPrefill := d.barredIn(d.cluster), d.barredIn(d.cluster.prefill)
	// A part of a list waits for the server where it has a slot. Moving it would overfill another server, although
	// nothing has failed.
	keepsSlot := d.count == 0 && d.standing().IsPart
	if keepsSlot && slices.ContainsFunc(barred, func(s *balancer.Record) bool { return s.ID == d.request.Ticket.Server() }) {
		return nil, errBarred
	}
	// If the quarantine allows only new servers, a second attempt waits for an old server, because the request gets no
	// more attempts after another failure.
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

// excludedServers returns the servers of c from which the quarantine currently excludes the request. It returns nil if
// c is nil.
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

// reportToQuarantine tells the quarantine about an attempt that failed before any output. If the request may have
// caused the failure, the report names the server, and also its partner if both servers of a pair received the request
// at once.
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

// reportAbandoned tells the quarantine about a canceled call, if that call is part of a list of prompts that has
// failed. call can be nil.
func reportAbandoned(call *responsewatch.Call, r result) {
	if call != nil && call.Quarantine.IsPartOfFailedList() {
		call.Quarantine.Abandoned(r.asFailures(requestquarantine.Failure{}, &call.Quarantine)...)
	}
}

// asFailures returns the quarantine's failure records for a result: f, filled in for the result's server, and another
// record for the partner server, if there is one.
func (r result) asFailures(f requestquarantine.Failure, tracked *requestquarantine.Request) []requestquarantine.Failure {
	failures := r.lease.call.AsFailure(f, tracked.IsolationState())
	if r.partner != nil {
		failures = append(failures, r.partner.call.AsFailure(requestquarantine.Failure{WasCut: f.WasCut}, tracked.IsolationState())...)
	}
	return failures
}
