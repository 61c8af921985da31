package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Move describes a set of Pods that are deleted in order to be recreated on other nodes.
type Move struct {
	// Pods lists the Pods that are deleted and recreated. From is the node that they leave.
	Pods []*corev1.Pod
	From string
	// Dismissed lists the Pods that the move makes unnecessary, so their resources are freed too.
	Dismissed []*corev1.Pod
}

// HasRoomToMove reports whether the Pods of a move could be scheduled again, even if the Pods that are already pending
// are scheduled first. The argument all holds the cluster's unfinished Pods.
func (c *Cluster) HasRoomToMove(m Move, all []corev1.Pod) bool {
	deleted := slices.Concat(m.Pods, m.Dismissed)
	isDeleted := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(deleted, func(other *corev1.Pod) bool { return other.Namespace == pod.Namespace && other.Name == pod.Name })
	}
	var recreated, competitors []*corev1.Pod
	for _, pod := range m.Pods {
		unscheduled := *pod
		unscheduled.Spec.NodeName = ""
		recreated = append(recreated, &unscheduled)
	}
	after := c.Without(isDeleted)
	for i := range all {
		if pod := &all[i]; IsWaiting(pod) && !isDeleted(pod) && c.competes(pod, m.Pods) && after.WithinLimits([]*corev1.Pod{pod}) {
			competitors = append(competitors, pod)
		}
	}
	// A volume or an affinity may restrict the Pods to their current nodes. If the estimate ignores such a constraint,
	// reject the move if a competing Pod could take those nodes.
	if counted, q := after.newQuery(recreated); len(counted.notCounted(recreated, q)) > 0 && after.couldTakeNodesOf(m.Pods, competitors) {
		return false
	}
	competitors = slices.DeleteFunc(competitors, func(pod *corev1.Pod) bool { return after.verdictFor([]*corev1.Pod{pod}) == DoesNotFit })
	after.Nodes = slices.DeleteFunc(after.Nodes, func(n Node) bool { return n.Name == m.From || !n.IsUsable() })
	after.placeCompetitors(competitors, recreated)
	return after.HasRoom(recreated) && after.Limits.allowTogether(recreated, competitors)
}

// FitsAfter reports whether pods still fit on the nodes if the competing Pods are scheduled first, on the nodes that
// pods could use. It ignores quotas and queues.
func FitsAfter(c *Cluster, competitors, pods []*corev1.Pod) bool {
	after := c.OnNodes(func(string) bool { return true })
	after.placeCompetitors(competitors, pods)
	return after.HasRoom(pods)
}

// IsWaiting reports whether a Pod is waiting for a node. It is false for a Pod with a scheduling gate, which the scheduler ignores.
func IsWaiting(pod *corev1.Pod) bool {
	return pod.Spec.NodeName == "" && !isTerminating(pod) && !isFinished(pod) && len(pod.Spec.SchedulingGates) == 0
}

// competes reports whether pod needs the same kind of device as the Pods in others. If those Pods do not need any
// device, every Pod competes with them.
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

// couldTakeNodesOf reports whether any of the competitors might fit on a node to which one of pods is assigned.
func (c *Cluster) couldTakeNodesOf(pods, competitors []*corev1.Pod) bool {
	own := c.OnNodes(func(name string) bool {
		return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Spec.NodeName == name })
	})
	return slices.ContainsFunc(competitors, func(pod *corev1.Pod) bool { return own.verdictFor([]*corev1.Pod{pod}) != DoesNotFit })
}

// placeCompetitors simulates the worst case of scheduling: it assigns each competitor to a node that one of pods could
// use, if the competitor fits there.
func (c *Cluster) placeCompetitors(competitors, pods []*corev1.Pod) {
	c.assumed = map[string][]*dra.Device{}
	for _, pod := range competitors {
		contested, q := c.newQuery(pods)
		_, competitor := c.newQuery([]*corev1.Pod{pod})
		for i := range c.Nodes {
			if node := &c.Nodes[i]; competitor.hasSlotOn(i) && q.hasSlotOn(i) {
				node.Free = maps.Clone(node.Free) // The original map is shared with other readers.
				node.Free.add(competitor.shapes[0].requests, -1)
				c.assumeDevices(&competitor.shapes[0], node, contested)
				break
			}
		}
	}
}

// allowTogether reports whether every quota and queue that applies to pods has enough left for both pods and their
// competitors.
func (l Limits) allowTogether(pods, competitors []*corev1.Pod) bool {
	return !slices.ContainsFunc(l.all, func(one limit) bool {
		return one.appliesTo(pods) && one.count(slices.Concat(pods, competitors), l.gone, nil).IsOver()
	})
}
