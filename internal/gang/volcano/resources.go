package volcano

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	resourcehelper "k8s.io/component-helpers/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// addRequests adds the requests of the required replicas of a role, entry and workers, computed as the
// scheduler does.
func addRequests(sum corev1.ResourceList, role *workloadv1alpha1.Role, required int32) {
	add(sum, podRequests(&role.EntryTemplate), int64(required))
	if role.WorkerReplicas > 0 && role.WorkerTemplate != nil {
		add(sum, podRequests(role.WorkerTemplate), int64(required)*int64(role.WorkerReplicas))
	}
}

func add(sum, each corev1.ResourceList, times int64) {
	for name, quantity := range each {
		total := sum[name]
		quantity.Mul(times)
		total.Add(quantity)
		if !total.IsZero() {
			sum[name] = withoutCachedString(total)
		}
	}
}

// withoutCachedString negates a quantity twice, which drops its cached text, so that equal sums are
// equal Go values.
func withoutCachedString(q resource.Quantity) resource.Quantity {
	q.Neg()
	q.Neg()
	return q
}

// podRequests returns the requests of a Pod with the defaults that the API server sets: a limit
// without a request is also the request.
func podRequests(t *workloadv1alpha1.PodTemplateSpec) corev1.ResourceList {
	pod := &corev1.Pod{Spec: *t.Spec.DeepCopy()}
	for i := range pod.Spec.InitContainers {
		defaultRequests(&pod.Spec.InitContainers[i].Resources)
	}
	for i := range pod.Spec.Containers {
		defaultRequests(&pod.Spec.Containers[i].Resources)
	}
	defaultPodRequests(pod)
	return resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{})
}

// defaultPodRequests sets the Pod-level requests that follow from Pod-level limits: the sum of the
// containers' requests or, when there are none, the limit.
func defaultPodRequests(pod *corev1.Pod) {
	r := pod.Spec.Resources
	if r == nil || len(r.Limits) == 0 {
		return
	}
	ofContainers := resourcehelper.AggregateContainerRequests(pod, resourcehelper.PodResourcesOptions{})
	requests := corev1.ResourceList{}
	for name, limit := range r.Limits {
		if resourcehelper.IsSupportedPodLevelResource(name) {
			requests[name] = limit
		}
	}
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if q, ok := ofContainers[name]; ok {
			requests[name] = q
		}
	}
	maps.Copy(requests, r.Requests)
	r.Requests = requests
}

func defaultRequests(r *corev1.ResourceRequirements) {
	if len(r.Limits) == 0 {
		return
	}
	requests := maps.Clone(r.Limits)
	maps.Copy(requests, r.Requests)
	r.Requests = requests
}
