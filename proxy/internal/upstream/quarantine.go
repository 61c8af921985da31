package upstream

import (
	"errors"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// This file asks the quarantine before each server gets a request, and tells it of failures. Package health has the rules.

// admit leases the next server of a request, unless the quarantine refuses the request. first is the ID of a server that goes
// before its equals, or 0.
func (d *round) admit(first uint64) (_ *lease, err error) {
	if d.runsEngine() {
		d.trial, err = d.request.Call.Quarantine.Check(d.message.Context())
	}
	switch {
	case err != nil:
		return nil, err
	case d.trial == quarantine.Trial{}:
		return d.leaseNext(d.sender, first)
	}
	return d.admitSuspect(first)
}

func (d *round) admitSuspect(first uint64) (l *lease, leaseErr error) {
	trial, isPlaced, err := health.AwaitTrial(d.message.Context(), &d.request.Call.Quarantine, d.trial, func(trial quarantine.Trial) bool {
		d.trial = trial
		l, leaseErr = d.leaseApart(first)
		return !errors.Is(leaseErr, errOtherSuspects)
	})
	d.trial = trial
	switch {
	case err != nil:
		return nil, err
	case isPlaced:
		return l, leaseErr
	}
	return d.leaseNext(d.sender, first)
}

var errOtherSuspects = errors.New("other suspects have the healthy servers")

// leaseApart is leaseNext without the servers on which the trial of the request cannot take place.
func (d *round) leaseApart(first uint64) (*lease, error) {
	d.cluster.placingTrial.Lock()
	defer d.cluster.placingTrial.Unlock()
	barred, barredPrefill := d.barredIn(d.cluster), d.barredIn(d.cluster.prefill)
	tried, triedPrefill := d.tried, d.triedPrefill
	defer func() { d.tried, d.triedPrefill = tried, triedPrefill }()
	d.tried, d.triedPrefill = slices.Concat(tried, barred), slices.Concat(triedPrefill, barredPrefill)
	if len(barred)+len(barredPrefill) > 0 && !d.sender.hasAlternative() {
		return nil, errOtherSuspects
	}
	return d.leaseNext(d.sender, first)
}

// barredIn returns the servers of a role on which the trial cannot take place. The Cluster can be nil.
func (d *round) barredIn(c *Cluster) (barred []*picking.Record) {
	if c == nil {
		return nil
	}
	for _, i := range c.health.BarredFor(d.trial, healthOf(c.servers)) {
		barred = append(barred, c.servers[i].Record)
	}
	return barred
}

// reportToQuarantine names the server that the request may have ended before any output, and the other server of its pair.
func (d *round) reportToQuarantine(r result, e resend.Ending, goesOn bool) {
	if !d.runsEngine() || !e.MayBeCausedByRequest() {
		return
	}
	wasCut := e == resend.Broken && !goesOn
	failures := r.lease.call.AsFailure(quarantine.Failure{SaysDead: e == resend.Dead, WasCut: wasCut})
	if r.partner != nil {
		failures = append(failures, r.partner.call.AsFailure(quarantine.Failure{WasCut: wasCut})...)
	}
	d.request.Call.Quarantine.Failed(failures...)
}
