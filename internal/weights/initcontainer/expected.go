package initcontainer

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The webhook dry-runs a model's Pods before any download has determined the size of the weights. A client that has
// queried the Hugging Face Hub, as kubectl gangway serve does, can state that size in an annotation of its own dry run.
// The webhook then tests the same Pod that the manager will create.

const annotationExpectedBytes = "gangway.dev/expected-weights-bytes"

// WithExpectedBytes returns a copy of the ModelServing, for use in a dry run, with an annotation that states the size
// of its weights.
func WithExpectedBytes(ms *workloadv1alpha1.ModelServing, bytes int64) *workloadv1alpha1.ModelServing {
	ms = ms.DeepCopy()
	metav1.SetMetaDataAnnotation(&ms.ObjectMeta, annotationExpectedBytes, strconv.FormatInt(bytes, 10))
	return ms
}

// RequestExpectedDiskSpace calls RequestDiskSpace with the size that WithExpectedBytes has recorded in the
// ModelServing. It has an effect only if each Pod downloads the weights to its own ephemeral storage.
func RequestExpectedDiskSpace(pod *corev1.PodSpec, ms *workloadv1alpha1.ModelServing) {
	bytes, err := strconv.ParseInt(ms.Annotations[annotationExpectedBytes], 10, 64)
	if w := ms.Spec.Weights; err == nil && w != nil && w.HostPath == "" {
		RequestDiskSpace(pod, bytes)
	}
}
