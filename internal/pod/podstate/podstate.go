// Package podstate derives facts about a Pod that several Gangway programs must agree on, such as whether the Pod is
// Ready.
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

// EnvPodIP is the environment variable that tells a VLLMService's preStop hook where vLLM listens. Only Pods with that
// hook have the variable.
const EnvPodIP = "GANGWAY_POD_IP"

// HasDrainHook reports whether a VLLMService's Pod has the preStop hook that waits for in-flight requests when the Pod
// terminates.
func HasDrainHook(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == EnvPodIP })
	})
}
