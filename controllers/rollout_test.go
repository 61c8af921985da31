package controllers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

const imageNew = "registry.example/llm:2"

// setImage sets the image of the named roles, or of all roles when none is named.
func setImage(image string, roles ...string) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) {
		for i := range ms.Spec.Template.Roles {
			role := &ms.Spec.Template.Roles[i]
			if len(roles) > 0 && !slices.Contains(roles, role.Name) {
				continue
			}
			role.EntryTemplate.Spec.Containers[0].Image = image
			if role.WorkerTemplate != nil {
				role.WorkerTemplate.Spec.Containers[0].Image = image
			}
		}
	}
}

// images returns the image of each Pod by name.
func (env *testEnv) images(ms *workloadv1alpha1.ModelServing) map[string]string {
	env.Helper()
	out := map[string]string{}
	for name, pod := range env.pods(ms) {
		out[name] = pod.Spec.Containers[0].Image
	}
	return out
}

func TestRolloutKeepsMaxUnavailable(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(4).MaxUnavailable("2").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 4)
	watched := env.observe(ms, 3)
	env.change(ms, setImage(imageNew))
	env.waitForAvailable(ms, 4)
	if lowest := watched.stop(); lowest < 2 {
		t.Errorf("only %d of 4 groups were available at some time, with maxUnavailable 2", lowest)
	}
	if watched.mixed != "" {
		t.Errorf("a group had Pods of two revisions: %s", watched.mixed)
	}
	if got := len(env.allPods(ms)); got != 12 {
		t.Errorf("%d Pods, want 12", got)
	}
	for name, image := range env.images(ms) {
		if image != imageNew {
			t.Errorf("Pod %s has image %s", name, image)
		}
	}
	if len(ms.Status.Recoveries) != 0 {
		t.Errorf("deletions of the rollout counted as failures: %v", ms.Status.Recoveries)
	}
	for _, event := range env.events(ms) {
		if event == workloadv1alpha1.EventGroupRecreating || event == workloadv1alpha1.EventRoleRecreating {
			t.Errorf("Event %s", event)
		}
	}
	env.waitForEvent(ms, workloadv1alpha1.EventRolloutStarted)
	env.waitForEvent(ms, workloadv1alpha1.EventRolloutCompleted)
	env.expectNoWrites(ms)
}

func TestRolloutWithSurgeKeepsAllGroupsAvailable(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(3).MaxUnavailable("0").MaxSurge("1").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 3)
	watched := env.observe(ms, 3)
	env.change(ms, setImage(imageNew))
	env.waitForAvailable(ms, 3)
	if lowest := watched.stop(); lowest < 3 {
		t.Errorf("only %d groups were available at some time", lowest)
	}
	gangwaytesting.Eventually(env, "deletion of the surge group", func(context.Context) error {
		if diff := cmp.Diff([]string{"ms-0", "ms-1", "ms-2"}, groups(env.images(ms))); diff != "" {
			return fmt.Errorf("groups (-want +got):\n%s", diff)
		}
		return nil
	})
	env.expectNoWrites(ms)
}

// groups returns the sorted names of the groups of Pods.
func groups[V any](pods map[string]V) []string {
	var out []string
	for name := range pods {
		parts := strings.Split(name, "-")
		if group := strings.Join(parts[:2], "-"); !slices.Contains(out, group) {
			out = append(out, group)
		}
	}
	slices.Sort(out)
	return out
}

// Broken groups must not block the next rollout by counting against maxUnavailable.
func TestGoodImageReplacesBrokenGroupsFirst(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(4).MaxUnavailable("1").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 4)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(kubetest.ImageBroken)(ms)
		v := ms.Spec.RolloutStrategy.RollingUpdateConfiguration.MaxUnavailable
		v.IntVal = 3
	})
	gangwaytesting.Eventually(env, "three broken groups", func(context.Context) error {
		broken := 0
		for _, image := range env.images(ms) {
			if image == kubetest.ImageBroken {
				broken++
			}
		}
		if broken != 3 {
			return fmt.Errorf("%d", broken)
		}
		return nil
	})
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonImagePullFailed, "Back-off pulling image")
	survivor := env.pods(ms)["ms-0-main-0-0"]
	watched := env.observe(ms, 1)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(imageNew)(ms)
		ms.Spec.RolloutStrategy.RollingUpdateConfiguration.MaxUnavailable.IntVal = 1
	})
	env.waitForAvailable(ms, 4)
	// The last available group is replaced only after another group is available.
	if lowest := watched.stop(); lowest < 1 {
		t.Errorf("%d groups were available at some time", lowest)
	}
	if now := env.pods(ms)["ms-0-main-0-0"]; now.UID == survivor.UID {
		t.Error("the last group was not updated")
	}
	env.expectNoWrites(ms)
}

