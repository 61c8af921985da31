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

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// expectSamePods fails the test when a Pod was added, deleted or replaced.
func (env *testEnv) expectSamePods(ms *workloadv1alpha1.ModelServing, before map[string]*corev1.Pod) {
	env.Helper()
	if diff := cmp.Diff(uids(before), uids(env.allPods(ms))); diff != "" {
		env.Errorf("Pods (-want +got):\n%s", diff)
	}
}

// expectKept fails the test when a Pod with that name prefix was deleted or replaced.
func (env *testEnv) expectKept(ms *workloadv1alpha1.ModelServing, before map[string]*corev1.Pod, prefix string) {
	env.Helper()
	now := env.allPods(ms)
	for name, pod := range before {
		if strings.HasPrefix(name, prefix) && (now[name] == nil || now[name].UID != pod.UID) {
			env.Errorf("Pod %s was replaced", name)
		}
	}
}

func TestCrashRecreatesOnlyTheRoleReplica(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)
	env.kubelet.Crash("ms-0-prefill-0-1")
	env.waitForReplacement(before["ms-0-prefill-0-0"])
	env.waitForReplacement(before["ms-0-prefill-0-1"])
	env.waitForAvailable(ms, 2)
	env.expectKept(ms, before, "ms-0-decode")
	env.expectKept(ms, before, "ms-1")
	env.waitForEvent(ms, workloadv1alpha1.EventRoleRecreating)
	env.expectNoWrites(ms)
}

func TestCrashRecreatesGroupWithServingGroupRecreate(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)
	env.kubelet.Crash("ms-0-prefill-0-1")
	for name, pod := range before {
		if strings.HasPrefix(name, "ms-0-") {
			env.waitForReplacement(pod)
		}
	}
	env.waitForAvailable(ms, 2)
	env.expectKept(ms, before, "ms-1")
	env.waitForEvent(ms, workloadv1alpha1.EventGroupRecreating)
	env.expectNoWrites(ms)
}

func TestFailedPodIsReplacedWithEveryPolicy(t *testing.T) {
	t.Parallel()
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{
		workloadv1alpha1.RecoverServingGroup, workloadv1alpha1.RecoverRole, workloadv1alpha1.RecoverNone,
	} {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := twoRoles(1).RecoveryPolicy(policy).Obj()
			env.create(ms)
			env.waitForAvailable(ms, 1)
			before := env.pods(ms)
			env.kubelet.Fail("ms-0-prefill-0-1")
			env.waitForReplacement(before["ms-0-prefill-0-1"])
			env.waitForAvailable(ms, 1)
			if policy == workloadv1alpha1.RecoverNone {
				env.expectKept(ms, before, "ms-0-prefill-0-0")
			} else {
				env.waitForReplacement(before["ms-0-prefill-0-0"])
			}
			if policy != workloadv1alpha1.RecoverServingGroup {
				env.expectKept(ms, before, "ms-0-decode")
			}
			env.expectNoWrites(ms)
		})
	}
}

func TestPolicyNoneReplacesOnlyDeletedPods(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).RecoveryPolicy(workloadv1alpha1.RecoverNone).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	for range 3 {
		env.kubelet.Crash("ms-0-prefill-0-1")
		env.pass(ms)
	}
	env.advance(time.Hour, ms)
	env.expectSamePods(ms, before)
	env.kubelet.SetReady("ms-0-prefill-0-1", true)
	env.waitForAvailable(ms, 1)
	env.delete(before["ms-0-prefill-0-0"])
	env.waitForReplacement(before["ms-0-prefill-0-0"])
	env.waitForAvailable(ms, 1)
	env.expectKept(ms, before, "ms-0-prefill-0-1")
	env.expectKept(ms, before, "ms-0-decode")
}

