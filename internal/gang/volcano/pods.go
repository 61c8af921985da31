package volcano

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Volcano makes the PodGroup of a Deployment itself, and does not tell its Pods that the queue keeps them out. So for a
// VLLMService, that is added to Volcano's message in a copy of the Pod, from which the status and kubectl gangway why take it.

func isUnschedulable(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonUnschedulable
}

// IsWaiting reports whether Volcano has found no node for a Pod.
func IsWaiting(pod *corev1.Pod) bool {
	return pod.Spec.SchedulerName == API.SchedulerName() && pod.Spec.NodeName == "" && slices.ContainsFunc(pod.Status.Conditions, isUnschedulable)
}

// ExplainPod returns a Pod that IsWaiting with what its queue lacks, or what holds that.
func (s *Scheduler) ExplainPod(pod *corev1.Pod, pg *PodGroup) *corev1.Pod {
	return withObstacles(pod, s.Queue.obstacles(pg, []*corev1.Pod{pod}))
}

var obstaclePattern = regexp.MustCompile(shortagePattern.String() + "|" + heldPattern.String())

// Obstacles returns what ExplainPod has added to a message.
func Obstacles(message string) []string { return obstaclePattern.FindAllString(message, -1) }

// RecallPod is ExplainPod for clients, which take what the controller has found from the conditions of the model.
func RecallPod(pod *corev1.Pod, conditions []metav1.Condition) *corev1.Pod {
	for _, c := range conditions {
		if found := Obstacles(c.Message); found != nil {
			return withObstacles(pod, found)
		}
	}
	return pod
}

func withObstacles(pod *corev1.Pod, obstacles []string) *corev1.Pod {
	pod = pod.DeepCopy()
	c := &pod.Status.Conditions[slices.IndexFunc(pod.Status.Conditions, isUnschedulable)]
	c.Message = strings.Join(append([]string{c.Message}, obstacles...), "; ")
	return pod
}
