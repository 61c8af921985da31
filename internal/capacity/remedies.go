package capacity

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Remedies are changes that give the Pods room. The estimate has tried each change alone.
type Remedies struct {
	// AddNodes is a number of further nodes like the node Example; 0 if no number of them is enough.
	AddNodes int
	Example  string
	// Remove are owners whose Pods would have to go together.
	Remove []modelinfo.ID
	// Lift are barriers that keep the Pods off nodes with room. Lifting any one barrier is enough.
	Lift []Barrier
	// Lower is a request for the resource with which each Pod has room; 0 for none.
	Lower int64
	// Spread says that the same GPUs have room if they are split into more Pods, each with as many GPUs as the Largest node has.
	Spread bool
}

// remedies tries changes that could end a shortage. self is the owner of the Pods that wait.
func (c *Cluster) remedies(q fitQuery, s Shortage, self modelinfo.ID) Remedies {
	var r Remedies
	if s.Cause == Releasing {
		return r
	}
	r.AddNodes, r.Example = c.nodesToAdd(q, s.matching)
	if s.Cause == Held || s.Cause == Scattered {
		r.Remove = c.ownersToRemove(q, s.Resource, s.matching, self)
	}
	for _, barrier := range sortedBarriers(s.Barriers) {
		if c.lifting(q, barrier).answer() == Fits {
			r.Lift = append(r.Lift, barrier)
		}
	}
	r.Spread = s.Cause == TooLarge && IsGPU(s.Resource) && s.Largest > 0 && q.spreading(s.Resource, s.Largest).answer() == Fits
	// The size of a model fixes its number of GPUs, but other requests are often generous.
	if !isDevice(s.Resource) && s.Resource != corev1.ResourcePods {
		r.Lower = q.largestRequestThatFits(s.Resource, s.NeededByOne)
	}
	return r
}

// spreading asks the question for Pods that are split into parts with at most so much of a resource. It counts no other
// resource of those Pods, because it is not known what the parts would request.
func (q fitQuery) spreading(resource corev1.ResourceName, most int64) fitQuery {
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		if sh := &q.shapes[i]; sh.requests[resource] > most {
			sh.count *= int((sh.requests[resource] + most - 1) / most)
			sh.requests = Amounts{resource: most}
		}
	}
	return q
}

func sortedBarriers(barriers map[Barrier]int) []Barrier {
	return slices.SortedFunc(maps.Keys(barriers), func(a, b Barrier) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), barriers[b]-barriers[a], cmp.Compare(a.Taint, b.Taint))
	})
}

// lifting asks the question without one barrier. A node can have further barriers behind it, which stay.
func (c *Cluster) lifting(q fitQuery, lifted Barrier) fitQuery {
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		q.shapes[i].barriers = q.shapes[i].barriersOn(c.Nodes, lifted)
	}
	return q
}

// nodesToAdd returns how many copies of the best matching node make room.
func (c *Cluster) nodesToAdd(q fitQuery, matching []int) (count int, example string) {
	best, bestSlots, pods := 0, 0, 0
	for _, node := range matching {
		slots := 0
		for _, sh := range q.shapes {
			slots += sh.slotsOn(node, c.Nodes[node].Allocatable)
		}
		if slots > bestSlots {
			best, bestSlots = node, slots
		}
	}
	if bestSlots == 0 {
		return 0, ""
	}
	for _, sh := range q.shapes {
		pods += sh.count
	}
	fresh := c.newCopy(best)
	count = sort.Search(pods+1, func(n int) bool { return q.withCopies(fresh, best, n).answer() == Fits })
	if count > pods {
		return 0, ""
	}
	return count, c.Nodes[best].Name
}

