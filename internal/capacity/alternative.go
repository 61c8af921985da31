package capacity

import (
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// OtherNode returns another node on which a replacement for the Pod could run, or nil. That node is Ready, matches the
// Pod's selectors and tolerations, and has enough healthy devices. OtherNode does not check whether the devices are
// free; HasRoomToMove does. If dra is nil, OtherNode assumes that every node has the Pod's DRA devices.
func OtherNode(dra *DRA, pod *corev1.Pod, nodes iter.Seq[*corev1.Node]) *corev1.Node {
	replacement := *pod
	replacement.Spec.NodeName = ""
	c := New(nil, []corev1.Pod{replacement})
	c.DRA = dra
	for node := range nodes {
		if n := NewNode(node, nil); node.Name != pod.Spec.NodeName && n.IsUsable() {
			c.Nodes = append(c.Nodes, n)
		}
	}
	c, q := c.newQuery([]*corev1.Pod{&replacement})
	q = q.countingOnly(slices.DeleteFunc(q.resources(), func(name corev1.ResourceName) bool { return !isDevice(name) })).onEmpty(c)
	for i := range c.Nodes {
		if q.hasSlotOn(i) {
			return c.Nodes[i].Node
		}
	}
	return nil
}

// PossibleNodes returns the nodes that could run a Pod if they were empty, and the subset that has capacity for the Pod now. It
// ignores each node's maximum number of Pods. It returns no nodes if it cannot tell which nodes have the devices that the Pod claims.
func PossibleNodes(c *Cluster, pod *corev1.Pod) (large, free []*corev1.Node) {
	c, q := c.newQuery([]*corev1.Pod{pod})
	if needs := q.shapes[0].devices; len(pod.Spec.ResourceClaims) > 0 && len(needs.counted) == 0 && needs.pinnedTo == "" {
		return nil, nil
	}
	q = q.countingOnly(slices.DeleteFunc(q.resources(), func(name corev1.ResourceName) bool { return name == corev1.ResourcePods }))
	empty := q.onEmpty(c)
	for i := range c.Nodes {
		if empty.hasSlotOn(i) {
			large = append(large, c.Nodes[i].Node)
		}
		if q.hasSlotOn(i) {
			free = append(free, c.Nodes[i].Node)
		}
	}
	return large, free
}

// HasDevices reports whether a node offers any device, through a device plugin or through DRA. dra can be nil.
func HasDevices(dra *DRA, node *corev1.Node) bool {
	return len(dra.Devices().OnNode(node.Name)) > 0 || slices.ContainsFunc(amountsOf(node.Status.Allocatable).names(), isDevice)
}
