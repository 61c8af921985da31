package modelbackends

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Partners is a set of servers in one ServingGroup in which every prefill server can be paired with every decode
// server.
type Partners struct {
	// Prefill can be empty, but Decode never is.
	Prefill, Decode []*corev1.Pod
}

// Partners divides a ServingGroup's prefill and decode servers into sets, so that no KV cache is transferred between
// servers with different weights. Prefill servers without a compatible decode server are left out. If any two servers
// can be paired, at least one of the sets contains a pair.
//
// Proxy Pods receive each set as a separate group. That way, proxy Pods of all releases keep the sets apart, even when
// a server fails.
func (r PodRevisions) Partners(prefill, decode []*corev1.Pod) (all []Partners) {
	isPair := func(p, d *corev1.Pod) bool { return r.pairs == nil || r.pairs.Pairs(originOf(p), originOf(d)) }
	choices := map[pairing.Origin]int{}
	for _, d := range decode {
		if _, isCounted := choices[originOf(d)]; !isCounted {
			choices[originOf(d)] = len(slices.DeleteFunc(slices.Clone(prefill), func(p *corev1.Pod) bool { return !isPair(p, d) }))
		}
	}
	// Compatibility is not transitive, so the decode servers with the fewest compatible prefill servers choose first.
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
			i = lastCompatible(all, func(p *corev1.Pod) bool { return isPair(p, d) })
		}
		if i < 0 {
			all, i = append(all, Partners{Prefill: own}), len(all)
		}
		all[i].Decode = append(all[i].Decode, d)
	}
	return all
}

// lastCompatible returns the index of the last set whose prefill servers all satisfy isPartner, or -1.
func lastCompatible(all []Partners, isPartner func(prefill *corev1.Pod) bool) int {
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
