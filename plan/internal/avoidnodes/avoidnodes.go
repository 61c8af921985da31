// Package avoidnodes keeps a new Pod off certain nodes, usually with a preferred node affinity.
//
// A scheduler adds up the weights of the preferred terms that a node matches. One extra term for the other nodes would
// only tie with an existing term that favors the broken node, for example because it has the model's files or is in the
// user's preferred zone. The avoided nodes are therefore excluded from every term, so that they score nothing. The
// Kubernetes scheduler scales the best sum to its maximum score, whereas Volcano uses the sum without scaling.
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
	// annotation lists the nodes that a Pod avoids, which distinguishes Gangway's affinity requirements from the
	// user's.
	annotation = "gangway.dev/avoided-nodes"
	// maxWeight is the highest weight that the API server allows for a preferred scheduling term.
	maxWeight = 100
	// volcanoTerms is the number of preferred scheduling terms to add for Volcano. Volcano doubles each weight, so
	// these terms give a node 1,000 points in total. That is the highest score that Volcano's binpack plugin gives when
	// the plugin's weight is 10.
	volcanoTerms = 5
)

// Nodes makes a Pod prefer other nodes over the given ones. It edits the Pod's existing preferred terms, so call it
// after all other terms were added. Nodes that are passed in a later call are avoided more strongly.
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

// OriginalSpec returns a copy of a Pod's spec without the affinity that Nodes and Exclude have added. Use it when
// deriving a template from a Pod.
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

// without returns term without the requirements that exclude the given nodes.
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
