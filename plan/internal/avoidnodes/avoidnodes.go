// Package avoidnodes keeps a new Pod off some nodes, usually with a preference.
//
// A scheduler adds up the weights of the preferred terms that a node matches. One more term for the other nodes would only tie
// with a term for the broken node, which has the model's files or is in the user's favorite zone. So the avoided nodes are taken
// out of every term, and score nothing. Kubernetes' scheduler scales the best sum to its full score. Volcano does not scale.
package avoidnodes

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/podmeta"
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
	all := slices.Concat(listedIn(pod, annotation), nodes)
	slices.Sort(all)
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotation, strings.Join(slices.Compact(all), ","))

	pod.Spec.Affinity = cmp.Or(pod.Spec.Affinity, &corev1.Affinity{})
	pod.Spec.Affinity.NodeAffinity = cmp.Or(pod.Spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	affinity, added := pod.Spec.Affinity.NodeAffinity, 1
	if pod.Spec.SchedulerName == podmeta.SchedulerVolcano {
		added = volcanoTerms
	}
	terms := slices.Concat(affinity.PreferredDuringSchedulingIgnoredDuringExecution, slices.Repeat([]corev1.PreferredSchedulingTerm{{Weight: maxWeight}}, added))
	for i := range terms {
		nodestate.ExcludeFromTerm(&terms[i].Preference, nodes)
	}
	affinity.PreferredDuringSchedulingIgnoredDuringExecution = terms
}

// OriginalSpec returns a copy of a Pod's spec without what Nodes and Exclude have added, for a Pod that becomes a template.
func OriginalSpec(pod *corev1.Pod) *corev1.PodSpec {
	spec, avoided, excluded := pod.Spec.DeepCopy(), listedIn(pod, annotation), listedIn(pod, excludedAnnotation)
	if len(avoided)+len(excluded) == 0 || spec.Affinity == nil || spec.Affinity.NodeAffinity == nil {
		return spec
	}
	affinity := spec.Affinity.NodeAffinity
	var preferred []corev1.PreferredSchedulingTerm
	for _, term := range affinity.PreferredDuringSchedulingIgnoredDuringExecution {
		term.Preference = without(term.Preference, avoided)
		if !isEmpty(term.Preference) {
			preferred = append(preferred, term)
		}
	}
	affinity.PreferredDuringSchedulingIgnoredDuringExecution = preferred
	if required := affinity.RequiredDuringSchedulingIgnoredDuringExecution; required != nil && len(excluded) > 0 {
		for i, term := range required.NodeSelectorTerms {
			required.NodeSelectorTerms[i] = without(term, excluded)
		}
		if len(required.NodeSelectorTerms) == 1 && isEmpty(required.NodeSelectorTerms[0]) {
			affinity.RequiredDuringSchedulingIgnoredDuringExecution = nil
		}
	}
	if preferred == nil && affinity.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		spec.Affinity.NodeAffinity = nil
	}
	if *spec.Affinity == (corev1.Affinity{}) {
		spec.Affinity = nil
	}
	return spec
}

// without removes the requirements that keep a term off some nodes.
func without(term corev1.NodeSelectorTerm, nodes []string) corev1.NodeSelectorTerm {
	term.MatchFields = slices.DeleteFunc(term.MatchFields, func(r corev1.NodeSelectorRequirement) bool {
		return r.Operator == corev1.NodeSelectorOpNotIn && len(r.Values) == 1 && slices.Contains(nodes, r.Values[0])
	})
	return term
}

func isEmpty(term corev1.NodeSelectorTerm) bool {
	return len(term.MatchFields)+len(term.MatchExpressions) == 0
}

func listedIn(pod *corev1.Pod, key string) []string {
	return strings.FieldsFunc(pod.Annotations[key], func(r rune) bool { return r == ',' })
}
