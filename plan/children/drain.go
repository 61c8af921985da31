package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/internal/drainhook"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// DrainSeconds returns how long a Pod's in-flight requests have to finish before the Pod stops. It returns 0 for a
// model without a gatewayRef.
func DrainSeconds(ms *workloadv1alpha1.ModelServing) int64 {
	return int64(modelinfo.DrainSeconds(ms.Spec.GatewayRef))
}

// Drains reports whether a Pod's server container has a preStop hook. The server container is the container that
// exposes the route's port, or else the first container.
func Drains(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) bool {
	port := route.ForModelServing(ms).Backend.Port
	if isPrefill(ms, pod.Labels[names.LabelRole]) {
		port = engine.Read(&pod.Spec).RequestPort(port, nil)
	}
	server := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == port })
	})
	return len(pod.Spec.Containers) > 0 && hasPreStop(&pod.Spec.Containers[max(0, server)])
}

func isPrefill(ms *workloadv1alpha1.ModelServing, role string) bool {
	return role != "" && role == prefilldecode.Of(ms).PrefillRole
}

func hasPreStop(c *corev1.Container) bool { return c.Lifecycle != nil && c.Lifecycle.PreStop != nil }

// addDrainHook adds a preStop hook that delays SIGTERM, because engines do not finish their streams after that signal.
// Normally, only the Pods that receive requests need the hook, because Gangway deletes a group's other Pods after them.
// A node drain evicts all Pods at once, however, so every Pod gets the hook if the model has an evictionStrategy. A
// prefill server's Pods, including its workers, always get the hook: they hold parts of its KV cache transfers, and a
// decode engine can crash if those disappear.
func addDrainHook(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, id PodID) {
	getsRequests := id.Role == engine.RequestRole(ms) && (id.Index == 0 || engine.Read(&pod.Spec).Ranks().AreOnWorkers())
	hasEvictionStrategy := ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.EvictionStrategy != nil
	needsHook := getsRequests || hasEvictionStrategy || isPrefill(ms, id.Role)
	if needsHook && !Drains(ms, pod) {
		drainhook.Add(pod, DrainSeconds(ms))
	}
}
