package sizing

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/internal/devices"
)

// Mechanism is how Pods get their GPUs. The zero value allows both mechanisms.
type Mechanism string

const (
	// DevicePlugin offers GPUs as an extended resource of a node.
	DevicePlugin Mechanism = "the device plugin"
	// DRA offers GPUs as devices in ResourceSlices.
	DRA Mechanism = "DRA"
)

// offer is a set of identical GPUs on one node.
type offer struct {
	// node offers the GPUs as the resource. For DRA, it is the result of asDevicePluginNode, and real is the cluster's node.
	node, real *corev1.Node
	resource   corev1.ResourceName
	gpu        gpulabels.GPU
	// deviceType is zero for a device plugin.
	deviceType
}

// deviceType is what a claim's selector can tell about a GPU, apart from its memory and driver.
type deviceType struct{ class, product, profile string }

// offers returns the GPUs of the selected nodes and vendor, for the mechanism that the Pods may use.
func (h Hardware) offers(nodes []corev1.Node) []offer {
	if h.Mechanism == DevicePlugin {
		return h.pluginOffers(nodes)
	}
	all := h.deviceOffers(nodes)
	exclusive := slices.DeleteFunc(slices.Clone(all), offer.hasDevicePlugin)
	switch {
	case h.Mechanism != DRA:
		return append(h.pluginOffers(nodes), exclusive...)
	case len(exclusive) > 0:
		return exclusive
	}
	return all
}

// hasDevicePlugin reports whether a device plugin offers the node's GPUs. Claims avoid such a node, because neither mechanism
// knows what the other has allocated.
func (o offer) hasDevicePlugin() bool {
	for name, units := range o.real.Status.Allocatable {
		if VendorOf(name) == NVIDIA && units.Sign() > 0 {
			return true
		}
	}
	return false
}

func (h Hardware) pluginOffers(nodes []corev1.Node) (offers []offer) {
	for i := range nodes {
		node := &nodes[i]
		for name, units := range node.Status.Allocatable {
			if vendor := VendorOf(name); vendor != "" && vendor == cmp.Or(h.Resource, vendor) && units.Sign() > 0 && h.selects(node) {
				offers = append(offers, offer{node: node, real: node, resource: name, gpu: gpulabels.OfNode(name, node)})
			}
		}
	}
	return offers
}

func (h Hardware) deviceOffers(nodes []corev1.Node) (offers []offer) {
	if h.Resource == AMD {
		return nil
	}
	for _, class := range []string{devices.ClassGPU, devices.ClassMIG} {
		usable := h.usableDevices(class)
		for i := range nodes {
			if onNode := usable[nodes[i].Name]; len(onNode) > 0 && h.selects(&nodes[i]) {
				offers = append(offers, offersOfDevices(&nodes[i], class, onNode)...)
			}
		}
	}
	return offers
}

// ClassOf returns the DeviceClass through which a container can claim a device, or "" for other vendors' devices and vfio devices.
func ClassOf(d *devices.Device) string {
	if d.Driver != devices.Driver {
		return ""
	}
	return map[string]string{devices.TypeGPU: devices.ClassGPU, devices.TypeMIG: devices.ClassMIG}[d.Type()]
}

// usableDevices returns the devices of a class by the name of their node. An administrator may have narrowed the class.
func (h Hardware) usableDevices(class string) map[string][]*devices.Device {
	byNode := map[string][]*devices.Device{}
	all, err := h.Devices.Select(class, nil) // The scheduler cannot allocate from a missing or broken class either.
	if errors.Is(err, devices.ErrNoClass) && h.Devices != nil && h.Devices.IsDenied {
		all = h.Devices.Devices // A class that the user may not read is assumed to be NVIDIA's own.
	}
	for _, d := range all {
		if ClassOf(d) == class && d.Product() != "" && d.IsTolerated(nil) {
			byNode[d.Node] = append(byNode[d.Node], d)
		}
	}
	return byNode
}

// offersOfDevices groups the devices of one node.
func offersOfDevices(node *corev1.Node, class string, all []*devices.Device) (offers []offer) {
	type group struct {
		deviceType
		gib int
	}
	var order []group
	members := map[group][]*devices.Device{}
	for _, d := range all {
		g := group{deviceType{class, d.Product(), d.Profile()}, roundedGiB(gpuOf(d))}
		if members[g] == nil {
			order = append(order, g)
		}
		members[g] = append(members[g], d)
	}
	for _, g := range order {
		smallest := slices.MinFunc(members[g], func(a, b *devices.Device) int { return cmp.Compare(a.Memory(), b.Memory()) })
		offers = append(offers, offer{
			node: asDevicePluginNode(node, smallest, len(members[g])), real: node, resource: NVIDIA, gpu: gpuOf(smallest), deviceType: g.deviceType,
		})
	}
	return offers
}

// roundedGiB hides that GPUs of one product differ by a few MiB, depending on their firmware and driver.
func roundedGiB(gpu gpulabels.GPU) int { return (gpu.MiB + 512) / 1024 }

func gpuOf(d *devices.Device) gpulabels.GPU {
	gpu := gpulabels.GPU{Product: strings.ReplaceAll(d.Product(), " ", "-"), MiB: int(d.Memory() / mib)}
	if d.Type() == devices.TypeMIG {
		gpu.Slice = "MIG slice " + d.Profile()
	}
	major, rest, _ := strings.Cut(d.ComputeCapability(), ".")
	minor, _, _ := strings.Cut(rest, ".")
	gpu.Capability, _ = strconv.ParseFloat(major+"."+minor, 64) // An unknown capability is 0.
	return gpu
}

// asDevicePluginNode returns a copy of a node that describes some DRA devices as the device plugin and GPU feature discovery
// would. The rules for drivers, disks and taints then apply to both mechanisms. The added labels must not appear in a manifest.
func asDevicePluginNode(node *corev1.Node, d *devices.Device, count int) *corev1.Node {
	view := *node
	driver, _, _ := strings.Cut(d.DriverVersion(), ".")
	view.Labels = map[string]string{"nvidia.com/gpu.product": gpuOf(d).Product, gpulabels.DriverLabels[0]: driver}
	maps.Copy(view.Labels, node.Labels)
	view.Status.Allocatable = corev1.ResourceList{}
	maps.Copy(view.Status.Allocatable, node.Status.Allocatable)
	view.Status.Allocatable[NVIDIA] = *resource.NewQuantity(int64(count), resource.DecimalSI)
	return &view
}

// assumesDRA reports whether nodes that do not exist yet would offer their GPUs through DRA.
func (h Hardware) assumesDRA(nodes []corev1.Node) bool {
	switch {
	case h.Mechanism != "":
		return h.Mechanism == DRA
	case h.Resource == AMD || len(h.pluginOffers(nodes)) > 0:
		return false
	}
	hasPlugin := len(Hardware{Resource: NVIDIA}.pluginOffers(nodes)) > 0
	return len(h.deviceOffers(nodes)) > 0 || !hasPlugin && h.Devices.Class(devices.ClassGPU) != nil
}
