package swapping

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// A large model would starve if it had to wait until all of its victims are idle at the same moment. So it reserves them one by
// one. For example, a and b each have one GPU, and large needs both:
//
//	 0 s  A request arrives for large.
//	10 s  a becomes idle. It is not paused, because b might never become idle.
//	16 s  a serves a request.
//	18 s  b becomes idle and is paused, because a was recently idle.
//	24 s  A request for b is buffered.
//	26 s  a becomes idle. Both are swapped out, and b joins the queue behind large.
//
// A paused model keeps its Pods. No other Pod can take its GPUs early, and it resumes without a cold start if the reservation is
// given up.

const (
	// idleMemory is how long a model still counts as recently idle after it was last seen idle.
	idleMemory = 10 * time.Minute
	// headStart protects a waiting model's victim that is idle but not paused. Models further back in the queue must
	// leave that victim alone for this long, in case the waiting model's other victims become idle too.
	headStart = 20 * time.Second
	// pauseAllowance is how much longer than the yielding models' yieldSeconds a pause may delay requests. Those models
	// need their yieldSeconds just to become idle.
	pauseAllowance = time.Minute
	// minHoldToPause is the lowest holdSeconds with which a model can be paused. It leaves time to resume the model
	// before its buffered requests time out.
	minHoldToPause = 10 * time.Second
	// minHoldToOvertake is a lower bound for the holdSeconds of a model that waits behind another model's reservation.
	// A shorter holdSeconds counts as this value, so that the waiting model cannot end every reservation within
	// seconds.
	minHoldToOvertake = time.Minute
	// reservationBackoff applies to a victim that stayed busy throughout a reservation. For this long, that victim
	// cannot cause another reservation.
	reservationBackoff = 2 * time.Minute
)

// reserve keeps other queued models from taking the victims of the waiting model m (the models that are to yield their
// GPUs to it) while some of those victims are not available yet. If mayPause is true, it also pauses the victims that
// are already idle.
func (p *pass) reserve(m *modelState, victims []*modelState, mayPause bool) {
	isReserved := func(v *modelState) bool { return v.reservedFor != nil }
	if mayPause && !slices.ContainsFunc(victims, isReserved) {
		m.reserved = victims
	}
	// A victim that is loading to serve its own requests becomes idle eventually. However, that can take too long to
	// keep the other victims paused in the meantime. The proxy Pods can report it as busy before the manager reports
	// that it serves, and the reservation must not lapse in between.
	isLoading := func(v *modelState) bool {
		return (v.Use == demand.Wanted || v.Use == demand.Busy) && !v.Serves && !v.hasFailed()
	}
	// If another victim is never idle, m cannot start even after the load, so reserving the idle GPUs would waste them.
	isNeverIdle := func(v *modelState) bool {
		return v.Serves && v.hasRequests() && !v.isPausedFor(m) && !p.wasRecentlyIdle(v)
	}
	if i := slices.IndexFunc(victims, isLoading); i >= 0 && !slices.ContainsFunc(victims, isNeverIdle) {
		m.loadingVictim = victims[i]
	}
	for _, v := range victims {
		if isReserved(v) {
			continue
		}
		if m.reserved != nil && p.canPause(v, m) {
			p.pause(v, m)
		}
		if m.reserved != nil || m.loadingVictim != nil || p.isBefore(latest(m.next.Swap.WaitsSince, v.idleSince()).Add(headStart)) {
			v.reservedFor = m
		}
	}
}

// reserveForRetry continues the reservation of a model whose clients are between two attempts. With a short timeout,
// no request is waiting most of the time, so the model would otherwise miss its victims' idle periods or lose the victims
// to later models. Nothing is swapped out until a request is waiting again.
func (p *pass) reserveForRetry(m *modelState) {
	// Kueue's verdict and the excluded nodes are known only for a queued model, and the choice of victims depends on them.
	if m.kueue != nil || len(p.nodesToExclude(m)) > 0 {
		p.keepPauses(m)
		return
	}
	m.nodes = p.withoutPool(m.Pool).NodesFor(m.FirstReplica)
	p.swapOrExplain(m, p.competitorsOf(m))
}

// keepPauses continues the pauses that began for m, while its victims cannot be selected again.
func (p *pass) keepPauses(m *modelState) {
	paused := slices.DeleteFunc(slices.Clone(p.models), func(v *modelState) bool {
		wasPaused := v.Swap.Phase == swapstate.Asked && v.Swap.For.Equal(m.next.Swap.WaitsSince)
		return !wasPaused || v.reservedFor != nil || !v.isHolder() || !p.canPause(v, m)
	})
	if p.hasPausedTooLong(m, paused) {
		// The victims are unknown, so all models that could have been victims back off.
		couldBeVictim := func(v *modelState) bool { return v.Pool == m.Pool && p.wasRecentlyIdle(v) }
		p.giveUpReservation(m, slices.DeleteFunc(slices.Clone(p.models), func(v *modelState) bool { return !couldBeVictim(v) }))
		return
	}
	for _, v := range paused {
		v.reservedFor, m.reserved = m, paused
		p.pause(v, m)
	}
}

