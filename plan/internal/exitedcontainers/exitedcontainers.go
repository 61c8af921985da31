// Package exitedcontainers finds containers that have exited and that the kubelet will not restart. Their Pod never
// becomes Ready, although it stays in the Running phase as long as another container runs. The package also defines
// which waiting reasons and container restarts count as failures.
package exitedcontainers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/state"
)

// Pod reports whether a Pod has terminated, or has a container that exited and will not be restarted.
func Pod(p *state.Pod) bool { return p.IsFinished() || Container(p.Pod) != nil }

// Container returns the status of the first container that exited and will not be restarted, or nil if there is none.
// It ignores init containers that succeeded, and terminating Pods, whose containers are expected to exit.
func Container(pod *corev1.Pod) *corev1.ContainerStatus {
	if pod.DeletionTimestamp != nil {
		return nil
	}
	for i := range pod.Status.ContainerStatuses {
		if c := &pod.Status.ContainerStatuses[i]; c.State.Terminated != nil && !restarts(pod, pod.Spec.Containers, c) {
			return c
		}
	}
	for i := range pod.Status.InitContainerStatuses {
		c := &pod.Status.InitContainerStatuses[i]
		if t := c.State.Terminated; t != nil && t.ExitCode != 0 && !restarts(pod, pod.Spec.InitContainers, c) {
			return c
		}
	}
	return nil
}

// restarts reports whether the kubelet will restart a terminated container. It checks the container's
// restartPolicyRules, then the container's restartPolicy, and then the Pod's.
func restarts(pod *corev1.Pod, containers []corev1.Container, c *corev1.ContainerStatus) bool {
	restartsAll := func(c corev1.PodCondition) bool {
		return c.Type == corev1.AllContainersRestarting && c.Status == corev1.ConditionTrue
	}
	i, code := slices.IndexFunc(containers, func(spec corev1.Container) bool { return spec.Name == c.Name }), c.State.Terminated.ExitCode
	if i < 0 || slices.ContainsFunc(pod.Status.Conditions, restartsAll) {
		return true
	}
	for _, rule := range containers[i].RestartPolicyRules {
		if on := rule.ExitCodes; on != nil && slices.Contains(on.Values, code) == (on.Operator == corev1.ContainerRestartRuleOnExitCodesOpIn) {
			return true // Every action that a rule can have restarts the container.
		}
	}
	policy := pod.Spec.RestartPolicy
	if own := containers[i].RestartPolicy; own != nil {
		policy = corev1.RestartPolicy(*own)
	}
	return policy != corev1.RestartPolicyNever && (policy != corev1.RestartPolicyOnFailure || code != 0)
}
