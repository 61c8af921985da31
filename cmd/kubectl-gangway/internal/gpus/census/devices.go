package census

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/devices"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// deviceGroup is the DRA devices of one Type on a node.
type deviceGroup struct {
	offered, held []*devices.Device
	holders       []Holder
}

func typeOfDevice(d *devices.Device) Type {
	// The device plugin's labels have dashes for spaces, and a product should have one name in a cluster with both mechanisms.
	t := Type{Resource: capacity.ResourceOf(d), Product: productName(d.Product())}
	if d.Type() == devices.TypeMIG {
		t.Part = strings.TrimSpace("MIG slice " + d.Profile())
	}
	return t
}

func productName(attribute string) string { return strings.ReplaceAll(attribute, " ", "-") }

// addDevices adds the GPUs that DRA offers on a node, or that claims hold there. node is nil if the user may not read it.
func addDevices(byType map[Type][]Node, in Input, name string, node *capacity.Node, idle map[modelinfo.ID]bool) {
	groups, held := groupDevices(in.DRA, name, idle)
	for t, g := range groups {
		n := Node{Name: name, Holders: sumByOwner(g.holders), Counts: Counts{Held: int64(len(g.held))}}
		if catalog := in.DRA.Devices(); node != nil && !catalog.IsDenied {
			total, healthy := catalog.Available(g.offered, nil), slices.DeleteFunc(slices.Clone(g.offered), isTainted)
			free := catalog.Available(healthy, held)
			switch {
			case len(healthy) < len(g.offered):
				n.Obstacle = "tainted"
			case free+n.Held < total:
				n.Obstacle = "partitioned"
			}
			// Claims keep their devices while a driver restarts, and its slices can then be missing.
			n.count(node, max(total, free+n.Held), free, in.AllPods && !in.DRA.HasUnreadClaims())
		}
		byType[t] = append(byType[t], n)
	}
}

func isTainted(d *devices.Device) bool { return !d.IsTolerated(nil) }

// groupDevices also returns all devices that are held on the node.
func groupDevices(dra *capacity.DRA, node string, idle map[modelinfo.ID]bool) (groups map[Type]*deviceGroup, held []*devices.Device) {
	groups = map[Type]*deviceGroup{}
	groupOf := func(d *devices.Device) *deviceGroup {
		t := typeOfDevice(d)
		if groups[t] == nil {
			groups[t] = &deviceGroup{}
		}
		return groups[t]
	}
	for _, d := range dra.Devices().OnNode(node) {
		if d.IsGPU() {
			g := groupOf(d)
			g.offered = append(g.offered, d)
		}
	}
	// Pods that share a claim hold the same devices, which count once for each owner and once for the node.
	ofOwner := map[modelinfo.ID][]*devices.Device{}
	for _, h := range dra.Holdings(node) {
		owner, gpus := capacity.OwnerOf(h.Holder), map[*deviceGroup]int64{}
		for _, d := range h.Devices {
			if !d.IsGPU() {
				continue
			}
			g := groupOf(d)
			if !hasDevice(held, d) {
				held, g.held = append(held, d), append(g.held, d)
			}
			var added int64
			if !hasDevice(ofOwner[owner], d) {
				ofOwner[owner], added = append(ofOwner[owner], d), 1
			}
			gpus[g] += added
		}
		for g, count := range gpus {
			g.holders = append(g.holders, newHolder(h.Holder, count, idle))
		}
	}
	return groups, held
}

func hasDevice(all []*devices.Device, d *devices.Device) bool {
	return slices.ContainsFunc(all, func(other *devices.Device) bool { return other.ID == d.ID })
}

// deviceGaps reports missing DRA permissions only if the cluster may use DRA. Elsewhere, most users lack
// these permissions and do not need them.
func deviceGaps(in Input, hasGPUs bool) []string {
	usesClaims := func(pod corev1.Pod) bool { return capacity.UsesClaims(&pod) }
	switch catalog := in.DRA.Devices(); {
	case catalog == nil:
	case catalog.IsDenied && (in.Cluster != nil && !hasGPUs || slices.ContainsFunc(in.Pods, usesClaims)):
		return []string{"the numbers of total and free DRA devices are unknown because you do not have permission to list ResourceSlices and DeviceClasses"}
	case len(catalog.Devices) > 0 && in.DRA.HasUnreadClaims():
		return []string{"the number of free DRA devices is unknown because you do not have permission to list ResourceClaims in all namespaces"}
	}
	return nil
}