func (p *pass) canPause(v, waiting *modelState) bool {
	return v.Serves && v.BufferTimeout >= minHoldToPause && p.availabilityFor(waiting, v) == available
}

// maxDelay returns how long a reservation of the victims may delay requests that time out after bufferTimeout. It is at
// most half of that time, because the other half is needed for the swaps that follow.
func maxDelay(bufferTimeout time.Duration, victims []*modelState) time.Duration {
	var yield time.Duration
	for _, v := range victims {
		yield = max(yield, v.YieldAfter)
	}
	return min(bufferTimeout/2, yield+pauseAllowance)
}

// hasPausedTooLong reports whether a waiting model has delayed the requests of one of its victims for too long.
func (p *pass) hasPausedTooLong(m *modelState, victims []*modelState) bool {
	return slices.ContainsFunc(victims, func(v *modelState) bool {
		since := v.Swap.Pause.BufferedSince
		return v.isPausedFor(m) && !since.IsZero() && !p.isBefore(since.Add(maxDelay(v.BufferTimeout, victims)))
	})
}

// isReservedAgainst reports whether the waiting model m must not swap out the running model holder, because holder is
// reserved for a model that is ahead of m in the queue.
func (p *pass) isReservedAgainst(m, holder *modelState) bool {
	owner, since := holder.reservedFor, m.next.Swap.WaitsSince
	// Assume a minimum for holdSeconds. A model with a short holdSeconds typically has a fallback, and must not be able
	// to end every reservation within seconds.
	bufferTimeout := max(m.BufferTimeout, minHoldToOvertake)
	switch {
	case owner == nil:
		return false
	case owner.victims != nil:
		return true // The holder is being swapped out.
	case holder.next.Swap.Phase == swapstate.Asked:
		return p.isBefore(latest(since, holder.next.Swap.Began).Add(maxDelay(bufferTimeout, owner.reserved)))
	case owner.loadingVictim != nil:
		// The wait restarts when a model overtakes the owner, so that later models cannot overtake it one after another.
		return p.isBefore(latest(since, owner.loadingVictim.idleness.At).Add(bufferTimeout / 2))
	default:
		return p.isBefore(since.Add(min(headStart, m.BufferTimeout/2)))
	}
}

// takeOverReservations ends other models' reservations of the given victims, on behalf of a model that has waited long
// enough behind them.
func (p *pass) takeOverReservations(victims []*modelState) {
	for _, v := range victims {
		if owner := v.reservedFor; owner != nil {
			p.giveUpReservation(owner, owner.reserved)
		}
	}
}

// giveUpReservation resumes the models that a waiting model was going to swap out (its victims), and starts a backoff
// for the victims that did not become idle in time.
func (p *pass) giveUpReservation(m *modelState, victims []*modelState) {
	for _, v := range victims {
		if v.hasRequests() && !v.isPausedFor(m) {
			v.idleness = swapstate.Idleness{IgnoredUntil: p.now.Add(reservationBackoff)}
		}
		if v.reservedFor == m {
			v.reservedFor, v.next = nil, Decision{}
		}
	}
	m.reserved = nil
}

func (p *pass) wasRecentlyIdle(m *modelState) bool { return p.isBefore(m.idleness.At.Add(idleMemory)) }

// recordIdleness remembers which models are idle while another model waits for their GPUs. Other idle periods do not count,
// so a model that has been busy whenever another model waited does not cause a pause.
func (p *pass) recordIdleness(waitingModels []*modelState) {
	for _, waiting := range waitingModels {
		var isLimited *bool
		isInTheWay := func(m *modelState) bool {
			if overlap(m.footprint.Nodes(), waiting.nodes) || overlap(m.nodes, waiting.nodes) {
				return true
			}
			if isLimited == nil {
				isLimited = new(!p.expected(waiting, nil).WithinLimits(waiting.FirstReplica))
			}
			return *isLimited
		}
		for _, m := range p.models {
			at := m.idleAt(waiting)
			isNews := at.After(m.idleness.At) && !at.Before(m.idleness.IgnoredUntil) && p.now.Sub(at) < idleMemory
			if isNews && m.Pool == waiting.Pool && isInTheWay(m) {
				m.idleness = swapstate.Idleness{At: at}
			}
		}
	}
}

// idleAt returns when a model's GPUs became idle, or zero if they are in use. The time is constant during an idle period, so it
// is written only once.
func (m *modelState) idleAt(waiting *modelState) time.Time {
	switch {
	case m.isIdle():
		return m.idleSince()
	case m.next.Swap.Phase == swapstate.Activated && m.next.Swap.WaitsSince.After(waiting.next.Swap.WaitsSince):
		// This model has overtaken the waiting model by taking idle GPUs. That counts as idleness, because a stream of
		// small models could otherwise overtake the waiting model forever.
		return m.next.Swap.Began
	}
	return time.Time{}
}
