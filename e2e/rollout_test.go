package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestRolloutKeepsMaxUnavailable(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		name                     string
		maxUnavailable, maxSurge intstr.IntOrString
		minAvailable             int
	}{
		{"one at a time", intstr.FromInt32(1), intstr.FromInt32(0), 3},
		{"half at a time", intstr.FromString("50%"), intstr.FromInt32(0), 2},
		{"surge", intstr.FromInt32(0), intstr.FromInt32(1), 4},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if tt.maxUnavailable.Type == intstr.String {
				gangwaytesting.Variant(t)
			}
			ms := singleRole(t, 4, 1)
			*rollingUpdate(ms) = workloadv1alpha1.RollingUpdateConfiguration{MaxUnavailable: &tt.maxUnavailable, MaxSurge: &tt.maxSurge}
			create(t, ms)
			waitReady(t, ms)

			verify := monitorGroups(t, ms, 2)
			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
			waitStable(t, ms) // the surge group was deleted
			verify(tt.minAvailable)
			checkImage(t, mustPods(t, ms, nil), imageName(2))
		})
	}
}

// breakGroups starts a rollout with an image that cannot be pulled, and waits until n groups are broken.
func breakGroups(t *testing.T, ms *workloadv1alpha1.ModelServing, n int32) {
	t.Helper()
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, missingImage)
	})
	gangwaytesting.Eventually(t, "the rollout stops", func(ctx context.Context) error {
		if missing := condition(ctx, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonImagePullFailed); missing != nil {
			return missing
		}
		if available := *ms.Spec.Replicas - n; ms.Status.UpdatedReplicas != n || ms.Status.AvailableReplicas != available {
			return fmt.Errorf("%d groups are updated and %d available, want %d and %d", ms.Status.UpdatedReplicas, ms.Status.AvailableReplicas, n, available)
		}
		return nil
	})
}

func TestRolloutUpdatesBrokenGroupsFirst(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 4, 0)
	rollingUpdate(ms).MaxUnavailable = new(intstr.FromInt32(2))
	create(t, ms)
	waitReady(t, ms)
	breakGroups(t, ms, 2)

	verify := monitorGroups(t, ms, 1)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	waitRolledOut(t, ms)
	verify(2)
	checkImage(t, mustPods(t, ms, nil), imageName(2))
}

func TestPartitionKeepsGroupsAtTheirRevision(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 4, 0)
	rollingUpdate(ms).Partition = new(intstr.FromInt32(2))
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	gangwaytesting.Eventually(t, "the rollout reaches the partition", func(ctx context.Context) error {
		if missing := condition(ctx, ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""); missing != nil {
			return missing
		}
		if ms.Status.UpdatedReplicas != 2 {
			return fmt.Errorf("%d groups updated, want 2", ms.Status.UpdatedReplicas)
		}
		return nil
	})
	image := func(group string) string {
		list := mustPods(t, ms, map[string]string{names.LabelGroup: group})
		if len(list) != 1 {
			t.Fatalf("%d Pods in %s, want 1", len(list), group)
		}
		return list[0].Spec.Containers[0].Image
	}
	after := uids(mustPods(t, ms, nil))
	for _, name := range []string{"single-0-server-0-0", "single-1-server-0-0"} {
		if before[name] != after[name] {
			t.Errorf("Pod %q was replaced, although its group is below the partition", name)
		}
	}

	// A group below the partition is recreated at its old revision.
	list := mustPods(t, ms, nil)
	remove(t, &list[0])
	waitReplaced(t, ms, uids(list), inGroup("single-0"))
	if got := image("single-0"); got != imageName(1) {
		t.Errorf("group single-0 was recreated with %s", got)
	}

	// New groups have the new revision, existing ones keep theirs.
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](6) })
	waitReady(t, ms)
	for group, want := range map[string]string{"single-1": imageName(1), "single-4": imageName(2), "single-5": imageName(2)} {
		if got := image(group); got != want {
			t.Errorf("group %s runs %s, want %s", group, got, want)
		}
	}
}

func TestRoleRollingUpdateKeepsOtherRoles(t *testing.T) {
	t.Parallel()
	ms := sample(t)
	ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	create(t, ms)
	waitReady(t, ms)
	decode := map[string]string{names.LabelRole: "decode"}
	before := uids(mustPods(t, ms, decode))

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	waitRolledOut(t, ms)
	if diff := cmp.Diff(before, uids(mustPods(t, ms, decode))); diff != "" {
		t.Errorf("the Pods of decode changed (-before +after):\n%s", diff)
	}
	checkImage(t, mustPods(t, ms, map[string]string{names.LabelRole: "prefill"}), imageName(2))
}

func TestPausedRolloutReplacesNoPods(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 0)
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		rollingUpdate(ms)
		ms.Spec.RolloutStrategy.Paused = true
		setImage(ms, 0, imageName(2))
	})
	waitCondition(t, ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRolloutPaused)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	gangwaytesting.Eventually(t, "the new group", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		if len(list) != 3 {
			return fmt.Errorf("%d Pods, want 3: scaling continues while a rollout is paused", len(list))
		}
		return nil
	})
	after := uids(mustPods(t, ms, nil))
	for name, uid := range before {
		if after[name] != uid {
			t.Errorf("Pod %q was replaced by a paused rollout", name)
		}
	}
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.RolloutStrategy.Paused = false })
	waitRolledOut(t, ms)
	checkImage(t, mustPods(t, ms, nil), imageName(2))
}
