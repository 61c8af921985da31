package capacity

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// The number of DRA devices that a node has for a Pod depends on the Pod's selectors, so it is not a fixed amount.
// Instead, each fitQuery (whether a set of Pods fits) is evaluated on a copy of the cluster whose nodes offer only the
// devices that those Pods can get. For example, if the Pods select H100s, a node with eight H100s offers 8
// deviceclass/gpu.nvidia.com, and a node with L4s offers none.

// pool lists, by node name, the DRA devices that a fitQuery counts as one resource.
type pool map[string][]*dra.Device

// unobtainable is a resource that no node offers. It is added to the requests of a Pod whose ResourceClaims cannot be
// satisfied, so that the Pod never fits.
const unobtainable corev1.ResourceName = classPrefix

// podDevices describes the DRA devices that one Pod in a fitQuery needs.
type podDevices struct {
	deviceNeeds
	// extended lists the Pod's requests for extended resources that DRA provides on nodes without a device plugin for
	// them.
	extended []deviceRequest
	// pinnedTo is the node on which one of the Pod's ResourceClaims is already allocated, or empty if there is none.
	pinnedTo string
	// isPinnedForGood is true if the allocated ResourceClaim is shared, so that it stays on its node for as long as any
	// Pod uses it.
	isPinnedForGood bool
}

func (p podDevices) equal(other podDevices) bool {
	return p.pinnedTo == other.pinnedTo && slices.EqualFunc(p.counted, other.counted, func(a, b deviceRequest) bool { return slices.Equal(a.options, b.options) })
}

// devicesFor returns the DRA devices that a Pod needs, and adds them to requests. seen contains the shared
// ResourceClaims of earlier Pods in the query, because a shared claim counts only once.
func (c *Cluster) devicesFor(pod *corev1.Pod, requests Amounts, seen sets.Set[types.NamespacedName]) (p podDevices) {
	if c.DRA == nil {
		return p
	}
	var notCounted []string
	var unallocated []podClaim
	for _, claim := range c.DRA.claimsOf(pod) {
		switch node, isAllocated := c.allocationOf(claim); {
		case isAllocated:
			p.pinnedTo = cmp.Or(p.pinnedTo, node)
			p.isPinnedForGood = p.isPinnedForGood || claim.isShared && node != ""
		case claim.isShared && seen.Has(claim.source):
			notCounted = append(notCounted, "that Pods with the same ResourceClaim need the same node")
		default:
			unallocated = append(unallocated, claim)
		}
		if claim.isShared {
			seen.Insert(claim.source)
		}
	}
	p.deviceNeeds = c.DRA.needsOfPod(pod, unallocated)
	p.notCounted = append(p.notCounted, notCounted...)
	for _, name := range requests.names() {
		if class := c.DRA.Catalog.ClassFor(name); class != nil {
			p.extended = append(p.extended, deviceRequest{name, []option{{c.DRA.offers.of(&resourcev1.DeviceSubRequest{DeviceClassName: class.Name}), requests[name]}}})
		}
	}
	for _, r := range p.counted {
		requests[r.resource] += r.least()
	}
	if p.problem != nil {
		requests[unobtainable] = 1
	}
	return p
}

// allocationOf reports whether a Pod can use the devices that are already allocated to a ResourceClaim, and returns
// their node. A running Pod's own claim does not count, because a query about a running Pod is about its replacement,
// which gets a new claim.
func (c *Cluster) allocationOf(claim podClaim) (node string, isAllocated bool) {
	for _, holder := range c.DRA.holdersOf[claim.object] {
		if !c.released.Has(holder) && (claim.isShared || holder.Spec.NodeName == "") {
			for _, device := range c.DRA.allocated(claim.object, holder.Spec.NodeName) {
				node = device.Node
			}
			return node, true
		}
	}
	return "", false
}

// candidatesOn calls visit for each of the shape's DRA requests, with the node's devices that the request can get and
// the number that it needs. It skips extended resources that a device plugin provides on this node.
func (sh *podShape) candidatesOn(node *Node, visit func(r deviceRequest, candidates []*dra.Device, count int64)) {
	for i, r := range slices.Concat(sh.devices.counted, sh.devices.extended) {
		pluginAmount := node.Status.Allocatable[r.resource]
		if isExtended := i >= len(sh.devices.counted); isExtended && pluginAmount.Sign() > 0 {
			continue
		}
		candidates, count := r.on(node.Name)
		visit(r, candidates, count)
	}
}

