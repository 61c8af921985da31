package capacity

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Cause classifies why Pods do not fit on the nodes.
type Cause int

// These are the causes of a shortage, ordered from the hardest to the easiest to fix. The first cause that applies is
// reported.
const (
	// NoNodes means that the cluster has no nodes at all, for example because all of its node pools are scaled to zero.
	NoNodes Cause = iota + 1
	// NoResource means that no node offers the resource.
	NoResource
	// TooLarge means that a Pod needs more of the resource than any node has.
	TooLarge
	// Excluded means that barriers, such as taints or node selectors, keep the Pods off the nodes that they need.
	Excluded
	// TooFewNodes means that the Pods would not fit even if the nodes were empty.
	TooFewNodes
	// Releasing means that the Pods will fit as soon as terminating Pods have released their resources.
	Releasing
	// Held means that other Pods are using the resource.
	Held
	// Scattered means that the capacity is fragmented: enough of the resource is free in total, but not on nodes where
	// a Pod could use it.
	Scattered
)

// Shortage explains why a set of Pods does not fit on the nodes.
type Shortage struct {
	Cause Cause
	// Resource is the resource that the nodes lack.
	Resource corev1.ResourceName
	// Needed is how much of the resource the Pods need in total, and NeededByOne is how much the largest Pod needs.
	Needed, NeededByOne int64
	largestPod          Amounts
	// isPinned is true if a shared ResourceClaim ties some of the Pods to one node, so that adding nodes would not help
	// them.
	isPinned bool

	// matching holds the indexes of the nodes that the Pods may use and that are large enough for at least one of the
	// Pods.
	matching []int
	// Offered and Free are the allocatable and free amounts of the resource, summed over the matching nodes. MostFree
	// is the largest free amount on a single matching node.
	Offered, Free, MostFree int64
	// Largest is the largest amount of the resource that a single node offers. If a Pod is TooLarge even though some
	// node offers enough of the resource, Largest counts only the nodes that have enough of the Pod's scarcer
	// resources, such as GPUs.
	Largest int64
	// Barriers counts the nodes that are large enough but that the Pods cannot use, by the barrier that excludes them.
	Barriers map[Barrier]int
	// Holders lists the workloads that use the resource on the matching nodes.
	Holders []Holder
	// IsPartial is true if some of the cluster's Pods or ResourceClaims are not known. Free and MostFree are then upper
	// bounds, and Holders may be incomplete.
	IsPartial bool

	Remedies
	gpuNodes gpuNodes

	// problem is set if the Pods' ResourceClaims cannot be satisfied at all. Messages then describe the problem instead
	// of the amounts.
	problem *claimProblem
}

// shortage explains a query that evaluates to DoesNotFit.
func (c *Cluster) shortage(q fitQuery) Shortage {
	s := Shortage{IsPartial: c.isPartial()}
	s.Cause, s.Resource = c.cause(q)
	for _, sh := range q.shapes {
		s.Needed += sh.requests[s.Resource] * int64(sh.count)
		s.isPinned = s.isPinned || sh.devices.isPinnedForGood
		if request := sh.requests[s.Resource]; request > s.NeededByOne {
			s.NeededByOne, s.largestPod = request, sh.requests
		}
	}
	for i := range c.Nodes {
		s.Largest = max(s.Largest, c.Nodes[i].Allocatable[s.Resource])
	}
	if s.Cause == TooLarge && s.Largest >= s.NeededByOne {
		s.Largest = c.largestWithScarcer(q, s.Resource)
	}
	matching, barriers := c.matching(q, s.Resource)
	s.matching, s.Barriers = matching, barriers
	held := map[modelinfo.ID]int64{}
	for _, i := range matching {
		node := &c.Nodes[i]
		free := max(0, node.Free[s.Resource])
		s.Offered, s.Free, s.MostFree = s.Offered+node.Allocatable[s.Resource], s.Free+free, max(s.MostFree, free)
		c.holdersOn(node, s.Resource, isFinished, held)
	}
	s.Holders, s.gpuNodes = largestFirst(held), c.gpuNodesOf(q, &s)
	if s.Cause == Held && s.Free >= s.Needed {
		s.Cause = Scattered
	}
	return s
}

