package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// One update changes everything that a rollout depends on.
func TestOneUpdateChangesTemplatePartitionAndReplicas(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms, verify := createMonitored(t, 4, func(*workloadv1alpha1.ModelServing) {})
	before := uids(mustPods(t, ms, map[string]string{names.LabelGroup: names.Group(ms.Name, 0)}))
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setSlowImage(ms, 2)
		ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
		rollingUpdate(ms).Partition = new(intstr.FromInt32(1))
		rollingUpdate(ms).MaxUnavailable = new(intstr.FromInt32(2))
	})
	waitStable(t, ms)
	verify(2)
	after := uids(mustPods(t, ms, nil))
	for name, uid := range before {
		if after[name] != uid {
			t.Errorf("Pod %q was replaced, although its group is below the partition", name)
		}
	}
}

// A rollout that is reverted before it completes keeps maxUnavailable, too.
func TestImageChangesDuringARollout(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms, verify := createMonitored(t, 3, func(*workloadv1alpha1.ModelServing) {})
	for i := range 3 {
		n, before := 2-i%2, uids(mustPods(t, ms, nil))
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setSlowImage(ms, n) })
		waitPod(t, ms, "that is new and runs "+imageName(n), func(p *corev1.Pod) bool {
			return p.Spec.Containers[0].Image == imageName(n) && before[p.Name] != p.UID
		})
	}
	waitStable(t, ms)
	verify(2)
}

// During a rollout with maxSurge the number of groups is reduced and increased again.
func TestScalingDuringARolloutWithSurge(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms, verify := createMonitored(t, 5, func(ms *workloadv1alpha1.ModelServing) {
		rollingUpdate(ms).MaxUnavailable = new(intstr.FromInt32(0))
		rollingUpdate(ms).MaxSurge = new(intstr.FromString("40%"))
	})
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setSlowImage(ms, 2) })
	waitPod(t, ms, "of the last surge group", func(p *corev1.Pod) bool { return strings.HasPrefix(p.Name, "single-6-") })
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	waitPod(t, ms, "of group 2 with the new image", func(p *corev1.Pod) bool {
		return p.Labels[names.LabelGroup] == names.Group(ms.Name, 2) && p.Spec.Containers[0].Image == imageName(2)
	})
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](4) })
	waitStable(t, ms)
	verify(3)
}

// While one replica of a role is updated, its group is not available. The status reports that, and no
// Event reports a failure.
func TestRoleRollingUpdateMakesItsGroupUnavailable(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
	create(t, ms)
	waitReady(t, ms)
	release := holdPods(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	gangwaytesting.Eventually(t, "the group is unavailable", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
			return err
		}
		if ms.Status.AvailableReplicas != 0 {
			return fmt.Errorf("%d groups are available", ms.Status.AvailableReplicas)
		}
		return nil
	})
	release()
	waitRolledOut(t, ms)
	if ms.Status.AvailableReplicas != 1 || len(ms.Status.Recoveries) > 0 {
		t.Errorf("%d groups are available, recoveries %+v", ms.Status.AvailableReplicas, ms.Status.Recoveries)
	}
	out := kubectl(t, "-n", ms.Namespace, "describe", "modelserving", ms.Name)
	mustContain(t, out, workloadv1alpha1.EventRolloutStarted, workloadv1alpha1.EventRolloutCompleted, workloadv1alpha1.EventRoleDeleting)
	for _, reason := range []string{workloadv1alpha1.EventRoleRecreating, workloadv1alpha1.EventGroupRecreating} {
		if strings.Contains(out, reason) {
			t.Errorf("the rollout is reported as a failure, %s:\n%s", reason, out)
		}
	}
}
