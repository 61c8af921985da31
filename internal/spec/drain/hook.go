package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// EnvPodIP tells the preStop hook of a VLLMService where vLLM listens. Only the Pods with that hook have the variable.
const EnvPodIP = "GANGWAY_POD_IP"

// HasHook reports whether a terminating Pod of a VLLMService waits for its open requests.
func HasHook(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == EnvPodIP })
	})
}
