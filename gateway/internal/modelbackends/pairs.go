package modelbackends

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Partners are servers of one ServingGroup. Each of the prefill servers is a pair with each of the decode servers.
type Partners struct {
	// Prefill can be empty, but Decode is not.
	Prefill, Decode []*corev1.Pod
}

// Partners divides the servers of a group so that no cache crosses a change of weights. It leaves out the prefill servers without
// a partner. If any two servers are a pair, so are two of one result.
//
// Data planes get each result as a group of its own. So those of all releases keep them apart, also when one of them fails.
func (o PodRevisions) Partners(prefill, decode []*corev1.Pod) (all []Partners) {
	isPair := func(p, d *corev1.Pod) bool { return o.pairs == nil || o.pairs.Pairs(originOf(p), originOf(d)) }
	choices := map[pairing.Origin]int{}
	for _, d := range decode {
		if _, isCounted := choices[originOf(d)]; !isCounted {
			choices[originOf(d)] = len(slices.DeleteFunc(slices.Clone(prefill), func(p *corev1.Pod) bool { return !isPair(p, d) }))
		}
	}
	// Being a pair is not transitive, so the decode servers with the fewest partners choose first.
	decode = slices.SortedFunc(slices.Values(decode), func(a, b *corev1.Pod) int {
		x, y := originOf(a), originOf(b)
		return cmp.Or(cmp.Compare(choices[x], choices[y]), cmp.Compare(x.Revision, y.Revision), cmp.Compare(a.Name, b.Name))
	})
	free := slices.Clone(prefill)
	for _, d := range decode {
		var own []*corev1.Pod
		free = slices.DeleteFunc(free, func(p *corev1.Pod) bool {
			if isPair(p, d) {
				own = append(own, p)
			}
			return isPair(p, d)
		})
		i := -1
		if len(own) == 0 {
			i = lastThatSuits(all, func(p *corev1.Pod) bool { return isPair(p, d) })
		}
		if i < 0 {
			all, i = append(all, Partners{Prefill: own}), len(all)
		}
		all[i].Decode = append(all[i].Decode, d)
	}
	return all
}

// lastThatSuits returns the index of the last Partners all of whose prefill servers are partners, or -1.
func lastThatSuits(all []Partners, isPartner func(prefill *corev1.Pod) bool) int {
	for i, candidate := range slices.Backward(all) {
		if !slices.ContainsFunc(candidate.Prefill, func(p *corev1.Pod) bool { return !isPartner(p) }) {
			return i
		}
	}
	return -1
}

func originOf(pod *corev1.Pod) pairing.Origin {
	return pairing.Origin{Role: pod.Labels[names.LabelRole], Revision: pod.Labels[names.LabelRevision], RoleHash: pod.Labels[names.LabelRoleTemplateHash]}
}
