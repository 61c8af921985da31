// Package exitedcontainers finds containers that the kubelet will not start again. Their Pod never becomes Ready, although it stays
// in phase Running as long as another container runs. It also says which waits and restarts of containers are failures.
package exitedcontainers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/state"
)

// Pod reports whether a Pod, or one of its containers, has ended for good.
func Pod(p *state.Pod) bool { return p.IsFinished() || Container(p.Pod) != nil }

// Container returns the first container that has ended for good; nil for none. Those of a terminating Pod end on purpose.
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

// restarts applies the rules of the container, then its policy, then that of the Pod.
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
			return true // Every action restarts it.
		}
	}
	policy := pod.Spec.RestartPolicy
	if own := containers[i].RestartPolicy; own != nil {
		policy = corev1.RestartPolicy(*own)
	}
	return policy != corev1.RestartPolicyNever && (policy != corev1.RestartPolicyOnFailure || code != 0)
}
