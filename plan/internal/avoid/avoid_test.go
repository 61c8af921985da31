package avoid_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/plan/internal/avoid"
)

// podWithPreferences prefers a zone with the weight 100, and the nodes with its files with 50.
func podWithPreferences() *corev1.Pod {
	inZone := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "zone", Operator: corev1.NodeSelectorOpExists}}}
	pod := &corev1.Pod{Spec: corev1.PodSpec{Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.PreferredSchedulingTerm{{Weight: 100, Preference: inZone}},
	}}}}
	weightsfetch.PreferNodes(&pod.Spec, []string{"broken", "with-files"})
	return pod
}

func TestNoOtherPreferenceHelpsAnAvoidedNode(t *testing.T) {
	pod := podWithPreferences()
	avoid.Nodes(pod, []string{"suspect"})
	avoid.Nodes(pod, []string{"broken"})
	// Both schedulers score with this code.
	terms, err := nodeaffinity.NewPreferredSchedulingTerms(pod.Spec.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]int64{"broken": 0, "suspect": 100, "other": 300, "with-files": 350} {
		if got := terms.Score(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"zone": "a"}}}); got != want {
			t.Errorf("node %s scores %d, want %d", name, got, want)
		}
	}
}

func TestThePreferenceIsNoPartOfATemplate(t *testing.T) {
	for _, pod := range []*corev1.Pod{podWithPreferences(), {Spec: corev1.PodSpec{SchedulerName: "volcano"}}} {
		want := pod.Spec.DeepCopy()
		avoid.Nodes(pod, []string{"broken", "suspect"})
		if got := avoid.OriginalSpec(pod); !equality.Semantic.DeepEqual(want, got) {
			t.Error(cmp.Diff(want, got))
		}
	}
}
