package capacity

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// podShape is a group of Pods that the estimate treats as identical, because they have the same requests, devices and
// node constraints.
type podShape struct {
	example  *corev1.Pod
	count    int
	requests Amounts
	// barriers holds, for each node of the cluster, what keeps the Pods off that node, or the zero Barrier.
	barriers []Barrier

	devices podDevices
	// surplus is what a Pod needs on particular nodes in addition to its requests, keyed by the node's index. For
	// example, a ResourceClaim for all of a node's GPUs needs more on a larger node.
	surplus map[int]Amounts
	// isApproximate is true if counting DRA devices is not exact: even if enough are free, there may be no combination
	// that satisfies all requests.
	isApproximate bool
}

// requestsOn returns the resources that one Pod of the shape would use on the node with the given index. The caller
// must not modify the result.
func (sh podShape) requestsOn(node int) Amounts {
	if len(sh.surplus[node]) == 0 {
		return sh.requests
	}
	requests := maps.Clone(sh.requests)
	requests.add(sh.surplus[node], 1)
	return requests
}

// fitQuery holds the inputs for checking whether a set of Pods fits on the nodes. The cause of a shortage is found by
// evaluating the query again with one input changed.
type fitQuery struct {
	shapes []podShape
	// free holds the free capacity of each node, in the order of Cluster.Nodes.
	free []Amounts
}

// maxSteps limits a placement search to a fraction of a second. Only a gang of many different Pods that nearly fits
// reaches this limit.
const maxSteps = 100_000

// evaluate searches for an assignment of all Pods to nodes. The search is exhaustive up to maxSteps, because a
// scheduler may find a placement that a greedy search misses: on nodes with 4 and 3 free GPUs, Pods with 3, 2 and 2
// GPUs fit only if the largest Pod gets the smaller node.
func (q fitQuery) evaluate() Verdict {
	if len(q.shapes) == 1 {
		return q.evaluateOneShape()
	}
	s := placementSearch{shapes: q.shapes, failed: map[string]int{}}
	for node, free := range q.free {
		slots := make([]int, len(q.shapes))
		for i, sh := range q.shapes {
			slots[i] = sh.slotsOn(node, free)
		}
		if slices.Max(slots) > 0 {
			s.nodes = append(s.nodes, candidate{index: node, free: maps.Clone(free), slots: slots})
		}
	}
	for _, sh := range q.shapes {
		s.left = append(s.left, sh.count)
	}
	s.sumUp()
	switch {
	case s.placeFrom(0):
		return Fits
	case s.steps > maxSteps:
		return Unknown
	}
	return DoesNotFit
}

// evaluateOneShape evaluates a query whose Pods are all identical. Counting how many fit on each node is enough,
// because the Pods are interchangeable.
func (q fitQuery) evaluateOneShape() Verdict {
	left := q.shapes[0].count
	for node := 0; node < len(q.free) && left > 0; node++ {
		left -= q.shapes[0].slotsOn(node, q.free[node])
	}
	if left > 0 {
		return DoesNotFit
	}
	return Fits
}

// slotsOn returns how many of the shape's Pods would fit on a node with the given free capacity, if no other Pods were
// added.
func (sh podShape) slotsOn(node int, free Amounts) int {
	if sh.barriers[node] != (Barrier{}) {
		return 0
	}
	return min(sh.count, free.countFits(sh.requestsOn(node)))
}

// hasSlotOn reports whether at least one of the query's Pods fits on the node with the given index.
func (q fitQuery) hasSlotOn(node int) bool {
	return slices.ContainsFunc(q.shapes, func(sh podShape) bool { return sh.slotsOn(node, q.free[node]) > 0 })
}

// placementSearch is a backtracking search for an assignment of Pods to nodes. It fills one node after another, and
// undoes assignments when the remaining Pods do not fit.
type placementSearch struct {
	shapes []podShape
	nodes  []candidate
	// left is the number of Pods of each shape that are not assigned to a node yet.
	left []int
	// The failed field caches dead ends of the search. Its key is a value of the left field, which counts the
	// unassigned Pods of each shape. Its value is the lowest index i for which these Pods are known not to fit on
	// nodes[i:].
	failed map[string]int
	steps  int
}

// candidate is a node on which at least one Pod of a placement search fits.
type candidate struct {
	index int
	free  Amounts
	// slots holds, for each shape, how many of its Pods would fit on this node if the other shapes were ignored.
	slots []int
	// slotsFromHere and freeFromHere are the sums of slots and free over this node and all later nodes.
	slotsFromHere []int
	freeFromHere  Amounts
}

func (s *placementSearch) sumUp() {
	slots, free := make([]int, len(s.shapes)), Amounts{}
	for i := len(s.nodes) - 1; i >= 0; i-- {
		node := &s.nodes[i]
		for shape := range slots {
			slots[shape] += node.slots[shape]
		}
		for name, amount := range node.free {
			free[name] += max(0, amount)
		}
		node.slotsFromHere, node.freeFromHere = slices.Clone(slots), maps.Clone(free)
	}
}

// placeFrom reports whether the unassigned Pods fit on the given node and the nodes after it.
func (s *placementSearch) placeFrom(node int) bool {
	if slices.Max(s.left) == 0 {
		return true
	}
	if node == len(s.nodes) || !s.sumsSuffice(&s.nodes[node]) {
		return false
	}
	key := fmt.Sprint(s.left)
	if first, known := s.failed[key]; known && first <= node {
		return false
	}
	if s.fill(node, 0) {
		return true
	}
	s.failed[key] = node
	return false
}

func (s *placementSearch) sumsSuffice(from *candidate) bool {
	needed := Amounts{}
	for i, sh := range s.shapes {
		if s.left[i] > from.slotsFromHere[i] {
			return false
		}
		needed.add(sh.requests, s.left[i])
	}
	for name, amount := range needed {
		if amount > from.freeFromHere[name] {
			return false
		}
	}
	return true
}

// fill tries every possible number of Pods of one shape on a node, largest number first, and recurses into the next
// shape. It reports whether all remaining Pods could be placed.
func (s *placementSearch) fill(node, shape int) bool {
	if shape == len(s.shapes) {
		s.steps++
		return s.placeFrom(node + 1)
	}
	free, requests := s.nodes[node].free, s.shapes[shape].requestsOn(s.nodes[node].index)
	most := min(s.left[shape], s.nodes[node].slots[shape], free.countFits(requests))
	fewest := 0
	if shape == len(s.shapes)-1 {
		fewest = most // This is the last shape, so no other Pod could use the capacity that it leaves free on this node. Try only the largest count.
	}
	for n := most; n >= fewest && s.steps <= maxSteps; n-- {
		free.add(requests, -n)
		s.left[shape] -= n
		if s.fill(node, shape+1) {
			return true
		}
		free.add(requests, n)
		s.left[shape] += n
	}
	return false
}
