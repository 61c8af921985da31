package controllers_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// Adding or removing a role changes the template. With RoleRollingUpdate the other roles keep their Pods.
func TestAddAndRemoveRole(t *testing.T) {
	t.Parallel()
	for _, strategy := range []workloadv1alpha1.RolloutStrategyType{
		workloadv1alpha1.ServingGroupRollingUpdate, workloadv1alpha1.RoleRollingUpdate,
	} {
		t.Run(string(strategy), func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := twoRoles(2).Rollout(strategy).Obj()
			env.create(ms)
			env.waitForAvailable(ms, 2)
			before, first := env.pods(ms), ms.Status.UpdateRevision

			env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
				ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, gangwaytesting.MakeRole("router").Workers(1).Obj())
			})
			env.waitForAvailable(ms, 2)
			if got := len(env.pods(ms)); got != 10 || ms.Status.UpdateRevision == first {
				t.Errorf("%d Pods, want 10; the update revision is %s, was %s", got, ms.Status.UpdateRevision, first)
			}
			env.waitForMinMember(5)
			env.expectReplacedBy(ms, before, strategy)

			before = env.pods(ms)
			for name := range before {
				if strings.Contains(name, "-router-") {
					delete(before, name)
				}
			}
			env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles = ms.Spec.Template.Roles[:2] })
			env.waitForAvailable(ms, 2)
			gangwaytesting.Eventually(env, "deletion of the role", func(context.Context) error {
				if got := len(env.allPods(ms)); got != 6 {
					return fmt.Errorf("%d Pods", got)
				}
				return nil
			})
			if ms.Status.UpdateRevision != first {
				t.Errorf("the update revision is %s, was %s with the same roles", ms.Status.UpdateRevision, first)
			}
			env.waitForMinMember(3)
			env.expectReplacedBy(ms, before, strategy)
			env.expectNoWrites(ms)
		})
	}
}

// waitForMinMember waits until the PodGroups of groups 0 and 1 have that minMember.
func (env *testEnv) waitForMinMember(minMember int32) {
	env.Helper()
	gangwaytesting.Eventually(env, fmt.Sprintf("minMember %d", minMember), func(context.Context) error {
		for _, group := range []string{"ms-0", "ms-1"} {
			if got := env.podGroup(group).Spec.MinMember; got != minMember {
				return fmt.Errorf("%s has minMember %d", group, got)
			}
		}
		return nil
	})
}

// expectReplacedBy fails the test unless a rollout replaced the Pods of before under
// ServingGroupRollingUpdate, or kept them under RoleRollingUpdate.
func (env *testEnv) expectReplacedBy(ms *workloadv1alpha1.ModelServing, before map[string]*corev1.Pod, strategy workloadv1alpha1.RolloutStrategyType) {
	env.Helper()
	now := env.pods(ms)
	for name, pod := range before {
		if now[name] == nil {
			env.Errorf("Pod %s is missing", name)
			continue
		}
		if kept := now[name].UID == pod.UID; kept != (strategy == workloadv1alpha1.RoleRollingUpdate) {
			env.Errorf("Pod %s kept: %v", name, kept)
		}
	}
}

func TestRoleRolloutKeepsLimitsOfEachRole(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").Replicas(2).Rollout(workloadv1alpha1.RoleRollingUpdate).
		Role(gangwaytesting.MakeRole("prefill").Replicas(3).Partition("1").Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(4).MaxUnavailable("50%").Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)

	// New Pods never become Ready, so the rollout of each role stops at its limit.
	env.change(ms, setImage(kubetest.ImageSlow))
	want := map[string]bool{}
	for _, group := range []string{"ms-0", "ms-1"} {
		for _, pod := range []string{"prefill-2-0", "decode-2-0", "decode-3-0"} {
			want[group+"-"+pod] = true
		}
	}
	replaced := func() map[string]bool {
		out := map[string]bool{}
		for name, image := range env.images(ms) {
			if image == kubetest.ImageSlow {
				out[name] = true
			}
		}
		return out
	}
	gangwaytesting.Eventually(env, "one prefill and two decode replicas of each group are new", func(context.Context) error {
		if diff := cmp.Diff(want, replaced()); diff != "" {
			return fmt.Errorf("(-want +got):\n%s", diff)
		}
		return nil
	})
	env.expectNoWrites(ms)
	if diff := cmp.Diff(want, replaced()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}

	env.change(ms, setImage(imageNew))
	env.waitForReplicas(ms, 2)
	gangwaytesting.Eventually(env, "update of all Pods at or above the partition", func(context.Context) error {
		for name, image := range env.images(ms) {
			if protected := strings.HasSuffix(name, "-prefill-0-0"); (image == imageNew) == protected {
				return fmt.Errorf("Pod %s has image %s", name, image)
			}
		}
		return nil
	})
	env.expectKept(ms, before, "ms-0-prefill-0")
	env.expectKept(ms, before, "ms-1-prefill-0")
	env.waitForCondition(ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionFalse, workloadv1alpha1.ReasonUpToDate)
	env.expectNoWrites(ms)
}

