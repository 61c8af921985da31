package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Footprint is a set of existing Pods with their requests, which are expensive to compute.
type Footprint struct {
	pods []*corev1.Pod
	// byNode is empty for Pods that are not scheduled.
	byNode []nodeRequests
	// GPUs is the number of GPUs that the Pods hold.
	GPUs int64
}

type nodeRequests struct {
	node     string
	requests Amounts
}

// Add adds a Pod. Quotas and queues recognize it by its pointer, so it must be one of the Pods that NewLimits received.
func (f *Footprint) Add(pod *corev1.Pod, dra *DRA) {
	f.pods = append(f.pods, pod)
	if IsHolding(pod) {
		requests := Requests(pod)
		f.byNode = append(f.byNode, nodeRequests{pod.Spec.NodeName, requests})
		if len(pod.Spec.ResourceClaims) > 0 {
			requests = dra.Requests(pod)
		}
		f.GPUs += requests.GPUs()
	}
}

// Nodes returns the names of the nodes that the Pods run on.
func (f *Footprint) Nodes() sets.Set[string] {
	nodes := sets.New[string]()
	for _, held := range f.byNode {
		nodes.Insert(held.node)
	}
	return nodes
}

// Fit tracks whether some Pods fit while other Pods are removed from the cluster and restored. It gives the same result as
// Without followed by HasRoom, but a step costs only as much as the Pods that it changes. The Cluster is not modified.
type Fit struct {
	shapes    []podShape
	isPartial bool
	// cluster has the pools of DRA devices, and released are the holders that are currently removed.
	cluster  *Cluster
	released sets.Set[*corev1.Pod]
	// resources are those that the Pods request. The Fit stores amounts as slices in this order, which is much faster than maps.
	resources []corev1.ResourceName
	// requests contains the amounts that each shape requests. free contains the amounts that are free on each node.
	requests, free [][]int64
	indexOf        map[string]int
	// slots is, for each shape, how many of its Pods the nodes could take if they took no others.
	slots []int
	// verdict caches the last search. It is nil after a change to a node that could take one of the Pods.
	verdict *Verdict
	limits  []trackedLimit
}

// trackedLimit is a quota or queue that the Pods of a Fit count against.
type trackedLimit struct {
	Excess
	shares map[*corev1.Pod]podContribution
}

// NewFit returns a Fit for Pods that are not on the cluster's nodes yet.
func (c *Cluster) NewFit(pods []*corev1.Pod) *Fit {
	c, q := c.ask(pods)
	f := &Fit{shapes: q.shapes, isPartial: c.isPartial(), cluster: c, released: c.released.Clone(), indexOf: make(map[string]int, len(c.Nodes))}
	requested := Amounts{}
	for _, sh := range f.shapes {
		requested.add(sh.requests, 1)
	}
	f.resources, f.slots = slices.Collect(maps.Keys(requested)), make([]int, len(f.shapes))
	for _, sh := range f.shapes {
		f.requests = append(f.requests, f.toSlice(sh.requests))
	}
	for node := range c.Nodes {
		f.indexOf[c.Nodes[node].Name], f.free = node, append(f.free, f.toSlice(c.Nodes[node].Free))
		f.countSlots(node, 1)
	}
	for _, l := range c.Limits.all {
		if l.appliesTo(pods) {
			shares := make(map[*corev1.Pod]podContribution, len(l.uses()))
			e := l.count(pods, c.Limits.gone, func(pod *corev1.Pod, s podContribution) { shares[pod] = s })
			f.limits = append(f.limits, trackedLimit{e, shares})
		}
	}
	return f
}

func (f *Fit) toSlice(a Amounts) []int64 {
	amounts := make([]int64, len(f.resources))
	for i, name := range f.resources {
		amounts[i] = a[name]
	}
	return amounts
}

// Remove frees what some Pods hold.
func (f *Fit) Remove(p *Footprint) { f.release(p, 1) }

