package initcontainer

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Admission tries the Pods of a model before any download has found the size of its weights. A client that has asked the hub,
// as kubectl gangway serve does, can state that size in a dry run. Admission then tries the Pod that the manager will create.

const annotationExpectedBytes = "gangway.dev/expected-weights-bytes"

// WithExpectedBytes returns a copy of a model, for a dry run, that states the size of its weights.
func WithExpectedBytes(ms *workloadv1alpha1.ModelServing, bytes int64) *workloadv1alpha1.ModelServing {
	ms = ms.DeepCopy()
	metav1.SetMetaDataAnnotation(&ms.ObjectMeta, annotationExpectedBytes, strconv.FormatInt(bytes, 10))
	return ms
}

// RequestExpectedDiskSpace is RequestDiskSpace for the size that a model states, if the model keeps its weights in each Pod.
func RequestExpectedDiskSpace(pod *corev1.PodSpec, ms *workloadv1alpha1.ModelServing) {
	bytes, err := strconv.ParseInt(ms.Annotations[annotationExpectedBytes], 10, 64)
	if w := ms.Spec.Weights; err == nil && w != nil && w.HostPath == "" {
		RequestDiskSpace(pod, bytes)
	}
}
