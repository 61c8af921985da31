package sizing

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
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
	// The node field is the node whose allocatable resources list the GPUs, and the real field is the Node object in
	// the cluster. They differ only for DRA, where the node field holds a copy made by asDevicePluginNode.
	node, real *corev1.Node
	resource   corev1.ResourceName
	gpu        gpulabels.GPU
	// deviceType identifies the DRA devices. It is zero if the GPUs come from a device plugin.
	deviceType
	// devices lists every device that a claim could get. With dynamic MIG, some of them overlap.
	devices []*dra.Device
	// isInMIGMode is true if the node offers whole GPUs that CUDA cannot use because they are in MIG mode.
	isInMIGMode bool
}

// deviceType holds the properties of a GPU that a DRA claim can select, other than memory and driver version.
type deviceType struct {
	class, product, profile string
	isShared                bool
}

// gpuType returns a string that distinguishes GPUs with similar memory, by resource name, product and slice.
func (o offer) gpuType() string { return fmt.Sprint(o.resource, o.gpu.Product, o.gpu.Slice) }

// TypesWith returns the types of the GPUs that report about mib MiB of memory. They are the candidates for
// Earlier.Type.
func (h Hardware) TypesWith(mib int, nodes []corev1.Node) (types []string) {
	for _, o := range h.offers(nodes) {
		if mib > 0 && gpulabels.IsSimilar(o.gpu.MiB, mib) {
			types = append(types, o.gpuType())
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(types)))
}

// restore returns the GPU offers as they were when an existing model was sized. Offers with memory similar to e.MiB get
// exactly that amount, or are dropped if their type is not e.Type.
func (e Earlier) restore(offers []offer) (restored []offer) {
	for _, o := range offers {
		if e.MiB > 0 && gpulabels.IsSimilar(o.gpu.MiB, e.MiB) {
			if o.gpuType() != e.Type {
				continue
			}
			o.gpu.MiB = e.MiB
		}
		restored = append(restored, o)
	}
	return restored
}

// offers returns the GPUs on the selected nodes that match the chosen vendor and allocation mechanism (device plugin or
// DRA).
func (h Hardware) offers(nodes []corev1.Node) []offer {
	if h.Mechanism == DevicePlugin {
		return h.pluginOffers(nodes)
	}
	all := h.deviceOffers(nodes)
	exclusive := slices.DeleteFunc(slices.Clone(all), offer.isOfferedTwice)
	switch {
	case h.Mechanism != DRA:
		return append(h.pluginOffers(nodes), exclusive...)
	case len(exclusive) > 0:
		return exclusive
	}
	return all
}

// isOfferedTwice reports whether a device plugin also offers the node's DRA devices. Pods that use DRA claims avoid
// such nodes.
func (o offer) isOfferedTwice() bool { return dra.PluginResource(o.real, dra.Driver) != "" }

// IsInMIGMode reports whether a node's device plugin offers whole GPUs under the given resource name, although they are in MIG mode.
func IsInMIGMode(resource corev1.ResourceName, node *corev1.Node) bool {
	if resource != NVIDIA || !gpulabels.IsInMIGMode(node) {
		return false
	}
	gpu := gpulabels.OfNode(resource, node)
	return gpu.MiB > 0 && !gpu.IsPart() // Without GPU labels on the node, the resource could be counting MIG slices.
}

// IsDeviceInMIGMode reports whether a DRA device is a whole GPU that an engine cannot use because it is in MIG mode.
func (h Hardware) IsDeviceInMIGMode(d *dra.Device, node *corev1.Node) bool {
	return h.Devices.IsInMIGMode(d) || d.Type() == dra.TypeGPU && !d.IsPartition() && gpulabels.IsInMIGMode(node)
}

func (h Hardware) pluginOffers(nodes []corev1.Node) (offers []offer) {
	for i := range nodes {
		node := &nodes[i]
		for name, units := range node.Status.Allocatable {
			if vendor := VendorOf(name); vendor != "" && vendor == cmp.Or(h.Resource, vendor) && units.Sign() > 0 && h.selects(node) {
				offers = append(offers, offer{node: node, real: node, resource: name, gpu: gpulabels.OfNode(name, node), isInMIGMode: IsInMIGMode(name, node)})
			}
		}
	}
	return offers
}

