// Package swapping decides which of the models with yieldSeconds run on the GPUs that they share. Decide is a pure function of
// the stored swap states, the proxy Pods' reports, and the cluster. To learn why a model does not get its GPUs, read wait.go.
//
// A model that yields its GPUs is called a victim, as in scheduler preemption. It passes through two phases:
//
//	Asked    It is paused: its Pods still run, but the proxy Pods buffer its new requests and confirm that none is in flight.
//	Yielded  It scales to zero. All victims enter this phase together, so none stops for a swap that does not happen.
//
// A model that needs GPUs joins a queue (queue.go), and passes through three phases:
//
//	Waiting    Other models keep the GPUs. It has no Pods, so it cannot take GPUs that are freed for another model.
//	Next       It has claimed capacity that becomes free when the victims' Pods have stopped.
//	Activated  It has Pods, and waits for the scheduler.
//
// For example, a is busy and b is idle on two GPUs, and requests arrive for c and then for d. b is Asked, confirms, and scales
// to zero, and c is Next. A request for b arrives, so b joins the queue behind d. c is Activated when the Pod of b has stopped. d
// gets the GPU of a or c, whichever becomes idle first.
//
// A model that fails to start on a node gets another node (failingnodes.go), and standby replicas do not keep a waiting model from its GPUs
// (standby.go). Unlike other Waiting models, a model in a Kueue queue has gated Pods, so that Kueue reports how much quota it lacks
// (kueue.go).
package swapping

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// managerTimeout is how long the manager (the controller that creates and deletes the models' Pods) has to act on a
// decision.
const managerTimeout = 15 * time.Second

// Decision is the outcome of one model swapping pass for one model. The caller stores it in the model's HTTPRoute.
type Decision struct {
	Swap swapstate.State
	// IsAtZero tells the manager to scale the model to zero.
	IsAtZero bool
	// IsDiverted is true for a waiting model whose requests are served by other models in the meantime.
	IsDiverted bool
}

// Decide returns a Decision for each model. The decisions stay valid until the input changes or, if recheckAt is not
// zero, until recheckAt.
//
// The cluster can be nil if NeedsCluster is false for all models, or if the nodes cannot be read. In that case no model
// is swapped out, and requests scale their models up from zero.
func Decide(models []Model, cluster *Cluster, now time.Time) (_ []Decision, recheckAt time.Time) {
	p := newPass(models, cluster, now)
	for _, m := range p.models {
		p.cancelIgnoredSwapOut(m)
	}
	var queue []*modelState
	for _, m := range p.models {
		p.clearBackoff(m)
		p.expirePosition(m)
		if p.needsCapacity(m) {
			p.enqueue(m)
			queue = append(queue, m)
		} else {
			p.decideOutsideQueue(m)
		}
	}
	if cluster != nil {
		p.processQueue(queue)
		p.withhold()
		p.submit()
	}

	decisions := make([]Decision, len(models))
	for i, m := range p.models {
		p.recordFailedStartup(m)
		p.recordRetry(m)
		m.next.Swap.Failure, m.next.Swap.ExcludedNodes = m.failure, m.excluded
		m.next.Swap.Withholds, m.next.Swap.StandbyNeeded = m.withholds, m.standbyNeeded
		if !m.next.IsAtZero {
			m.next.Swap.Idleness = m.idleness
		}
		decisions[i] = m.next
	}
	return decisions, p.recheckAt
}

// cancelIgnoredSwapOut resumes a victim (a model that was told to yield its GPUs) if the manager has not scaled it to
// zero, for example because a rollout has just begun. The waiting model did not get any GPUs from it, so this does not
// count as a failed swap.
func (p *pass) cancelIgnoredSwapOut(m *modelState) {
	if p.cluster == nil || m.Swap.Phase != swapstate.Yielded || m.HasScaledToZero {
		return
	}
	if !m.CannotYield && p.isBefore(m.Swap.Began.Add(managerTimeout)) {
		return
	}
	m.next = Decision{}
	for _, other := range p.models {
		if other.Swap.OthersYieldedAt.Equal(m.Swap.Began) {
			other.next.Swap.OthersYieldedAt = time.Time{}
		}
	}
}

// decideOutsideQueue makes the swapping decision for a model that does not need capacity. If the model is paused, it is
// resumed. A model therefore stays paused only if a waiting model pauses it again later in the same pass.
func (p *pass) decideOutsideQueue(m *modelState) {
	waitsWithPods := !m.next.Swap.Submitted.IsZero() && p.cluster != nil && !m.hasReplica()
	switch phase := m.next.Swap.Phase; {
	case phase == swapstate.Yielded && (p.cluster != nil || !m.isInDemand()):
	case !m.next.IsAtZero && !waitsWithPods:
		m.next = Decision{IsAtZero: m.IsPastIdleSeconds}
	case m.isInDemand():
		m.next = Decision{}
	case phase == swapstate.Waiting || phase == swapstate.Next:
		m.next = Decision{}
		p.enter(m, swapstate.Unneeded)
		// Keep the cause after the requests have ended, because users investigate only after a client has reported an
		// error. Keep the position in the queue too, in case the client retries.
		m.next.Swap.Cause = m.Swap.Cause
		m.next.Swap.WaitsSince = m.Swap.WaitsSince
	}
}
