package vllm

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
)

func ownPod(name string, age time.Duration) *gangwaytesting.PodWrapper {
	return &gangwaytesting.PodWrapper{
		Spec: corev1.PodSpec{NodeName: "gpu-1"},
		Name: name, CreationTimestamp: metav1.NewTime(now.Add(-age)), Labels: map[string]string{"pod-template-hash": "abc"},
		OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "qwen-abc", Controller: new(true)}},
	}
}

func rejectedPod(name string, age time.Duration) *gangwaytesting.PodWrapper {
	pod := ownPod(name, age)
	pod.Status = corev1.PodStatus{Phase: corev1.PodFailed, Reason: "UnexpectedAdmissionError", Message: "GPU is lost"}
	return pod
}

// namesWritten returns the names of the objects that a plan writes with a verb.
func namesWritten(p Plan, verb action.Verb) string {
	var all []string
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if a.Verb == verb {
				all = append(all, a.Object.GetName())
			}
		}
	}
	return strings.Join(all, " ")
}

func TestRejectedPodsDoNotPileUp(t *testing.T) {
	foreign := rejectedPod("foreign", time.Hour).Obj()
	foreign.OwnerReferences = nil
	for name, tc := range map[string]struct {
		other            *corev1.Pod
		ready            int32
		deleted, message string
	}{
		"the replacement loads":          {ownPod("next", 0).Obj(), 1, "b a", `Pod "next"`},
		"the replacement is Ready":       {ownPod("next", 0).Ready(now).Obj(), 2, "c b a", "2 of 2"},
		"there is no replacement yet":    {foreign, 1, "b a", `Pod "c" is in phase Failed`},
		"the Deployment has not noticed": {foreign, 2, "b a", "2 of 2"},
	} {
		s := readySnapshot()
		s.Deployment.Status.ReadyReplicas, s.Deployment.Status.AvailableReplicas = tc.ready, tc.ready
		s.Pods = []*corev1.Pod{
			rejectedPod("a", 3*time.Second).Obj(), rejectedPod("c", time.Second).Obj(), rejectedPod("b", 2*time.Second).Obj(),
			ownPod("serving", time.Hour).Ready(now).Obj(), tc.other,
		}
		p := Compute(s, now)
		if got := namesWritten(p, action.Delete); got != tc.deleted || !strings.Contains(p.Status.Message, tc.message) {
			t.Errorf("%s: deleted %q with the message %q, want %q with %q", name, got, p.Status.Message, tc.deleted, tc.message)
		}
	}
}

func TestAContextThatIsTooLongNamesItsField(t *testing.T) {
	const advice = "engineArgs.maxModelLen exceeds the model's context window: lower it, or remove it and set engineArgs: {omit: [maxModelLen]}"
	for name, tc := range map[string]struct {
		log        string
		ready      int32
		omit       []v1alpha1.EngineArg
		wantAdvice bool
	}{
		"a new model":                {log: "vllm-context.log", wantAdvice: true},
		"beside the Pods that serve": {log: "vllm-context.log", ready: 2, wantAdvice: true},
		"the flag is in extraArgs":   {log: "vllm-context.log", omit: []v1alpha1.EngineArg{v1alpha1.EngineArgMaxModelLen}},
		"another error":              {log: "vllm-missing-model.log"},
	} {
		log, err := os.ReadFile("../../internal/pod/exitlog/testdata/" + tc.log)
		if err != nil {
			t.Fatal(err)
		}
		s, pod := readySnapshot(), ownPod("new", 0).Obj()
		s.VLLMService.Spec.EngineArgs.Omit = &tc.omit
		s.Deployment.Status.ReadyReplicas, s.Deployment.Status.AvailableReplicas, s.Deployment.Status.UpdatedReplicas = tc.ready, tc.ready, 1
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{
			Name: "vllm", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: string(log)}},
		}}}
		s.Pods = []*corev1.Pod{pod}
		if got := Compute(s, now).Status.Message; !strings.Contains(got, "exit code 1") || strings.Contains(got, advice) != tc.wantAdvice {
			t.Errorf("%s: the message is %q; want the exit, and the advice: %t", name, got, tc.wantAdvice)
		}
	}
}

func TestOnlyPodsOfLostNodesAreForceDeleted(t *testing.T) {
	for name, tc := range map[string]struct {
		nodes     map[string]*corev1.Node
		graceLeft time.Duration
		deleted   string
		requeue   time.Duration
	}{
		"the node is gone":       {map[string]*corev1.Node{}, 0, "a", 0},
		"the grace period lasts": {map[string]*corev1.Node{}, time.Minute, "", nodeCheck},
		"the node still reports": {map[string]*corev1.Node{"gpu-1": {}}, -time.Hour, "", nodeCheck},
		"nodes were not read":    {nil, -time.Hour, "", 0},
	} {
		s := readySnapshot()
		s.Pods, s.Nodes = []*corev1.Pod{ownPod("a", time.Hour).Obj()}, tc.nodes
		s.Pods[0].DeletionTimestamp = new(metav1.NewTime(now.Add(tc.graceLeft)))
		p := Compute(s, now)
		if got := namesWritten(p, action.ForceDelete); got != tc.deleted || p.RequeueAfter != tc.requeue {
			t.Errorf("%s: deleted %q and requeues after %s, want %q and %s", name, got, p.RequeueAfter, tc.deleted, tc.requeue)
		}
	}
}
