package exitedcontainers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// These are the reasons that the kubelet reports for a container that is waiting because its image cannot be pulled, or
// because it cannot be created or started. See pkg/kubelet/images and pkg/kubelet/kuberuntime in k8s.io/kubernetes.
var (
	PullReasons   = []string{"ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed"}
	ConfigReasons = []string{"CreateContainerConfigError", "CreateContainerError", "RunContainerError", "PreCreateHookError", "PreStartHookError", "PostStartHookError"}
)

// CountsRestarts reports whether a restart of the container can count as a failure of its Pod. By default, a sidecar's
// restarts do not count, because restarting something like a log shipper is no reason to reload the model. Annotations
// can override the default in either direction.
func CountsRestarts(p *state.Pod, container string) bool {
	if slices.Contains(names.Containers(p.Annotations[names.AnnotationIgnoreRestarts]), container) {
		return false
	}
	isSidecar := slices.ContainsFunc(p.Spec.InitContainers, func(c corev1.Container) bool {
		return c.Name == container && c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways
	})
	return !isSidecar || slices.Contains(names.Containers(p.Annotations[names.AnnotationCountRestarts]), container)
}
