package controllers_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// endOfLog begins and ends with half a character, as the 2 KiB that a kubelet copies can.
	endOfLog  = "\x82\xac\n\x1b[1;36m(APIServer pid=1)\x1b[0;0m ValueError: 100% of \"model\" \xe2\x82\n(APIServer pid=1) INFO:     Shutting down\n"
	errorLine = "exit code 1: Error: ValueError: 100% of \"model\" \uFFFD\uFFFD"
)

// exitWithLog restarts the first container of a Pod. As a kubelet does, it reports the log only if the Pod asks for it.
func exitWithLog(pod *corev1.Pod) {
	now := metav1.Now()
	exit := &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", FinishedAt: now}
	if pod.Spec.Containers[0].TerminationMessagePolicy == corev1.TerminationMessageFallbackToLogsOnError {
		exit.Message = endOfLog
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: pod.Spec.Containers[0].Name, RestartCount: 1, LastTerminationState: corev1.ContainerState{Terminated: exit},
		State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}},
	}}
	kubetest.SetPodCondition(pod, corev1.ContainersReady, false, now.Time)
	kubetest.SetPodCondition(pod, corev1.PodReady, false, now.Time)
}

func TestErrorLineOutlastsThePod(t *testing.T) {
	t.Parallel()
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{workloadv1alpha1.RecoverRole, workloadv1alpha1.RecoverServingGroup} {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := twoRoles(1).GraceSeconds(60).Obj()
			ms.Spec.RecoveryPolicy = policy
			env.create(ms)
			env.waitForAvailable(ms, 1)
			crashed := env.pods(ms)["ms-0-decode-0-0"]
			env.clock.freeze()
			env.kubelet.Update(crashed.Name, exitWithLog)
			env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCrashLooping, crashed.Name, errorLine)
			env.expectNoWrites(ms)

			env.advance(5*time.Minute, ms)
			env.waitForReplacement(crashed)
			env.waitForAvailable(ms, 1)
			env.kubelet.SetReady(crashed.Name, false) // As if the new engine still loaded.
			env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonRecovering, errorLine)
			env.must(gangwaytesting.Equal(errorLine, ms.Status.Recoveries[0].LastExit))
			env.expectNoWrites(ms)
			gangwaytesting.Eventually(env, "the Event of the recovery has the line", func(ctx context.Context) error {
				var events eventsv1.EventList
				err := env.client.List(ctx, &events, client.InNamespace(env.ns))
				hasLine := func(e eventsv1.Event) bool { return strings.HasSuffix(e.Note, "restarted: "+errorLine) }
				return errors.Join(err, gangwaytesting.Equal(true, slices.ContainsFunc(events.Items, hasLine)))
			})
		})
	}
}

func TestErrorLineOfASurge(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	gangwaytesting.ChangeSpec(ms, "maxSurge", "1")
	gangwaytesting.ChangeSpec(ms, "maxUnavailable", "0")
	env.create(ms)
	env.waitForAvailable(ms, 1)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = kubetest.ImageSlow
	})
	const added = "ms-1-prefill-0-0"
	gangwaytesting.Eventually(env, "the added Pod starts", func(context.Context) error {
		pod := env.pods(ms)[added]
		return gangwaytesting.Equal(true, pod != nil && len(pod.Status.ContainerStatuses) > 0)
	})
	env.kubelet.Update(added, exitWithLog)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonRollingUpdate, added, errorLine)
}

func TestErrorLineOfAVLLMService(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	v.Spec.ModelPath, v.Spec.Storage = "Qwen/Qwen3-0.6B", aiinfrav1alpha1.Storage{}
	r.create(v)
	d := deploymentOf(v)
	r.waitForObject(d)
	pod := &corev1.Pod{Name: "qwen-a", Labels: map[string]string{names.LabelVLLMService: v.Name}, Spec: d.Spec.Template.Spec}
	r.create(pod)
	changeStatus(r, pod, exitWithLog)
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "CrashLooping", errorLine)
	r.expectNoWrites(v)

	// The Pod is that of a surge, and the old ones are available.
	changeStatus(r, d, func(d *appsv1.Deployment) {
		n := *d.Spec.Replicas
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: n + 1, UpdatedReplicas: 1, ReadyReplicas: n, AvailableReplicas: n}
	})
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "DeploymentProgressing", errorLine)
}
