package swapping

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// stuckTimeout is how long after its grace period a terminating Pod is still expected to stop.
const stuckTimeout = time.Minute

// expected returns the cluster as a waiting model will find it once the terminating Pods and the given victims have
// stopped. It also omits other models' Pending Pods that are withheld (deleted or not created) for the waiting model,
// so that they do not count against its quota.
func (p *pass) expected(waiting *modelState, victims []*modelState) *capacity.Cluster {
	return p.expectedWithStandby(waiting, victims, nil)
}

// expectedWithStandby is like expected, but the models in keepStandby keep their standby replicas.
func (p *pass) expectedWithStandby(waiting *modelState, victims, keepStandby []*modelState) *capacity.Cluster {
	cluster := p.cluster.Cluster
	if waiting.kueue != nil {
		cluster = cluster.WithShortfalls(waiting.FirstReplica[0], waiting.kueue.shortfalls, p.cluster.Pods)
	}
	return cluster.Without(func(pod *corev1.Pod) bool {
		m := p.owners[pod]
		if m == nil {
			return p.willStop(pod)
		}
		isWithheld := !capacity.IsHolding(pod) && m.withholdsFor(waiting) && (m.isTooLarge || m.isAdditional(pod))
		isReleased := m.yieldsStandbyPod(pod, waiting) && !slices.Contains(keepStandby, m)
		return m == waiting || !m.isHolder() || slices.Contains(victims, m) || isWithheld || isReleased
	})
}

// withoutPool returns the cluster that would remain if all models of a pool scaled to zero.
func (p *pass) withoutPool(pool string) *capacity.Cluster {
	return p.cluster.Without(func(pod *corev1.Pod) bool {
		if m := p.owners[pod]; m != nil {
			return m.Pool == pool || !m.isHolder()
		}
		return p.willStop(pod)
	})
}

func (p *pass) willStop(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp != nil && p.isBefore(pod.DeletionTimestamp.Add(stuckTimeout))
}

func (m *modelState) isAdditional(pod *corev1.Pod) bool {
	return slices.ContainsFunc(m.Additional, func(pods []*corev1.Pod) bool { return slices.Contains(pods, pod) })
}

// willFit reports whether a model's first replica will fit once the victims (the models to swap out) have stopped. The
// replica must fit next to the competing replicas, and next to the capacity that other queued models have claimed. A
// competitor takes whichever GPU becomes free first, so it is not enough that some placement has capacity for all of
// them.
func (p *pass) willFit(m *modelState, competitors []competitor, victims []*modelState) bool {
	cluster := p.expected(m, victims)
	competitors = p.competitorsThatFit(cluster, competitors, victims)
	return cluster.HasRoom(p.withClaims(m, competitors)) && (len(competitors) == 0 || capacity.FitsAfter(cluster, podsOf(competitors), p.withClaims(m, nil)))
}

// withClaims returns the Pods that must fit together: the first replicas of the models that have claimed capacity, the
// given competitors, and m's first replica.
func (p *pass) withClaims(m *modelState, competitors []competitor) []*corev1.Pod {
	pods := append(firstReplicas(p.claimants), podsOf(competitors)...)
	if !slices.Contains(p.claimants, m) {
		pods = append(pods, m.FirstReplica...)
	}
	return pods
}

func firstReplicas(models []*modelState) (pods []*corev1.Pod) {
	for _, m := range models {
		pods = append(pods, m.FirstReplica...)
	}
	return pods
}

func overlap(a, b sets.Set[string]) bool {
	for node := range a {
		if b.Has(node) {
			return true
		}
	}
	return false
}
