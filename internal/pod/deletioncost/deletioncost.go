// Package deletioncost overrides the deletion cost of a VLLMService's Pod for one scale-down, without losing the user's own.
package deletioncost

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// Reason marks an Update of a Pod that writes only what Copy copies.
	Reason = "DeletionCost"
	// annotationSaved has the user's cost while it is overridden. It is empty if the Pod had none.
	annotationSaved = "gangway.dev/saved-deletion-cost"
)

// OfUser returns the cost that a user has given to a Pod, or 0.
func OfUser(pod *corev1.Pod) int64 {
	text, isOverridden := pod.Annotations[annotationSaved]
	if !isOverridden {
		text = pod.Annotations[corev1.PodDeletionCost]
	}
	cost, _ := strconv.ParseInt(text, 10, 32) // The API server accepts only numbers.
	return cost
}

// Override replaces the cost of a Pod that has the user's.
func Override(pod *corev1.Pod, cost int32) {
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotationSaved, pod.Annotations[corev1.PodDeletionCost])
	pod.Annotations[corev1.PodDeletionCost] = strconv.Itoa(int(cost))
}

// Restore undoes Override.
func Restore(pod *corev1.Pod) {
	saved, isOverridden := pod.Annotations[annotationSaved]
	if !isOverridden {
		return
	}
	delete(pod.Annotations, annotationSaved)
	delete(pod.Annotations, corev1.PodDeletionCost)
	if saved != "" {
		pod.Annotations[corev1.PodDeletionCost] = saved
	}
}

// Copy gives a Pod the present and the saved cost of another one.
func Copy(to *corev1.Pod, from metav1.Object) {
	for _, key := range []string{corev1.PodDeletionCost, annotationSaved} {
		delete(to.Annotations, key)
		if value, isSet := from.GetAnnotations()[key]; isSet {
			metav1.SetMetaDataAnnotation(&to.ObjectMeta, key, value)
		}
	}
}
