package swapping

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// This file decides which waiting models have Pods in a Kueue queue. Normally all of them do, so that Kueue can admit them whenever quota
// becomes free. However, Kueue does not know which model a swap has freed quota for. During a swap, the other waiting models therefore
// withdraw: they scale to zero, and submit new Pods afterward.

// removeAwaitingChecks takes the models that wait for an admission check out of the swap queue. They keep their quota, like a model that is
// loading, because a check such as the provisioning of nodes would otherwise have to start again.
func (p *pass) removeAwaitingChecks(queue []*modelState) []*modelState {
	for _, m := range queue {
		if m.kueue != nil && m.kueue.verdict == kueuequota.AwaitsChecks && !m.IsAtZero && (m.isInDemand() || m.LacksReports) {
			p.enter(m, swapstate.Waiting)
			m.isQueued, m.next.Swap.Cause = false, kueueAwaitsChecks
		}
	}
	return slices.DeleteFunc(queue, func(m *modelState) bool { return !m.isQueued })
}

// submit allows the models that wait for Kueue to create Pods. It scales a model to zero instead if its Pods could take
// the quota or the nodes that another model is about to get.
func (p *pass) submit() {
	inOrder := slices.DeleteFunc(slices.Clone(p.models), func(m *modelState) bool { return m.kueue == nil })
	slices.SortStableFunc(inOrder, func(a, b *modelState) int { return p.queuePosition(a).Compare(p.queuePosition(b)) })
	for i, m := range inOrder {
		next := &m.next.Swap
		switch {
		case next.Phase != swapstate.Waiting && next.Phase != swapstate.Next && next.Phase != swapstate.Activated:
		case slices.ContainsFunc(p.models, func(other *modelState) bool { return p.mustWithdrawFor(m, other) }):
			p.enter(m, swapstate.Waiting)
			next.Cause = swapstate.Cause{Text: earlierModels}
		case next.Phase != swapstate.Activated && next.Cause != tooLargeForQuota && p.canHavePods(m, inOrder[:i]):
			// The model's additional replicas are withheld, because Kueue might evaluate or admit them instead of the first one.
			m.next.IsAtZero, m.withholds, next.Submitted = false, true, cmp.Or(m.Swap.Submitted, p.now)
		}
		if p.needsHeadOfQueue(m) {
			p.withholdWaitingReplicas(m)
		}
	}
}

// canHavePods reports whether a model that waits in a Kueue queue can keep its gated Pods, or create them now.
func (p *pass) canHavePods(m *modelState, earlier []*modelState) bool {
	s := m.kueue
	if s.resubmits || s.lacksResourceQuota || m.isLeavingFailingNode() || p.mustStepAside(m) {
		return false
	}
	if !m.IsAtZero {
		return true
	}
	// Models submit one at a time, so that Kueue's queue has the same order as the swap queue.
	isSubmitting := func(other *modelState) bool {
		submitted := other.next.Swap.Submitted
		hasNoWorkload := other.kueue.workload == nil && other.kueue.verdict == kueuequota.Undecided
		return other.kueue.clusterQueue == s.clusterQueue && hasNoWorkload && !submitted.IsZero() && p.isBefore(submitted.Add(verdictTime))
	}
	return m.HasScaledToZero && len(m.replicas) == 0 && !slices.ContainsFunc(earlier, isSubmitting)
}

// mustStepAside reports whether m cannot start soon and is keeping Kueue from evaluating another model, which might
// start. If so, m submits new Pods, which puts it at the end of Kueue's queue.
func (p *pass) mustStepAside(m *modelState) bool {
	isHopeless := m.kueue.verdict == kueuequota.Rejected || m.next.Swap.Cause == flavorLacksNodes
	isAvailable := func(c candidate) bool { return c.availability == available }
	isBlocked := func(other *modelState) bool {
		return other.next.Swap.Cause == kueueUndecided && other.kueue.workload != nil && other.kueue.clusterQueue == m.kueue.clusterQueue &&
			(isHopeless || !p.isInBackoff(other) && slices.ContainsFunc(p.candidatesFor(other), isAvailable))
	}
	w := m.kueue.workload
	return m.next.Swap.Cause.IsLasting && w != nil && w.IsWaiting() && slices.ContainsFunc(p.models, isBlocked)
}

// mustWithdrawFor reports whether the Pods of a waiting model could take the quota or the nodes that another model is about to get.
func (p *pass) mustWithdrawFor(m, other *modelState) bool {
	if m == other || m.kueue == nil || !m.isQueued && !m.isTooLarge || m.victims != nil || slices.Contains(p.claimants, m) {
		return false
	}
	if w := m.kueue.workload; w != nil && !w.IsWaiting() && !w.HoldsQuota() {
		return false // Replacing a deactivated Workload would undo the deactivation.
	}
	sharesQueue := other.kueue != nil && m.kueue.clusterQueue != "" && other.kueue.clusterQueue == m.kueue.clusterQueue
	switch {
	case sharesQueue && other.kueue.resubmits:
		return m.kueue.verdict != kueuequota.Admitted // This model's Pods would be ahead of the other model's new Pods in Kueue's queue.
	case !sharesQueue && (other.Pool != m.Pool || m.isTooLarge):
		return false
	case other.victims != nil:
		return true
	case !slices.Contains(p.claimants, other):
		return false
	case !other.next.Swap.OthersYieldedAt.IsZero(), sharesQueue && other.kueue.verdict != kueuequota.Admitted:
		return true
	}
	// The other model starts without a swap, so this model withdraws only if the other one would not fit beside its Pods.
	isGone := func(pod *corev1.Pod) bool { return p.owners[pod] == other }
	return !p.cluster.Without(isGone).HasRoom(other.FirstReplica)
}

// needsHeadOfQueue reports whether other models' additional replicas must leave Kueue's queue so that Kueue evaluates
// or admits this model.
func (p *pass) needsHeadOfQueue(m *modelState) bool {
	isSkipped := !m.next.Swap.Submitted.IsZero() && m.kueue.workload != nil && m.kueue.verdict == kueuequota.Undecided && !p.hasUnrelatedCompetitor(m)
	return isSkipped || m.victims != nil || slices.Contains(p.claimants, m) && m.kueue.verdict != kueuequota.Admitted
}

func (p *pass) withholdWaitingReplicas(m *modelState) {
	for _, other := range p.models {
		sharesQueue := other.kueue != nil && other.kueue.clusterQueue == m.kueue.clusterQueue
		if sharesQueue && other.isHolder() && other.withholdsFor(m) && len(other.Additional) > 0 {
			other.withholds = true
		}
	}
}

// canWithdraw reports whether Gangway removes a Workload from its queue during a swap for a waiting model.
func (p *pass) canWithdraw(w *kueuequota.Workload, waiting *modelState) bool {
	m := p.ownerOf(w)
	if m == nil {
		return false
	}
	return !m.isHolder() || m.isTooLarge || m.withholdsFor(waiting) && slices.ContainsFunc(w.Pods, m.isAdditional)
}

// awaitsWithdrawals reports whether the models that are to yield their GPUs to m must keep running, because the manager
// has yet to delete Pods that compete with m.
func (p *pass) awaitsWithdrawals(m *modelState) bool {
	hasPods := func(other *modelState) bool { return len(other.replicas) > 0 && p.mustWithdrawFor(other, m) }
	return slices.ContainsFunc(p.models, hasPods) || m.kueue != nil && slices.ContainsFunc(p.workloadsBeside(m), (*kueuequota.Workload).IsWaiting)
}
