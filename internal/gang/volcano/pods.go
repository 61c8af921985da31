package volcano

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
)

// Volcano creates the PodGroup for a Deployment itself. If the queue blocks that PodGroup, the Pods' conditions do not
// say so. For a VLLMService, this file therefore appends that cause to Volcano's message in a copy of the Pod. The
// model's status and kubectl gangway why read the message from that copy.

func isUnschedulable(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonUnschedulable
}

// IsWaiting reports whether Volcano has marked a Pod as unschedulable, and the Pod still has no node.
func IsWaiting(pod *corev1.Pod) bool {
	return pod.Spec.SchedulerName == API.SchedulerName() && pod.Spec.NodeName == "" && slices.ContainsFunc(pod.Status.Conditions, isUnschedulable)
}

// ExplainPod returns a copy of a Pod whose Unschedulable message also says which resources its queue lacks, or which
// gangs have reserved them. IsWaiting must be true for the Pod.
func (s *Scheduler) ExplainPod(pod *corev1.Pod, pg *PodGroup) *corev1.Pod {
	return withObstacles(pod, s.Queue.obstacles(pg, []*corev1.Pod{pod}))
}

func withObstacles(pod *corev1.Pod, obstacles gang.Obstacles) *corev1.Pod {
	pod = pod.DeepCopy()
	c := &pod.Status.Conditions[slices.IndexFunc(pod.Status.Conditions, isUnschedulable)]
	c.Message = strings.Join(append([]string{c.Message}, obstacles.Messages()...), "; ")
	return pod
}