// withPools returns the cluster with nodes that offer, as countable resources, the DRA devices that the shapes can get.
// It does not modify c, but sets surplus and isApproximate in the shapes.
func (c *Cluster) withPools(shapes []podShape) *Cluster {
	if !slices.ContainsFunc(shapes, func(sh podShape) bool { return len(sh.devices.counted)+len(sh.devices.extended) > 0 }) {
		return c
	}
	counted := *c
	counted.Nodes, counted.pools = slices.Clone(c.Nodes), map[corev1.ResourceName]pool{}
	for i := range counted.Nodes {
		node := &counted.Nodes[i]
		hasDevices := false
		for s := range shapes {
			shapes[s].candidatesOn(node, func(r deviceRequest, candidates []*dra.Device, _ int64) {
				if len(candidates) == 0 {
					return
				}
				if counted.pools[r.resource] == nil {
					counted.pools[r.resource] = pool{}
				}
				counted.pools[r.resource][node.Name], hasDevices = union(counted.pools[r.resource][node.Name], candidates), true
			})
		}
		if !hasDevices {
			continue
		}
		node.Allocatable, node.Free = maps.Clone(node.Allocatable), maps.Clone(node.Free)
		counted.countDevices(node.Name, nil, node.Allocatable)
		counted.countDevices(node.Name, counted.heldOn(node.Name, c.released), node.Free)
		for s := range shapes {
			counted.addSurplus(&shapes[s], i)
		}
	}
	counted.hasUnreadClaims = c.DRA.HasUnreadClaims() && len(counted.pools) > 0
	return &counted
}

// addSurplus records in sh.surplus which DRA devices a Pod needs on the node with the given index, beyond the Pod's
// requests.
func (c *Cluster) addSurplus(sh *podShape, index int) {
	node, surplus := &c.Nodes[index], Amounts{}
	sh.candidatesOn(node, func(r deviceRequest, candidates []*dra.Device, count int64) {
		pooled := c.pools[r.resource][node.Name]
		switch {
		case count > 0:
			surplus[r.resource] += count - r.least()
		case int64(len(pooled)) >= r.least():
			// The node has enough devices of this resource, but they match the selectors of other requests, not of this
			// request.
			surplus[r.resource] = maxAmount
			return
		default:
			return
		}
		isExact := len(candidates) == len(pooled) && len(r.options) == 1 && (!r.options[0].hasPartitions || sh.count*int(count) == 1 && len(c.pools) == 1)
		for name, other := range c.pools {
			shared := len(candidates) + len(other[node.Name]) - len(union(candidates, other[node.Name]))
			switch {
			case name == r.resource, shared == 0:
			case shared == len(candidates): // Whichever devices the request gets, the other pool loses them too.
				surplus[name] += count
			default:
				isExact = false
			}
		}
		sh.isApproximate = sh.isApproximate || !isExact
	})
	maps.DeleteFunc(surplus, func(_ corev1.ResourceName, amount int64) bool { return amount <= 0 })
	if len(surplus) > 0 {
		if sh.surplus == nil {
			sh.surplus = map[int]Amounts{}
		}
		sh.surplus[index] = surplus
	}
}

// heldOn returns the DRA devices that would still be in use on a node without the Pods in the released set. It includes
// the devices that pending Pods are assumed to take.
func (c *Cluster) heldOn(node string, released sets.Set[*corev1.Pod]) []*dra.Device {
	held := c.assumed[node]
	for _, holder := range c.DRA.holdersOn[node] {
		if !released.Has(holder) {
			held = union(held, c.DRA.held[holder])
		}
	}
	return held
}

// countDevices counts how many devices of each pool are available on a node while the held devices are in use. It
// stores the counts in the into argument.
func (c *Cluster) countDevices(node string, held []*dra.Device, into Amounts) {
	for name, p := range c.pools {
		if len(p[node]) > 0 {
			into[name] = c.DRA.Catalog.Available(p[node], held)
		}
	}
}

