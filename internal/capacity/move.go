package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Move describes the deletion of some Pods in order to recreate them on other nodes.
type Move struct {
	// Pods are deleted and recreated. From is the node that they leave.
	Pods []*corev1.Pod
	From string
	// Dismissed are the Pods that the move makes unnecessary, so their resources become free too.
	Dismissed []*corev1.Pod
}

// HasRoomToMove reports whether the Pods of a move would get nodes again, even if the Pods that are already waiting are
// scheduled first. all has the unfinished Pods of the cluster.
func (c *Cluster) HasRoomToMove(m Move, all []corev1.Pod) bool {
	deleted := slices.Concat(m.Pods, m.Dismissed)
	isDeleted := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(deleted, func(other *corev1.Pod) bool { return other.Namespace == pod.Namespace && other.Name == pod.Name })
	}
	var recreated, rivals []*corev1.Pod
	for _, pod := range m.Pods {
		unscheduled := *pod
		unscheduled.Spec.NodeName = ""
		recreated = append(recreated, &unscheduled)
	}
	after := c.Without(isDeleted)
	for i := range all {
		if pod := &all[i]; IsWaiting(pod) && !isDeleted(pod) && c.competes(pod, m.Pods) && after.WithinLimits([]*corev1.Pod{pod}) {
			rivals = append(rivals, pod)
		}
	}
	// A volume or an affinity may allow only the current nodes, so these must stay free if the estimate is incomplete.
	if counted, q := after.ask(recreated); len(counted.notCounted(recreated, q)) > 0 && after.couldTakeNodesOf(m.Pods, rivals) {
		return false
	}
	rivals = slices.DeleteFunc(rivals, func(pod *corev1.Pod) bool { return after.verdictFor([]*corev1.Pod{pod}) == DoesNotFit })
	after.Nodes = slices.DeleteFunc(after.Nodes, func(n Node) bool { return n.Name == m.From || !n.IsUsable() })
	after.placeInTheWay(rivals, recreated)
	return after.HasRoom(recreated) && after.Limits.haveRoomBeside(recreated, rivals)
}

// FitsAfter reports whether pods still fit on the nodes if their rivals are scheduled first, on the nodes that pods could use.
func FitsAfter(c *Cluster, rivals, pods []*corev1.Pod) bool {
	after := c.OnNodes(func(string) bool { return true })
	after.placeInTheWay(rivals, pods)
	return after.HasRoom(pods)
}

// IsWaiting reports whether a Pod is waiting for a node. It is false for a Pod with a scheduling gate, which the scheduler ignores.
func IsWaiting(pod *corev1.Pod) bool {
	return pod.Spec.NodeName == "" && !isTerminating(pod) && !isFinished(pod) && len(pod.Spec.SchedulingGates) == 0
}

// competes reports whether a Pod needs the same kind of device as some other Pods. If those need no device, every Pod competes.
func (c *Cluster) competes(pod *corev1.Pod, others []*corev1.Pod) bool {
	hasClaims := func(p *corev1.Pod) bool {
		isFromDRA := func(name corev1.ResourceName) bool { return c.DRA.Devices().ClassFor(name) != nil }
		return len(p.Spec.ResourceClaims) > 0 || slices.ContainsFunc(Requests(p).names(), isFromDRA)
	}
	names := slices.DeleteFunc(c.DRA.sumOfRequests(others).names(), func(name corev1.ResourceName) bool { return !isDevice(name) })
	if slices.ContainsFunc(others, hasClaims) {
		if hasClaims(pod) {
			return true
		}
	} else if len(names) == 0 {
		return true
	}
	requests := Requests(pod)
	return slices.ContainsFunc(names, func(name corev1.ResourceName) bool { return requests[name] > 0 })
}

// couldTakeNodesOf reports whether any rival fits on a node of some Pods.
func (c *Cluster) couldTakeNodesOf(pods, rivals []*corev1.Pod) bool {
	own := c.OnNodes(func(name string) bool {
		return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Spec.NodeName == name })
	})
	return slices.ContainsFunc(rivals, func(pod *corev1.Pod) bool { return own.verdictFor([]*corev1.Pod{pod}) != DoesNotFit })
}

// placeInTheWay assumes the worst of the scheduler: each rival goes to a node that one of the Pods could use, if it fits there.
func (c *Cluster) placeInTheWay(rivals, pods []*corev1.Pod) {
	c.promised = map[string][]*dra.Device{}
	for _, pod := range rivals {
		contested, q := c.ask(pods)
		_, rival := c.ask([]*corev1.Pod{pod})
		for i := range c.Nodes {
			if node := &c.Nodes[i]; rival.hasSlotOn(i) && q.hasSlotOn(i) {
				node.Free = maps.Clone(node.Free) // Other readers share the original.
				node.Free.add(rival.shapes[0].requests, -1)
				c.promise(&rival.shapes[0], node, contested)
				break
			}
		}
	}
}

// haveRoomBeside reports whether the limits that apply to some Pods have room for both these Pods and their rivals.
func (l Limits) haveRoomBeside(pods, rivals []*corev1.Pod) bool {
	return !slices.ContainsFunc(l.all, func(one limit) bool {
		return one.appliesTo(pods) && one.count(slices.Concat(pods, rivals), l.gone, nil).IsOver()
	})
}
