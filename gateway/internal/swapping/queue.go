package swapping

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const (
	// schedulerTimeout is how long an Activated model (one whose Pods are waiting for the scheduler) keeps its claim on
	// capacity. During this time, it stays up even without requests.
	schedulerTimeout = time.Minute
	// rejectionTimeout replaces schedulerTimeout once the scheduler or a quota has rejected the model's Pods.
	rejectionTimeout = 15 * time.Second
	// retryGrace is how long a model keeps its position in the queue and its reservation after its last request has
	// ended. OpenAI's and Anthropic's SDKs wait for up to 8 seconds before they retry.
	retryGrace = 10 * time.Second
)

// needsCapacity reports whether a model belongs in the queue: it has no scheduled replica, and needs one.
func (p *pass) needsCapacity(m *modelState) bool {
	switch phase := m.next.Swap.Phase; {
	case p.cluster == nil, m.Replicas == 0, m.hasReplica():
		return false
	case phase == swapstate.Yielded && !m.HasScaledToZero:
		return false // Its requests stay buffered until the manager has scaled it to zero.
	case phase == swapstate.Next:
		return true // It loads even if its requests have ended, because its victims have already been swapped out.
	case phase == swapstate.Waiting:
		return m.isInDemand() || m.LacksReports
	case m.next.IsAtZero:
		return m.isInDemand()
	default:
		return m.LacksCapacity || phase == swapstate.Activated && !m.hasFailed()
	}
}

// enqueue adds a model to the queue for capacity. A model that already has a position in the queue keeps it.
func (p *pass) enqueue(m *modelState) {
	next := &m.next.Swap
	m.isQueued, m.next.IsDiverted, next.For, next.Pause = true, m.isDiverted(), time.Time{}, swapstate.Pause{}
	// A model that waits with gated Pods is treated as scaled to zero. At the end of the pass, submit decides whether it keeps the Pods.
	m.next.IsAtZero = m.next.IsAtZero || !next.Submitted.IsZero()
	switch {
	case !m.isInDemand() && !m.LacksReports:
		next.WaitsSince = time.Time{}
	case next.WaitsSince.IsZero() && m.isInDemand():
		next.WaitsSince = p.uniquePosition(cmp.Or(m.Since, p.now))
	}
	// Use the victims' state to find out whether they have been swapped out for this model. Their routes are written
	// first, and the leader may have changed before this model's route was written.
	for _, other := range p.models {
		stored := &other.Swap // Use the stored state, because enqueue clears For in the next state.
		if other.next.Swap.Phase == swapstate.Yielded && stored.For.Equal(next.WaitsSince) && stored.Began.After(next.Began) {
			next.OthersYieldedAt = stored.Began
		}
	}
}

// expectsRetry reports whether a client may be about to retry a request for the model. This is the case for retryGrace
// after the model has left the queue because its last request ended.
func (p *pass) expectsRetry(m *modelState) bool {
	next := &m.next.Swap
	return next.Phase == swapstate.Unneeded && !next.WaitsSince.IsZero() && p.isBefore(next.Began.Add(retryGrace))
}

// expirePosition clears a model's queue position if its clients have not retried within retryGrace.
func (p *pass) expirePosition(m *modelState) {
	if m.next.Swap.Phase == swapstate.Unneeded && !p.expectsRetry(m) {
		m.next.Swap.WaitsSince = time.Time{}
	}
}

// uniquePosition returns the earliest time, at or after the given one, that no model uses as its queue position.
// Positions must be unique, because a model that yields its GPUs identifies the waiting model by that time.
func (p *pass) uniquePosition(since time.Time) time.Time {
	for slices.ContainsFunc(p.models, func(m *modelState) bool { return m.next.Swap.WaitsSince.Equal(since) }) {
		since = since.Add(time.Nanosecond)
	}
	return since
}

