package swapping

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// swapIn scales up the models that have claimed capacity and fit now. Their claims fit together, but the scheduler does
// not know about them. It could put a Pod with one GPU on the node that is being emptied for a Pod with eight, so the
// largest Pods are created first.
func (p *pass) swapIn() {
	largestFirst := slices.DeleteFunc(slices.Clone(p.claimants), p.wouldTakeEarlierClaim)
	slices.SortStableFunc(largestFirst, func(a, b *modelState) int {
		// Among models of the same size, those that exclude nodes go first, because fewer nodes suit them.
		return cmp.Or(cmp.Compare(p.largestPodGPUs(b), p.largestPodGPUs(a)), cmp.Compare(len(b.excluded), len(a.excluded)))
	})
	var starting []*corev1.Pod
	for i, m := range largestFirst {
		with := slices.Concat(starting, m.FirstReplica)
		if !p.present.HasRoom(with) {
			continue // Even if it is already Activated, it cannot take any capacity yet.
		}
		if m.next.Swap.Phase == swapstate.Next && !m.hasOldPods() && !p.awaitsReleasedQuota(m) && !p.couldDisplace(m, largestFirst[:i]) {
			p.enter(m, swapstate.Activated)
		}
		if m.next.Swap.Phase == swapstate.Activated {
			starting = with
		}
	}
}

// wouldTakeEarlierClaim reports whether m must stay at zero to protect the capacity that an earlier model has claimed.
// That is the case if m's additional replicas (all except the first) could take that capacity. It considers only the
// earlier models for which m does not withhold those replicas.
func (p *pass) wouldTakeEarlierClaim(m *modelState) bool {
	upToIt := p.claimants[:slices.Index(p.claimants, m)+1]
	isAtRisk := func(other *modelState) bool {
		return other != m && !m.withholdsFor(other) && overlap(m.nodes, other.nodes)
	}
	return m.next.Swap.Phase == swapstate.Next && slices.ContainsFunc(upToIt, isAtRisk) &&
		!p.expected(m, nil).HasRoom(append(firstReplicas(upToIt), slices.Concat(m.Additional...)...))
}

// couldDisplace reports whether the scheduler could put one of m's Pods on a node that the models in others need. It
// also considers the nodes that are being emptied, because they can be free by the time the Pod is created.
func (p *pass) couldDisplace(m *modelState, others []*modelState) bool {
	var claims []*corev1.Pod
	for _, other := range others {
		if !p.areInterchangeable(m, other) {
			claims = append(claims, other.FirstReplica...)
		}
	}
	if len(claims) == 0 {
		return false
	}
	expected := p.expected(m, nil)
	nodes := expected.NodesFor(m.FirstReplica)
	return !expected.OnNodes(func(name string) bool { return !nodes.Has(name) }).HasRoom(claims)
}

func (p *pass) largestPodGPUs(m *modelState) (gpus int64) {
	for _, pod := range m.FirstReplica {
		gpus = max(gpus, p.cluster.DRA.Requests(pod).GPUs())
	}
	return gpus
}

// areInterchangeable reports whether the Pods of two models could use each other's GPUs, because they request the same
// GPUs and have the same node constraints.
func (p *pass) areInterchangeable(a, b *modelState) bool {
	pods, dra := slices.Concat(a.FirstReplica, b.FirstReplica), p.cluster.DRA
	return a.excluded == b.excluded && !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return dra.Requests(pod).GPUs() != dra.Requests(pods[0]).GPUs() || !maps.Equal(pod.Spec.NodeSelector, pods[0].Spec.NodeSelector) ||
			!slices.Equal(dra.Products(pod), dra.Products(pods[0])) || !equality.Semantic.DeepEqual(requiredLabels(pod), requiredLabels(pods[0]))
	})
}

// requiredLabels returns what a Pod's node affinity requires of a node's labels, such as a range of GPU memory.
func requiredLabels(pod *corev1.Pod) (terms [][]corev1.NodeSelectorRequirement) {
	affinity := ptr.Deref(ptr.Deref(pod.Spec.Affinity, corev1.Affinity{}).NodeAffinity, corev1.NodeAffinity{})
	for _, term := range ptr.Deref(affinity.RequiredDuringSchedulingIgnoredDuringExecution, corev1.NodeSelector{}).NodeSelectorTerms {
		if len(term.MatchExpressions) > 0 {
			terms = append(terms, term.MatchExpressions)
		}
	}
	return terms
}
