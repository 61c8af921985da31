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

// unreachableTime is how long a node must be unreachable before its replicas get stand-ins. It outlasts the restart of a kubelet.
const unreachableTime = time.Minute

// NodeDisruption says that a unit is losing a node, and so needs a replacement. It is zero for a unit that keeps its nodes.
type NodeDisruption struct {
	Node string
	// IsLost is true once a Pod on the node takes no more requests. Until then, the unit is not given up for its stand-in.
	IsLost bool
	// IsDrain is true if the node is only cordoned, so that an uncordon would end the departure.
	IsDrain bool
	// FailsToStart is true if the node is not being terminated, but an engine keeps failing to start there and cannot be recreated elsewhere.
	FailsToStart bool
	// Cause is a sentence for the user. It is empty for a drain.
	Cause string
}

// readDepartures finds the groups that lose a node. It reads no Pod of a model at rest.
func (m *Model) readDepartures() {
	for name, node := range m.View.Nodes {
		if nodestate.IsDisrupted(node) {
			m.troubledNodes = append(m.troubledNodes, name)
		}
	}
	slices.Sort(m.troubledNodes)
	m.suspectsNetwork = nodestate.AreMostUnreachable(m.View.Nodes)
	for _, g := range m.View.Groups {
		if len(m.troubledNodes)+g.TerminatingPods+len(m.Status.Drains)+len(m.Status.FailedStarts) > 0 && m.NodeDisruptionOf(g.Replicas, "").Node != "" {
			m.GroupsLosingNodes = append(m.GroupsLosingNodes, g.Name)
		}
	}
}

// NodeDisruptionOf returns the most urgent node disruption among some role replicas. recorded is the node for which they already have
// a replacement, or "".
func (m *Model) NodeDisruptionOf(replicas []*state.Replica, recorded string) (first NodeDisruption) {
	for _, r := range replicas {
		for _, p := range r.Pods {
			d := m.departureOfPod(p, recorded)
			if d.IsLost {
				return d
			}
			first = cmp.Or(first, d)
		}
		// Users are advised to cordon a failing node, so failed startups take precedence over a cordon that looks like a drain.
		if first.Node == "" || first.IsDrain {
			first = cmp.Or(m.departureAfterFailedStarts(r, recorded), first)
		}
	}
	return first
}

// NeedsOtherNode reports whether a role replica has lost a node on which it cannot start again. After an eviction from a node
// that still takes Pods, the replica gets its own GPUs back.
func (m *Model) NeedsOtherNode(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		node := m.View.Nodes[p.Spec.NodeName]
		if node == nil {
			return false
		}
		isClosed := node.Spec.Unschedulable || nodestate.IsDisrupted(node)
		return nodestate.IsShuttingDown(node) || isClosed && m.departureOfPod(p, node.Name).IsLost
	})
}

// IsOnTerminatingNode reports whether a role replica has a Pod on a node that has a termination notice or is shutting down.
func (m *Model) IsOnTerminatingNode(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return announcesEnd(m.View.Nodes[p.Spec.NodeName]) })
}

func (m *Model) departureOfPod(p *state.Pod, recorded string) NodeDisruption {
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
	case heedsAnnouncement(p, node):
		return NodeDisruption{Node: name, Cause: describeAnnouncement(node)}
	case m.isDrained(p, recorded):
		return NodeDisruption{Node: name, IsDrain: true}
	default:
		return NodeDisruption{}
	}
}

// isNodeLost reports whether a node has been unreachable for long enough. A suspected network fault ends no existing stand-in.
func (m *Model) isNodeLost(node *corev1.Node, recorded string) bool {
	since, isUnreachable := nodestate.UnreachableSince(node)
	switch {
	case !isUnreachable:
		return false
	case node.Name == recorded:
		return true
	case m.suspectsNetwork:
		// The return of the other nodes is no event of this model.
		m.Clock.RequeueAt(m.Clock.Now.Add(unreachableTime / 2))
		return false
	default:
		return !m.Clock.IsBefore(since.Add(unreachableTime))
	}
}

// finishesAfterEviction also counts a deletion that follows a notice, since Karpenter and taints with NoExecute delete Pods.
func finishesAfterEviction(p *state.Pod, node *corev1.Node) bool {
	isDrivenOut := isEvicted(p) || p.IsDeletedExternally() && announcesEnd(node)
	return isDrivenOut && p.HasBeenReady() && !p.IsFinished()
}

func announcesEnd(node *corev1.Node) bool {
	return node != nil && (nodestate.IsShuttingDown(node) || nodestate.Notice(node) != nil)
}

// heedsAnnouncement is false for a new Pod that tolerates the announcement, and so may have come after it. If the kubelet rejects
// such Pods, each would otherwise get a stand-in in turn, without the back-off of a recovery.
func heedsAnnouncement(p *state.Pod, node *corev1.Node) bool {
	return announcesEnd(node) && !p.IsFinished() && (p.HasBeenReady() || Repels(node, p.Pod))
}

func describeAnnouncement(node *corev1.Node) string {
	if nodestate.IsShuttingDown(node) {
		return fmt.Sprintf("node %s is shutting down", node.Name)
	}
	return fmt.Sprintf("node %s has the taint %s", node.Name, nodestate.Notice(node).Key)
}

// Repels reports whether a node may go away, and the scheduler keeps a Pod off the node for that reason.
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

// NodesToAvoid returns the nodes that may go away, and whose taints a new Pod tolerates.
func (m *Model) NodesToAvoid(pod *corev1.Pod) (nodes []string) {
	const most = 16 // This limits the size of a Pod.
	for _, name := range m.troubledNodes {
		if len(nodes) < most && !Repels(m.View.Nodes[name], pod) {
			nodes = append(nodes, name)
		}
	}
	return nodes
}
