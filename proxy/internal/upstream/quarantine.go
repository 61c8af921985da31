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
		return d.assignByVersion(first)
	}
	ctx, tracked := d.message.Context(), &d.request.Call.Quarantine
	if err := tracked.Check(ctx); err != nil {
		return nil, err
	}
	if tracked.IsolationState() == (requestquarantine.IsolationState{}) {
		d.beforePick()
		return d.assignByVersion(first)
	}
	return d.admitIsolated(first)
}

// admitIsolated assigns a server to a suspect (a request that may have crashed a server) or to one part of a list of
// prompts. It waits for a server that the quarantine allows, and takes any server if that wait times out.
func (d *round) admitIsolated(first uint64) (a *assignment, assignErr error) {
	isPlaced, err := health.AwaitIsolation(d.message.Context(), &d.request.Call.Quarantine, func() bool {
		d.beforePick()
		a, assignErr = d.assignIsolated(first)
		return !errors.Is(assignErr, errExcluded)
	})
	switch {
	case err != nil:
		return nil, err
	case isPlaced:
		return a, assignErr
	}
	return d.assignByVersion(first)
}

var errExcluded = errors.New("a quarantine trial excludes the request from its servers")

// assignIsolated is like assignByVersion, but skips the servers from which the quarantine excludes the request. It
// returns errExcluded if the request has to wait.
func (d *round) assignIsolated(first uint64) (*assignment, error) {
	d.cluster.isolationMu.Lock()
	defer d.cluster.isolationMu.Unlock()
	excluded, excludedPrefill := d.excludedServers(d.cluster), d.excludedServers(d.cluster.prefill)
	// One part of a split prompt list waits for the server where it has a slot. Moving the part would overfill another
	// server, although nothing has failed.
	keepsSlot := d.count == 0 && d.isolationState().IsPart
	if keepsSlot && slices.ContainsFunc(excluded, func(s *balancer.Record) bool { return s.ID == d.request.Ticket.Server() }) {
		return nil, errExcluded
	}
	// If the quarantine allows only servers of the rollout's new version, a second attempt waits for a server of the
	// old version, because the request gets no more attempts after another failure.
	restoreVersions := d.skipUnwantedVersions()
	defer restoreVersions()
	restore := d.skip(excluded, excludedPrefill)
	defer restore()
	if len(excluded)+len(excludedPrefill) > 0 && !d.sender.hasAlternative() {
		return nil, errExcluded
	}
	a, err := d.assignByVersion(first)
	for each := a; each != nil; each = each.prefill {
		d.request.Call.Quarantine.Reaches(each.Health.InQuarantine(), each != a)
	}
	return a, err
}

// excludedServers returns the servers of c from which the quarantine currently excludes the request. It returns nil if
// c is nil.
func (d *round) excludedServers(c *Cluster) (excluded []*balancer.Record) {
	if c == nil {
		return nil
	}
	for _, i := range c.health.BarredFor(&d.request.Call.Quarantine, healthOf(c.servers), c != d.cluster) {
		excluded = append(excluded, c.servers[i].Record)
	}
	return excluded
}

func (d *Delivery) isolationState() requestquarantine.IsolationState {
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
		tracked.NotTaken(r.assignment.Health.InQuarantine())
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

// asFailures returns the quarantine's failure records for a result. It completes the record f for the result's server,
// and adds a record for the partner server if there is one.
func (r result) asFailures(f requestquarantine.Failure, tracked *requestquarantine.Request) []requestquarantine.Failure {
	failures := r.assignment.call.AsFailure(f, tracked.IsolationState())
	if r.partner != nil {
		failures = append(failures, r.partner.call.AsFailure(requestquarantine.Failure{WasCut: f.WasCut}, tracked.IsolationState())...)
	}
	return failures
}
