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

// Remedies lists changes that would let the Pods fit. The estimate has verified each change on its own.
type Remedies struct {
	// AddNodes is how many more nodes like the node named Example would let the Pods fit. It is 0 if no number of such
	// nodes is enough.
	AddNodes int
	Example  string
	// Remove lists the workloads whose Pods would all have to be removed for the pending Pods to fit.
	Remove []modelinfo.ID
	// Lift lists the barriers, such as taints, that keep the Pods off nodes with free capacity. Removing any one of the
	// barriers is enough.
	Lift []Barrier
	// Lower is a reduced per-Pod request for the lacking resource at which all Pods would fit, or 0 if there is none.
	Lower int64
	// Spread is true if the same number of GPUs would fit if it were split across more Pods, each with Shortage.Largest
	// GPUs.
	Spread bool
}

// remedies tries changes that could resolve a shortage, and returns the changes that work. self is the owner of the
// pending Pods.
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
		if c.lifting(q, barrier).evaluate() == Fits {
			r.Lift = append(r.Lift, barrier)
		}
	}
	r.Spread = s.Cause == TooLarge && IsGPU(s.Resource) && s.Largest > 0 && q.spreading(s.Resource, s.Largest).evaluate() == Fits
	// A model's size determines its number of GPUs, but other requests are often higher than necessary.
	if !isDevice(s.Resource) && s.Resource != corev1.ResourcePods {
		r.Lower = q.largestRequestThatFits(s.Resource, s.NeededByOne)
	}
	return r
}

// spreading returns a copy of the query in which large Pods are split into smaller Pods. A Pod is split if its request
// for the resource exceeds the most argument, and each resulting Pod requests exactly that amount. The other resources
// of a split Pod are ignored, because it is unknown what the smaller Pods would request.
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

// lifting returns the query as it would be if one barrier were removed. Any other barriers on the same nodes still
// apply.
func (c *Cluster) lifting(q fitQuery, lifted Barrier) fitQuery {
	q.shapes = slices.Clone(q.shapes)
	for i := range q.shapes {
		q.shapes[i].barriers = q.shapes[i].barriersOn(c.Nodes, lifted)
	}
	return q
}

// nodesToAdd picks the matching node that could run the most Pods, and returns its name and how many copies of it must
// be added for the Pods to fit. It returns 0 if no number of copies is enough.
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
	count = sort.Search(pods+1, func(n int) bool { return q.withCopies(fresh, best, n).evaluate() == Fits })
	if count > pods {
		return 0, ""
	}
	return count, c.Nodes[best].Name
}

// newCopy returns a simulated new node in the same node pool as the node at index original. The copy has a different
// name, and runs only DaemonSet Pods and static Pods.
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

// belongsToNode reports whether a Pod belongs to a DaemonSet or is a static Pod, such as kube-proxy.
func belongsToNode(pod *corev1.Pod) bool {
	controller := metav1.GetControllerOfNoCopy(pod)
	return controller != nil && (controller.Kind == "Node" || controller.Kind == "DaemonSet")
}

// maxRemovals is the maximum number of workloads that are considered for removal. A user would not follow advice to
// remove more.
const maxRemovals = 16

// ownersToRemove returns a minimal set of workloads whose removal would let the Pods fit. It prefers the workloads on
// the nodes that already have the most free capacity. Terminating Pods count as deleted, because their owner has
// already been scaled down.
func (c *Cluster) ownersToRemove(q fitQuery, resource corev1.ResourceName, matching []int, self modelinfo.ID) []modelinfo.ID {
	c, matching = c.Without(isTerminating), slices.Clone(matching)
	slices.SortStableFunc(matching, func(a, b int) int { return cmp.Compare(c.Nodes[b].Free[resource], c.Nodes[a].Free[resource]) })
	var holders []Holder
	for _, node := range matching {
		held := map[modelinfo.ID]int64{}
		c.holdersOn(&c.Nodes[node], resource, belongsToNode, held)
		holders = append(holders, largestFirst(held)...)
	}
	return fewestOwners(holders, self, func(gone func(*corev1.Pod) bool) bool { return q.on(c.Without(gone)).evaluate() == Fits })
}

// fewestOwners returns a minimal set of holders, other than self, whose removal satisfies fitsWithout. It prefers the
// holders that come first, and returns nil if it does not find such a set.
func fewestOwners(holders []Holder, self modelinfo.ID, fitsWithout func(gone func(*corev1.Pod) bool) bool) (owners []modelinfo.ID) {
	for _, h := range holders {
		if len(owners) < maxRemovals && h.Owner != self && !slices.Contains(owners, h.Owner) {
			owners = append(owners, h.Owner)
		}
	}
	suffice := func(owners []modelinfo.ID) bool {
		return fitsWithout(func(pod *corev1.Pod) bool { return slices.Contains(owners, OwnerOf(pod)) })
	}
	if !suffice(owners) {
		return nil
	}
	for i := range slices.Backward(owners) {
		if fewer := slices.Delete(slices.Clone(owners), i, i+1); suffice(fewer) {
			owners = fewer
		}
	}
	return owners
}

// largestRequestThatFits returns the highest value to which each Pod's request for a resource could be capped so that
// all Pods fit, or 0 if there is none.
func (q fitQuery) largestRequestThatFits(resource corev1.ResourceName, now int64) int64 {
	step := int64(1 << 20) // Suggest bytes in whole mebibytes, and CPUs in tenths.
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
		return lowered.evaluate() != Fits
	})
	return int64(steps) * step
}
