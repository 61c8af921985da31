package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func (env *testEnv) podGroup(name string) *schedulingv1beta1.PodGroup {
	env.Helper()
	pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: name}
	env.get(pg)
	return pg
}

// setUnschedulable writes the condition that Volcano sets on a gang that does not fit. The CRD has no
// status subresource.
func (env *testEnv) setUnschedulable(name, message string) {
	env.Helper()
	pg := env.podGroup(name)
	pg.Status.Phase = schedulingv1beta1.PodGroupInqueue
	pg.Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
		Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now(),
		TransitionID: "1", Reason: schedulingv1beta1.NotEnoughResourcesReason, Message: message,
	}}
	if err := env.client.Update(context.Background(), pg); err != nil {
		env.Fatal(err)
	}
}

func TestPodGroupOfPendingGangFollowsLowerRequests(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	env.kubelet.SetFull(true)
	ms := gangwaytesting.MakeModelServing("ms").
		Role(gangwaytesting.MakeRole("main").Workers(1).Request(corev1.ResourceCPU, "64").Obj()).Obj()
	env.create(ms)
	gangwaytesting.Eventually(env, "two Pods", func(context.Context) error {
		if got := len(env.pods(ms)); got != 2 {
			return fmt.Errorf("%d", got)
		}
		return nil
	})
	env.setUnschedulable("ms-0", "2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending, 2 minAvailable")
	const message = "it needs 2 Pods with 64 cpu each; Volcano reports insufficient capacity"
	env.waitForCondition(ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending, message)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending, message)
	env.waitForEvent(ms, workloadv1alpha1.ReasonGangPending)
	env.expectNoWrites(ms)
	if cpu := (*env.podGroup("ms-0").Spec.MinResources)[corev1.ResourceCPU]; cpu.String() != "128" {
		t.Errorf("minResources: %s CPUs", cpu.String())
	}

	env.kubelet.SetFull(false)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		smaller := gangwaytesting.MakeRole("main").Workers(1).Request(corev1.ResourceCPU, "2").Obj()
		ms.Spec.Template.Roles[0] = smaller
	})
	env.waitForAvailable(ms, 1)
	if cpu := (*env.podGroup("ms-0").Spec.MinResources)[corev1.ResourceCPU]; cpu.String() != "4" {
		t.Errorf("minResources: %s CPUs", cpu.String())
	}
	env.expectNoWrites(ms)
}

func TestPodGroupFollowsGangPolicyInPlace(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").
		Role(gangwaytesting.MakeRole("prefill").Replicas(3).Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(2).Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before, pods := env.podGroup("ms-0"), uids(env.pods(ms))
	if before.Spec.MinMember != 8 {
		t.Errorf("minMember is %d, want 8", before.Spec.MinMember)
	}
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"prefill": 2}}
	})
	gangwaytesting.Eventually(env, "minMember is 4", func(context.Context) error {
		if got := env.podGroup("ms-0"); got.Spec.MinMember != 4 {
			return fmt.Errorf("it is %d", got.Spec.MinMember)
		}
		return nil
	})
	if after := env.podGroup("ms-0"); after.UID != before.UID {
		t.Error("the PodGroup was recreated")
	}
	env.waitForAvailable(ms, 1)
	if diff := cmp.Diff(pods, uids(env.pods(ms))); diff != "" {
		t.Errorf("Pods (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)
}

func TestPodGroupIsDeletedWithItsGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before, entry := env.podGroup("ms-0"), env.pods(ms)["ms-0-prefill-0-0"]
	env.kubelet.Crash("ms-0-decode-0-0")
	env.waitForReplacement(entry)
	env.waitForReplacement(before)
	env.waitForAvailable(ms, 1)
	env.expectNoWrites(ms)
}

// Volcano updates the condition of a gang that does not fit in every scheduling session.
func TestVolcanoConditionRefreshesCauseNoPass(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	env.kubelet.SetFull(true)
	ms := single(1).Obj()
	env.create(ms)
	gangwaytesting.Eventually(env, "the PodGroup", func(context.Context) error {
		return env.client.Get(context.Background(), keyOf(env.ns, "ms-0"), &schedulingv1beta1.PodGroup{})
	})
	env.setUnschedulable("ms-0", "not enough resources")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending, "not enough resources")
	env.expectNoWrites(ms)
	before := env.clock.passes.Load()
	for i := range 150 {
		pg := env.podGroup("ms-0")
		pg.Status.Conditions[0].TransitionID = fmt.Sprint(i + 2)
		pg.Status.Conditions[0].LastTransitionTime = metav1.Now()
		if err := env.client.Update(context.Background(), pg); err != nil {
			t.Fatal(err)
		}
	}
	env.setUnschedulable("ms-0", "still not enough resources")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending, "still not enough resources")
	if got := env.clock.passes.Load() - before; got > fewPasses {
		t.Errorf("%d passes", got)
	}
}
