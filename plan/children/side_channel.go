package children

import (
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

// addSideChannel gives vLLM's KV connector the address of its Pod, which the connector passes on for a KV cache
// transfer from prefill to decode. The connector's default is localhost. This setting is not part of the revision, so
// it does not restart existing Pods.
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
