package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Objects of other owners that have the names of Gangway's objects are reported. After they are
// deleted, Gangway creates its own.
func TestNameConflictEndsWhenTheOtherObjectIsDeleted(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: ms.Namespace, Name: name}
	}
	pod := &corev1.Pod{ObjectMeta: named("single-0-server-0-1")}
	pod.Spec.Containers = []corev1.Container{{Name: "c", Image: imageName(1)}}
	others := []client.Object{
		pod,
		&corev1.Service{ObjectMeta: named("single-0-server-0-0"), Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}},
		&schedulingv1beta1.PodGroup{ObjectMeta: named("single-1"), Spec: schedulingv1beta1.PodGroupSpec{MinMember: 1}},
	}
	create(t, others...)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonNameConflict)
	for _, o := range others {
		remove(t, o)
	}
	waitReady(t, ms)
	waitStable(t, ms)
}

func TestExistingPodIsANameConflict(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	other := &corev1.Pod{Namespace: ms.Namespace, Name: "single-0-server-0-0"}
	other.Spec.Containers = []corev1.Container{{Name: "c", Image: imageName(1)}}
	create(t, other, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonNameConflict)
	remove(t, other)
	waitReady(t, ms)
}

// If a quota is exceeded, the status contains the error of the API server. When the quota is raised, the missing
// Pods are created.
func TestRaisedQuotaIsUsed(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 3, 1)
	quota := limitPods(t, ms.Namespace, "few", 3)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCreateFailed)
	// The error is gone for a moment while a gang gets the quota of another one.
	gangwaytesting.Eventually(t, "kubectl shows the quota", func(context.Context) error {
		if out := kubectl(t, "-n", ms.Namespace, "get", "modelserving", ms.Name); !strings.Contains(out, "exceeded quota: few") {
			return fmt.Errorf("it shows %s", out)
		}
		return nil
	})

	raise := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"hard":{"pods":"10"}}}`))
	if err := k8s.Patch(t.Context(), quota, raise); err != nil {
		t.Fatal(err)
	}
	waitStable(t, ms)
}

// If the quota allows the Pods of one gang of three, Gangway creates one complete gang and not parts of several,
// which would never run. That applies to the first Pods and to those that replace deleted ones.
func TestQuotaForOneGangCreatesACompleteGang(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 3, 3)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	limitPods(t, ms.Namespace, "few", 4)
	create(t, ms)
	deleted := map[types.UID]bool{}
	for range 2 {
		var running []corev1.Pod
		gangwaytesting.Eventually(t, "one complete gang", func(ctx context.Context) error {
			list, err := pods(ctx, ms, nil)
			if err != nil {
				return err
			}
			groups := map[string]bool{}
			for i := range list {
				groups[list[i].Labels[names.LabelGroup]] = true
				if deleted[list[i].UID] || !podReady(&list[i]) {
					return fmt.Errorf("Pod %q is not new and Ready", list[i].Name)
				}
			}
			if len(list) != 4 || len(groups) != 1 {
				return fmt.Errorf("%d Pods of %d gangs, want 4 of 1", len(list), len(groups))
			}
			running = list
			return nil
		})
		for i := range running {
			deleted[running[i].UID] = true
			// Gangway deletes the rest of the group after the first Pod, and may already have reused the name.
			err := k8s.Delete(t.Context(), &running[i], client.Preconditions{UID: &running[i].UID})
			if client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
				t.Fatal(err)
			}
		}
	}
}

// If updates arrive faster than Gangway can apply them, the result is that of the last one.
func TestQuickUpdatesEndWithTheLastOne(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 3, 1)
	create(t, ms)
	waitReady(t, ms)
	var image string
	for i, replicas := range []int32{5, 1, 4, 0, 2, 3} {
		image = imageName(i + 2)
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.Replicas = new(replicas)
			setImage(ms, 0, image)
		})
	}
	waitStable(t, ms)
	checkImage(t, mustPods(t, ms, nil), image)
}
