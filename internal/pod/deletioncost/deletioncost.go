// Package deletioncost overrides the deletion cost of a VLLMService's Pod for one scale-down, while preserving any cost
// that the user has set.
package deletioncost

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// Reason is the reason of a planned Pod update that writes only the deletion cost annotations, using Copy.
	Reason = "DeletionCost"
	// annotationSaved stores the user's deletion cost while it is overridden. Its value is empty if the user had not
	// set a cost.
	annotationSaved = "gangway.dev/saved-deletion-cost"
)

// OfUser returns the deletion cost that the user has set on a Pod, even while it is overridden, or 0 if there is none.
func OfUser(pod *corev1.Pod) int64 {
	text, isOverridden := pod.Annotations[annotationSaved]
	if !isOverridden {
		text = pod.Annotations[corev1.PodDeletionCost]
	}
	cost, _ := strconv.ParseInt(text, 10, 32) // The API server accepts only numbers in the cost annotation.
	return cost
}

// Override sets a Pod's deletion cost, and saves the user's cost for Restore. The Pod's cost must not already be
// overridden.
func Override(pod *corev1.Pod, cost int32) {
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotationSaved, pod.Annotations[corev1.PodDeletionCost])
	pod.Annotations[corev1.PodDeletionCost] = strconv.Itoa(int(cost))
}

// Restore undoes Override by putting back the user's deletion cost. It does nothing if the cost is not overridden.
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

// Copy copies the current and the saved deletion cost from one Pod to another, and removes either annotation if the
// source lacks it.
func Copy(to *corev1.Pod, from metav1.Object) {
	for _, key := range []string{corev1.PodDeletionCost, annotationSaved} {
		delete(to.Annotations, key)
		if value, isSet := from.GetAnnotations()[key]; isSet {
			metav1.SetMetaDataAnnotation(&to.ObjectMeta, key, value)
		}
	}
}
