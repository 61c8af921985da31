package swapping

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// swapOut pauses the victims of a waiting model. Once all of them have confirmed, it scales them to zero, and the waiting model
// claims their capacity.
func (p *pass) swapOut(m *modelState, victims []*modelState) (hasClaimed bool) {
	p.takeOverReservations(victims)
	m.victims = victims
	var lastPaused time.Time
	for _, v := range victims {
		v.reservedFor = m
		p.pause(v, m)
		lastPaused = latest(lastPaused, v.next.Swap.Began)
	}
	hasNotConfirmed := func(v *modelState) bool { return !v.next.Swap.Pause.IsConfirmed }
	// Which victims are needed depends on where the scheduler puts a model that has just been swapped in, so wait for
	// that.
	isBeingScheduled := func(other *modelState) bool {
		return other.next.Swap.Phase == swapstate.Activated && overlap(other.nodes, m.nodes) && !p.areInterchangeable(other, m)
	}
	if slices.ContainsFunc(victims, hasNotConfirmed) || slices.ContainsFunc(p.claimants, isBeingScheduled) ||
		p.awaitsWithheldPods(m, lastPaused) || p.awaitsWithdrawals(m) {
		return false
	}
	for _, v := range victims {
		p.enter(v, swapstate.Yielded)
		v.next.Swap.Pause = swapstate.Pause{}
	}
	m.next.Swap.OthersYieldedAt = p.now
	p.claim(m)
	return true
}

// pause tells the proxy Pods to buffer a victim's new requests, or continues an earlier pause.
func (p *pass) pause(v, waiting *modelState) {
	p.enter(v, swapstate.Asked)
	next := &v.next.Swap
	next.For, next.Pause = waiting.next.Swap.WaitsSince, swapstate.Pause{}
	switch {
	case v.Swap.Phase != swapstate.Asked:
	case v.isPausedFor(waiting):
		next.Pause = v.Swap.Pause
		// BufferedSince keeps its first value, because clients that give up and retry would otherwise extend the pause
		// indefinitely.
		if v.Use != demand.Released && next.Pause.BufferedSince.IsZero() {
			next.Pause.BufferedSince = cmp.Or(v.Since, p.now)
		}
	default:
		// A failed model needs no confirmation from the proxy Pods, because the manager reports that it does not serve.
		next.Pause.IsConfirmed = v.Use == demand.Released || v.hasFailed()
	}
}

// isPausedFor reports whether all proxy Pods have confirmed that they buffer a model's requests for a waiting model. Any request
// that they report afterwards has not reached a server.
func (m *modelState) isPausedFor(waiting *modelState) bool {
	stored := &m.Swap
	return stored.Pause.IsConfirmed && stored.Phase == swapstate.Asked && stored.For.Equal(waiting.next.Swap.WaitsSince) && m.Serves && m.Use != demand.Busy
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
