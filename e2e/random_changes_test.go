package e2e

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// After random changes in random order exactly the expected objects exist, and no Pod was ever without
// its PodGroup.
func TestRandomChanges(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	seed := uint64(time.Now().UnixNano())
	for n := range uint64(2) {
		t.Run(fmt.Sprintf("seed %d", seed+n), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed+n, 1))
			ms := singleRole(t, 2, 1)
			setSlowImage(ms, 1)
			create(t, ms)
			verify := monitorGangs(t, ms)
			for step := range 15 {
				// The random delay is part of the test: changes arrive while Gangway is at work.
				timer := time.NewTimer(time.Duration(random.IntN(600)) * time.Millisecond)
				<-timer.C
				if random.IntN(4) == 0 {
					t.Log(step, deleteRandomObject(t, random, ms))
				} else {
					t.Log(step, changeRandomField(t, random, ms, step))
				}
			}
			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
				setSlowImage(ms, 100)
				ms.Spec.Replicas, ms.Spec.SchedulerName, ms.Spec.RolloutStrategy = ptr.To[int32](3), names.SchedulerVolcano, nil
				r := &ms.Spec.Template.Roles[0]
				r.Replicas, r.Partition = ptr.To[int32](2), nil
				ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
			})
			waitStable(t, ms)
			verify()
			checkImage(t, mustPods(t, ms, nil), imageName(100))
		})
	}
}

// changeRandomField changes one field of the spec and returns a description of the change.
func changeRandomField(t *testing.T, random *rand.Rand, ms *workloadv1alpha1.ModelServing, step int) (what string) {
	t.Helper()
	n := int32(random.IntN(4))
	kind := random.IntN(9)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		if ms.Spec.RolloutStrategy == nil {
			ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.ServingGroupRollingUpdate}
		}
		strategy := ms.Spec.RolloutStrategy
		byRole := strategy.Type == workloadv1alpha1.RoleRollingUpdate
		first := &ms.Spec.Template.Roles[0]
		switch kind {
		case 0, 1:
			what = fmt.Sprintf("image %d", step+2)
			setSlowImage(ms, step+2)
		case 2:
			what = fmt.Sprintf("%d groups", n)
			ms.Spec.Replicas = new(n)
		case 3:
			what = fmt.Sprintf("%d role replicas", n%3)
			first.Replicas = new(n % 3)
		case 4:
			what = fmt.Sprintf("%d workers", n%3)
			first.WorkerReplicas = n % 3
		case 5:
			what = fmt.Sprintf("partition %d", n)
			if byRole {
				first.Partition = new(intstr.FromInt32(n % 3))
			} else {
				rollingUpdate(ms).Partition = new(intstr.FromInt32(n))
				rollingUpdate(ms).MaxSurge = new(intstr.FromInt32(n % 2))
			}
		case 6:
			strategy.Paused = !strategy.Paused
			what = fmt.Sprintf("paused %t", strategy.Paused)
		case 7:
			strategy.RollingUpdateConfiguration, first.Partition = nil, nil
			strategy.Type = workloadv1alpha1.RoleRollingUpdate
			if byRole {
				strategy.Type = workloadv1alpha1.ServingGroupRollingUpdate
			}
			what = string(strategy.Type)
		default:
			what = "one role"
			if len(ms.Spec.Template.Roles) > 1 {
				ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
				return
			}
			what = "two roles"
			second := first.DeepCopy()
			second.Name, second.Replicas, second.Partition = "second", ptr.To[int32](1), nil
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, *second)
		}
	})
	return what
}

// deleteRandomObject deletes one Pod, Service or ControllerRevision of the ModelServing and returns a
// description of it.
func deleteRandomObject(t *testing.T, random *rand.Rand, ms *workloadv1alpha1.ModelServing) (what string) {
	t.Helper()
	lists := []client.ObjectList{&corev1.PodList{}, &corev1.ServiceList{}, &appsv1.ControllerRevisionList{}}
	all := listObjects(t, ms.Namespace, lists[random.IntN(len(lists))])
	if len(all) == 0 {
		return "nothing to delete"
	}
	o := all[random.IntN(len(all))]
	if err := k8s.Delete(t.Context(), o); client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
		t.Fatal(err)
	}
	return fmt.Sprintf("delete %T %s", o, o.GetName())
}
