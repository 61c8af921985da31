package capacity

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Cause is the kind of a shortage.
type Cause int

// The causes, from that which the least can be done about. The first that applies is reported.
const (
	// NoNodes means that the cluster has no node at all, as when all of its pools are at zero.
	NoNodes Cause = iota + 1
	// NoResource means that no node offers the resource.
	NoResource
	// TooLarge means that a Pod needs more of the resource than any node has.
	TooLarge
	// Excluded means that barriers keep the Pods off the nodes that they need.
	Excluded
	// TooFewNodes means that the Pods would not fit even if the nodes were empty.
	TooFewNodes
	// Releasing means that the Pods fit as soon as terminating Pods have gone.
	Releasing
	// Held means that other Pods hold the resource.
	Held
	// Scattered means that enough of the resource is free, but not on the nodes where a Pod could use it.
	Scattered
)

// Shortage says why some Pods have no room.
type Shortage struct {
	Cause Cause
	// Resource is what is lacking.
	Resource corev1.ResourceName
	// Needed is how much of the resource the Pods need together, and NeededByOne how much the largest of them needs.
	Needed, NeededByOne int64
	largestPod          Amounts
	// isPinned means that a shared ResourceClaim ties some of the Pods to one node, so new nodes are of no use to them.
	isPinned bool

	// matching are the nodes that the Pods may use, and that are large enough for one of the Pods.
	matching []int
	// Offered and Free are sums of the resource over those nodes. MostFree is the most that is free on one of them.
	Offered, Free, MostFree int64
	// Largest is the most of the resource that a node offers which has everything else that the Pod needs.
	Largest int64
	// Barriers counts the nodes that are large enough and do not match, by what keeps the Pods off them.
	Barriers map[Barrier]int
	// Holders hold the resource on the nodes that match.
	Holders []Holder
	// IsPartial says that not all Pods are known: Free and MostFree are upper limits, and there may be further holders.
	IsPartial bool

	Remedies
	gpuNodes gpuNodes

	// If problem is set, it replaces all figures.
	problem *claimProblem
}

// shortage explains a question whose answer is DoesNotFit.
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

// cause asks the question again under better and better conditions, to find the first one that is not met.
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
		if one := (fitQuery{shapes: []podShape{sh}, free: empty.free}).withoutBarriers(); one.answer() == DoesNotFit {
			return TooLarge, one.lacking()
		}
	}
	if empty.answer() == DoesNotFit {
		lacking := empty.lacking()
		matching, _ := c.matching(q, lacking)
		if len(matching) == 0 || q.withoutBarriers().answer() == Fits {
			return Excluded, lacking
		}
		return TooFewNodes, lacking
	}
	if q.on(c.Without(isTerminating)).answer() == Fits {
		return Releasing, q.lacking()
	}
	return Held, q.lacking()
}

// lacking returns the first resource at which the Pods no longer fit, if the scarcer kinds of resources count too. So a
// node with free GPUs and no free memory lacks memory, and a node with neither lacks GPUs.
func (q fitQuery) lacking() corev1.ResourceName {
	names := q.resources()
	for i, name := range names {
		if q.countingOnly(names[:i+1]).answer() == DoesNotFit {
			return name
		}
	}
	return names[0]
}

// largestWithScarcer returns the most of a resource that a node offers which has enough of the scarcer resources.
func (c *Cluster) largestWithScarcer(q fitQuery, resource corev1.ResourceName) (largest int64) {
	names := q.resources()
	scarcer := q.countingOnly(names[:slices.Index(names, resource)])
	for i, sh := range q.shapes {
		for _, node := range c.Nodes {
			if offered := node.Allocatable[resource]; offered < sh.requests[resource] && node.Allocatable.holds(scarcer.shapes[i].requests) > 0 {
				largest = max(largest, offered)
			}
		}
	}
	return largest
}

// matching returns the nodes that could take one of the Pods that request a resource if they were empty, and what
// excludes the other nodes that are large enough.
func (c *Cluster) matching(q fitQuery, resource corev1.ResourceName) (nodes []int, barriers map[Barrier]int) {
	barriers = map[Barrier]int{}
	for i := range c.Nodes {
		var barrier Barrier
		matches := false
		for _, sh := range q.shapes {
			if sh.requests[resource] > 0 && c.Nodes[i].Allocatable.holds(sh.requestsOn(i)) > 0 {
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

// resources returns what the Pods request, the scarcest kinds first.
func (q fitQuery) resources() []corev1.ResourceName {
	all := Amounts{}
	for _, sh := range q.shapes {
		all.add(sh.requests, 1)
	}
	return all.names()
}

// onEmpty asks the question of the cluster's nodes without their Pods.
func (q fitQuery) onEmpty(c *Cluster) fitQuery {
	q.free = make([]Amounts, len(c.Nodes))
	for i := range c.Nodes {
		q.free[i] = c.Nodes[i].Allocatable
	}
	return q
}

// countingOnly asks the question for some of the resources.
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

// withoutBarriers asks the question as if the Pods could use all nodes.
func (q fitQuery) withoutBarriers() fitQuery {
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		q.shapes[i].barriers = make([]Barrier, len(q.free))
	}
	return q
}
