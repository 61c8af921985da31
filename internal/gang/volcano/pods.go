package volcano

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
)

// Volcano creates the PodGroup for a Deployment itself. If the queue blocks that PodGroup, the Pods' conditions do not
// say so. For a VLLMService, the controller therefore finds that cause, and adds it to the planner's snapshot.

func isUnschedulable(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonUnschedulable
}

// IsWaiting reports whether Volcano has marked a Pod as unschedulable, and the Pod still has no node.
func IsWaiting(pod *corev1.Pod) bool {
	return pod.Spec.SchedulerName == API.SchedulerName() && pod.Spec.NodeName == "" && slices.ContainsFunc(pod.Status.Conditions, isUnschedulable)
}

// PodObstacles returns which resources the queue of a waiting Pod lacks, or which gangs have reserved them. pg is the
// PodGroup that Volcano has created for the Pod.
func (s *Scheduler) PodObstacles(pod *corev1.Pod, pg *PodGroup) gang.Obstacles {
	return s.Queue.obstacles(pg, []*corev1.Pod{pod})
}
