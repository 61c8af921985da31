package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// schedulingTime is how long a new Pod can be marked as unschedulable even though it fits. Volcano marks Pods that way
// until all Pods of their gang exist.
const schedulingTime = 10 * time.Second

// HasNode reports whether a Pod is scheduled.
func HasNode(p *state.Pod) bool { return p.Spec.NodeName != "" }

// IsPlaced reports whether a Pod has a node and is not terminating.
func IsPlaced(p *state.Pod) bool { return HasNode(p) && !p.IsTerminating() }

// IsScheduled reports whether all Pods of a role replica exist and have nodes.
func IsScheduled(r *state.Replica) bool {
	return r.Complete && (r.Available || !slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !HasNode(p) }))
}

// HoldsNodes reports whether any of the group's role replicas is fully scheduled.
func (g *Group) HoldsNodes() bool { return slices.ContainsFunc(g.Replicas, IsScheduled) }

// IsUnschedulable reports whether a Pod has no node, is not terminating, and has a PodScheduled condition that is
// False.
func IsUnschedulable(p *state.Pod) bool {
	if HasNode(p) || p.IsTerminating() {
		return false
	}
	c := p.Condition(corev1.PodScheduled)
	return c != nil && c.Status == corev1.ConditionFalse
}

// WaitsForNodes reports whether a role replica has a Pod that is still unschedulable after schedulingTime.
func (m *Model) WaitsForNodes(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		return IsUnschedulable(p) && !m.Clock.IsBefore(p.CreationTimestamp.Add(schedulingTime))
	})
}

// WaitsForCapacity reports whether a Pod is waiting because the scheduler finds no node for it, or because its queue
// lacks quota. It is false for a Pod that waits for another scheduling gate, which free capacity would not help.
func (m *Model) WaitsForCapacity(p *state.Pod) bool {
	isRefused := AwaitsQuota(p) || IsUnschedulable(p) && len(p.Spec.SchedulingGates) == 0
	return isRefused && !m.Clock.IsBefore(p.CreationTimestamp.Add(schedulingTime))
}

// isShortOfCapacity reports whether some of a group's Pods may be waiting for nodes or quota.
func (m *Model) isShortOfCapacity(g *Observed) bool {
	return g.TerminatingPods == 0 && (m.QuotaExceeded || slices.ContainsFunc(g.Replicas, m.WaitsForNodes))
}

// LacksOnlyCapacity reports whether all of a group's unavailable role replicas are waiting for nodes or quota.
func (m *Model) LacksOnlyCapacity(g *Observed) bool {
	isLoading := func(r *state.Replica) bool { return r.Complete && !r.Available && !m.WaitsForNodes(r) }
	return m.isShortOfCapacity(g) && !slices.ContainsFunc(g.Replicas, isLoading)
}

// LacksCapacity reports whether a group needs more nodes or quota before it can serve with the given revision.
func (m *Model) LacksCapacity(g *Observed, rev *state.Revision) bool {
	isMissing := func(r workloadv1alpha1.Role) bool {
		return m.View.NeedsRole(g, rev, r.Name) && !slices.ContainsFunc(g.OfRole(r.Name), IsScheduled)
	}
	return rev != nil && m.isShortOfCapacity(g) &&
		(!slices.ContainsFunc(g.Replicas, IsScheduled) || slices.ContainsFunc(rev.Template.Roles, isMissing))
}
