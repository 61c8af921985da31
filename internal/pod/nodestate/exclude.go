package nodestate

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Exclude edits a Pod's required node affinity so that the scheduler cannot place the Pod on the given nodes.
func Exclude(spec *corev1.PodSpec, nodes []string) {
	if len(nodes) == 0 {
		return
	}
	spec.Affinity = cmp.Or(spec.Affinity, &corev1.Affinity{})
	spec.Affinity.NodeAffinity = cmp.Or(spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	affinity := spec.Affinity.NodeAffinity
	if affinity.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		var term corev1.NodeSelectorTerm
		ExcludeFromTerm(&term, nodes)
		affinity.RequiredDuringSchedulingIgnoredDuringExecution = &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}}
		return
	}
	// A node needs to match only one of the terms. An empty term matches no node, and must stay that way.
	terms := affinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	for i := range terms {
		if len(terms[i].MatchExpressions)+len(terms[i].MatchFields) > 0 {
			ExcludeFromTerm(&terms[i], nodes)
		}
	}
}

// ExcludeFromTerm keeps a term from matching the given nodes. Each node needs its own requirement, because a field selector takes only
// one value.
func ExcludeFromTerm(term *corev1.NodeSelectorTerm, nodes []string) {
	for _, node := range nodes {
		rejectsNode := func(r corev1.NodeSelectorRequirement) bool {
			return slices.Contains(r.Values, node) == (r.Operator == corev1.NodeSelectorOpNotIn)
		}
		if !slices.ContainsFunc(term.MatchFields, rejectsNode) {
			term.MatchFields = append(term.MatchFields, corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}})
		}
	}
}
