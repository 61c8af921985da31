// Package nvidia builds test objects for Dynamic Resource Allocation (DRA): the ResourceSlices and DeviceClasses of
// NVIDIA's DRA driver, and ResourceClaims for its devices.
package nvidia

import (
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Product describes a GPU model. ComputeCapability and DriverVersion are semantic versions, and Memory is a Kubernetes
// quantity.
type Product struct{ Name, Architecture, ComputeCapability, DriverVersion, Memory string }

// L4 is a small GPU that does not support MIG.
var L4 = Product{"NVIDIA L4", "Ada Lovelace", "8.9.0", "580.65.6", "23034Mi"}

// A100 is the A100 variant with 80 GB of memory.
var A100 = Product{"NVIDIA A100-SXM4-80GB", "Ampere", "8.0.0", "580.65.6", "80Gi"}

// H100 is the SXM variant of the H100.
var H100 = Product{"NVIDIA H100 80GB HBM3", "Hopper", "9.0.0", "580.65.6", "81559Mi"}

// RequestName is the name of the device request in the specs that ClaimSpec returns.
const RequestName = "gpu"

// Slice returns a node's ResourceSlice with whole GPUs, which are named gpu-0, gpu-1 and so on.
func Slice(node string, p Product, gpus int) *resourcev1.ResourceSlice {
	s := &resourcev1.ResourceSlice{
		Name: node + "-" + dra.Driver,
		Spec: resourcev1.ResourceSliceSpec{
			Driver: dra.Driver, NodeName: &node, Pool: resourcev1.ResourcePool{Name: node, Generation: 1, ResourceSliceCount: 1},
		},
	}
	for i := range gpus {
		d := p.device(fmt.Sprint("gpu-", i), dra.TypeGPU, resource.MustParse(p.Memory))
		d.Attributes["uuid"] = text(fmt.Sprintf("GPU-%s-%d", node, i))
		d.Attributes["resource.kubernetes.io/pciBusID"] = text(fmt.Sprintf("0000:%02x:00.0", i+1))
		s.Spec.Devices = append(s.Spec.Devices, d)
	}
	return s
}

// MIGSlice returns a node's slice with a static MIG device for each profile. For example, a second device with the profile
// "1g.10gb" is named gpu-0-mig-1g10gb-1.
func MIGSlice(node string, p Product, profiles ...string) *resourcev1.ResourceSlice {
	s := Slice(node, p, 0)
	for i, profile := range profiles {
		_, size, _ := strings.Cut(strings.TrimSuffix(profile, "gb"), "g.")
		gigabytes, err := strconv.ParseInt(size, 10, 64)
		if err != nil {
			panic(fmt.Sprintf("MIG profile %q is not like 1g.10gb", profile))
		}
		// A MIG device has slightly less memory than its name says.
		memory := resource.NewQuantity(gigabytes<<30-256<<20, resource.BinarySI)
		d := p.device(fmt.Sprintf("gpu-0-mig-%s-%d", strings.ReplaceAll(profile, ".", ""), i), dra.TypeMIG, *memory)
		d.Attributes["uuid"], d.Attributes["parentUUID"] = text(fmt.Sprintf("MIG-%s-%d", node, i)), text("GPU-"+node+"-0")
		d.Attributes["profile"] = text(profile)
		s.Spec.Devices = append(s.Spec.Devices, d)
	}
	return s
}

// h100Profiles lists MIG profiles of the H100. A profile occupies size of the GPU's eight memory slices, and can begin
// at the slices in starts.
var h100Profiles = []struct {
	name, memory string
	size         int
	starts       []int
}{
	{"1g.10gb", "9984Mi", 1, []int{0, 1, 2, 3, 4, 5, 6}},
	{"1g.20gb", "20096Mi", 2, []int{0, 2, 4, 6}},
	{"2g.20gb", "20096Mi", 2, []int{0, 2, 4}},
	{"3g.40gb", "40448Mi", 4, []int{0, 4}},
	{"4g.40gb", "40448Mi", 4, []int{0}},
	{"7g.80gb", "81152Mi", 8, []int{0}},
}

// DynamicMIGSlice returns a node's slice for one H100 with dynamic MIG. It lists the whole GPU, with the memory of its largest profile,
// and every placement of each profile. The counters are in the same slice, as Kubernetes 1.34 requires.
func DynamicMIGSlice(node string) *resourcev1.ResourceSlice {
	const set = "gpu-0-counter-set"
	counters := func(start, size int) map[string]resourcev1.Counter {
		all := map[string]resourcev1.Counter{}
		for i := range size {
			all[fmt.Sprint("memory-slice-", start+i)] = resourcev1.Counter{Value: resource.MustParse("1")}
		}
		return all
	}
	p := H100
	p.Memory = h100Profiles[len(h100Profiles)-1].memory
	s := Slice(node, p, 1)
	s.Spec.SharedCounters = []resourcev1.CounterSet{{Name: set, Counters: counters(0, 8)}}
	s.Spec.Devices[0].ConsumesCounters = []resourcev1.DeviceCounterConsumption{{CounterSet: set, Counters: counters(0, 8)}}
	for _, profile := range h100Profiles {
		for _, start := range profile.starts {
			name := fmt.Sprintf("gpu-0-mig-%s-%d", strings.ReplaceAll(profile.name, ".", ""), start)
			d := p.device(name, dra.TypeMIG, resource.MustParse(profile.memory))
			d.Attributes["profile"], d.Attributes["parentUUID"] = text(profile.name), s.Spec.Devices[0].Attributes["uuid"]
			d.ConsumesCounters = []resourcev1.DeviceCounterConsumption{{CounterSet: set, Counters: counters(start, profile.size)}}
			s.Spec.Devices = append(s.Spec.Devices, d)
		}
	}
	return s
}

// Share lets several ResourceClaims allocate the device d. A claim that requests no amount of memory consumes all of it
// if byMemory is true, and none otherwise.
func Share(d *resourcev1.Device, byMemory bool) {
	memory := d.Capacity["memory"]
	memory.RequestPolicy = &resourcev1.CapacityRequestPolicy{
		Default:    &resource.Quantity{},
		ValidRange: &resourcev1.CapacityRequestPolicyRange{Min: &resource.Quantity{}, Max: new(memory.Value), Step: new(resource.MustParse("1Mi"))},
	}
	if byMemory {
		memory.RequestPolicy.Default, memory.RequestPolicy.ValidRange.Min = new(memory.Value), new(resource.MustParse("1Mi"))
	}
	d.AllowMultipleAllocations, d.Capacity["memory"] = new(true), memory
}

func (p Product) device(name, kind string, memory resource.Quantity) resourcev1.Device {
	return resourcev1.Device{
		Name: name,
		Attributes: map[resourcev1.QualifiedName]resourcev1.DeviceAttribute{
			"type": text(kind), "productName": text(p.Name), "brand": text("Nvidia"), "architecture": text(p.Architecture),
			"cudaComputeCapability": {VersionValue: &p.ComputeCapability},
			"driverVersion":         {VersionValue: &p.DriverVersion},
			"cudaDriverVersion":     {VersionValue: new("13.0.0")},
		},
		Capacity: map[resourcev1.QualifiedName]resourcev1.DeviceCapacity{"memory": {Value: memory}},
	}
}

func text(s string) resourcev1.DeviceAttribute { return resourcev1.DeviceAttribute{StringValue: &s} }

// Classes returns the DeviceClasses gpu.nvidia.com and mig.nvidia.com.
func Classes() []resourcev1.DeviceClass {
	class := func(name, kind string, extendedResource *string) resourcev1.DeviceClass {
		return resourcev1.DeviceClass{Name: name, Spec: resourcev1.DeviceClassSpec{
			Selectors: Selectors(fmt.Sprintf("device.driver == '%s' && %s", dra.Driver, Has("type", kind))), ExtendedResourceName: extendedResource,
		}}
	}
	return []resourcev1.DeviceClass{class(dra.ClassGPU, dra.TypeGPU, new("nvidia.com/gpu")), class(dra.ClassMIG, dra.TypeMIG, nil)}
}

// Has returns a CEL expression that is true for devices whose attribute equals value.
func Has(attribute, value string) string {
	return fmt.Sprintf("device.attributes['%s'].%s == '%s'", dra.Driver, attribute, value)
}

// Selectors returns a selector for each CEL expression.
func Selectors(expressions ...string) (all []resourcev1.DeviceSelector) {
	for _, expression := range expressions {
		all = append(all, resourcev1.DeviceSelector{CEL: &resourcev1.CELDeviceSelector{Expression: expression}})
	}
	return all
}

// ClaimSpec returns a ResourceClaim spec with one request, for count devices of a class that match the CEL selectors.
func ClaimSpec(class string, count int64, selectors ...string) resourcev1.ResourceClaimSpec {
	return resourcev1.ResourceClaimSpec{Devices: resourcev1.DeviceClaim{Requests: []resourcev1.DeviceRequest{{
		Name: RequestName,
		Exactly: &resourcev1.ExactDeviceRequest{
			DeviceClassName: class, AllocationMode: resourcev1.DeviceAllocationModeExactCount, Count: count, Selectors: Selectors(selectors...),
		},
	}}}}
}

// Template returns a ResourceClaimTemplate for claims with the given spec.
func Template(namespace, name string, spec resourcev1.ResourceClaimSpec) *resourcev1.ResourceClaimTemplate {
	return &resourcev1.ResourceClaimTemplate{
		Namespace: namespace, Name: name, Spec: resourcev1.ResourceClaimTemplateSpec{Spec: spec},
	}
}

// Allocated returns a ResourceClaim to which the named devices of a node are allocated, and which is reserved for the
// given Pods.
func Allocated(namespace, name, node string, deviceNames []string, pods ...*corev1.Pod) *resourcev1.ResourceClaim {
	class := dra.ClassGPU
	if strings.Contains(deviceNames[0], "-mig-") {
		class = dra.ClassMIG
	}
	claim := &resourcev1.ResourceClaim{Namespace: namespace, Name: name, Spec: ClaimSpec(class, int64(len(deviceNames)))}
	onNode := corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
	claim.Status.Allocation = &resourcev1.AllocationResult{
		NodeSelector: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{onNode}}}},
	}
	for _, device := range deviceNames {
		claim.Status.Allocation.Devices.Results = append(claim.Status.Allocation.Devices.Results,
			resourcev1.DeviceRequestAllocationResult{Request: RequestName, Driver: dra.Driver, Pool: node, Device: device})
	}
	for _, pod := range pods {
		claim.Status.ReservedFor = append(claim.Status.ReservedFor, resourcev1.ResourceClaimConsumerReference{Resource: "pods", Name: pod.Name, UID: pod.UID})
	}
	return claim
}