// release frees the DRA devices of the holders for which gone returns true. It modifies c.Nodes, so that slice must not
// be shared with another Cluster.
func (c *Cluster) release(gone func(*corev1.Pod) bool) {
	if c.DRA == nil || len(c.DRA.held) == 0 {
		return
	}
	c.released = c.released.Clone()
	for holder := range c.DRA.held {
		if gone(holder) {
			c.released.Insert(holder)
		}
	}
	for i := range c.Nodes {
		if node := &c.Nodes[i]; len(c.pools) > 0 && slices.ContainsFunc(c.DRA.holdersOn[node.Name], c.released.Has) {
			node.Free = maps.Clone(node.Free)
			c.countDevices(node.Name, c.heldOn(node.Name, c.released), node.Free)
		}
	}
}

// keepDevicesHeld marks the DRA devices that Without has freed as in use again. c must be the result of calling Without
// on the before argument. Only the removed Pods' other resources stay free.
func (c *Cluster) keepDevicesHeld(before *Cluster) {
	if len(c.pools) == 0 {
		return
	}
	c.released = before.released
	for i := range c.Nodes {
		node := &c.Nodes[i]
		node.Free = maps.Clone(node.Free)
		c.countDevices(node.Name, c.heldOn(node.Name, c.released), node.Free)
	}
}

// holdersOn adds to amounts how much of a resource each owner's Pods use on a node. It ignores the Pods for which skip
// returns true.
func (c *Cluster) holdersOn(node *Node, resource corev1.ResourceName, skip func(*corev1.Pod) bool, amounts map[modelinfo.ID]int64) {
	pooled := c.pools[resource][node.Name]
	if len(pooled) == 0 {
		for _, h := range Holders(slices.DeleteFunc(slices.Clone(node.Pods), skip), resource) {
			amounts[h.Owner] += h.Amount
		}
		return
	}
	held := map[modelinfo.ID][]*dra.Device{}
	for _, holder := range c.DRA.holdersOn[node.Name] {
		if !c.released.Has(holder) && !skip(holder) {
			held[OwnerOf(holder)] = union(held[OwnerOf(holder)], c.DRA.held[holder])
		}
	}
	for owner, all := range held {
		// A GPU partition also blocks the partitions that overlap it.
		if blocked := node.Allocatable[resource] - c.DRA.Catalog.Available(pooled, all); blocked > 0 {
			amounts[owner] += blocked
		}
	}
}

// assumeDevices marks free DRA devices on a node as taken by one Pod of the shape. The pools of the contested argument
// contain the devices that another query needs, and assumeDevices takes those devices first.
func (c *Cluster) assumeDevices(sh *podShape, node *Node, contested *Cluster) {
	sh.candidatesOn(node, func(_ deviceRequest, candidates []*dra.Device, count int64) {
		var preferred []*dra.Device
		for _, name := range slices.Sorted(maps.Keys(contested.pools)) {
			preferred = union(preferred, contested.pools[name][node.Name])
		}
		for _, d := range union(preferred, candidates) {
			if count > 0 && slices.Contains(candidates, d) && c.DRA.Catalog.Available([]*dra.Device{d}, c.heldOn(node.Name, c.released)) > 0 {
				c.assumed[node.Name], count = append(slices.Clip(c.assumed[node.Name]), d), count-1
			}
		}
	})
}

// devicesNotCounted describes the DRA constraints of the query's Pods that the estimate ignores.
func (c *Cluster) devicesNotCounted(q fitQuery) []string {
	names := sets.New[string]()
	for _, sh := range q.shapes {
		names.Insert(sh.devices.notCounted...)
		if sh.isApproximate {
			names.Insert("which of a node's DRA devices each request gets")
		}
		if c.DRA == nil && len(sh.example.Spec.ResourceClaims) > 0 {
			names.Insert("devices from resourceClaims (DRA)")
		}
		if usesVolcano(sh.example) && slices.ContainsFunc(sh.devices.extended, func(r deviceRequest) bool { return c.pools[r.resource] != nil }) {
			names.Insert("whether Volcano can provide an extended resource through DRA (1.14 cannot)")
		}
	}
	return sets.List(names)
}
