// Package avoid makes a new Pod prefer all nodes but some.
//
// A scheduler adds up the weights of the preferred terms that a node matches. One more term for the other nodes would only tie
// with a term for the broken node, which has the model's files or is in the user's favorite zone. So the avoided nodes are taken
// out of every term, and score nothing. Kubernetes' scheduler scales the best sum to its full score. Volcano does not scale.
package avoid

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/naming"
)

const (
	// annotation lists the avoided nodes, and so tells Gangway's requirements from the user's.
	annotation = "gangway.dev/avoided-nodes"
	// maxWeight is the API server's limit for one term.
	maxWeight = 100
	// volcanoTerms give 1,000 points, since Volcano doubles each weight. Its plugin binpack gives at most as many with a weight of 10.
	volcanoTerms = 5
)

// Nodes makes a Pod avoid some nodes. It edits the Pod's preferences, so call it last. The nodes of a later call are avoided more.
func Nodes(pod *corev1.Pod, nodes []string) {
	if len(nodes) == 0 {
		return
	}
	all := slices.Concat(avoidedBy(pod), nodes)
	slices.Sort(all)
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotation, strings.Join(slices.Compact(all), ","))

	pod.Spec.Affinity = cmp.Or(pod.Spec.Affinity, &corev1.Affinity{})
	pod.Spec.Affinity.NodeAffinity = cmp.Or(pod.Spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	affinity, added := pod.Spec.Affinity.NodeAffinity, 1
	if pod.Spec.SchedulerName == naming.SchedulerVolcano {
		added = volcanoTerms
	}
	terms := slices.Concat(affinity.PreferredDuringSchedulingIgnoredDuringExecution, slices.Repeat([]corev1.PreferredSchedulingTerm{{Weight: maxWeight}}, added))
	for i := range terms {
		exclude(&terms[i].Preference, nodes)
	}
	affinity.PreferredDuringSchedulingIgnoredDuringExecution = terms
}

// exclude adds a requirement for each node that a term could match. A selector of fields takes only one value.
func exclude(term *corev1.NodeSelectorTerm, nodes []string) {
	for _, node := range nodes {
		rejectsNode := func(r corev1.NodeSelectorRequirement) bool {
			return slices.Contains(r.Values, node) == (r.Operator == corev1.NodeSelectorOpNotIn)
		}
		if !slices.ContainsFunc(term.MatchFields, rejectsNode) {
			term.MatchFields = append(term.MatchFields, corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}})
		}
	}
}

// OriginalSpec returns a copy of a Pod's spec without what Nodes has added, for a Pod that becomes a template.
func OriginalSpec(pod *corev1.Pod) *corev1.PodSpec {
	spec, nodes := pod.Spec.DeepCopy(), avoidedBy(pod)
	if len(nodes) == 0 || spec.Affinity == nil || spec.Affinity.NodeAffinity == nil {
		return spec
	}
	isAdded := func(r corev1.NodeSelectorRequirement) bool {
		return r.Operator == corev1.NodeSelectorOpNotIn && len(r.Values) == 1 && slices.Contains(nodes, r.Values[0])
	}
	affinity := spec.Affinity.NodeAffinity
	var own []corev1.PreferredSchedulingTerm
	for _, term := range affinity.PreferredDuringSchedulingIgnoredDuringExecution {
		term.Preference.MatchFields = slices.DeleteFunc(term.Preference.MatchFields, isAdded)
		if len(term.Preference.MatchFields)+len(term.Preference.MatchExpressions) > 0 {
			own = append(own, term)
		}
	}
	affinity.PreferredDuringSchedulingIgnoredDuringExecution = own
	if own == nil && affinity.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		spec.Affinity.NodeAffinity = nil
	}
	if *spec.Affinity == (corev1.Affinity{}) {
		spec.Affinity = nil
	}
	return spec
}

func avoidedBy(pod *corev1.Pod) []string {
	return strings.FieldsFunc(pod.Annotations[annotation], func(r rune) bool { return r == ',' })
}
