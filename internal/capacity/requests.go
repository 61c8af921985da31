package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcehelper "k8s.io/component-helpers/resource"
)

// Requests returns the resources that a Pod occupies on its node, including one unit of the node's "pods" resource.
func Requests(pod *corev1.Pod) Amounts {
	requests := amountsOf(RequestList(pod))
	requests[corev1.ResourcePods] = 1
	return requests
}

func (d *DRA) sumOfRequests(pods []*corev1.Pod) Amounts {
	sum := Amounts{}
	for _, pod := range pods {
		sum.add(d.Requests(pod), 1)
	}
	return sum
}

// HasRequests reports whether a Pod requests any resource other than the unit of "pods" that every Pod uses.
func HasRequests(pod *corev1.Pod) bool { return len(Requests(pod)) > 1 }

// RequestList returns a Pod's total requests as the scheduler computes them. For a Pod that is not created yet, it
// first applies the API server's defaults: a limit without a request also becomes the request.
func RequestList(pod *corev1.Pod) corev1.ResourceList {
	if !isCreated(pod) {
		pod = &corev1.Pod{Spec: pod.Spec}
		pod.Spec.InitContainers = withDefaultRequests(pod.Spec.InitContainers)
		pod.Spec.Containers = withDefaultRequests(pod.Spec.Containers)
		defaultPodRequests(pod)
	}
	return resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{UseStatusResources: true})
}

// isCreated reports whether a Pod exists in the API server, so that defaulting and admission have already been applied
// to it.
func isCreated(pod *corev1.Pod) bool { return pod.ResourceVersion != "" }

func withDefaultRequests(containers []corev1.Container) []corev1.Container {
	containers = slices.Clone(containers)
	for i := range containers {
		if r := &containers[i].Resources; len(r.Limits) > 0 {
			requests := maps.Clone(r.Limits)
			maps.Copy(requests, r.Requests)
			r.Requests = requests
		}
	}
	return containers
}

// defaultPodRequests sets the Pod-level requests that the API server derives from Pod-level limits. Each request is the
// sum of the containers' requests or, if they have none, the limit.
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
	pod.Spec.Resources = &corev1.ResourceRequirements{Limits: r.Limits, Requests: requests}
}
