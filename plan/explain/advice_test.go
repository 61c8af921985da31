package explain

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestAdviceDoesNotDependOnTheWording(t *testing.T) {
	const quota = workloadv1alpha1.ReasonWaitingForQuota
	for _, tc := range []struct {
		reason  string
		details podproblem.Details
		want    string
	}{
		{workloadv1alpha1.ReasonUnschedulable, podproblem.Details{Cause: podproblem.IgnoredByScheduler}, "install and start that scheduler"},
		{workloadv1alpha1.ReasonPodsNotReady, podproblem.Details{Cause: podproblem.SchedulingGate}, "remove the gate"},
		{workloadv1alpha1.ReasonGangPending, podproblem.Details{Obstacle: gang.QueueShortage}, "raise the queue's capability"},
		{workloadv1alpha1.ReasonGangPending, podproblem.Details{Obstacle: gang.QueueReserved}, "gangs that are blocking the queue"},
		{workloadv1alpha1.ReasonCrashLooping, podproblem.Details{Pod: "p", Container: "c"}, "kubectl logs p -c c"},
		{quota, podproblem.Details{Cause: podproblem.KueueGateWithoutQueue}, "managedJobsNamespaceSelector"},
		{quota, podproblem.Details{Cause: podproblem.KueueGate}, "kueue.enabled"},
		{quota, podproblem.Details{Cause: podproblem.KueueTopologyGate}, "podset-unconstrained-topology"},
		{quota, podproblem.Details{Cause: podproblem.KueuePodSetGroupGate}, "if the PodSet group"},
	} {
		if got := advice(podproblem.Problem{Reason: tc.reason, Message: "reworded", Details: tc.details}); !strings.Contains(got, tc.want) {
			t.Errorf("the advice for %s with %+v is %q, want %q", tc.reason, tc.details, got, tc.want)
		}
	}
}

func TestAContainersLogDoesNotChooseTheAdvice(t *testing.T) {
	for _, log := range []string{
		`worker "a" has not processed its request`,
		"it cannot be scheduled while it has the scheduling gate a",
		`queue "q" is full; raise the capability, or free some of it`,
		"the cache is at its maximum capacity",
	} {
		pod := &corev1.Pod{Name: "p", Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{{
			Name: "c", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: log}},
		}}}}
		problem := new(explanation).problemOfPod(pod)
		if got, want := advice(problem), "read its logs: kubectl logs p -c c --previous"; got != want || !strings.Contains(problem.Message, log) {
			t.Errorf("the advice for %q is %q, want %q", problem.Message, got, want)
		}
	}
}

func TestQueueObstaclesExplainAnUnschedulablePod(t *testing.T) {
	const shortage = `queue "q" has too little cpu left; raise the capability, or free some of it`
	pod := &corev1.Pod{Name: "p", Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "pod group is not ready",
	}}}}
	x := &explanation{blockers: state.Blockers{Queue: map[string]gang.Obstacles{"p": {{Kind: gang.QueueShortage, Message: shortage}}}}}

	problem := x.problemOfPod(pod)
	if want := `Pod "p": Volcano reports insufficient capacity in the cluster or in the queue; ` + shortage; problem.Message != want {
		t.Errorf("the message is %q, want %q", problem.Message, want)
	}
	if got, want := advice(problem), volcano.Advice(gang.QueueShortage); got != want {
		t.Errorf("the advice is %q, want %q", got, want)
	}
}

func TestASchedulersMessageDoesNotHideALackOfNodes(t *testing.T) {
	const message = `plugin "a" has not processed node b; 0/1 nodes are available`
	pod := &corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{
		{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: message},
	}}}
	g := &plan.GroupState{
		Group:  &state.Group{Replicas: []*state.Replica{{Pods: []*state.Pod{{Pod: pod}}}}},
		Wanted: true, Problem: &podproblem.Problem{Reason: workloadv1alpha1.ReasonUnschedulable, Message: message},
	}
	x := &explanation{ms: &workloadv1alpha1.ModelServing{}}

	if _, waits := x.pendingGroup(g, Finding{Why: []string{message}}, problemOfGroup(g)); !waits {
		t.Error("the group does not count as waiting for nodes")
	}
}
