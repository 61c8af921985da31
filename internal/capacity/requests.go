package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcehelper "k8s.io/component-helpers/resource"
)

// Requests returns what a Pod takes from its node, including one of the node's places for Pods.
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

// HasRequests reports whether a Pod asks for more than a place on a node.
func HasRequests(pod *corev1.Pod) bool { return len(Requests(pod)) > 1 }

// RequestList returns the requests of a Pod as the scheduler adds them up. For a Pod that is not created yet, it applies
// the defaults of the API server: a limit without a request is also the request.
func RequestList(pod *corev1.Pod) corev1.ResourceList {
	if !isCreated(pod) {
		pod = &corev1.Pod{Spec: pod.Spec}
		pod.Spec.InitContainers = withDefaultRequests(pod.Spec.InitContainers)
		pod.Spec.Containers = withDefaultRequests(pod.Spec.Containers)
		defaultPodRequests(pod)
	}
	return resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{UseStatusResources: true})
}

// isCreated reports whether a Pod has passed the defaults and the admission of the API server.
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
	pod.Spec.Resources = &corev1.ResourceRequirements{Limits: r.Limits, Requests: requests}
}
