package capacity

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// UnhealthyDevices returns a sentence for each sign of a failure in a running Pod's devices, or in devices of the same
// type on its node. The kubelet, device plugins and DRA drivers each report failures differently. The resources
// argument can be nil.
func UnhealthyDevices(resources *DRA, node *corev1.Node, pod *corev1.Pod) (sentences []string) {
	for i := range pod.Status.ContainerStatuses {
		for _, allocated := range pod.Status.ContainerStatuses[i].AllocatedResourcesStatus {
			for _, device := range allocated.Resources {
				if device.Health == corev1.ResourceHealthStatusUnhealthy {
					sentences = append(sentences, fmt.Sprintf("device %s (%s) of Pod %s is unhealthy", device.ResourceID, allocated.Name, pod.Name))
				}
			}
		}
	}
	// Without the ResourceHealthStatus feature gate, only the node and its ResourceSlices reveal an unhealthy device.
	for _, name := range Requests(pod).names() {
		if units := unhealthyUnits(node, name); units > 0 && isDevice(name) && !dra.Replaces(resources.Devices(), node.Name, name) {
			installed := node.Status.Capacity[name]
			sentences = append(sentences, fmt.Sprintf("the node reports %d of its %d %s as unhealthy", units, installed.Value(), name))
		}
	}
	for _, result := range resources.allocationsOf(pod) {
		sentences = append(sentences, resources.allocationFailures(result, node.Name, pod.Name)...)
	}
	return sentences
}

// unhealthyUnits returns how many units of a resource a device plugin has taken out of service. While the plugin is down, all units
// count as unhealthy.
func unhealthyUnits(node *corev1.Node, name corev1.ResourceName) int64 {
	installed, healthy := node.Status.Capacity[name], node.Status.Allocatable[name]
	return max(0, installed.Value()-healthy.Value())
}

// allocationsOf returns the DRA devices that are allocated to a Pod. It returns nil if the ResourceSlices could not be read, because
// every device would then appear to be withdrawn.
func (d *DRA) allocationsOf(pod *corev1.Pod) (results []resourcev1.DeviceRequestAllocationResult) {
	if d == nil || d.Catalog.IsDenied {
		return nil
	}
	claims := d.claimsOf(pod)
	if status := pod.Status.ExtendedResourceClaimStatus; status != nil {
		claims = append(claims, podClaim{object: d.claims[types.NamespacedName{Namespace: pod.Namespace, Name: status.ResourceClaimName}]})
	}
	for _, claim := range claims {
		if claim.object != nil && claim.object.Status.Allocation != nil {
			results = append(results, claim.object.Status.Allocation.Devices.Results...)
		}
	}
	return results
}

// allocationFailures describes the failures of an allocated device and of the driver's other devices on the node. A DRA
// driver reports a failed device by tainting it, or by withdrawing it from the ResourceSlice.
func (d *DRA) allocationFailures(result resourcev1.DeviceRequestAllocationResult, node, pod string) (sentences []string) {
	if d.Catalog.Device(dra.ID{Driver: result.Driver, Pool: result.Pool, Name: result.Device}) == nil {
		sentences = append(sentences, fmt.Sprintf("the DRA driver %s no longer offers device %s of Pod %s", result.Driver, result.Device, pod))
	}
	for _, device := range d.Catalog.OnNode(node) {
		if taint := device.Untolerated(result.Tolerations); taint != nil && device.Driver == result.Driver {
			sentences = append(sentences, fmt.Sprintf("the node's device %s has the taint %s", device.Name, taint))
		}
	}
	return sentences
}

// ContestedResource returns the name of a device plugin resource whose GPUs a DRA driver also manages on the node, or
// "" if there is none. Such a GPU can be allocated to two Pods at once. That remains possible after the device plugin
// has stopped, until the Pods that got GPUs from it have ended.
func ContestedResource(resources *DRA, node *corev1.Node, pods []*corev1.Pod) corev1.ResourceName {
	if len(resources.Devices().OnNode(node.Name)) == 0 {
		return ""
	}
	inUse := amountsOf(node.Status.Allocatable)
	for _, pod := range pods {
		if pod.Status.ExtendedResourceClaimStatus == nil {
			for i := range pod.Spec.Containers { // This is much cheaper than Requests, and a device always has a limit.
				for name, limit := range pod.Spec.Containers[i].Resources.Limits {
					inUse[name] += int64(limit.Sign())
				}
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(inUse)) {
		if inUse[name] > 0 && dra.Replaces(resources.Catalog, node.Name, name) {
			return name
		}
	}
	return ""
}

// ContestedWhy and ContestedAdvice are the explanation and the fix that users see for a node with a ContestedResource.
const (
	ContestedWhy    = "the device plugin and the DRA driver do not know each other's allocations, so two Pods can get the same GPU"
	ContestedAdvice = "run only one of them on each node, and change the workloads that use the other mechanism"
)
