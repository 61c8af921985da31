package exitedcontainers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Reasons that the kubelet reports for a waiting container (k8s.io/kubernetes, pkg/kubelet/images and
// pkg/kubelet/kuberuntime).
var (
	PullReasons   = []string{"ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed"}
	ConfigReasons = []string{"CreateContainerConfigError", "CreateContainerError", "RunContainerError", "PreCreateHookError", "PreStartHookError", "PostStartHookError"}
)

// CountsRestarts reports whether the restart of a container can be a failure of its Pod. The restart of a sidecar, such as a log
// shipper, is no reason to load the model again. Annotations make exceptions in both directions.
func CountsRestarts(p *state.Pod, container string) bool {
	if slices.Contains(names.Containers(p.Annotations[names.AnnotationIgnoreRestarts]), container) {
		return false
	}
	isSidecar := slices.ContainsFunc(p.Spec.InitContainers, func(c corev1.Container) bool {
		return c.Name == container && c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways
	})
	return !isSidecar || slices.Contains(names.Containers(p.Annotations[names.AnnotationCountRestarts]), container)
}
