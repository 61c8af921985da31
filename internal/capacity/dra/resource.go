package dra

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
)

// gpuResource matches the extended resources for accelerators and for their MIG slices, partitions and time slices. It
// does not match other extended resources, such as network cards, or the memory and cores of a shared GPU.
var gpuResource = regexp.MustCompile(`/(v?gpu|gpu\.shared|vgpu-number|tpu|neuron|neuroncore|gaudi|mig-.*)$|^gpu\.intel\.com/(i915|xe)$|` +
	`^amd\.com/\wpx_nps\d$|^huawei\.com/Ascend\w+$`)

// IsGPUResource reports whether an extended resource stands for GPUs, or for GPU partitions that are given to a single
// Pod. That includes the implicit resource that Kubernetes derives from the name of a GPU DeviceClass.
func IsGPUResource(name corev1.ResourceName) bool {
	if class, isDRA := strings.CutPrefix(string(name), resourcev1.ResourceDeviceClassPrefix); isDRA {
		return IsGPUClass(class)
	}
	return strings.Contains(string(name), "/") && gpuResource.MatchString(string(name))
}

// WholeGPUResources are the device plugin resources that count whole GPUs, so that an engine needs one unit for each rank.
var WholeGPUResources = []corev1.ResourceName{"nvidia.com/gpu", "amd.com/gpu"}

// IsWholeGPUClass reports whether a name identifies a vendor's DeviceClass for whole GPUs, as opposed to MIG devices or TPUs.
func IsWholeGPUClass(name string) bool { return IsGPUClass(name) && strings.HasPrefix(name, "gpu.") }

// DriverFor returns the name of the DRA driver that offers the same GPUs as a device plugin's resource, or "" for other resources.
// Vendors derive both names from their domain, as in nvidia.com/gpu and gpu.nvidia.com.
func DriverFor(name corev1.ResourceName) string {
	domain, _, _ := strings.Cut(string(name), "/")
	switch {
	case strings.HasPrefix(string(name), resourcev1.ResourceDeviceClassPrefix) || !IsGPUResource(name):
		return ""
	case domain == "volcano.sh": // Volcano's device plugin divides NVIDIA GPUs among Pods.
		return Driver
	case IsGPUClass(domain):
		return domain
	}
	return "gpu." + domain
}

// PluginResource returns the extended resource under which a device plugin on the node offers the same kind of GPUs as
// the named DRA driver, or "". If a node runs both, neither knows what the other has allocated, so two Pods can get the
// same GPU.
func PluginResource(node *corev1.Node, driver string) (found corev1.ResourceName) {
	for name, units := range node.Status.Allocatable {
		if units.Sign() > 0 && DriverFor(name) == driver && (found == "" || name < found) {
			found = name
		}
	}
	return found
}

// Replaces reports whether a DRA driver on the node manages the GPUs that a device plugin offers, or previously
// offered, under the given resource name.
func Replaces(c *Catalog, node string, name corev1.ResourceName) bool {
	onNode := c.OnNode(node)
	if len(onNode) == 0 {
		return false
	}
	driver := DriverFor(name)
	return slices.ContainsFunc(onNode, func(d *Device) bool { return d.Driver == driver && d.IsGPU() })
}
