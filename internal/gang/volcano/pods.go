package volcano

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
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

func withObstacles(pod *corev1.Pod, obstacles gang.Obstacles) *corev1.Pod {
	pod = pod.DeepCopy()
	c := &pod.Status.Conditions[slices.IndexFunc(pod.Status.Conditions, isUnschedulable)]
	c.Message = strings.Join(append([]string{c.Message}, obstacles.Messages()...), "; ")
	return pod
}
