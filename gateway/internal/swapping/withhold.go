package swapping

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// withholdsFor reports whether m withholds its additional replicas (all except the first) so that a waiting model's
// first replica can start. Both models must be in the same pool, and m's priority must not be higher than the waiting
// model's.
func (m *modelState) withholdsFor(waiting *modelState) bool {
	return m != waiting && m.Pool == waiting.Pool && m.Priority <= waiting.Priority
}

// withhold keeps Pending Pods from taking the capacity that a model's first replica is about to get. This protection
// starts when other models are swapped out for the model, and ends when the replica is scheduled. It also applies while
// a rollout or a recovery replaces the model's only replica. Nothing is withheld for a model that is merely waiting.
func (p *pass) withhold() {
	for _, m := range p.models {
		expectsCapacity := m.victims != nil || slices.Contains(p.claimants, m) || p.awaitsOwnCapacity(m)
		if expectsCapacity {
			p.withholdAdditionalReplicas(m)
		}
		if expectsCapacity || p.couldStartWithoutClaim(m) {
			p.freeQuotaOfTooLargeModels(m)
		}
	}
}

// couldStartWithoutClaim reports whether a queued model is left to the scheduler (see leaveToScheduler), and would fit
// within its quota together with the models that have claimed capacity.
func (p *pass) couldStartWithoutClaim(m *modelState) bool {
	return m.isQueued && m.next.Swap.Phase == swapstate.Activated && p.expected(m, nil).WithinLimits(p.withClaims(m, nil))
}

// awaitsWithheldPods reports whether the manager has yet to delete the Pods that are withheld for a model. A Volcano queue would
// admit these Pods as soon as a victim's Pod begins to terminate.
func (p *pass) awaitsWithheldPods(m *modelState, since time.Time) bool {
	exists := func(pod *corev1.Pod) bool { return p.owners[pod] != nil }
	hasPods := slices.ContainsFunc(p.models, func(other *modelState) bool {
		return other.Swap.Withholds && other.withholdsFor(m) && slices.ContainsFunc(slices.Concat(other.Additional...), exists)
	})
	return hasPods && p.isBefore(since.Add(managerTimeout))
}

// awaitsOwnCapacity reports whether a model's first replica is about to take the capacity of the Pods that it replaces.
func (p *pass) awaitsOwnCapacity(m *modelState) bool {
	isReplaced := m.IsFreeingCapacity || p.isBefore(m.FreedCapacityAt.Add(schedulerTimeout))
	return isReplaced && m.isHolder() && !m.hasReplica() && !m.hasFailed() && p.willFit(m, nil, nil)
}

// freeQuotaOfTooLargeModels scales other models to zero if they are too large to be scheduled and use quota that m
// needs. Their Pods are never scheduled, but a quota still counts them.
func (p *pass) freeQuotaOfTooLargeModels(m *modelState) {
	tooLarge := slices.DeleteFunc(slices.Clone(p.models), func(other *modelState) bool {
		return !other.isTooLarge || other.next.Swap.Phase != swapstate.Activated || !other.withholdsFor(m)
	})
	if len(tooLarge) == 0 || p.expected(m, m.victims).WithinLimits(append(p.withClaims(m, nil), firstReplicas(tooLarge)...)) {
		return
	}
	for _, other := range tooLarge {
		p.enter(other, swapstate.Waiting)
		other.next.Swap.Cause = tooLargeForQuota
	}
}

func (p *pass) withholdAdditionalReplicas(m *modelState) {
	others := slices.DeleteFunc(slices.Clone(p.models), func(other *modelState) bool {
		return !other.withholdsFor(m) || len(other.Additional) == 0 && !other.MayMove || other.isLeaving()
	})
	if !slices.ContainsFunc(others, func(other *modelState) bool { return !other.withholds }) {
		return
	}
	wanted := p.withClaims(m, nil)
	for _, other := range others {
		wanted = append(wanted, slices.Concat(other.Additional...)...)
	}
	expected := p.expected(m, m.victims)
	nodes, exceedsLimit := expected.NodesFor(m.FirstReplica), !expected.WithinLimits(wanted)
	contested := expected.OnNodes(nodes.Has)
	for _, other := range others {
		// A model with MayMove has a replica that fails to start. Unless the model's replicas are withheld, that
		// replica could take the freed GPUs for its move to another node, or for its replacement.
		other.withholds = other.withholds || other.MayMove || exceedsLimit || contested.NodesFor(slices.Concat(other.Additional...)).Len() > 0
	}
}
