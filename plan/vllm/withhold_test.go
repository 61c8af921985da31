package vllm

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

var woke = time.Unix(1e9, 0)

// turnSnapshot returns a model with yieldSeconds that is told to withhold. It has 4 replicas, and a Pod for each node or "".
func turnSnapshot(nodes ...string) Snapshot {
	s := readySnapshot()
	s.VLLMService.Spec.Replicas, s.Deployment.Spec.Replicas = new(int32(4)), new(int32(4))
	s.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 30}
	said := &s.Route.HTTPRoute.Status.Parents[0].Conditions
	*said = append(*said, metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse}, *swapstate.State{Withholds: true}.Condition())
	for i, node := range nodes {
		pod := podOf(fmt.Sprint("qwen-a-", i), corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse})
		pod.Spec.NodeName, pod.CreationTimestamp.Time = node, woke
		pod.Labels = map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: "a"}
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "qwen-a", Controller: new(true)}}
		s.Pods = append(s.Pods, pod)
	}
	return s
}

func TestWithholdingLowersTheDeployment(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*Snapshot)
		want   int32
	}{
		"Pending Pods":      {func(*Snapshot) {}, 2},
		"a full quota":      {func(s *Snapshot) { s.Pods = s.Pods[:2] }, 2},
		"waking":            {func(s *Snapshot) { s.Pods, *s.Deployment.Spec.Replicas = nil, 0 }, 1},
		"no Deployment":     {func(s *Snapshot) { s.Pods, s.Deployment = nil, nil }, 1},
		"a replacement":     {func(s *Snapshot) { s.VLLMService.Status.Turn = &workloadv1alpha1.TurnStatus{PlacedReplicas: 3} }, 3},
		"an edit":           {func(s *Snapshot) { s.VLLMService.Spec.Image, *s.Deployment.Spec.Replicas = "other", 2 }, 4},
		"a rollout":         {func(s *Snapshot) { s.Deployment.Status.UpdatedReplicas = 1 }, 4},
		"perhaps a rollout": {func(s *Snapshot) { s.Deployment.Generation++ }, 4},
		"just lowered":      {func(s *Snapshot) { s.Deployment.Generation, *s.Deployment.Spec.Replicas = 8, 2 }, 2},
		"the end of a turn": {func(s *Snapshot) { s.Route.HTTPRoute.Status.Parents, *s.Deployment.Spec.Replicas = nil, 2 }, 4},
		"it takes no turns": {func(s *Snapshot) { s.Route.ScaleToZero.YieldSeconds = 0 }, 4},
	} {
		s := turnSnapshot("a", "b", "", "")
		tc.change(&s)
		d := s.Deployment
		if p := Compute(s, woke); writes(p)["workload"] != nil {
			d = p.Sequences[0].Stages[0][0].Object.(*appsv1.Deployment)
		}
		if *d.Spec.Replicas != tc.want || s.replicas() != 4 {
			t.Errorf("%s: the Deployment gets %d of %d replicas, want %d of 4", name, *d.Spec.Replicas, s.replicas(), tc.want)
		}
	}
}

func TestQueuedModelKeepsWithholding(t *testing.T) {
	s := turnSnapshot("a", "b")
	s.Kueue.Enabled, s.Kueue.Served = true, true
	s.VLLMService.Labels = map[string]string{kueue.LabelQueue: "team"}
	s.Route.UserLabels = route.ForVLLMService(s.VLLMService).UserLabels
	submit(s.Deployment, s)
	for pass := range 4 {
		p := Compute(s, woke)
		if writes(p)["workload"] != nil {
			s.Deployment = p.Sequences[0].Stages[0][0].Object.(*appsv1.Deployment)
		}
		s.VLLMService.Status = p.Status
		if got := *s.Deployment.Spec.Replicas; got != 2 {
			t.Errorf("after pass %d, the Deployment has %d replicas, want 2", pass, got)
		}
	}
}

// expectAsleep stores the status of a plan, and checks the reason of its condition Asleep.
func expectAsleep(t *testing.T, s Snapshot, after time.Duration, want string) {
	t.Helper()
	s.VLLMService.Status = Compute(s, woke.Add(after)).Status
	if got := meta.FindStatusCondition(s.VLLMService.Status.Conditions, workloadv1alpha1.ConditionAsleep); got.Reason != want {
		t.Errorf("after %s, Asleep is %+v, want the reason %s", after, got, want)
	}
}

func TestRefusedPodsAreNoRoomOrAFailure(t *testing.T) {
	expectAsleep(t, turnSnapshot(""), 0, swapstate.ReasonLacksCapacity)
	expectAsleep(t, turnSnapshot("a", ""), 0, workloadv1alpha1.ReasonAwake)
	for message, want := range map[string][2]string{
		"exceeded quota: gpus": {swapstate.ReasonLacksCapacity, swapstate.ReasonLacksCapacity},
		"violates PodSecurity": {workloadv1alpha1.ReasonAwake, swapstate.ReasonFailedToStart},
	} {
		s := turnSnapshot()
		*s.Deployment.Spec.Replicas = 1
		s.Deployment.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: message}}
		expectAsleep(t, s, 0, want[0])
		expectAsleep(t, s, time.Minute, want[1])
	}
}

