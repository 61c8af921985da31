package explain

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

// adviceByCause maps a problem's specific cause to advice. It takes precedence over the general advice for the
// problem's reason.
var adviceByCause = map[podproblem.Cause]string{
	podproblem.IgnoredByScheduler:    "install and start that scheduler, or set schedulerName to another one",
	podproblem.SchedulingGate:        "check the controller that is responsible for the gate, or remove the gate from the Pod template",
	podproblem.KueueGateWithoutQueue: kueue.NoQueueAdvice,
	podproblem.KueueGate:             kueue.UnsubmittedAdvice,
	podproblem.KueueTopologyGate:     kueue.TopologyAdvice,
	podproblem.KueuePodSetGroupGate:  kueue.PodSetGroupAdvice,
}

// reasonsQuotingKueue are the reasons whose messages can quote a message from Kueue. WeightsPending is included because
// a download Job can also wait in a queue.
var reasonsQuotingKueue = []string{
	workloadv1alpha1.ReasonWaitingForQuota, workloadv1alpha1.ReasonKueueUnavailable, workloadv1alpha1.ReasonWeightsPending,
}

// advice returns what a user can do about a problem, with the names of the Pod and the container filled in.
func advice(p podproblem.Problem) string {
	text := cmp.Or(adviceByCause[p.Cause], volcano.Advice(p.Obstacle))
	if text == "" && slices.Contains(reasonsQuotingKueue, p.Reason) {
		text = kueue.Advice(p.Message)
	}
	text = cmp.Or(text, problems[p.Reason].advice)
	if p.Container != "" {
		text = strings.NewReplacer("POD", p.Pod, "CONTAINER", p.Container).Replace(text)
	}
	return text
}

func refusalAdvice(why *gang.Refusal) string {
	return advice(podproblem.Problem{Reason: why.Reason, Message: why.Message})
}

// problemOfGroup returns the problem of a ServingGroup. The reason is empty if the group has no problem.
func problemOfGroup(g *plan.GroupState) podproblem.Problem {
	return ptr.Deref(g.Problem, podproblem.Problem{})
}

// problemOfPod returns the problem of a single Pod. The reason is empty if the Pod has no problem.
func (x *explanation) problemOfPod(pod *corev1.Pod) podproblem.Problem {
	return ptr.Deref(podproblem.First(x.blockers, pod), podproblem.Problem{})
}
