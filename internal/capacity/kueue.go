package capacity

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// The capacity estimate in this package does not predict whether Kueue will admit a Pod. The functions in this file
// only identify the Pods that need Kueue's admission.

// WithKueueLabels returns a copy of a future Pod's labels, with the model's Kueue labels for the queue and the priority
// class added.
func WithKueueLabels(labels map[string]string, model metav1.Object) map[string]string {
	pod := metav1.ObjectMeta{Labels: maps.Clone(labels)}
	for _, label := range []string{kueuepod.LabelQueue, kueuepod.LabelPriorityClass} {
		if value := model.GetLabels()[label]; value != "" {
			metav1.SetMetaDataLabel(&pod, label, value)
		}
	}
	return pod.Labels
}

// AwaitsKueue reports whether a Pod still has Kueue's scheduling gate, which means that the Pod exists and Kueue has
// not admitted it.
func AwaitsKueue(pod *corev1.Pod) bool {
	return slices.Contains(pod.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: kueuepod.Gate})
}

// needsKueue reports whether a Pod is waiting for admission by Kueue, or will have to wait once it is created.
func needsKueue(pod *corev1.Pod) bool {
	return pod.Labels[kueuepod.LabelQueue] != "" && !usesVolcano(pod) && (!isCreated(pod) || AwaitsKueue(pod))
}

// hasUnknownGate reports whether a Pod has a scheduling gate other than Kueue's. KueueCaveat covers Kueue's gate.
func hasUnknownGate(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.SchedulingGates, func(gate corev1.PodSchedulingGate) bool {
		return !needsKueue(pod) || !strings.HasPrefix(gate.Name, kueuepod.Prefix)
	})
}

// labelAdmittedBy is the label that Kueue sets on the Pods of an admitted Job.
const labelAdmittedBy = kueuepod.Prefix + "local-queue-name"

func anyUsesKueue(pods []corev1.Pod) bool {
	for i := range pods {
		if pod := &pods[i]; kueuepod.IsManaged(pod) || pod.Labels[labelAdmittedBy] != "" {
			return true
		}
	}
	return false
}

// UsesKueue reports whether Kueue manages any of the Pods that the caller could list.
func (l Limits) UsesKueue() bool { return l.usesKueue }

// KueueCaveat describes what the estimate ignores if any of the Pods needs admission by Kueue. Otherwise, it returns
// "".
func (Limits) KueueCaveat(pods []*corev1.Pod) string {
	if !slices.ContainsFunc(pods, needsKueue) {
		return ""
	}
	return "Kueue's quota and flavors"
}
