// Package kueuepod defines the names of Kueue's labels, annotations and scheduling gates, and reads what Kueue records
// on Pods and Jobs. It is separate from package kueue so that the dependencies of package gang can use it without an
// import cycle.
package kueuepod

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Prefix starts the names of Kueue's labels and annotations.
const Prefix = "kueue.x-k8s.io/"

// LabelQueue is the label that selects an object's LocalQueue.
const LabelQueue = Prefix + "queue-name"

// LabelPriorityClass is the label that selects an object's WorkloadPriorityClass.
const LabelPriorityClass = Prefix + "priority-class"

// LabelGroup names a Pod's group, and the Workload that Kueue creates for the group.
const LabelGroup = Prefix + "pod-group-name"

// AnnotationGroupWorkload marks the Workload of a Pod group.
const AnnotationGroupWorkload = Prefix + "is-group-workload"

// Gate is the scheduling gate that Kueue removes when it admits a Pod.
const Gate = Prefix + "admission"

// TopologyGate is the scheduling gate that Kueue removes when its topology-aware scheduling has chosen nodes for a Pod.
const TopologyGate = Prefix + "topology"

// AnnotationPodSet names a Pod's PodSet in its Workload.
const AnnotationPodSet = Prefix + "role-hash"

// AnnotationPodSetGroup asks Kueue to place the Pods of two PodSets in the same topology domain.
const AnnotationPodSetGroup = Prefix + "podset-group-name"

// LabelManaged makes Kueue's controller process a Pod.
const LabelManaged = Prefix + "managed"

// LabelOwnerUID is the Workload label that holds the UID of the Workload's Job or single Pod.
const LabelOwnerUID = Prefix + "job-uid"

// ConditionStopped is the Pod condition that Kueue sets just before it deletes the Pod.
const ConditionStopped corev1.PodConditionType = "TerminationTarget"

// ReasonPodsReadyTimeout is the reason for an eviction by waitForPodsReady.
const ReasonPodsReadyTimeout = "PodsReadyTimeout"

// IsManaged reports whether Kueue's controller processes a Pod, or the Pods of a template.
func IsManaged(pod metav1.Object) bool { return pod.GetLabels()[LabelManaged] != "" }

// WhyGated returns a message for a Pod that has Kueue's scheduling gate. It uses only the Pod's metadata, and does not
// read its Workload.
func WhyGated(pod metav1.Object) string {
	queue := pod.GetLabels()[LabelQueue]
	if queue == "" {
		return fmt.Sprintf("Kueue has gated Pod %q, which has no queue", pod.GetName())
	}
	return fmt.Sprintf("Pod %q is waiting in Kueue's queue %q; for Kueue's reason, run kubectl describe workloads -n %s", pod.GetName(), queue, pod.GetNamespace())
}

// WhyTopologyGated describes an admitted Pod that still has the TopologyGate. It returns "" for any other Pod.
func WhyTopologyGated(pod *corev1.Pod) string {
	has := func(gate string) bool {
		return slices.Contains(pod.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: gate})
	}
	if pod.Spec.NodeName != "" || has(Gate) || !has(TopologyGate) {
		return ""
	}
	why := fmt.Sprintf("Pod %q has quota, but Kueue's topology-aware scheduling has not assigned it to a node", pod.Name)
	if group := pod.Annotations[AnnotationPodSetGroup]; group != "" {
		why += fmt.Sprintf(" in the PodSet group %q", group)
	}
	return why
}

// Eviction returns why Kueue has deleted a Pod, whoever submitted it. It returns "" for any other Pod.
func Eviction(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		switch {
		case pod.DeletionTimestamp == nil || c.Type != ConditionStopped || c.Status != corev1.ConditionTrue:
		case isStoppedByTimeout(c):
			return Timeout(pod.Name)
		default:
			return fmt.Sprintf("Kueue evicted Pod %q: %s", pod.Name, cmp.Or(c.Message, c.Reason))
		}
	}
	return ""
}

// HasTimedOut reports whether waitForPodsReady has evicted a Pod.
func HasTimedOut(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, isStoppedByTimeout)
}

func isStoppedByTimeout(c corev1.PodCondition) bool {
	return c.Type == ConditionStopped && strings.Contains(c.Reason, ReasonPodsReadyTimeout)
}

// TimedOutAt returns when waitForPodsReady evicted a Pod. It is zero for any other Pod.
func TimedOutAt(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.Conditions {
		if isStoppedByTimeout(c) {
			return c.LastTransitionTime.Time
		}
	}
	return time.Time{}
}

// Timeout returns the message for a Pod that waitForPodsReady has evicted.
func Timeout(pod string) string {
	return fmt.Sprintf("Kueue's waitForPodsReady evicted Pod %q because it was not Ready in time", pod)
}

// IsTimeout reports whether an Event records the eviction of a Pod by waitForPodsReady.
func IsTimeout(e *corev1.Event) bool {
	return e.InvolvedObject.Kind == "Pod" && e.Reason == "Stopped" && strings.Contains(e.Message, "PodsReady timeout")
}
