package e2e

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// An autoscaler that scales from zero reads the scale subresource and writes it, which the webhook validates.
func TestScaleSubresourceScalesFromZero(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 0, 1)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, workloadv1alpha1.ReasonScaledToZero)
	scale := &autoscalingv1.Scale{}
	if err := k8s.SubResource("scale").Get(t.Context(), ms, scale); err != nil {
		t.Fatal(err)
	}
	if scale.Status.Selector == "" {
		t.Error("the selector is empty at zero groups")
	}
	scale.Spec.Replicas = 3
	if err := k8s.SubResource("scale").Update(t.Context(), ms, client.WithSubResourceBody(scale)); err != nil {
		t.Fatal(err)
	}
	edit(t, ms, func(*workloadv1alpha1.ModelServing) {}) // reads the new spec into ms
	waitStable(t, ms)
	if err := k8s.SubResource("scale").Get(t.Context(), ms, scale); err != nil {
		t.Fatal(err)
	}
	selector, err := labels.Parse(scale.Status.Selector)
	if err != nil {
		t.Fatal(err)
	}
	var selected []string
	for _, p := range mustPods(t, ms, nil) {
		if selector.Matches(labels.Set(p.Labels)) {
			selected = append(selected, p.Name)
		}
	}
	if diff := cmp.Diff([]string{"single-0-server-0-0", "single-1-server-0-0", "single-2-server-0-0"}, selected); diff != "" || scale.Status.Replicas != 3 {
		t.Errorf("status.replicas is %d; Pods that match the selector (-want +got):\n%s", scale.Status.Replicas, diff)
	}
}

// Admission accepts all of these, and their rollouts complete.
func TestRolloutLimitsThatRoundToZero(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for _, tt := range []struct {
		name     string
		replicas int32
		change   func(*workloadv1alpha1.ModelServing)
		// keepsPods is true if the rollout must replace no Pod.
		keepsPods bool
	}{
		{"a percentage of zero groups", 0, func(ms *workloadv1alpha1.ModelServing) {
			rollingUpdate(ms).MaxUnavailable = new(intstr.FromString("34%"))
		}, false},
		{"a percentage of one group", 1, func(ms *workloadv1alpha1.ModelServing) {
			rollingUpdate(ms).MaxUnavailable = new(intstr.FromString("1%"))
		}, false},
		{"a percentage of three groups", 3, func(ms *workloadv1alpha1.ModelServing) {
			rollingUpdate(ms).MaxUnavailable = new(intstr.FromString("34%"))
		}, false},
		{"a partition that is the number of groups", 2, func(ms *workloadv1alpha1.ModelServing) {
			rollingUpdate(ms).Partition = new(intstr.FromInt32(2))
		}, true},
		{"a partition above the number of groups", 2, func(ms *workloadv1alpha1.ModelServing) {
			rollingUpdate(ms).Partition = new(intstr.FromInt32(7))
		}, true},
		{"a role without replicas", 1, func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
			idle := *ms.Spec.Template.Roles[0].DeepCopy()
			idle.Name, idle.Replicas = "idle", ptr.To[int32](0)
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, idle)
		}, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			ms := singleRole(t, tt.replicas, 0)
			tt.change(ms)
			create(t, ms)
			waitReady(t, ms)
			before := uids(mustPods(t, ms, nil))
			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
				for role := range ms.Spec.Template.Roles {
					setImage(ms, role, imageName(2))
				}
			})
			waitRolledOut(t, ms)
			list := mustPods(t, ms, nil)
			if len(list) != int(tt.replicas) {
				t.Errorf("%d Pods, want %d", len(list), tt.replicas)
			}
			for _, p := range list {
				if kept := p.UID == before[p.Name]; kept != tt.keepsPods {
					t.Errorf("Pod %q was kept: %t, want %t", p.Name, kept, tt.keepsPods)
				}
			}
		})
	}
}

func TestImageAndRoleReplicasInOneUpdate(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 0)
	create(t, ms)
	waitReady(t, ms)
	verify := monitorGroups(t, ms, 1)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, imageName(2))
		ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](3)
	})
	waitStable(t, ms)
	verify(0)
	checkImage(t, mustPods(t, ms, nil), imageName(2))
}

