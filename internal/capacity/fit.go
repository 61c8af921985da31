package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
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
func (f *Footprint) Add(pod *corev1.Pod) {
	f.pods = append(f.pods, pod)
	if IsHolding(pod) {
		requests := Requests(pod)
		f.byNode, f.GPUs = append(f.byNode, nodeRequests{pod.Spec.NodeName, requests}), f.GPUs+requests.GPUs()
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
	question  question
	isPartial bool
	indexOf   map[string]int
	// isCopied marks the entries of question.free that the Fit may modify.
	isCopied []bool
	// slots is, for each shape, the sum of slotsOn over all nodes.
	slots []int
	// verdict caches the last search. It is nil after a change to a node that could take one of the Pods.
	verdict *Verdict
	limits  []trackedLimit
}

// trackedLimit is a quota or queue that the Pods of a Fit count against.
type trackedLimit struct {
	Excess
	shares map[*corev1.Pod]share
}

// NewFit returns a Fit for Pods that are not on the cluster's nodes yet.
func (c *Cluster) NewFit(pods []*corev1.Pod) *Fit {
	q := c.question(pods)
	f := &Fit{
		question: q, isPartial: c.IsPartial, indexOf: make(map[string]int, len(c.Nodes)), isCopied: make([]bool, len(c.Nodes)),
		slots: make([]int, len(q.shapes)),
	}
	for node := range c.Nodes {
		f.indexOf[c.Nodes[node].Name] = node
		f.countSlots(node, 1)
	}
	for _, l := range c.Limits.all {
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return l.takes(pod) > 0 }) {
			shares := make(map[*corev1.Pod]share, len(l.uses()))
			e := l.count(pods, c.Limits.gone, func(pod *corev1.Pod, s share) { shares[pod] = s })
			f.limits = append(f.limits, trackedLimit{e, shares})
		}
	}
	return f
}

// Remove frees what some Pods hold.
func (f *Fit) Remove(p *Footprint) { f.free(p, 1) }

// Restore undoes Remove.
func (f *Fit) Restore(p *Footprint) { f.free(p, -1) }

func (f *Fit) free(p *Footprint, sign int) {
	for _, held := range p.byNode {
		node, exists := f.indexOf[held.node]
		if !exists {
			continue
		}
		if !f.isCopied[node] {
			f.question.free[node], f.isCopied[node] = maps.Clone(f.question.free[node]), true
		}
		f.countSlots(node, -1)
		f.question.free[node].add(held.requests, sign)
		f.countSlots(node, 1)
	}
	for i := range f.limits {
		l := &f.limits[i]
		for _, pod := range p.pods {
			s := l.shares[pod]
			l.Used, l.Needed = l.Used-int64(sign)*s.used, l.Needed+int64(sign)*s.alreadyHeld
		}
	}
}

func (f *Fit) countSlots(node, sign int) {
	for i, sh := range f.question.shapes {
		if slots := sh.slotsOn(node, f.question.free[node]); slots > 0 {
			f.slots[i], f.verdict = f.slots[i]+sign*slots, nil
		}
	}
}

// Fits reports whether the Pods fit on the nodes and within their quotas and queues.
func (f *Fit) Fits() bool {
	for i, sh := range f.question.shapes {
		if f.slots[i] < sh.count || f.isPartial {
			return false
		}
	}
	for i := range f.limits {
		if f.limits[i].Needed > f.limits[i].Left() {
			return false
		}
	}
	if len(f.slots) <= 1 {
		return true // Only Pods of different shapes compete for their slots.
	}
	if f.verdict == nil {
		f.verdict = new(f.question.answer())
	}
	return *f.verdict == Fits
}

// NodesFor returns the names of the nodes on which at least one of the Pods fits, regardless of quotas and queues.
func (c *Cluster) NodesFor(pods []*corev1.Pod) sets.Set[string] {
	nodes := sets.New[string]()
	for _, sh := range c.question(pods).shapes {
		for i := range c.Nodes {
			if sh.slotsOn(i, c.Nodes[i].Free) > 0 {
				nodes.Insert(c.Nodes[i].Name)
			}
		}
	}
	return nodes
}
