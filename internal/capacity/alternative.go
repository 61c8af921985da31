package capacity

import (
	"iter"

	corev1 "k8s.io/api/core/v1"
)

// OtherNode returns a node on which the replacement of a Pod could run, or nil. That node is Ready, matches the Pod's selectors
// and tolerations, and has enough healthy devices. HasRoomToMove checks whether they are free.
func OtherNode(pod *corev1.Pod, nodes iter.Seq[*corev1.Node]) *corev1.Node {
	replacement, requests := *pod, Requests(pod)
	replacement.Spec.NodeName = ""
	// No node lists the devices that come from a DRA driver.
	usesClaim := pod.Status.ExtendedResourceClaimStatus != nil
	for node := range nodes {
		n := Node{Node: node, Allocatable: amountsOf(node.Status.Allocatable)}
		isOpen := n.IsUsable() && barriers(&replacement, requests, []Node{n}, Barrier{})[0] == Barrier{}
		if node.Name != pod.Spec.NodeName && isOpen && (usesClaim || n.hasDevicesFor(requests)) {
			return node
		}
	}
	return nil
}

func (n *Node) hasDevicesFor(requests Amounts) bool {
	for name, amount := range requests {
		if isDevice(name) && n.Allocatable[name] < amount {
			return false
		}
	}
	return true
}
