package swapping

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// swapIn scales up the claimants that fit now. The claims fit together, but the scheduler does not know about them. It could
// put a Pod with one GPU on the node that is being emptied for a Pod with eight, so the largest Pods are created first.
func (p *pass) swapIn() {
	largestFirst := slices.DeleteFunc(slices.Clone(p.claimants), p.wouldTakeEarlierClaim)
	slices.SortStableFunc(largestFirst, func(a, b *member) int { return cmp.Compare(b.largestPodGPUs(), a.largestPodGPUs()) })
	var starting []*corev1.Pod
	for i, m := range largestFirst {
		with := slices.Concat(starting, m.FirstReplica)
		if !p.present.HasRoom(with) {
			continue // Even if it is already Woken, it cannot take any capacity yet.
		}
		if m.next.Swap.Phase == turn.Next && !p.couldDisplace(m, largestFirst[:i]) {
			p.enter(m, turn.Woken)
		}
		if m.next.Swap.Phase == turn.Woken {
			starting = with
		}
	}
}

// wouldTakeEarlierClaim reports whether a model must stay at zero because its additional replicas could take the capacity of an
// earlier claimant, for which it does not withhold them.
func (p *pass) wouldTakeEarlierClaim(m *member) bool {
	upToIt := p.claimants[:slices.Index(p.claimants, m)+1]
	isAtRisk := func(other *member) bool { return other != m && !m.withholdsFor(other) && overlap(m.nodes, other.nodes) }
	return m.next.Swap.Phase == turn.Next && slices.ContainsFunc(upToIt, isAtRisk) &&
		!p.expected(m, nil).HasRoom(append(firstReplicas(upToIt), slices.Concat(m.Additional...)...))
}

// couldDisplace reports whether the scheduler could put one of a model's Pods on a node that some other models need. That
// includes the nodes that are being emptied, because they can be free by the time the Pod is created.
func (p *pass) couldDisplace(m *member, others []*member) bool {
	var claims []*corev1.Pod
	for _, other := range others {
		if !areInterchangeable(m, other) {
			claims = append(claims, other.FirstReplica...)
		}
	}
	if len(claims) == 0 {
		return false
	}
	expected := p.expected(m, nil)
	nodes := expected.NodesFor(m.FirstReplica)
	otherNodes := capacity.Cluster{Nodes: slices.DeleteFunc(expected.Nodes, func(node capacity.Node) bool { return nodes.Has(node.Name) })}
	return !otherNodes.HasRoom(claims)
}

func (m *member) largestPodGPUs() (gpus int64) {
	for _, pod := range m.FirstReplica {
		gpus = max(gpus, capacity.Requests(pod).GPUs())
	}
	return gpus
}

// areInterchangeable reports whether the Pods of two models can take each other's places.
func areInterchangeable(a, b *member) bool {
	pods := slices.Concat(a.FirstReplica, b.FirstReplica)
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return capacity.Requests(pod).GPUs() != capacity.Requests(pods[0]).GPUs() || !maps.Equal(pod.Spec.NodeSelector, pods[0].Spec.NodeSelector)
	})
}
