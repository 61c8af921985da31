//go:build !kind

package e2e

import (
	"context"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// limitRoom gives a ModelServing a node of its own, on which n of its Pods fit.
func limitRoom(t *testing.T, ms *workloadv1alpha1.ModelServing, n int64) {
	t.Helper()
	var node corev1.Node
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: addReservedNode(t, ms, "full")}, &node); err != nil {
		t.Fatal(err)
	}
	share := resource.NewMilliQuantity(node.Status.Allocatable.Cpu().MilliValue()/n, resource.DecimalSI)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: *share}
}

// waitServing waits until all groups serve, and so many Pods exist and are Ready with an image.
func waitServing(t *testing.T, ms *workloadv1alpha1.ModelServing, existing, ready int, image string) {
	t.Helper()
	gangwaytesting.Eventually(t, "serving groups, existing Pods and Ready Pods", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		if err := condition(ctx, ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionFalse, ""); err != nil {
			return err
		}
		good := slices.DeleteFunc(slices.Clone(list), func(p corev1.Pod) bool { return !podReady(&p) || p.Spec.Containers[0].Image != image })
		return gangwaytesting.Equal([]int{int(*ms.Spec.Replicas), existing, ready}, []int{int(ms.Status.ServingReplicas), len(list), len(good)})
	})
}

// The added replicas never fit. They keep neither a lost Pod nor the replacement of a group from its node.
func TestRoleIsScaledBeyondTheCapacity(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 0)
	ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
	limitRoom(t, ms, 4)
	create(t, ms)
	waitReady(t, ms)
	lost := mustPods(t, ms, nil)[0]
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](3) })
	waitServing(t, ms, 6, 4, imageName(1))
	if n := podGroup(t, ms, "single-0").Spec.MinMember; n != 2 {
		t.Errorf("minMember is %d, want 2", n)
	}
	waiting := mustPods(t, ms, nil)[5]
	// A real Pod takes time to stop.
	annotate(t, &lost, map[string]string{cluster.StopDelayAnnotation: "10m"})
	remove(t, &lost)
	waitDeleted(t, &waiting)
	remove(t, &lost, client.GracePeriodSeconds(0))
	waitServing(t, ms, 6, 4, imageName(1))

	verify := monitorGroups(t, ms, 1)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	waitServing(t, ms, 6, 4, imageName(2))
	verify(1)
}

func TestQuotaIsSpentOnTheRequiredPodsOfAllGangs(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 1)
	ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](4)
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"server": 2}}
	limitPods(t, ms.Namespace, "pods", 8)
	create(t, ms)
	waitServing(t, ms, 8, 8, imageName(1))
}
