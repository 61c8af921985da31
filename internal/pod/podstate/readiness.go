package podstate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// ReadinessLag is how long the Ready condition of a Pod can be outdated after one of its containers terminated: the kubelet restarts a
// container that failed its liveness probe before it updates the Pod.
const ReadinessLag = 5 * time.Second

// IsReady reports whether a Pod's Ready condition is True.
func IsReady(pod *corev1.Pod) bool {
	return condition(pod, corev1.PodReady).Status == corev1.ConditionTrue
}

// HasLostReadiness reports whether a Pod was Ready and no longer is, while the containers that fail their probes are
// still running. Such a Pod's server may be hung, as opposed to still loading. The result depends only on the Pod, so
// every program reaches the same conclusion, even after its own restart.
func HasLostReadiness(pod *corev1.Pod) bool {
	if pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning {
		return false
	}
	ready, initialized := condition(pod, corev1.PodReady), condition(pod, corev1.PodInitialized)
	if ready.Status == corev1.ConditionTrue || initialized.Status != corev1.ConditionTrue {
		return false
	}
	// If a Pod was never Ready, its Ready condition has not changed since the Pod was initialized.
	lostAt := ready.LastTransitionTime.Time
	if !lostAt.After(initialized.LastTransitionTime.Time) {
		return false
	}
	startsAnew := func(c corev1.ContainerStatus) bool { return !c.Ready && !hasRunSince(&c, lostAt) }
	return !slices.ContainsFunc(pod.Status.ContainerStatuses, startsAnew)
}

// hasRunSince reports whether a container is running, and was already running when its Pod lost readiness at lostAt.
func hasRunSince(c *corev1.ContainerStatus, lostAt time.Time) bool {
	if c.RestartCount > 0 {
		lostAt = lostAt.Add(-ReadinessLag)
	}
	return c.State.Running != nil && !c.State.Running.StartedAt.After(lostAt)
}

// condition returns the Pod's condition of the given type, or the zero value if there is none.
func condition(pod *corev1.Pod, t corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == t {
			return c
		}
	}
	return corev1.PodCondition{}
}
