package allocation

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// deviceGroup holds the DRA devices of one Type on a node.
type deviceGroup struct {
	offered, held []*dra.Device
	holders       []Holder
}

func typeOfDevice(d *dra.Device) Type {
	// The device plugin's labels replace spaces with dashes. Do the same, so that a product has one name in a cluster
	// that uses both the device plugin and DRA.
	t := Type{Resource: capacity.ResourceOf(d), Product: productName(d.Product())}
	if d.Type() == dra.TypeMIG {
		t.Part = strings.TrimSpace("MIG slice " + d.Profile())
	}
	return t
}

func typeOfSibling(d *dra.Device, onNode []*dra.Device) Type {
	for _, other := range onNode {
		if capacity.ResourceOf(other) == capacity.ResourceOf(d) {
			return typeOfDevice(other)
		}
	}
	return typeOfDevice(d)
}

func productName(attribute string) string { return strings.ReplaceAll(attribute, " ", "-") }

// addDevices adds the GPUs that DRA offers on a node, or that ResourceClaims hold there, to byType. node is nil if the
// user may not read it. taken is the number of these GPUs that the device plugin has allocated to Pods.
func addDevices(byType map[Type][]Node, in Input, name string, node *capacity.Node, taken int64, idle map[modelinfo.ID]bool) {
	groups, held := groupDevices(in.DRA, name, idle)
	for _, t := range slices.SortedFunc(maps.Keys(groups), Type.compare) {
		g := groups[t]
		n := Node{Name: name, Holders: sumByOwner(g.holders), Held: int64(len(g.held))}
		if catalog := in.DRA.Devices(); node != nil && !catalog.IsDenied {
			total, healthy := catalog.Available(g.offered, nil), slices.DeleteFunc(slices.Clone(g.offered), isTainted)
			free := catalog.Available(healthy, held)
			withdrawn := countWithdrawn(catalog, g.held)
			switch {
			case withdrawn > 0:
				n.Obstacle = "withdrawn"
			case len(healthy) < len(g.offered):
				n.Obstacle = "tainted"
			case free+n.Held < total:
				n.Obstacle = "partitioned"
			}
			// ResourceClaims keep their devices while a driver restarts, but the driver's ResourceSlices can be missing
			// during that time.
			total = max(total+withdrawn, free+n.Held)
			lost := min(taken, free)
			total, free, taken = total-lost, free-lost, taken-lost
			n.count(node, total, free, in.AllPods && !in.DRA.HasUnreadClaims())
		}
		byType[t] = append(byType[t], n)
	}
}

func countWithdrawn(catalog *dra.Catalog, held []*dra.Device) (count int64) {
	for _, d := range held {
		if catalog.Device(d.ID) == nil {
			count++
		}
	}
	return count
}

// contestedGPUs returns a warning about the nodes on which both the device plugin and DRA allocate the same GPUs, if
// there are any.
func contestedGPUs(in Input) []string {
	if in.Cluster == nil {
		return nil
	}
	var names []string
	for _, node := range in.Cluster.Nodes {
		if capacity.ContestedResource(in.DRA, node.Node, node.Pods) != "" {
			names = append(names, node.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("the GPUs of %s are offered twice but counted once: %s; %s",
		capacity.NodeList(names), capacity.ContestedWhy, capacity.ContestedAdvice)}
}

func isTainted(d *dra.Device) bool { return !d.IsTolerated(nil) }

// groupDevices groups the DRA GPUs of a node by Type. It also returns all GPUs on the node that ResourceClaims hold.
func groupDevices(resources *capacity.DRA, node string, idle map[modelinfo.ID]bool) (groups map[Type]*deviceGroup, held []*dra.Device) {
	groups = map[Type]*deviceGroup{}
	groupOf := func(d *dra.Device) *deviceGroup {
		t := typeOfDevice(d)
		if t.Product == "" { // A device's product name is available only from a ResourceSlice. For a device that has been withdrawn from its ResourceSlice, assume the same product as the node's other devices.
			t = typeOfSibling(d, resources.Devices().OnNode(node))
		}
		if groups[t] == nil {
			groups[t] = &deviceGroup{}
		}
		return groups[t]
	}
	for _, d := range resources.Devices().OnNode(node) {
		if d.IsGPU() {
			g := groupOf(d)
			g.offered = append(g.offered, d)
		}
	}
	// Pods that share a ResourceClaim hold the same devices. Count each device once per owner, and once for the node.
	ofOwner := map[modelinfo.ID][]*dra.Device{}
	for _, h := range terminatingLast(resources.Holdings(node)) {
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

// terminatingLast moves the holdings of terminating Pods to the end. A shared device is counted for its first holder, so
// it then counts as stopping only if all of the owner's Pods that hold it are terminating.
func terminatingLast(all []capacity.Holding) []capacity.Holding {
	var running, terminating []capacity.Holding
	for _, h := range all {
		if h.Holder.DeletionTimestamp == nil {
			running = append(running, h)
		} else {
			terminating = append(terminating, h)
		}
	}
	return append(running, terminating...)
}

func hasDevice(all []*dra.Device, d *dra.Device) bool {
	return slices.ContainsFunc(all, func(other *dra.Device) bool { return other.ID == d.ID })
}

// deviceGaps returns messages about the DRA permissions that the user lacks, but only if the cluster may use DRA. In
// other clusters, most users lack these permissions and do not need them.
func deviceGaps(in Input, hasGPUs bool) []string {
	usesClaims := func(pod corev1.Pod) bool { return podstate.UsesClaims(&pod) }
	switch catalog := in.DRA.Devices(); {
	case catalog == nil:
	case catalog.IsDenied && (in.Cluster != nil && !hasGPUs || slices.ContainsFunc(in.Pods, usesClaims)):
		return []string{"the numbers of total and free DRA devices are unknown because you do not have permission to list ResourceSlices and DeviceClasses"}
	case len(catalog.Devices) > 0 && in.DRA.HasUnreadClaims():
		return []string{"the number of free DRA devices is unknown because you do not have permission to list ResourceClaims in all namespaces"}
	}
	return nil
}