func (h Hardware) deviceOffers(nodes []corev1.Node) (offers []offer) {
	if h.Resource == AMD {
		return nil
	}
	for _, class := range []string{dra.ClassGPU, dra.ClassMIG} {
		usable := h.usableDevices(class)
		for i := range nodes {
			if onNode := usable[nodes[i].Name]; len(onNode) > 0 && h.selects(&nodes[i]) {
				offers = append(offers, h.offersOfDevices(&nodes[i], class, onNode)...)
			}
		}
	}
	return offers
}

// ClassOf returns the DeviceClass through which a container can claim a device, or "" for other vendors' devices and vfio devices.
func ClassOf(d *dra.Device) string {
	if d.Driver != dra.Driver || !d.IsGPU() {
		return ""
	}
	return d.UsualClass()
}

// usableDevices returns the usable DRA devices of a DeviceClass, keyed by node name. It applies the class's selectors,
// because an administrator may have narrowed them.
func (h Hardware) usableDevices(class string) map[string][]*dra.Device {
	byNode := map[string][]*dra.Device{}
	all, err := h.Devices.Select(class, nil) // An error leaves no devices, since the scheduler cannot allocate from a missing or broken class either.
	if errors.Is(err, dra.ErrNoClass) && h.Devices != nil && h.Devices.IsDenied {
		all = h.Devices.Devices // If the user may not read the class, assume that it is NVIDIA's unmodified class.
	}
	for _, d := range all {
		if ClassOf(d) == class && d.Product() != "" && d.IsTolerated(nil) {
			byNode[d.Node] = append(byNode[d.Node], d)
		}
	}
	return byNode
}

// offersOfDevices groups one node's DRA devices into offers of identical GPUs. Each offer reports the memory of its
// smallest device.
func (h Hardware) offersOfDevices(node *corev1.Node, class string, all []*dra.Device) (offers []offer) {
	for _, d := range sortedByMemory(all) {
		o := offer{real: node, resource: NVIDIA, gpu: gpuOf(d), class: class, product: d.Product(), profile: d.Profile()}
		o.isShared, o.isInMIGMode = d.IsShared(), h.IsDeviceInMIGMode(d, node)
		i := slices.IndexFunc(offers, func(known offer) bool {
			return known.deviceType == o.deviceType && known.isInMIGMode == o.isInMIGMode && hasSameMemory(known.gpu, o.gpu)
		})
		if i < 0 {
			i, offers = len(offers), append(offers, o)
		}
		offers[i].devices = append(offers[i].devices, d)
	}
	for i, o := range offers {
		offers[i].node = asDevicePluginNode(node, o.devices[0], len(h.Devices.Pack(o.devices, nil)))
	}
	return offers
}

func sortedByMemory(all []*dra.Device) []*dra.Device {
	return slices.SortedStableFunc(slices.Values(all), func(a, b *dra.Device) int { return cmp.Compare(a.Memory(), b.Memory()) })
}

// hasSameMemory reports whether two GPUs have nearly the same memory. GPUs of one product differ slightly, depending on their firmware
// and driver. The check is stricter than gpulabels.IsSimilar, because a model is sized for the smallest GPU of a kind.
func hasSameMemory(a, b gpulabels.GPU) bool {
	const share = 0.98
	return float64(min(a.MiB, b.MiB)) >= share*float64(max(a.MiB, b.MiB))
}

func gpuOf(d *dra.Device) gpulabels.GPU {
	gpu := gpulabels.GPU{Product: strings.ReplaceAll(d.Product(), " ", "-"), MiB: int(d.Memory() / mib)}
	if d.Type() == dra.TypeMIG {
		gpu.Slice = "MIG slice " + d.Profile()
	}
	major, rest, _ := strings.Cut(d.ComputeCapability(), ".")
	minor, _, _ := strings.Cut(rest, ".")
	gpu.Capability, _ = strconv.ParseFloat(major+"."+minor, 64) // A missing or malformed compute capability becomes 0, which means unknown.
	return gpu
}

// asDevicePluginNode returns a copy of a node that describes some DRA devices as the device plugin and GPU feature discovery
// would. The rules for drivers, disks and taints then apply to both mechanisms. The added labels must not appear in a manifest.
func asDevicePluginNode(node *corev1.Node, d *dra.Device, count int) *corev1.Node {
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
	return len(h.deviceOffers(nodes)) > 0 || !hasPlugin && h.Devices.Class(dra.ClassGPU) != nil
}