func TestPartitionProtectsLowOrdinals(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(3).Partition("2").RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 3)
	before, old := env.pods(ms), ms.Status.CurrentRevision
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(imageNew)(ms)
		ms.Spec.Template.Roles[0].WorkerReplicas = 2
	})
	env.waitForReplacement(before["ms-2-decode-0-0"])
	env.waitForReplicas(ms, 3)
	now := env.pods(ms)
	for name, pod := range before {
		if kept := now[name] != nil && now[name].UID == pod.UID; kept == strings.HasPrefix(name, "ms-2-") {
			t.Errorf("Pod %s: kept is %v", name, kept)
		}
	}
	if now["ms-2-prefill-0-2"] == nil || now["ms-0-prefill-0-2"] != nil {
		t.Error("the second worker belongs to group 2 alone")
	}

	// New ordinals have the new revision; the protected groups keep the old one.
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](5) })
	env.waitForReplicas(ms, 5)
	for name, image := range env.images(ms) {
		want := imageNew
		if strings.HasPrefix(name, "ms-0-") || strings.HasPrefix(name, "ms-1-") {
			want = gangwaytesting.DefaultImage
		}
		if image != want {
			t.Errorf("Pod %s has image %s, want %s", name, image, want)
		}
	}
	env.get(&appsv1.ControllerRevision{Namespace: env.ns, Name: old})

	// A protected group that fails is recreated completely from its own revision.
	env.kubelet.Fail("ms-0-decode-0-0")
	env.waitForReplacement(before["ms-0-prefill-0-1"])
	env.waitForReplicas(ms, 5)
	for name, pod := range env.pods(ms) {
		if strings.HasPrefix(name, "ms-0-") && (pod.Spec.Containers[0].Image != gangwaytesting.DefaultImage || pod.Labels[names.LabelRevision] != before[name].Labels[names.LabelRevision]) {
			t.Errorf("Pod %s has image %s, revision %s", name, pod.Spec.Containers[0].Image, pod.Labels[names.LabelRevision])
		}
	}
	if _, ok := env.pods(ms)["ms-0-prefill-0-2"]; ok {
		t.Error("the recreated group has a worker that its revision does not have")
	}
	env.expectNoWrites(ms)
}

// waitForReplicas waits until n groups exist and are available, at any revision.
func (env *testEnv) waitForReplicas(ms *workloadv1alpha1.ModelServing, n int32) {
	env.Helper()
	env.waitForStatus(gangwaytesting.WaitLimit, ms, fmt.Sprintf("%d groups available", n), func() error {
		if s := ms.Status; s.ObservedGeneration != ms.Generation || s.Replicas != n || s.AvailableReplicas != n {
			return fmt.Errorf("observedGeneration %d of %d, replicas %d, availableReplicas %d", s.ObservedGeneration, ms.Generation, s.Replicas, s.AvailableReplicas)
		}
		return nil
	})
}

func TestPartitionAtOrAboveReplicasUpdatesNothing(t *testing.T) {
	t.Parallel()
	for _, partition := range []string{"2", "3", "7", "100%"} {
		t.Run(partition, func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := single(2).Partition(partition).Obj()
			env.create(ms)
			env.waitForAvailable(ms, 2)
			before := uids(env.pods(ms))
			env.change(ms, setImage(imageNew))
			env.waitForReplicas(ms, 2)
			env.expectNoWrites(ms)
			if diff := cmp.Diff(before, uids(env.allPods(ms))); diff != "" {
				t.Errorf("Pods (-want +got):\n%s", diff)
			}
			env.get(ms)
			if ms.Status.UpdateRevision == ms.Status.CurrentRevision {
				t.Error("the new revision is not in the status")
			}
			env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
				ms.Spec.RolloutStrategy.RollingUpdateConfiguration.Partition = nil
			})
			env.waitForAvailable(ms, 2)
		})
	}
}

