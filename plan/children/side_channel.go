package children

import (
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

// addSideChannel tells vLLM's connector the address of its Pod, which it passes on in a hand-over. Its default is localhost.
// This is not part of the revision, so it restarts no Pod.
func addSideChannel(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, id PodID) {
	settings := prefilldecode.Of(ms)
	isPrefillOrDecode := id.Role == settings.PrefillRole || id.Role == settings.DecodeRole
	if settings.Protocol != workloadv1alpha1.ProtocolVLLM || !isPrefillOrDecode {
		return
	}
	for i := range pod.Spec.Containers {
		engine.AddSideChannel(&pod.Spec.Containers[i])
	}
}