// Role replicas are deleted in the same order as groups: by availability, deletion cost and ordinal. The
// role replica with the Pod that an autoscaler counts is kept.
func TestRoleScaleDownOrder(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").
		Role(gangwaytesting.MakeRole("main").Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(5).Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	cheap := before["ms-0-decode-0-0"].DeepCopy()
	cheap.Annotations = map[string]string{corev1.PodDeletionCost: "-1"}
	if err := env.client.Patch(t.Context(), cheap, client.MergeFrom(before["ms-0-decode-0-0"])); err != nil {
		t.Fatal(err)
	}
	env.kubelet.SetReady("ms-0-decode-2-0", false)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodsNotReady)
	for _, next := range []string{"ms-0-decode-2-0", "ms-0-decode-0-0", "ms-0-decode-4-0"} {
		delete(before, next)
		env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.Template.Roles[1].Replicas = new(*ms.Spec.Template.Roles[1].Replicas - 1)
		})
		gangwaytesting.Eventually(env, "deletion of "+next, func(context.Context) error {
			if diff := cmp.Diff(uids(before), uids(env.allPods(ms))); diff != "" {
				return fmt.Errorf("Pods (-want +got):\n%s", diff)
			}
			return nil
		})
		env.waitForAvailable(ms, 1)
	}
	env.waitForEvent(ms, workloadv1alpha1.EventRoleDeleting)
	env.expectNoWrites(ms)
}

func TestStalledRolloutIsReportedOnce(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(2).ProgressDeadlineSeconds(600).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	env.change(ms, setImage(kubetest.ImageBroken))
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonImagePullFailed)
	env.advance(5*time.Minute, ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRollingUpdate)
	env.advance(6*time.Minute, ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRolloutStalled)
	env.waitForEvent(ms, workloadv1alpha1.ReasonRolloutStalled)
	env.expectNoWrites(ms)
	count := 0
	for _, reason := range env.events(ms) {
		if reason == workloadv1alpha1.ReasonRolloutStalled {
			count++
		}
	}
	if count != 1 {
		t.Errorf("%d Events RolloutStalled, want 1", count)
	}
	env.change(ms, setImage(imageNew))
	env.waitForAvailable(ms, 2)
	env.waitForEvent(ms, workloadv1alpha1.EventRolloutCompleted)
}

func TestSettingsOutsideTheTemplateStartNoRollout(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before, revision := env.pods(ms), ms.Status.UpdateRevision
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
			Partition: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromString("50%")), MaxSurge: new(intstr.FromInt32(1)),
		}}
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"prefill": 1}}
		ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{Mode: "soft"}}
		ms.Spec.Template.RestartGracePeriodSeconds = ptr.To[int64](60)
	})
	env.waitForMinMember(2)
	env.waitForAvailable(ms, 2)
	if topology := env.podGroup("ms-0").Spec.NetworkTopology; topology == nil || topology.Mode != "soft" {
		t.Errorf("the PodGroup's topology is %+v", topology)
	}
	env.expectSamePods(ms, before)
	if ms.Status.UpdateRevision != revision {
		t.Errorf("the update revision changed from %s to %s", revision, ms.Status.UpdateRevision)
	}
	env.expectNoWrites(ms)
}
