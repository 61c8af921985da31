package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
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
		c := &pod.Spec.Containers[i]
		if !slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == prefilldecode.EnvSideChannelHost }) {
			address := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "status.podIP"}}
			c.Env = slices.Insert(c.Env, 0, corev1.EnvVar{Name: prefilldecode.EnvSideChannelHost, ValueFrom: address})
		}
	}
}
