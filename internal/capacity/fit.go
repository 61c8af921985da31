package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Footprint is a set of existing Pods with their resource requests, which it caches because they are expensive to
// compute.
type Footprint struct {
	pods []*corev1.Pod
	// byNode holds the node and the requests of each Pod that occupies a node. Unscheduled Pods have no entry.
	byNode []nodeRequests
	// GPUs is the number of GPUs that the Pods hold.
	GPUs int64
}

type nodeRequests struct {
	node     string
	requests Amounts
}

// Add adds a Pod to the footprint. Quotas and queues identify the Pod by its pointer, so it must be one of the Pods
// that NewLimits received.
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

// Fit tracks whether a set of Pods fits while other Pods are removed from the cluster and restored. It gives the same
// result as Without followed by HasRoom, but the cost of a step depends only on the Pods that it changes. The Cluster
// is not modified.
type Fit struct {
	shapes    []podShape
	isPartial bool
	// cluster provides the pools of DRA devices. The released field contains the holders of devices that are currently
	// treated as removed.
	cluster  *Cluster
	released sets.Set[*corev1.Pod]
	// resources lists the resources that the Pods request. The Fit stores amounts as slices in this order, which is
	// much faster than maps.
	resources []corev1.ResourceName
	// requests contains the amounts that a Pod of each shape requests. free contains the amounts that are free on each
	// node.
	requests, free [][]int64
	indexOf        map[string]int
	// slots holds, for each shape, how many of its Pods would fit on the nodes if the Pods of the other shapes were
	// ignored.
	slots []int
	// verdict caches the result of the last placement search. It is reset to nil after a change to a node that could
	// run one of the Pods.
	verdict *Verdict
	limits  []trackedLimit
}

// trackedLimit is a quota or queue that the Pods of a Fit count against.
type trackedLimit struct {
	Excess
	contributions map[*corev1.Pod]podContribution
}

// NewFit returns a Fit for Pods that are not on the cluster's nodes yet.
func (c *Cluster) NewFit(pods []*corev1.Pod) *Fit {
	c, q := c.newQuery(pods)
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
			contributions := make(map[*corev1.Pod]podContribution, len(l.uses()))
			e := l.count(pods, c.Limits.gone, func(pod *corev1.Pod, s podContribution) { contributions[pod] = s })
			f.limits = append(f.limits, trackedLimit{e, contributions})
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

// Remove frees the resources of the Pods in p, as if those Pods were deleted.
func (f *Fit) Remove(p *Footprint) { f.release(p, 1) }

// Restore undoes Remove, so that the Pods in p occupy their resources again.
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
			s := l.contributions[pod]
			l.Used, l.Needed = l.Used-int64(sign)*s.used, l.Needed+int64(sign)*s.alreadyHeld
		}
	}
}

// releaseDevices recounts the free DRA devices on the nodes where the Pods in p hold any, after those Pods are removed
// (sign 1) or restored (sign -1). Devices cannot simply be added or subtracted, because Pods can share them.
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

// slotsOn returns how many Pods of a shape would fit on a node if the other shapes were ignored. It is podShape.slotsOn
// for amounts that are stored as slices.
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

// search looks for a placement of all Pods when they have different shapes. It skips the nodes that cannot run any of
// the Pods.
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
	return q.evaluate()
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
		return true // A search is needed only if different shapes compete for nodes.
	}
	if f.verdict == nil {
		f.verdict = new(f.search())
	}
	return *f.verdict == Fits
}

// NodesFor returns the names of the nodes on which at least one of the Pods fits, regardless of quotas and queues.
func (c *Cluster) NodesFor(pods []*corev1.Pod) sets.Set[string] {
	nodes := sets.New[string]()
	_, q := c.newQuery(pods)
	for i := range c.Nodes {
		if q.hasSlotOn(i) {
			nodes.Insert(c.Nodes[i].Name)
		}
	}
	return nodes
}
