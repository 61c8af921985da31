package capacity

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
)

// Barrier is a reason why a Pod cannot be scheduled on a node, regardless of the node's free capacity. The zero value
// means that there is no barrier.
type Barrier struct {
	Kind BarrierKind
	// Taint is the taint that the Pod does not tolerate, as in "team=a:NoSchedule".
	Taint string
}

// BarrierKind classifies why a Pod cannot be scheduled on a node.
type BarrierKind int

// These are the reasons why a Pod cannot be scheduled on a node, apart from a lack of capacity.
const (
	// Unselected means that the node does not match the Pod's nodeName, nodeSelector or required node affinity.
	Unselected BarrierKind = iota + 1
	NotReady
	Cordoned
	Tainted
	// ClaimedElsewhere means that one of the Pod's ResourceClaims is already allocated on another node.
	ClaimedElsewhere
)

// barriersOn returns, for each node, what keeps the shape's Pods off that node, including a ResourceClaim that is
// allocated on another node. A taint, selector or node state is ignored if its Barrier equals the lifted argument.
func (sh podShape) barriersOn(nodes []Node, lifted Barrier) []Barrier {
	found := barriers(sh.example, sh.requests, nodes, lifted)
	for i := range nodes {
		if sh.devices.pinnedTo != "" && sh.devices.pinnedTo != nodes[i].Name {
			found[i] = Barrier{Kind: ClaimedElsewhere}
		}
	}
	return found
}

// barriers returns, for each node, the first reason why the Pod cannot be scheduled there, or the zero Barrier. It
// ignores a barrier that equals the lifted argument.
func barriers(pod *corev1.Pod, requests Amounts, nodes []Node, lifted Barrier) []Barrier {
	affinity := nodeaffinity.GetRequiredNodeAffinity(pod)
	tolerations := slices.Clone(pod.Spec.Tolerations)
	for name := range requests {
		// Many clusters enable the ExtendedResourceToleration admission plugin, which will add this toleration.
		if isDevice(name) && !isCreated(pod) {
			tolerations = append(tolerations, corev1.Toleration{Key: string(name), Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule})
		}
	}
	found := make([]Barrier, len(nodes))
	for i := range nodes {
		node := &nodes[i]
		// As in the scheduler, a term that cannot be parsed does not match.
		isSelected, _ := affinity.Match(node.Node)
		all := node.untolerated(tolerations)
		if !isSelected || pod.Spec.NodeName != "" && pod.Spec.NodeName != node.Name {
			all = slices.Insert(all, 0, Barrier{Kind: Unselected})
		}
		found[i] = cmp.Or(slices.DeleteFunc(all, func(b Barrier) bool { return b == lifted })...)
	}
	return found
}

// stateTaints maps the taints with which Kubernetes marks a node's state to the corresponding BarrierKind.
var stateTaints = map[string]BarrierKind{
	corev1.TaintNodeNotReady: NotReady, corev1.TaintNodeUnreachable: NotReady, corev1.TaintNodeUnschedulable: Cordoned,
}

// untolerated returns a Barrier for each of the node's taints that prevents scheduling and that the tolerations do not
// cover.
func (n *Node) untolerated(tolerations []corev1.Toleration) (found []Barrier) {
	// Add the taints for a NotReady or cordoned node right away, because Kubernetes adds them only after a delay.
	var taints []corev1.Taint
	if !n.isReady() && !slices.ContainsFunc(n.Spec.Taints, func(t corev1.Taint) bool { return stateTaints[t.Key] == NotReady }) {
		taints = append(taints, corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoSchedule})
	}
	if n.Spec.Unschedulable {
		taints = append(taints, corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	}
	for _, taint := range append(taints, n.Spec.Taints...) {
		switch {
		case taint.Effect == corev1.TaintEffectPreferNoSchedule, nodestate.IsTolerated(&taint, tolerations...):
		case stateTaints[taint.Key] != 0:
			found = append(found, Barrier{Kind: stateTaints[taint.Key]})
		default:
			found = append(found, Barrier{Kind: Tainted, Taint: taint.ToString()})
		}
	}
	return found
}