// The size of a gang follows the revision of its group, below the partition and above it.
func TestWorkerReplicasChangeWithAPartition(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 1)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	rollingUpdate(ms).Partition = new(intstr.FromInt32(1))
	create(t, ms)
	waitReady(t, ms)
	old := ms.Status.CurrentRevision
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].WorkerReplicas = 2 })
	waitRolledOut(t, ms)
	checkGangs := func() {
		t.Helper()
		for group, want := range map[string]int32{"single-0": 2, "single-1": 3} {
			if pg := podGroup(t, ms, group); pg.Spec.MinMember != want {
				t.Errorf("PodGroup %q has minMember %d, want %d", group, pg.Spec.MinMember, want)
			}
			if list := mustPods(t, ms, map[string]string{names.LabelGroup: group}); len(list) != int(want) {
				t.Errorf("%d Pods in %q, want %d", len(list), group, want)
			}
		}
	}
	checkGangs()

	// The group below the partition is recreated at its old revision, with a gang of the old size.
	before := mustPods(t, ms, nil)
	remove(t, &before[0])
	waitReplaced(t, ms, uids(before), inGroup("single-0"))
	waitReady(t, ms)
	checkGangs()
	for _, p := range mustPods(t, ms, map[string]string{names.LabelGroup: "single-0"}) {
		if !strings.HasSuffix(old, p.Labels[names.LabelRevision]) {
			t.Errorf("Pod %q has revision %s, want %s", p.Name, p.Labels[names.LabelRevision], old)
		}
	}
	revisions := kubectl(t, "-n", ms.Namespace, "get", "controllerrevisions", "-o", "name")
	if !strings.Contains(revisions, old) {
		t.Errorf("the ControllerRevision %s was deleted, remaining:\n%s", old, revisions)
	}
}

// A name of the maximum length works. One character more is rejected, with the number of characters to remove.
func TestLongestNameIsAccepted(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 1)
	ms.Name = strings.Repeat("m", 63-len("-0-server-0-1"))
	create(t, ms)
	waitStable(t, ms)

	tooLong := singleRole(t, 1, 1)
	tooLong.Name = ms.Name + "m"
	mustContain(t, createRejected(t, tooLong), "metadata.name", "remove 1 character")
}

func TestTemplateCannotSetReservedLabels(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	ms.Spec.Template.Roles[0].EntryTemplate.Metadata.Labels = map[string]string{names.LabelGroup: "another-0"}
	create(t, ms)
	waitReady(t, ms)
	for _, p := range mustPods(t, ms, nil) {
		if got := p.Labels[names.LabelGroup]; got != names.Group(ms.Name, 0) {
			t.Errorf("Pod %s is in group %q", p.Name, got)
		}
	}
}

// GitOps tools apply the same manifest every few minutes, some of them with the defaults that they read from
// the API server.
func TestApplyingTheSameManifestChangesNothing(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	path := writeManifest(t, ms)
	apply := func(path string, flags ...string) {
		t.Helper()
		kubectl(t, append([]string{"apply", "-f", path}, flags...)...)
	}
	apply(path)
	if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(ms), ms); err != nil {
		t.Fatal(err)
	}
	waitStable(t, ms)
	before := contents(t, ms)
	apply(path)
	if diff := cmp.Diff(before, contents(t, ms)); diff != "" {
		t.Errorf("objects changed when the manifest was applied again (-before +after):\n%s", diff)
	}

	// With all defaults in the manifest only the managed fields of the ModelServing change.
	apply(writeManifest(t, ms), "--server-side", "--force-conflicts")
	waitStable(t, ms)
	after := contents(t, ms)
	for _, m := range []map[string]string{before, after} {
		for key := range m {
			if strings.HasPrefix(key, "*v1alpha1.ModelServing ") {
				delete(m, key)
			}
		}
	}
	if diff := cmp.Diff(before, after); diff != "" {
		t.Errorf("objects changed when the manifest was applied with its defaults (-before +after):\n%s", diff)
	}
	revisions := strings.Fields(kubectl(t, "-n", ms.Namespace, "get", "controllerrevisions", "-o", "name"))
	if len(revisions) != 1 {
		t.Errorf("ControllerRevisions: %v", revisions)
	}
}

// More groups are unavailable than maxUnavailable allows, because it was reduced since.
func TestBrokenGroupsAboveMaxUnavailableAreUpdatedFirst(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 4, 0)
	rollingUpdate(ms).MaxUnavailable = new(intstr.FromInt32(3))
	create(t, ms)
	waitReady(t, ms)
	breakGroups(t, ms, 3)
	available := mustPods(t, ms, map[string]string{names.LabelGroup: "single-0"})[0]

	verify := monitorGroups(t, ms, 1)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, imageName(2))
		rollingUpdate(ms).MaxUnavailable = new(intstr.FromInt32(1))
	})
	waitRolledOut(t, ms)
	verify(1) // the broken groups were updated before the last available one
	list := mustPods(t, ms, nil)
	if i := slices.IndexFunc(list, func(p corev1.Pod) bool { return p.UID == available.UID }); i >= 0 {
		t.Errorf("Pod %q was not updated", list[i].Name)
	}
}
