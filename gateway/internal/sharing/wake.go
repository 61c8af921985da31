package sharing

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// wake wakes the models that are Next and have room now. The claims fit together, but the scheduler knows nothing of them: it
// could put a Pod with one GPU on the node that is being emptied for a Pod with eight. So the largest Pods are placed first.
func (p *pass) wake() {
	largestFirst := slices.DeleteFunc(slices.Clone(p.claimants), p.wouldTakeEarlierClaim)
	slices.SortStableFunc(largestFirst, func(a, b *member) int { return cmp.Compare(b.largestPod(), a.largestPod()) })
	var starting []*corev1.Pod
	for i, m := range largestFirst {
		with := slices.Concat(starting, m.Replica)
		if !p.present.HasRoom(with) {
			continue // Even if it is Woken, it takes no room yet.
		}
		if m.next.Turn.Phase == turn.Next && !p.couldDisplace(m, largestFirst[:i]) {
			p.enter(m, turn.Woken)
		}
		if m.next.Turn.Phase == turn.Woken {
			starting = with
		}
	}
}

// wouldTakeEarlierClaim reports whether a model has to sleep on, because it does not withhold its further replicas for a model
// whose turn came first, and there is no room for both.
func (p *pass) wouldTakeEarlierClaim(m *member) bool {
	upToIt := p.claimants[:slices.Index(p.claimants, m)+1]
	isAtRisk := func(other *member) bool { return other != m && !m.withholdsFor(other) && overlap(m.nodes, other.nodes) }
	return m.next.Turn.Phase == turn.Next && slices.ContainsFunc(upToIt, isAtRisk) &&
		!p.soon(m, nil).HasRoom(append(firstReplicas(upToIt), slices.Concat(m.Further...)...))
}

// couldDisplace reports whether some other models need a node on which the scheduler could put a Pod of a model. That
// includes the nodes that are being emptied, because they can be free by the time that the Pod is created.
func (p *pass) couldDisplace(m *member, others []*member) bool {
	var claims []*corev1.Pod
	for _, other := range others {
		if !areAlike(m, other) {
			claims = append(claims, other.Replica...)
		}
	}
	if len(claims) == 0 {
		return false
	}
	soon := p.soon(m, nil)
	nodes := reach(m.Replica, soon)
	outOfReach := capacity.Cluster{Nodes: slices.DeleteFunc(soon.Nodes, func(node capacity.Node) bool { return nodes.Has(node.Name) })}
	return !outOfReach.HasRoom(claims)
}

// largestPod returns its GPUs.
func (m *member) largestPod() (gpus int64) {
	for _, pod := range m.Replica {
		gpus = max(gpus, capacity.Requests(pod).GPUs())
	}
	return gpus
}

// areAlike reports whether the Pods of two models can take each other's places.
func areAlike(a, b *member) bool {
	pods := slices.Concat(a.Replica, b.Replica)
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return capacity.Requests(pod).GPUs() != capacity.Requests(pods[0]).GPUs() || !maps.Equal(pod.Spec.NodeSelector, pods[0].Spec.NodeSelector)
	})
}
