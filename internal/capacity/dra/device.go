// Package dra describes the devices that Dynamic Resource Allocation (DRA) offers, and the ResourceClaims that request
// them.
//
// Device selectors are evaluated in the separate package celselector, because the planner imports this package and must
// not depend on the API server's libraries.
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

// TypeGPU is the value of Device.Type for a whole GPU.
const TypeGPU = "gpu"

// TypeMIG is the value of Device.Type for a MIG device.
const TypeMIG = "mig"

// TypeVFIO is the value of Device.Type for a GPU that is passed through to a virtual machine.
const TypeVFIO = "vfio"

// ID uniquely identifies a DRA device in a cluster.
type ID struct{ Driver, Pool, Name string }

// Device is a DRA device, such as a GPU, that a driver publishes in a ResourceSlice.
type Device struct {
	ID
	// Node is the name of the device's node. It is empty if the device is not local to one node.
	Node string
	Spec *resourcev1.Device
	// ruleTaints holds the taints that DeviceTaintRules add to the device.
	ruleTaints []resourcev1.DeviceTaint
}

// Type returns NVIDIA's "type" attribute, such as TypeGPU or TypeMIG. Like the other attribute getters, it returns ""
// if the device does not have the attribute.
func (d *Device) Type() string { return d.attribute("type") }

// Product returns the device's product name, such as "NVIDIA L4".
func (d *Device) Product() string { return d.attribute("productName") }

// Profile returns the device's MIG profile, such as "1g.10gb".
func (d *Device) Profile() string { return d.attribute("profile") }

// UUID returns the unique identifier of a GPU or a static MIG device.
func (d *Device) UUID() string { return d.attribute("uuid") }

// ComputeCapability returns the GPU's CUDA compute capability as a semantic version, such as "9.0.0".
func (d *Device) ComputeCapability() string { return d.attribute("cudaComputeCapability") }

// DriverVersion returns the GPU driver's version as a semantic version, such as "580.65.6".
func (d *Device) DriverVersion() string { return d.attribute("driverVersion") }

// Memory returns the device's memory in bytes, or 0 if the driver does not publish it.
func (d *Device) Memory() int64 {
	memory := lookUp(d.Spec.Capacity, d.Driver, "memory").Value
	return memory.Value()
}

// IsShared reports whether the scheduler can allocate the device to several claims at once.
func (d *Device) IsShared() bool { return ptr.Deref(d.Spec.AllowMultipleAllocations, false) }

// ReservesMemory reports whether a ResourceClaim without capacity requests gets all of the device's memory. On a shared
// device, such a claim consumes the request policy's default amount, which NVIDIA's driver sets to zero unless it
// shares GPUs by memory.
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

// lookUp returns the device attribute or capacity with the given name. A ResourceSlice may write the name with or
// without the driver's domain as a prefix.
func lookUp[T any](values map[resourcev1.QualifiedName]T, driver, name string) T {
	if value, found := values[resourcev1.QualifiedName(name)]; found {
		return value
	}
	return values[resourcev1.QualifiedName(driver+"/"+name)]
}

// UsualClass returns the name of the DeviceClass that the device's driver installs for it. By convention, that is the
// driver's name, but NVIDIA has separate classes for MIG and VFIO devices.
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

// IsTolerated reports whether the given tolerations cover all of the device's taints that prevent allocation.
func (d *Device) IsTolerated(tolerations []resourcev1.DeviceToleration) bool {
	return d.Untolerated(tolerations) == nil
}

// Untolerated returns the first of the device's taints that prevents allocation and that the given tolerations do not
// cover, or nil.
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