func TestFailingInitContainerRecreatesNoPods(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	failing := func(tpl *workloadv1alpha1.PodTemplateSpec) {
		tpl.Spec.InitContainers = []corev1.Container{{Name: "fetch", Image: kubetest.ImageFailing}}
	}
	ms := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("main").Workers(1).Entry(failing).Obj()).Obj()
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonInitContainerFailed, "ms-0-main-0-0", "fetch", "back-off 40s")
	before := env.pods(ms)
	for i := range 5 {
		env.kubelet.Update("ms-0-main-0-0", func(pod *corev1.Pod) {
			pod.Status.InitContainerStatuses[0].RestartCount = int32(4 + i)
		})
		env.advance(20*time.Minute, ms)
	}
	env.expectSamePods(ms, before)
	env.get(ms)
	if len(ms.Status.Recoveries) != 0 {
		t.Errorf("recoveries: %v", ms.Status.Recoveries)
	}
	env.expectNoWrites(ms)
}

func TestSlowImagePullRecreatesNoPods(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(2).Obj()
	setImage(kubetest.ImageSlow)(ms)
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodsNotReady)
	before := env.pods(ms)
	for range 4 {
		env.advance(6*time.Hour, ms)
	}
	env.expectSamePods(ms, before)
	env.expectNoWrites(ms)
}

func TestPodReadyWithinGracePeriodIsKept(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).GraceSeconds(60).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.clock.freeze()
	env.kubelet.Crash("ms-0-decode-0-0")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCrashLooping, "ms-0-decode-0-0", "exit code 137")
	env.advance(50*time.Second, ms)
	env.kubelet.SetReady("ms-0-decode-0-0", true)
	env.waitForAvailable(ms, 1)
	env.advance(time.Hour, ms)
	env.expectSamePods(ms, before)
	env.expectNoWrites(ms)
}

func TestGracePeriodSurvivesManagerRestart(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).GraceSeconds(1000).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.kubelet.Crash("ms-0-decode-0-0")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCrashLooping, "ms-0-decode-0-0", "exit code 137")
	env.advance(600*time.Second, ms)
	env.stop()
	env.start()
	env.pass(ms)
	env.expectSamePods(ms, before)
	env.advance(405*time.Second, ms) // 1005 s after the crash, 405 s after the restart.
	env.waitForReplacement(before["ms-0-decode-0-0"])
	env.waitForAvailable(ms, 1)
	env.expectKept(ms, before, "ms-0-prefill")
}

func TestReplacementIgnoresDeadlineOfOldPod(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).GraceSeconds(60).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.clock.freeze()
	env.kubelet.Crash("ms-0-decode-0-0")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCrashLooping, "ms-0-decode-0-0", "exit code 137")
	env.advance(30*time.Second, ms)
	env.delete(env.pods(ms)["ms-0-decode-0-0"])
	env.waitForReplacement(before["ms-0-decode-0-0"])
	env.waitForAvailable(ms, 1)
	replacement := env.pods(ms)
	env.advance(5*time.Minute, ms)
	env.expectSamePods(ms, replacement)
	env.expectNoWrites(ms)
}

func TestUnreadyPodWithOldRestartIsKept(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).GraceSeconds(60).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.clock.freeze()
	env.kubelet.Crash("ms-0-decode-0-0")
	env.advance(10*time.Second, ms)
	env.kubelet.SetReady("ms-0-decode-0-0", true)
	env.waitForAvailable(ms, 1)
	env.advance(24*time.Hour, ms)
	env.kubelet.SetReady("ms-0-decode-0-0", false)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodsNotReady)
	env.advance(2*time.Minute, ms)
	env.expectSamePods(ms, before)
	env.kubelet.SetReady("ms-0-decode-0-0", true)
	env.waitForAvailable(ms, 1)
	env.expectNoWrites(ms)
}

