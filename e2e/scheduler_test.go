package e2e

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// While a role changes to Volcano, minMember of its PodGroup must not count the Pods that still have the other
// scheduler.
func TestSchedulerNameChangesAndIsRestored(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for _, strategy := range []workloadv1alpha1.RolloutStrategyType{
		workloadv1alpha1.ServingGroupRollingUpdate, workloadv1alpha1.RoleRollingUpdate,
	} {
		t.Run(string(strategy), func(t *testing.T) {
			ms := singleRole(t, 2, 1)
			ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: strategy}
			ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
			create(t, ms)
			waitReady(t, ms)
			for _, scheduler := range []string{corev1.DefaultSchedulerName, names.SchedulerVolcano} {
				edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.SchedulerName = scheduler })
				waitStable(t, ms)
			}
		})
	}
}

// A group below the partition is recreated with its old scheduler.
func TestGroupBelowThePartitionKeepsItsScheduler(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 0)
	ms.Spec.SchedulerName = corev1.DefaultSchedulerName
	rollingUpdate(ms).Partition = new(intstr.FromInt32(1))
	create(t, ms)
	waitReady(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.SchedulerName = names.SchedulerVolcano })
	waitRolledOut(t, ms)

	before := mustPods(t, ms, nil)
	remove(t, &before[0])
	waitReplaced(t, ms, uids(before), inGroup("single-0"))
	pod := mustPods(t, ms, nil)[0]
	if pod.Spec.SchedulerName != corev1.DefaultSchedulerName || pod.Annotations[names.AnnotationGroupName] != "" {
		t.Errorf("scheduler %q, annotations %v", pod.Spec.SchedulerName, pod.Annotations)
	}
	waitReady(t, ms)
}