// Restore undoes Remove.
func (f *Fit) Restore(p *Footprint) { f.release(p, -1) }

func (f *Fit) release(p *Footprint, sign int) {
	for _, held := range p.byNode {
		node, exists := f.indexOf[held.node]
		if !exists {
			continue
		}
		f.countSlots(node, -1)
		for i, name := range f.resources {
			f.free[node][i] += int64(sign) * held.requests[name]
		}
		f.countSlots(node, 1)
	}
	if len(f.cluster.pools) > 0 {
		f.releaseDevices(p, sign)
	}
	for i := range f.limits {
		l := &f.limits[i]
		for _, pod := range p.pods {
			s := l.shares[pod]
			l.Used, l.Needed = l.Used-int64(sign)*s.used, l.Needed+int64(sign)*s.alreadyHeld
		}
	}
}

// releaseDevices counts the nodes' DRA devices again. They cannot simply be added, because Pods can share them.
func (f *Fit) releaseDevices(p *Footprint, sign int) {
	c := f.cluster
	for _, pod := range p.pods {
		if sign > 0 {
			f.released.Insert(pod)
		} else if !c.released.Has(pod) {
			f.released.Delete(pod)
		}
		for _, name := range distinct(c.DRA.held[pod], func(d *dra.Device) string { return d.Node }) {
			node, exists := f.indexOf[name]
			if !exists {
				continue
			}
			counted := Amounts{}
			c.countDevices(name, c.heldOn(name, f.released), counted)
			f.countSlots(node, -1)
			for resource, amount := range counted {
				f.free[node][slices.Index(f.resources, resource)] = amount
			}
			f.countSlots(node, 1)
		}
	}
}

func (f *Fit) countSlots(node, sign int) {
	for i := range f.shapes {
		if slots := f.slotsOn(node, i); slots > 0 {
			f.slots[i], f.verdict = f.slots[i]+sign*slots, nil
		}
	}
}

// slotsOn is shape.slotsOn for amounts that are stored as slices.
func (f *Fit) slotsOn(node, shape int) int {
	if f.shapes[shape].barriers[node].Kind != 0 {
		return 0
	}
	slots := int64(f.shapes[shape].count)
	surplus := f.shapes[shape].surplus[node]
	for i, request := range f.requests[shape] {
		if surplus != nil {
			request += surplus[f.resources[i]]
		}
		if request > 0 {
			slots = min(slots, max(0, f.free[node][i])/request)
		}
	}
	return int(slots)
}

// search looks for a placement of Pods with different shapes. It leaves out the nodes that cannot take any of them.
func (f *Fit) search() Verdict {
	q := fitQuery{shapes: f.shapes, free: make([]Amounts, len(f.free))}
	for node, free := range f.free {
		for shape := range f.shapes {
			if f.slotsOn(node, shape) > 0 {
				q.free[node] = Amounts{}
				for i, name := range f.resources {
					q.free[node][name] = free[i]
				}
				break
			}
		}
	}
	return q.answer()
}

// Fits reports whether the Pods fit on the nodes and within their quotas and queues.
func (f *Fit) Fits() bool {
	for i, sh := range f.shapes {
		if f.slots[i] < sh.count || f.isPartial {
			return false
		}
	}
	for i := range f.limits {
		if f.limits[i].IsOver() {
			return false
		}
	}
	if len(f.slots) <= 1 {
		return true // Only Pods of different shapes compete for their slots.
	}
	if f.verdict == nil {
		f.verdict = new(f.search())
	}
	return *f.verdict == Fits
}

// NodesFor returns the names of the nodes on which at least one of the Pods fits, regardless of quotas and queues.
func (c *Cluster) NodesFor(pods []*corev1.Pod) sets.Set[string] {
	nodes := sets.New[string]()
	_, q := c.ask(pods)
	for i := range c.Nodes {
		if q.hasSlotOn(i) {
			nodes.Insert(c.Nodes[i].Name)
		}
	}
	return nodes
}