// The first recovery is immediate; the second waits until 10 s after the first.
func TestBackOffSurvivesManagerRestart(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	first := env.pods(ms)["ms-0-decode-0-0"]
	env.clock.freeze()
	env.kubelet.Crash(first.Name)
	env.waitForReplacement(first)
	env.waitForAvailable(ms, 1)

	env.get(ms)
	if r := ms.Status.Recoveries; len(r) != 1 || r[0].Group != "ms-0" || r[0].RoleID != "decode-0" || r[0].Count != 1 {
		t.Fatalf("recoveries: %+v", r)
	}
	second := env.pods(ms)["ms-0-decode-0-0"]
	env.kubelet.Crash(second.Name)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCrashLooping, "ms-0-decode-0-0", "exit code 137")
	env.stop()
	env.start()
	env.pass(ms)
	if now := env.pods(ms)[second.Name]; now == nil || now.UID != second.UID {
		t.Fatal("the second recovery did not wait")
	}
	env.advance(11*time.Second, ms)
	env.waitForReplacement(second)
	env.waitForAvailable(ms, 1)
	if r := ms.Status.Recoveries; len(r) != 1 || r[0].Count != 2 {
		t.Errorf("recoveries: %+v", r)
	}
	env.advance(11*time.Minute, ms) // Recoveries are dropped after 10 min of being Ready.
	gangwaytesting.Eventually(env, "removal of the recoveries", func(context.Context) error {
		env.get(ms)
		if len(ms.Status.Recoveries) != 0 {
			return fmt.Errorf("%+v", ms.Status.Recoveries)
		}
		return nil
	})
	env.expectNoWrites(ms)
}

func TestStalledRoleRecoveryRecreatesGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).ProgressDeadlineSeconds(600).Obj()
	ms.Spec.Template.Roles[1].EntryTemplate.Spec.TerminationGracePeriodSeconds = new(int64(3600)) // It is not stuck before that.
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.kubelet.KeepTerminating("ms-0-decode-0-0")
	env.kubelet.Crash("ms-0-decode-0-0")
	gangwaytesting.Eventually(env, "deletion of the role replica", func(context.Context) error {
		if pod := env.allPods(ms)["ms-0-decode-0-0"]; pod == nil || pod.DeletionTimestamp == nil {
			return fmt.Errorf("it is not terminating")
		}
		return nil
	})
	env.advance(5*time.Minute, ms)
	env.expectKept(ms, before, "ms-0-prefill")
	env.advance(6*time.Minute, ms)
	gangwaytesting.Eventually(env, "deletion of the other role", func(context.Context) error {
		if now := env.pods(ms)["ms-0-prefill-0-0"]; now != nil && now.UID == before["ms-0-prefill-0-0"].UID {
			return fmt.Errorf("it still exists")
		}
		return nil
	})
	env.waitForEvent(ms, workloadv1alpha1.EventRecoveryEscalated)
	env.kubelet.FinishTerminating("ms-0-decode-0-0")
	env.waitForAvailable(ms, 1)
}

func TestPodOnDeletedNodeIsForceDeleted(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	ms.Spec.Template.Roles[1].EntryTemplate.Spec.TerminationGracePeriodSeconds = new(int64(1200)) // It is not stuck before that.
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.kubelet.KeepTerminating("ms-0-decode")
	env.kubelet.Crash("ms-0-decode-0-0")
	gangwaytesting.Eventually(env, "termination of the Pod", func(context.Context) error {
		if pod := env.allPods(ms)["ms-0-decode-0-0"]; pod == nil || pod.DeletionTimestamp == nil {
			return fmt.Errorf("not yet")
		}
		return nil
	})
	env.advance(10*time.Minute, ms)
	env.expectKept(ms, before, "ms-0-decode") // The node exists, so the manager waits for its kubelet.
	node := &corev1.Node{Name: env.kubelet.Node}
	if err := env.client.Delete(context.Background(), node); err != nil {
		t.Fatal(err)
	}
	env.catchUpWithNode()
	env.advance(11*time.Minute, ms)
	env.waitForReplacement(before["ms-0-decode-0-0"])
	env.waitForAvailable(ms, 1)
	env.expectKept(ms, before, "ms-0-prefill")
}
