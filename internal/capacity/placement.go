package capacity

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// podShape is a number of Pods that are alike to the estimate.
type podShape struct {
	example  *corev1.Pod
	count    int
	requests Amounts
	// barriers has an entry for each node of the cluster.
	barriers []Barrier

	devices podDevices
	// surplus is what a Pod needs on some nodes beyond its requests, by the node's index. For example, a claim for all of a
	// node's GPUs needs more on a larger node.
	surplus map[int]Amounts
	// isApproximate means that enough free DRA devices may still not be a combination that satisfies all requests.
	isApproximate bool
}

// requestsOn returns what one of the Pods takes from a node. The caller must not change it.
func (sh podShape) requestsOn(node int) Amounts {
	if len(sh.surplus[node]) == 0 {
		return sh.requests
	}
	requests := maps.Clone(sh.requests)
	requests.add(sh.surplus[node], 1)
	return requests
}

// fitQuery is whether some Pods have room. The causes of a shortage are found by asking it again with one thing changed.
type fitQuery struct {
	shapes []podShape
	// free has an entry for each node of the cluster.
	free []Amounts
}

// maxSteps ends a search after a fraction of a second. Only a gang of many different Pods that nearly fits gets that far.
const maxSteps = 100_000

// answer searches for a place for each Pod. The search is complete, since a scheduler may find a placement that a greedy
// one misses: on nodes with 4 and 3 free GPUs, Pods of 3, 2 and 2 fit only if the largest Pod gets the smaller node.
func (q fitQuery) answer() Verdict {
	if len(q.shapes) == 1 {
		return q.answerForOneShape()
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

// answerForOneShape needs no search, because identical Pods can take each other's places.
func (q fitQuery) answerForOneShape() Verdict {
	left := q.shapes[0].count
	for node := 0; node < len(q.free) && left > 0; node++ {
		left -= q.shapes[0].slotsOn(node, q.free[node])
	}
	if left > 0 {
		return DoesNotFit
	}
	return Fits
}

// slotsOn returns how many of the Pods a node could take, if it took no others.
func (sh podShape) slotsOn(node int, free Amounts) int {
	if sh.barriers[node] != (Barrier{}) {
		return 0
	}
	return min(sh.count, free.holds(sh.requestsOn(node)))
}

// hasSlotOn reports whether a node could take at least one of the Pods.
func (q fitQuery) hasSlotOn(node int) bool {
	return slices.ContainsFunc(q.shapes, func(sh podShape) bool { return sh.slotsOn(node, q.free[node]) > 0 })
}

// placementSearch fills one node after the other, and takes Pods back when the rest do not fit.
type placementSearch struct {
	shapes []podShape
	nodes  []candidate
	// left is the number of Pods of each shape that have no place yet.
	left []int
	// failed has, for a value of left, the first node from which on those Pods are known not to fit.
	failed map[string]int
	steps  int
}

// candidate is a node that could take a Pod.
type candidate struct {
	index int
	free  Amounts
	// slots is slotsOn for each shape.
	slots []int
	// slotsFromHere and freeFromHere are sums over this node and all later ones.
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

// placeFrom reports whether the Pods that are left fit on a node and the later ones.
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

// fill tries each number of Pods of one shape on a node, the largest number first, and goes on with the next shape.
func (s *placementSearch) fill(node, shape int) bool {
	if shape == len(s.shapes) {
		s.steps++
		return s.placeFrom(node + 1)
	}
	free, requests := s.nodes[node].free, s.shapes[shape].requestsOn(s.nodes[node].index)
	most := min(s.left[shape], s.nodes[node].slots[shape], free.holds(requests))
	fewest := 0
	if shape == len(s.shapes)-1 {
		fewest = most // No other Pod could use what the last shape leaves free.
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