// newCopy returns a further node of the same pool. It has another name, and only the Pods that each such node has.
func (c *Cluster) newCopy(original int) Node {
	alone := *c
	alone.Nodes, alone.Limits = c.Nodes[original:original+1], Limits{}
	fresh := alone.Without(func(pod *corev1.Pod) bool { return !belongsToNode(pod) }).Nodes[0]
	fresh.Node = fresh.DeepCopy()
	fresh.Name += "-copy"
	metav1.SetMetaDataLabel(&fresh.ObjectMeta, corev1.LabelHostname, fresh.Name)
	return fresh
}

func (q fitQuery) withCopies(node Node, original, n int) fitQuery {
	q.free = slices.Concat(q.free, slices.Repeat([]Amounts{node.Free}, n))
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		sh := &q.shapes[i]
		sh.barriers = slices.Concat(sh.barriers, slices.Repeat(sh.barriersOn([]Node{node}, Barrier{}), n))
		if surplus := sh.surplus[original]; surplus != nil {
			sh.surplus = maps.Clone(sh.surplus)
			for added := range n {
				sh.surplus[len(q.free)-1-added] = surplus
			}
		}
	}
	return q
}

// belongsToNode reports whether a Pod is a static Pod, such as kube-proxy, or is a DaemonSet's.
func belongsToNode(pod *corev1.Pod) bool {
	controller := metav1.GetControllerOfNoCopy(pod)
	return controller != nil && (controller.Kind == "Node" || controller.Kind == "DaemonSet")
}

// maxRemovals is the number of owners that are tried. Nobody follows advice to remove more.
const maxRemovals = 16

// ownersToRemove returns owners whose removal makes room, and of which none can be spared. It begins with the nodes on
// which the most is free already. Terminating Pods count as gone, since their owner has been scaled down already.
func (c *Cluster) ownersToRemove(q fitQuery, resource corev1.ResourceName, matching []int, self modelinfo.ID) []modelinfo.ID {
	c, matching = c.Without(isTerminating), slices.Clone(matching)
	slices.SortStableFunc(matching, func(a, b int) int { return cmp.Compare(c.Nodes[b].Free[resource], c.Nodes[a].Free[resource]) })
	var holders []Holder
	for _, node := range matching {
		held := map[modelinfo.ID]int64{}
		c.holdersOn(&c.Nodes[node], resource, belongsToNode, held)
		holders = append(holders, largestFirst(held)...)
	}
	return fewestOwners(holders, self, func(gone func(*corev1.Pod) bool) bool { return q.on(c.Without(gone)).answer() == Fits })
}

// fewestOwners returns holders without which there is room, and prefers the first holders. It returns nil if it finds no such set.
func fewestOwners(holders []Holder, self modelinfo.ID, hasRoomWithout func(gone func(*corev1.Pod) bool) bool) (owners []modelinfo.ID) {
	for _, h := range holders {
		if len(owners) < maxRemovals && h.Owner != self && !slices.Contains(owners, h.Owner) {
			owners = append(owners, h.Owner)
		}
	}
	suffice := func(owners []modelinfo.ID) bool {
		return hasRoomWithout(func(pod *corev1.Pod) bool { return slices.Contains(owners, OwnerOf(pod)) })
	}
	if !suffice(owners) {
		return nil
	}
	for i := len(owners) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(owners), i, i+1); suffice(fewer) {
			owners = fewer
		}
	}
	return owners
}

// largestRequestThatFits returns the highest limit on each Pod's request for a resource with which all Pods fit.
func (q fitQuery) largestRequestThatFits(resource corev1.ResourceName, now int64) int64 {
	step := int64(1 << 20) // Bytes are advised in whole mebibytes, and CPUs in tenths.
	if resource == corev1.ResourceCPU {
		step = 100
	}
	steps := sort.Search(int(now/step), func(n int) bool {
		lowered := q.countingOnly(q.resources())
		for _, sh := range lowered.shapes {
			if sh.requests[resource] > 0 {
				sh.requests[resource] = min(sh.requests[resource], int64(n+1)*step)
			}
		}
		return lowered.answer() != Fits
	})
	return int64(steps) * step
}
