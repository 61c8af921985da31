package plan_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

var rolloutTypes = []workloadv1alpha1.RolloutStrategyType{workloadv1alpha1.RoleRollingUpdate, workloadv1alpha1.ServingGroupRollingUpdate}

func addSidecar(s *corev1.PodSpec) {
	s.Containers = append(s.Containers, corev1.Container{Name: "mesh", Image: "mesh:1"})
}

func TestRemovalReachesPodsWhoseRevisionIsGone(t *testing.T) {
	for name, add := range map[string]func(*corev1.PodSpec){
		"variable":   func(s *corev1.PodSpec) { s.Containers[0].Env = []corev1.EnvVar{{Name: "DEBUG", Value: "1"}} },
		"toleration": func(s *corev1.PodSpec) { s.Tolerations = []corev1.Toleration{{Key: "spot"}} },
		"container":  addSidecar,
		"volume": func(s *corev1.PodSpec) {
			s.Volumes = []corev1.Volume{{Name: "cache", EmptyDir: &corev1.EmptyDirVolumeSource{}}}
		},
	} {
		for _, kind := range rolloutTypes {
			ms := oneRole(3).Rollout(kind)
			without := ms.Spec.Template.Roles[0].EntryTemplate.DeepCopy()
			add(&ms.Spec.Template.Roles[0].EntryTemplate.Spec)
			f := newReadyFixture(t, ms)
			f.Revisions = nil
			f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].EntryTemplate = *without })
			f.expectRecreated(fmt.Sprintf("the removal of a %s with %s", name, kind), 3)
		}
	}
}

// leftByKthena returns two groups that a partition protects from a new image of role a, without a ControllerRevision.
func leftByKthena(t *testing.T, kind workloadv1alpha1.RolloutStrategyType, partition string, change func(*corev1.Pod)) *fixture {
	f := newReadyFixture(t, twoRoles().Replicas(2).Rollout(kind))
	f.Revisions, f.ModelServing.Status = nil, workloadv1alpha1.ModelServingStatus{CurrentRevision: "5d8f7c9b6", UpdateRevision: "6c4f9d7b8"}
	for i, p := range f.Pods {
		token := fmt.Sprint("kube-api-access-", i)
		p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash] = "5d8f7c9b6", "7f6d5c4b9"
		p.Labels["topology.kubernetes.io/zone"], p.Spec.NodeName = fmt.Sprint("zone-", i), fmt.Sprint("node-", i)
		p.Spec.Volumes = append(p.Spec.Volumes, corev1.Volume{Name: token})
		p.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: token}}
		change(p)
	}
	f.setImage(0, "llm:2")
	if kind == workloadv1alpha1.RoleRollingUpdate {
		f.set("rolePartition", "a", partition)
	} else {
		f.set("partition", partition)
	}
	return f
}

func TestLostPodOfAProtectedGroupComesBackAsItWas(t *testing.T) {
	for i, kind := range slices.Repeat(rolloutTypes, 2) {
		f := leftByKthena(t, kind, []string{"2", "100%"}[i/2], func(*corev1.Pod) {})
		want := f.pod("ms-0-a-0-1").Spec.Containers[0].Env
		f.expectRecreated("the move", 0)
		if f.ModelServing.Status.UpdatedReplicas != 0 {
			t.Errorf("%s: %d groups count as updated", kind, f.ModelServing.Status.UpdatedReplicas)
		}
		f.removePods("ms-0-a-0-0", "ms-0-a-0-1", "ms-1-a-0-0", "ms-1-a-0-1")
		f.settle()
		pod := f.pod("ms-0-a-0-1")
		got := []any{pod.Spec.Containers[0].Image, pod.Spec.Containers[0].Env, len(pod.Spec.Volumes), pod.Labels["topology.kubernetes.io/zone"], pod.Spec.NodeName}
		if diff := cmp.Diff([]any{gangwaytesting.DefaultImage, want, 0, "", "node-0"}, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind, diff)
		}
	}
}

// The API server adds the values of matchLabelKeys to the selectors of a new Pod, and rejects one that already has them.
func TestRestoredRevisionHasTheSelectorsOfItsTemplate(t *testing.T) {
	place := func(s *corev1.PodSpec, merged ...metav1.LabelSelectorRequirement) {
		own := metav1.LabelSelectorRequirement{Key: names.LabelEntry, Operator: metav1.LabelSelectorOpExists}
		selector := &metav1.LabelSelector{MatchExpressions: append([]metav1.LabelSelectorRequirement{own}, merged...)}
		term := corev1.PodAffinityTerm{LabelSelector: selector, MatchLabelKeys: []string{names.LabelRole}}
		s.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{LabelSelector: selector, MatchLabelKeys: term.MatchLabelKeys}}
		s.Affinity = &corev1.Affinity{
			PodAffinity:     &corev1.PodAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{PodAffinityTerm: term}}},
			PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{term}},
		}
	}
	f := leftByKthena(t, workloadv1alpha1.ServingGroupRollingUpdate, "2", func(p *corev1.Pod) {
		place(&p.Spec, metav1.LabelSelectorRequirement{Key: names.LabelRole, Operator: metav1.LabelSelectorOpIn, Values: []string{p.Labels[names.LabelRole]}})
	})
	f.settle()
	f.removePods("ms-0-a-0-0", "ms-0-a-0-1")
	f.settle()
	var want corev1.PodSpec
	place(&want)
	got := f.pod("ms-0-a-0-0").Spec
	if diff := cmp.Diff([]any{want.Affinity, want.TopologySpreadConstraints}, []any{got.Affinity, got.TopologySpreadConstraints}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRevisionIsNotRestoredFromPodsThatCannotBeCopied(t *testing.T) {
	setVariable := func(p *corev1.Pod, value string) {
		p.Spec.Containers[0].Env = append(p.Spec.Containers[0].Env, corev1.EnvVar{Name: "INJECTED", Value: value})
	}
	for name, change := range map[string]func(*corev1.Pod){
		"a sidecar":             func(p *corev1.Pod) { addSidecar(&p.Spec) },
		"a value for each Pod":  func(p *corev1.Pod) { setVariable(p, p.Spec.NodeName) },
		"no worker that runs":   func(p *corev1.Pod) { p.Status.Phase = corev1.PodPending },
		"the name of one group": func(p *corev1.Pod) { setVariable(p, "ms-0") },
	} {
		f := leftByKthena(t, workloadv1alpha1.ServingGroupRollingUpdate, "2", func(p *corev1.Pod) {
			if p.Labels[names.LabelEntry] == "" {
				change(p)
			}
		})
		p := f.compute()
		if slices.ContainsFunc(p.Before, func(a action.Action) bool { return a.Object.GetName() == "ms-5d8f7c9b6" }) || p.Status.UpdatedReplicas != 0 {
			t.Errorf("with %s, %d groups count as updated, and the revisions are %v", name, p.Status.UpdatedReplicas, p.Before)
		}
	}
}

// The first plan of a move can fail to label a Pod, whose hashes then look like those of a lost revision of Gangway.
func TestPodsOfKthenaAreRecognizedUntilTheyHaveTheirLabels(t *testing.T) {
	f := leftByKthena(t, workloadv1alpha1.ServingGroupRollingUpdate, "2", func(p *corev1.Pod) { addSidecar(&p.Spec) })
	f.setImage(0, gangwaytesting.DefaultImage)
	f.set("partition", "0")
	f.ModelServing.Status = f.compute().Status
	f.expectRecreated("a plan of which only the status was written", 0)
}
