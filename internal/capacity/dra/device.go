// Package dra describes the devices that Dynamic Resource Allocation (DRA) offers, and the claims that request them.
//
// The planner imports this package and must not depend on the API server's libraries, so package celselector evaluates selectors.
package dra

import (
	"regexp"
	"slices"
	"strings"

	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/utils/ptr"
)

// Driver is the name of NVIDIA's DRA driver for GPUs.
const Driver = "gpu.nvidia.com"

// ClassGPU is NVIDIA's DeviceClass for whole GPUs.
const ClassGPU = "gpu.nvidia.com"

// ClassMIG is NVIDIA's DeviceClass for MIG devices.
const ClassMIG = "mig.nvidia.com"

// TypeGPU is the Type of a whole GPU.
const TypeGPU = "gpu"

// TypeMIG is the Type of a MIG device.
const TypeMIG = "mig"

// TypeVFIO is the Type of a GPU that is passed through to a virtual machine.
const TypeVFIO = "vfio"

// ID identifies a device in a cluster.
type ID struct{ Driver, Pool, Name string }

// Device is a device in a ResourceSlice.
type Device struct {
	ID
	// Node is empty if the device is not local to one node.
	Node string
	Spec *resourcev1.Device
	// ruleTaints come from DeviceTaintRules.
	ruleTaints []resourcev1.DeviceTaint
}

// Type returns NVIDIA's attribute "type". Like the other attributes, it is empty if the device does not have it.
func (d *Device) Type() string { return d.attribute("type") }

// Product returns a name such as "NVIDIA L4".
func (d *Device) Product() string { return d.attribute("productName") }

// Architecture returns a name such as "Hopper".
func (d *Device) Architecture() string { return d.attribute("architecture") }

// Profile returns a MIG profile such as "1g.10gb".
func (d *Device) Profile() string { return d.attribute("profile") }

// UUID identifies a GPU or a static MIG device.
func (d *Device) UUID() string { return d.attribute("uuid") }

// ComputeCapability returns a semantic version such as "9.0.0".
func (d *Device) ComputeCapability() string { return d.attribute("cudaComputeCapability") }

// DriverVersion returns a semantic version such as "580.65.6".
func (d *Device) DriverVersion() string { return d.attribute("driverVersion") }

// Memory returns the device's memory in bytes, or 0.
func (d *Device) Memory() int64 {
	memory := lookUp(d.Spec.Capacity, d.Driver, "memory").Value
	return memory.Value()
}

// IsShared reports whether the scheduler can allocate the device to several claims at once.
func (d *Device) IsShared() bool { return ptr.Deref(d.Spec.AllowMultipleAllocations, false) }

// ReservesMemory reports whether a claim without capacity requests gets all of the device's memory. On a shared device, such a claim
// consumes the default of the request policy, which NVIDIA's driver sets to zero unless it shares GPUs by memory.
func (d *Device) ReservesMemory() bool {
	memory := lookUp(d.Spec.Capacity, d.Driver, "memory")
	policy := memory.RequestPolicy
	return !d.IsShared() || policy == nil || policy.Default == nil || policy.Default.Cmp(memory.Value) >= 0
}

// IsInMIGMode reports whether a whole GPU is the parent of a static MIG device, so that CUDA cannot use it as a whole. That does not
// apply to dynamic MIG, where shared counters keep a GPU and its partitions from being allocated together.
func (c *Catalog) IsInMIGMode(gpu *Device) bool {
	uuid := gpu.UUID()
	return gpu.Type() == TypeGPU && !gpu.IsPartition() && uuid != "" &&
		slices.ContainsFunc(c.OnNode(gpu.Node), func(d *Device) bool { return d.attribute("parentUUID") == uuid })
}

func (d *Device) attribute(name string) string {
	a := lookUp(d.Spec.Attributes, d.Driver, name)
	return ptr.Deref(a.StringValue, ptr.Deref(a.VersionValue, ""))
}

// lookUp finds a name in the driver's domain, which a slice can spell out or omit.
func lookUp[T any](values map[resourcev1.QualifiedName]T, driver, name string) T {
	if value, found := values[resourcev1.QualifiedName(name)]; found {
		return value
	}
	return values[resourcev1.QualifiedName(driver+"/"+name)]
}

// UsualClass returns the name of the DeviceClass that the device's driver installs for it. By convention, that is the driver's name.
func (d *Device) UsualClass() string {
	switch kind := d.Type(); {
	case d.Driver == Driver && kind == TypeMIG:
		return ClassMIG
	case d.Driver == Driver && kind == TypeVFIO:
		return "vfio." + Driver
	}
	return d.Driver
}

// IsGPU reports whether the device is an accelerator, or a part of one, that a container can use.
func (d *Device) IsGPU() bool { return IsGPUClass(d.UsualClass()) }

var gpuClass = regexp.MustCompile(`^(gpu|mig|tpu|neuron)\.`)

// IsGPUClass reports whether a name identifies a vendor's DeviceClass for accelerators, such as gpu.nvidia.com or gpu.amd.com. For
// a class that an administrator has defined, only Catalog.Select can tell.
func IsGPUClass(name string) bool { return strings.Count(name, ".") > 1 && gpuClass.MatchString(name) }

// IsTolerated reports whether a request with some tolerations can get the device.
func (d *Device) IsTolerated(tolerations []resourcev1.DeviceToleration) bool {
	return d.Untolerated(tolerations) == nil
}

// Untolerated returns the first taint that keeps a request with some tolerations from getting the device, or nil.
func (d *Device) Untolerated(tolerations []resourcev1.DeviceToleration) *resourcev1.DeviceTaint {
	for _, taint := range slices.Concat(d.Spec.Taints, d.ruleTaints) {
		tolerates := func(t resourcev1.DeviceToleration) bool {
			return (t.Effect == "" || t.Effect == taint.Effect) && (t.Key == "" || t.Key == taint.Key) &&
				(t.Operator == resourcev1.DeviceTolerationOpExists || t.Value == taint.Value)
		}
		blocks := taint.Effect == resourcev1.DeviceTaintEffectNoSchedule || taint.Effect == resourcev1.DeviceTaintEffectNoExecute
		if blocks && !slices.ContainsFunc(tolerations, tolerates) {
			return &taint
		}
	}
	return nil
}
