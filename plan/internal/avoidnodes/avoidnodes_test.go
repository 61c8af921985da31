package avoidnodes_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/avoidnodes"
)

// podWithPreferences prefers a zone with the weight 100, and the nodes with its files with 50.
func podWithPreferences() *corev1.Pod {
	inZone := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "zone", Operator: corev1.NodeSelectorOpExists}}}
	pod := &corev1.Pod{Spec: corev1.PodSpec{Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.PreferredSchedulingTerm{{Weight: 100, Preference: inZone}},
	}}}}
	initcontainer.PreferNodes(&pod.Spec, []string{"broken", "with-files"})
	return pod
}

func TestNoOtherPreferenceHelpsAnAvoidedNode(t *testing.T) {
	pod := podWithPreferences()
	avoidnodes.Nodes(pod, []string{"suspect"})
	avoidnodes.Nodes(pod, []string{"broken"})
	// Both schedulers score with this code.
	terms, err := nodeaffinity.NewPreferredSchedulingTerms(pod.Spec.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]int64{"broken": 0, "suspect": 100, "other": 300, "with-files": 350} {
		if got := terms.Score(&corev1.Node{Name: name, Labels: map[string]string{"zone": "a"}}); got != want {
			t.Errorf("node %s scores %d, want %d", name, got, want)
		}
	}
}

func TestThePreferenceIsNoPartOfATemplate(t *testing.T) {
	for _, pod := range []*corev1.Pod{podWithPreferences(), {Spec: corev1.PodSpec{SchedulerName: "volcano"}}} {
		want := pod.Spec.DeepCopy()
		avoidnodes.Nodes(pod, []string{"broken", "suspect"})
		if got := avoidnodes.OriginalSpec(pod); !equality.Semantic.DeepEqual(want, got) {
			t.Error(cmp.Diff(want, got))
		}
	}
}

// podWithRequirements requires zone a, or else the node "named".
func podWithRequirements() *corev1.Pod {
	inZone := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "zone", Operator: corev1.NodeSelectorOpIn, Values: []string{"a"}}}}
	named := corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{"named"}}}}
	return &corev1.Pod{Spec: corev1.PodSpec{Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{inZone, named, {}}},
	}}}}
}

func TestAnExclusionOnlyRemovesNodes(t *testing.T) {
	zones := map[string]string{"broken": "a", "healthy": "a", "named": "b", "elsewhere": "b"}
	for name, test := range map[string]struct {
		pod            *corev1.Pod
		excluded, want []string
	}{
		"without an affinity":   {&corev1.Pod{}, []string{"broken", "named"}, []string{"elsewhere", "healthy"}},
		"with preferences":      {podWithPreferences(), []string{"broken"}, []string{"elsewhere", "healthy", "named"}},
		"with requirements":     {podWithRequirements(), []string{"broken"}, []string{"healthy", "named"}},
		"a node that it names":  {podWithRequirements(), []string{"named"}, []string{"broken", "healthy"}},
		"without any exclusion": {podWithRequirements(), nil, []string{"broken", "healthy", "named"}},
	} {
		t.Run(name, func(t *testing.T) {
			original := test.pod.Spec.DeepCopy()
			avoidnodes.Nodes(test.pod, test.excluded)
			avoidnodes.Exclude(test.pod, test.excluded)
			var got []string
			for _, node := range slices.Sorted(maps.Keys(zones)) {
				matches, err := nodeaffinity.GetRequiredNodeAffinity(test.pod).Match(&corev1.Node{Name: node, Labels: map[string]string{"zone": zones[node]}})
				if err != nil {
					t.Fatal(err)
				}
				if matches {
					got = append(got, node)
				}
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("the Pod can use %v, want %v", got, test.want)
			}
			if restored := avoidnodes.OriginalSpec(test.pod); !equality.Semantic.DeepEqual(original, restored) {
				t.Error(cmp.Diff(original, restored))
			}
		})
	}
}