func TestImageAndRoleReplicasChangedInOneUpdate(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	watched := env.observe(ms, 3)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(imageNew)(ms)
		ms.Spec.Template.Roles[1].Replicas = ptr.To[int32](3)
	})
	env.waitForAvailable(ms, 2)
	if lowest := watched.stop(); lowest < 1 {
		t.Error("both groups were unavailable at the same time")
	}
	images := env.images(ms)
	if len(images) != 10 {
		t.Errorf("%d Pods, want 10", len(images))
	}
	for name, image := range images {
		if image != imageNew {
			t.Errorf("Pod %s has image %s", name, image)
		}
	}
	env.expectNoWrites(ms)
}

func TestRoleRollingUpdateReplacesOnlyChangedRole(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").Rollout(workloadv1alpha1.RoleRollingUpdate).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(2).Obj()).
		Role(gangwaytesting.MakeRole("idle").Replicas(0).Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.kubelet.KeepTerminating("ms-0-decode-1")
	env.change(ms, setImage(imageNew, "decode", "idle"))
	gangwaytesting.Eventually(env, "availableReplicas drops while a role replica is replaced", func(context.Context) error {
		env.get(ms)
		if ms.Status.AvailableReplicas != 0 {
			return fmt.Errorf("it is %d", ms.Status.AvailableReplicas)
		}
		return nil
	})
	env.kubelet.FinishTerminating("ms-0-decode-1")
	env.waitForAvailable(ms, 1)
	for name, pod := range env.pods(ms) {
		changed := strings.HasPrefix(name, "ms-0-decode-")
		if (pod.UID != before[name].UID) != changed || (pod.Spec.Containers[0].Image == imageNew) != changed {
			t.Errorf("Pod %s: image %s, replaced %v", name, pod.Spec.Containers[0].Image, pod.UID != before[name].UID)
		}
	}
	env.expectNoWrites(ms)
}

func TestRollbackReusesRevision(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	old := ms.Status.CurrentRevision
	env.change(ms, setImage(imageNew))
	env.waitForAvailable(ms, 2)
	env.change(ms, setImage(gangwaytesting.DefaultImage))
	env.waitForAvailable(ms, 2)
	if ms.Status.CurrentRevision != old {
		t.Errorf("current revision is %s, was %s with the same template", ms.Status.CurrentRevision, old)
	}
	var revisions appsv1.ControllerRevisionList
	if err := env.client.List(context.Background(), &revisions, client.InNamespace(env.ns)); err != nil || len(revisions.Items) != 2 {
		t.Errorf("%d ControllerRevisions, error %v", len(revisions.Items), err)
	}
	env.expectNoWrites(ms)
}

func TestPausedRolloutStillScales(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(2).Paused(true).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)
	env.change(ms, setImage(imageNew))
	env.waitForCondition(ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRolloutPaused)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	env.waitForReplicas(ms, 3)
	now := env.pods(ms)
	for name, pod := range before {
		if now[name] == nil || now[name].UID != pod.UID {
			t.Errorf("Pod %s was replaced", name)
		}
	}
	env.expectNoWrites(ms)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.RolloutStrategy.Paused = false })
	env.waitForAvailable(ms, 3)
}

// Deleted groups leave the cache before their replacements appear in it.
func TestDeletedGroupsCountAsUnavailable(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(4).MaxUnavailable("2").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 4)
	watched := env.observe(ms, 1)
	// New groups never become available, so the rollout must stop at two.
	env.change(ms, setImage(kubetest.ImageSlow))
	gangwaytesting.Eventually(env, "two new groups", func(context.Context) error {
		slow := 0
		for _, image := range env.images(ms) {
			if image == kubetest.ImageSlow {
				slow++
			}
		}
		if slow != 2 {
			return fmt.Errorf("%d", slow)
		}
		return nil
	})
	env.expectNoWrites(ms)
	if lowest := watched.stop(); lowest != 2 {
		t.Errorf("at least %d groups were available, with maxUnavailable 2 of 4; want 2", lowest)
	}
}

func TestRolloutKeepsGroupsWhoseProbesHaveJustFailed(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)
	env.clock.freeze()
	env.kubelet.SetReady("ms-0-decode-0-0", false)
	env.kubelet.SetReady("ms-1-decode-0-0", false)
	gangwaytesting.Eventually(env, "no group serves", func(context.Context) error {
		env.get(ms)
		return gangwaytesting.Equal(0, ms.Status.ServingReplicas)
	})
	env.change(ms, setImage(imageNew))
	env.waitForCondition(ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRollingUpdate)
	env.advance(time.Minute, ms)
	env.expectSamePods(ms, before)

	// The probes keep failing, so the rollout repairs the model.
	env.advance(2*time.Minute, ms)
	env.waitForAvailable(ms, 2)
}