// cause returns why the query's Pods do not fit, and which resource is lacking. It evaluates the query under several
// relaxed conditions, such as empty nodes, and reports the first requirement that is not met.
func (c *Cluster) cause(q fitQuery) (Cause, corev1.ResourceName) {
	if len(c.Nodes) == 0 {
		return NoNodes, q.resources()[0]
	}
	empty := q.onEmpty(c)
	for _, name := range q.resources() {
		if !slices.ContainsFunc(empty.free, func(offered Amounts) bool { return offered[name] > 0 }) {
			return NoResource, name
		}
	}
	for _, sh := range q.shapes {
		sh.count = 1
		if one := (fitQuery{shapes: []podShape{sh}, free: empty.free}).withoutBarriers(); one.evaluate() == DoesNotFit {
			return TooLarge, one.lacking()
		}
	}
	if empty.evaluate() == DoesNotFit {
		lacking := empty.lacking()
		matching, _ := c.matching(q, lacking)
		if len(matching) == 0 || q.withoutBarriers().evaluate() == Fits {
			return Excluded, lacking
		}
		return TooFewNodes, lacking
	}
	if q.on(c.Without(isTerminating)).evaluate() == Fits {
		return Releasing, q.lacking()
	}
	return Held, q.lacking()
}

// lacking returns the resource that keeps the Pods from fitting. It repeats the fit check with one more resource each
// time, scarcest kind first, until the Pods do not fit. So a node with free GPUs and no free memory lacks memory, and a
// node with neither lacks GPUs.
func (q fitQuery) lacking() corev1.ResourceName {
	names := q.resources()
	for i, name := range names {
		if q.countingOnly(names[:i+1]).evaluate() == DoesNotFit {
			return name
		}
	}
	return names[0]
}

// largestWithScarcer returns the largest amount of a resource that a single node offers. It considers only the nodes
// that offer too little of that resource for a Pod, but enough of that Pod's scarcer resources, such as GPUs.
func (c *Cluster) largestWithScarcer(q fitQuery, resource corev1.ResourceName) (largest int64) {
	names := q.resources()
	scarcer := q.countingOnly(names[:slices.Index(names, resource)])
	for i, sh := range q.shapes {
		for _, node := range c.Nodes {
			if offered := node.Allocatable[resource]; offered < sh.requests[resource] && node.Allocatable.countFits(scarcer.shapes[i].requests) > 0 {
				largest = max(largest, offered)
			}
		}
	}
	return largest
}

// matching returns the indexes of the nodes that, if they were empty, could run one of the Pods that request the
// resource. It also counts the nodes that are large enough but excluded, grouped by the Barrier that excludes them.
func (c *Cluster) matching(q fitQuery, resource corev1.ResourceName) (nodes []int, barriers map[Barrier]int) {
	barriers = map[Barrier]int{}
	for i := range c.Nodes {
		var barrier Barrier
		matches := false
		for _, sh := range q.shapes {
			if sh.requests[resource] > 0 && c.Nodes[i].Allocatable.countFits(sh.requestsOn(i)) > 0 {
				barrier, matches = cmp.Or(barrier, sh.barriers[i]), matches || sh.barriers[i] == Barrier{}
			}
		}
		switch {
		case matches:
			nodes = append(nodes, i)
		case barrier != Barrier{}:
			barriers[barrier]++
		}
	}
	return nodes, barriers
}

// resources returns the names of the resources that the query's Pods request, scarcest kinds first.
func (q fitQuery) resources() []corev1.ResourceName {
	all := Amounts{}
	for _, sh := range q.shapes {
		all.add(sh.requests, 1)
	}
	return all.names()
}

// onEmpty returns the query as it would be if no Pods were running on the nodes of c.
func (q fitQuery) onEmpty(c *Cluster) fitQuery {
	q.free = make([]Amounts, len(c.Nodes))
	for i := range c.Nodes {
		q.free[i] = c.Nodes[i].Allocatable
	}
	return q
}

// countingOnly returns a copy of the query that considers only the named resources.
func (q fitQuery) countingOnly(names []corev1.ResourceName) fitQuery {
	q.shapes = slices.Clone(q.shapes)
	only := func(all Amounts) Amounts {
		all = maps.Clone(all)
		maps.DeleteFunc(all, func(name corev1.ResourceName, _ int64) bool { return !slices.Contains(names, name) })
		return all
	}
	for i := range q.shapes {
		sh := &q.shapes[i]
		sh.requests, sh.surplus = only(sh.requests), maps.Clone(sh.surplus)
		for node, surplus := range sh.surplus {
			sh.surplus[node] = only(surplus)
		}
	}
	return q
}

// withoutBarriers returns a copy of the query in which the Pods may use every node, regardless of taints, selectors and
// other barriers.
func (q fitQuery) withoutBarriers() fitQuery {
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		q.shapes[i].barriers = make([]Barrier, len(q.free))
	}
	return q
}
