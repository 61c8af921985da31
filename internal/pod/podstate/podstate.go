// Package podstate reads from a Pod what several programs must agree on, such as whether the Pod is Ready.
package podstate

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// HasNode reports whether a Pod is assigned to a node.
func HasNode(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" }

// IsOfDeployment reports whether a Pod is controlled by a ReplicaSet of the Deployment with this name. The ReplicaSet need not
// be read, because its name contains the name of the Deployment.
func IsOfDeployment(pod metav1.Object, deployment string) bool {
	controller := metav1.GetControllerOfNoCopy(pod)
	return controller != nil && controller.Kind == "ReplicaSet" && controller.Name == deployment+"-"+pod.GetLabels()[appsv1.DefaultDeploymentUniqueLabelKey]
}

// EnvPodIP tells the preStop hook of a VLLMService where vLLM listens. Only the Pods with that hook have the variable.
const EnvPodIP = "GANGWAY_POD_IP"

// HasDrainHook reports whether a terminating Pod of a VLLMService waits for its open requests.
func HasDrainHook(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == EnvPodIP })
	})
}
