package facts

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/state"
)

// unreachableTime is how long a node must be unreachable before its replicas get replacements. It is longer than a
// kubelet restart takes.
const unreachableTime = time.Minute

// NodeDisruption describes why a group or role replica is losing a node, and therefore needs a replacement. The zero
// value means that it keeps its nodes.
type NodeDisruption struct {
	Node string
	// IsLost is true once a Pod on the node no longer accepts requests. Until then, the original replica is kept
	// alongside its replacement.
	IsLost bool
	// IsDrain is true if the node is only cordoned for a drain, so that uncordoning it would end the disruption.
	IsDrain bool
	// FailsToStart is true if the node is not being terminated, but an engine keeps failing to start there and cannot be recreated elsewhere.
	FailsToStart bool
	// Cause describes the disruption for the user. It is empty for a node drain.
	Cause string
}

// readNodeDisruptions finds the disrupted nodes, and the groups that are losing a node. It does not read any Pods
// unless a node is disrupted, a Pod is terminating, or the status records a drain or failed startups.
func (m *Model) readNodeDisruptions() {
	for name, node := range m.View.Nodes {
		if nodestate.IsDisrupted(node) {
			m.disruptedNodes = append(m.disruptedNodes, name)
		}
	}
	slices.Sort(m.disruptedNodes)
	m.suspectsNetwork = nodestate.AreMostUnreachable(m.View.Nodes)
	for _, g := range m.View.Groups {
		if len(m.disruptedNodes)+g.TerminatingPods+len(m.Status.Drains)+len(m.Status.FailedStarts) > 0 && m.NodeDisruptionOf(g.Replicas, "").Node != "" {
			m.GroupsLosingNodes = append(m.GroupsLosingNodes, g.Name)
		}
	}
}

// NodeDisruptionOf returns the most urgent node disruption that affects the given role replicas. recorded is the node
// for which they already have a replacement, or "".
func (m *Model) NodeDisruptionOf(replicas []*state.Replica, recorded string) (first NodeDisruption) {
	for _, r := range replicas {
		for _, p := range r.Pods {
			d := m.disruptionOfPod(p, recorded)
			if d.IsLost {
				return d
			}
			first = cmp.Or(first, d)
		}
		// Users are advised to cordon a failing node, so failed startups take precedence over a cordon that looks like a drain.
		if first.Node == "" || first.IsDrain {
			first = cmp.Or(m.disruptionAfterFailedStarts(r, recorded), first)
		}
	}
	return first
}

// NeedsOtherNode reports whether a role replica has lost a node on which it cannot start again. It is false after an
// eviction from a node that still accepts Pods, because the replica then gets its own GPUs back.
func (m *Model) NeedsOtherNode(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		node := m.View.Nodes[p.Spec.NodeName]
		if node == nil {
			return false
		}
		isClosed := node.Spec.Unschedulable || nodestate.IsDisrupted(node)
		return nodestate.IsShuttingDown(node) || isClosed && m.disruptionOfPod(p, node.Name).IsLost
	})
}

// IsOnTerminatingNode reports whether a role replica has a Pod on a node that has a termination notice or is shutting down.
func (m *Model) IsOnTerminatingNode(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return isNodeTerminating(m.View.Nodes[p.Spec.NodeName]) })
}

func (m *Model) disruptionOfPod(p *state.Pod, recorded string) NodeDisruption {
	name := p.Spec.NodeName
	node := m.View.Nodes[name]
	switch {
	case name == "":
		return NodeDisruption{}
	case node != nil && m.isNodeLost(node, recorded):
		return NodeDisruption{Node: name, IsLost: true, Cause: fmt.Sprintf("node %s is unreachable", name)}
	case finishesAfterEviction(p, node):
		return NodeDisruption{Node: name, IsLost: true, Cause: fmt.Sprintf("Pod %s was evicted from node %s", p.Name, name)}
	case p.IsTerminating():
		return NodeDisruption{}
	case isAffectedByTermination(p, node):
		return NodeDisruption{Node: name, Cause: describeTermination(node)}
	case m.isDrained(p, recorded):
		return NodeDisruption{Node: name, IsDrain: true}
	default:
		return NodeDisruption{}
	}
}

// isNodeLost reports whether a node has been unreachable for long enough to replace its replicas. The recorded argument
// names the node for which a replacement already exists, if any. A suspected network failure prevents new replacements,
// but does not cancel that existing one.
func (m *Model) isNodeLost(node *corev1.Node, recorded string) bool {
	since, isUnreachable := nodestate.UnreachableSince(node)
	switch {
	case !isUnreachable:
		return false
	case node.Name == recorded:
		return true
	case m.suspectsNetwork:
		// Poll, because this model is not reconciled when the other nodes come back.
		m.Clock.RequeueAt(m.Clock.Now.Add(unreachableTime / 2))
		return false
	default:
		return !m.Clock.IsBefore(since.Add(unreachableTime))
	}
}

// finishesAfterEviction reports whether a Pod that has been Ready was evicted and is still shutting down. A plain
// deletion from a terminating node counts too, because Karpenter and NoExecute taints delete Pods instead of evicting
// them.
func finishesAfterEviction(p *state.Pod, node *corev1.Node) bool {
	isDrivenOut := isEvicted(p) || p.IsDeletedExternally() && isNodeTerminating(node)
	return isDrivenOut && p.HasBeenReady() && !p.IsFinished()
}

func isNodeTerminating(node *corev1.Node) bool {
	return node != nil && (nodestate.IsShuttingDown(node) || nodestate.Notice(node) != nil)
}

// isAffectedByTermination reports whether a Pod needs a replacement because its node has a termination notice or is
// shutting down. It is false for a new Pod that tolerates the node's taint, because that Pod may have been scheduled
// after the notice. Otherwise, if the kubelet rejected such Pods, one after another would get a replacement, without
// the back-off that a recovery has.
func isAffectedByTermination(p *state.Pod, node *corev1.Node) bool {
	return isNodeTerminating(node) && !p.IsFinished() && (p.HasBeenReady() || Repels(node, p.Pod))
}

func describeTermination(node *corev1.Node) string {
	if nodestate.IsShuttingDown(node) {
		return fmt.Sprintf("node %s is shutting down", node.Name)
	}
	return fmt.Sprintf("node %s has the taint %s", node.Name, nodestate.Notice(node).Key)
}

// Repels reports whether a node is being terminated or is unreachable, and the resulting taint keeps the scheduler from
// placing pod there.
func Repels(node *corev1.Node, pod *corev1.Pod) bool {
	if node == nil {
		return false
	}
	taint := nodestate.Notice(node)
	// The node controller may not have set these taints yet.
	if nodestate.IsUnreachable(node) {
		taint = &corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule}
	} else if nodestate.IsShuttingDown(node) {
		taint = &corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoSchedule}
	}
	return taint != nil && taint.Effect != corev1.TaintEffectPreferNoSchedule &&
		!nodestate.IsTolerated(taint, pod.Spec.Tolerations...)
}

// NodesToAvoid returns the disrupted nodes that the scheduler could still choose for a new Pod, because their taints do
// not keep the Pod away.
func (m *Model) NodesToAvoid(pod *corev1.Pod) (nodes []string) {
	const most = 16 // The limit keeps the Pod's affinity small.
	for _, name := range m.disruptedNodes {
		if len(nodes) < most && !Repels(m.View.Nodes[name], pod) {
			nodes = append(nodes, name)
		}
	}
	return nodes
}