func TestFailedModelSleepsDuringItsRollout(t *testing.T) {
	s := turnSnapshot("a")
	s.Pods[0].Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}
	expectAsleep(t, s, 0, workloadv1alpha1.ReasonAwake)
	expectAsleep(t, s, time.Minute, swapstate.ReasonFailedToStart)

	// The old Pod says nothing about the new template. The rollout counts again once the failure has left the status.
	s.VLLMService.Spec.Image, s.Deployment.Status.UpdatedReplicas = "other", 0
	expectAsleep(t, s, 2*time.Minute, workloadv1alpha1.ReasonAwake)
	expectAsleep(t, s, 3*time.Minute, swapstate.ReasonCannotYield)
	s.Pods[0].CreationTimestamp.Time = woke.Add(3 * time.Minute)
	expectAsleep(t, s, 4*time.Minute, swapstate.ReasonCannotYield)
	expectAsleep(t, s, 5*time.Minute, swapstate.ReasonFailedToStart)

	meta.FindStatusCondition(s.Route.HTTPRoute.Status.Parents[0].Conditions, names.ConditionIdle).Status = metav1.ConditionTrue
	expectAsleep(t, s, 6*time.Minute, workloadv1alpha1.ReasonIdle)
	if got := s.VLLMService.Status.Turn; got != nil {
		t.Errorf("the sleeping model remembers %+v", got)
	}
}

func TestStatusShowsARestartOfTheDeployment(t *testing.T) {
	const restartedAt = "2027-01-01T00:00:00Z"
	for name, tc := range map[string]struct {
		change func(*Snapshot)
		want   string
	}{
		"running": {func(*Snapshot) {}, restartedAt},
		"scaled to zero": {func(s *Snapshot) {
			meta.FindStatusCondition(s.Route.HTTPRoute.Status.Parents[0].Conditions, names.ConditionIdle).Status = metav1.ConditionTrue
			s.Pods, *s.Deployment.Spec.Replicas = nil, 0
		}, restartedAt},
		"without yieldSeconds":       {func(s *Snapshot) { s.Route.ScaleToZero.YieldSeconds = 0 }, ""},
		"without a Deployment":       {func(s *Snapshot) { s.Pods, s.Deployment = nil, nil }, ""},
		"the annotation of the spec": {func(s *Snapshot) { s.VLLMService.Spec.PodAnnotations = s.Deployment.Spec.Template.Annotations }, ""},
	} {
		s := turnSnapshot("a")
		s.Deployment.Spec.Template.Annotations = map[string]string{podmeta.AnnotationRestartedAt: restartedAt}
		tc.change(&s)
		if got := Compute(s, woke).Status.RestartedAt; got != tc.want {
			t.Errorf("%s: status.restartedAt is %q, want %q", name, got, tc.want)
		}
	}
}

func TestRestartClearsAFailedStartup(t *testing.T) {
	s := turnSnapshot("a")
	s.Pods[0].Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}
	expectAsleep(t, s, 0, workloadv1alpha1.ReasonAwake)
	expectAsleep(t, s, time.Minute, swapstate.ReasonFailedToStart)

	s.Deployment.Spec.Template.Annotations = map[string]string{podmeta.AnnotationRestartedAt: "2027-01-01T00:00:00Z"}
	s.Deployment.Generation++
	expectAsleep(t, s, 2*time.Minute, workloadv1alpha1.ReasonAwake)
}

func TestNewWeightsClearAFailedStartup(t *testing.T) {
	s := turnSnapshot("a")
	useWeights := func(commit string) {
		s.VLLMService.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "org/model", Revision: commit}
		s.VLLMService.Status.Weights = []workloadv1alpha1.WeightsStatus{{Model: "org/model", Revision: commit, Commit: commit}}
		s.Deployment, _ = deploymentUpdate(decide(s, nil, woke))
	}
	useWeights(strings.Repeat("a", 40))
	s.Pods[0].Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}
	expectAsleep(t, s, 0, workloadv1alpha1.ReasonAwake)
	expectAsleep(t, s, time.Minute, swapstate.ReasonFailedToStart)

	useWeights(strings.Repeat("b", 40))
	s.Deployment.Generation++
	expectAsleep(t, s, 2*time.Minute, workloadv1alpha1.ReasonAwake)
}

func TestOldPodFailsAStartOnlyIfTheSchedulerRefusesTheNewPod(t *testing.T) {
	s := turnSnapshot("a", "")
	old, surge := s.Pods[0], s.Pods[1]
	old.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}
	*s.VLLMService.Spec.Replicas, *s.Deployment.Spec.Replicas, s.Deployment.Status.UpdatedReplicas, s.Pods = 1, 1, 0, s.Pods[:1]
	expectAsleep(t, s, 30*time.Second, swapstate.ReasonCannotYield)

	refusal := surge.Status.Conditions
	surge.CreationTimestamp.Time, surge.Status.Conditions, s.Pods = woke.Add(31*time.Second), nil, []*corev1.Pod{old, surge}
	expectAsleep(t, s, time.Minute, swapstate.ReasonCannotYield)
	expectAsleep(t, s, 2*time.Minute, swapstate.ReasonCannotYield)

	surge.Status.Conditions = refusal
	expectAsleep(t, s, 3*time.Minute, swapstate.ReasonCannotYield)
	expectAsleep(t, s, 4*time.Minute, swapstate.ReasonFailedToStart)
}