// processQueue makes the decisions for the models in the queue, starting with the model that has waited longest.
func (p *pass) processQueue(queue []*modelState) {
	p.present = p.cluster.Without(func(pod *corev1.Pod) bool {
		m := p.owners[pod]
		// Treat the devices of a DRA ResourceClaim that has outlived its Pod as free. The scheduler waits for their
		// release anyway, and that release would not trigger another pass.
		return m != nil && m.isQueued && !m.IsAtZero || capacity.IsPlaceholder(pod) && p.willStop(pod)
	})
	p.candidates = slices.SortedStableFunc(slices.Values(p.models), byVictimPreference)
	p.readVerdicts()
	queue, stranded := p.excludeFailingNodes(p.removeAwaitingChecks(queue))
	queue = p.removeTooLarge(queue)
	// A model whose clients are between two attempts is processed in queue order too, but only to reserve its victims.
	for _, m := range p.models {
		if !m.isQueued && m.Replicas > 0 && p.expectsRetry(m) {
			queue = append(queue, m)
		}
	}
	slices.SortStableFunc(queue, func(a, b *modelState) int { return p.queuePosition(a).Compare(p.queuePosition(b)) })

	// A model keeps its claim on capacity even against a model that has waited longer, because the GPUs were not freed
	// for that other model.
	var others []*modelState
	for _, m := range queue {
		if m.isQueued && p.hadClaim(m) && p.willFit(m, nil, nil) {
			p.claim(m)
		} else {
			others = append(others, m)
		}
	}
	for i, m := range others {
		if !m.isQueued {
			p.reserveForRetry(m)
			continue
		}
		p.claimOrWait(m)
		if m.victims != nil && m.next.Swap.Phase != swapstate.Waiting {
			p.offerFreedCapacity(others[:i])
		}
	}
	p.swapIn()
	waiting := slices.DeleteFunc(others, func(m *modelState) bool {
		return m.isQueued && m.next.Swap.Phase != swapstate.Waiting || m.victims != nil
	})
	p.recordIdleness(append(waiting, stranded...))
}

// offerFreedCapacity lets the models further ahead in the queue claim the capacity that a swap has freed beyond what it
// needed. These models may not have been allowed to swap out the yielding model themselves, and the models behind them
// would otherwise get the rest of its GPUs. Models in a Kueue queue are skipped, because their Pods are deleted during
// the swap and Kueue has to decide on their admission again.
func (p *pass) offerFreedCapacity(ahead []*modelState) {
	for _, m := range ahead {
		hasNoVictims := m.next.Swap.Phase == swapstate.Waiting && m.victims == nil && m.reserved == nil
		if hasNoVictims && m.kueue == nil && !p.isOverdue(m) && p.willFit(m, p.competitorsOf(m), nil) {
			p.claim(m)
		}
	}
}

// removeTooLarge removes models from the queue if they are so large that no swap can help them. They get Pods anyway,
// so that the scheduler can explain the problem and a node autoscaler can add nodes.
func (p *pass) removeTooLarge(queue []*modelState) []*modelState {
	withoutPool := map[string]*capacity.Cluster{}
	for _, m := range queue {
		if withoutPool[m.Pool] == nil {
			withoutPool[m.Pool] = p.withoutPool(m.Pool)
		}
		m.nodes = withoutPool[m.Pool].NodesFor(m.FirstReplica)
		// Until Kueue has chosen a flavor, the eligible nodes are unknown, so the model does not count as too large. It gets Pods either
		// way.
		awaitsKueue := m.kueue != nil && m.kueue.verdict != kueuequota.Admitted && !m.kueue.lacksResourceQuota
		m.isTooLarge = !awaitsKueue && !withoutPool[m.Pool].HasRoom(m.FirstReplica)
		if m.isTooLarge {
			m.isQueued = false
			p.leaveToScheduler(m)
		}
	}
	return slices.DeleteFunc(queue, func(m *modelState) bool { return m.isTooLarge })
}

// queuePosition returns the time by which a model is sorted in the queue. A model goes last if it has no requests, or
// if it could not use the GPUs that it was given.
func (p *pass) queuePosition(m *modelState) time.Time {
	if m.next.Swap.WaitsSince.IsZero() || p.isOverdue(m) || p.isInBackoff(m) {
		return p.now.Add(time.Hour)
	}
	return m.next.Swap.WaitsSince
}

func (p *pass) hadClaim(m *modelState) bool {
	return m.Swap.Phase == swapstate.Next || m.Swap.Phase == swapstate.Activated && !p.isOverdue(m) || m.next.Swap.OthersYieldedAt.After(m.Swap.Began)
}

// isOverdue reports whether a model should have been scheduled by now. If it seems to fit, then the scheduler applies a
// constraint that the estimate does not know.
func (p *pass) isOverdue(m *modelState) bool {
	timeout := schedulerTimeout
	if m.LacksCapacity {
		timeout = rejectionTimeout
	}
	return m.Swap.Phase == swapstate.Activated && !p.isBefore(m.Swap.Began.Add(timeout))
}

// leaveToScheduler lets a model have Pods without claiming capacity for them, for as long as the model may be in
// demand.
func (p *pass) leaveToScheduler(m *modelState) {
	if m.isInDemand() || m.LacksReports {
		p.enter(m, swapstate.Activated)
		return
	}
	p.recordLostCapacity(m)
	p.enter(m, swapstate.Unneeded)
}

// claim sets capacity aside for a model's first replica, so that the models behind it in the queue cannot take that
// capacity.
func (p *pass) claim(m *modelState) {
	p.claimants = append(p.claimants, m)
	p.releaseStandbyFor(m)
	if m.next.IsAtZero {
		p.enter(m, swapstate.Next)
	} else {
		p.enter(m, swapstate.Activated)
	}
}
