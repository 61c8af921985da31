package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// schedulingTime is how long a new Pod can be unschedulable although it fits. Volcano reports that until the gang is
// complete.
const schedulingTime = 10 * time.Second

// HasNode reports whether a Pod is scheduled.
func HasNode(p *state.Pod) bool { return p.Spec.NodeName != "" }

// IsPlaced reports whether a Pod has a node and is not terminating.
func IsPlaced(p *state.Pod) bool { return HasNode(p) && !p.IsTerminating() }

// IsScheduled reports whether all Pods of a role replica exist and have nodes.
func IsScheduled(r *state.Replica) bool {
	return r.Complete && (r.Available || !slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !HasNode(p) }))
}

// HoldsNodes reports whether some role replica of the group is scheduled.
func (g *Group) HoldsNodes() bool { return slices.ContainsFunc(g.Replicas, IsScheduled) }

// IsUnschedulable reports whether the scheduler has refused a Pod.
func IsUnschedulable(p *state.Pod) bool {
	if HasNode(p) || p.IsTerminating() {
		return false
	}
	c := p.Condition(corev1.PodScheduled)
	return c != nil && c.Status == corev1.ConditionFalse
}

// WaitsForNodes reports whether the scheduler finds no room for a role replica.
func (m *Model) WaitsForNodes(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		return IsUnschedulable(p) && !m.Clock.IsBefore(p.CreationTimestamp.Add(schedulingTime))
	})
}

// WaitsForCapacity reports whether the scheduler finds no node for a Pod, or its queue has no quota for it. Free capacity would not
// help a Pod that waits for another scheduling gate.
func (m *Model) WaitsForCapacity(p *state.Pod) bool {
	isRefused := AwaitsQuota(p) || IsUnschedulable(p) && len(p.Spec.SchedulingGates) == 0
	return isRefused && !m.Clock.IsBefore(p.CreationTimestamp.Add(schedulingTime))
}

// isShortOfRoom reports whether some Pods of a group may be waiting for nodes or quota.
func (m *Model) isShortOfRoom(g *Observed) bool {
	return g.TerminatingPods == 0 && (m.QuotaExceeded || slices.ContainsFunc(g.Replicas, m.WaitsForNodes))
}

// LacksOnlyCapacity reports whether the replicas of a group that are not whole all wait for nodes or quota.
func (m *Model) LacksOnlyCapacity(g *Observed) bool {
	isLoading := func(r *state.Replica) bool { return r.Complete && !r.Available && !m.WaitsForNodes(r) }
	return m.isShortOfRoom(g) && !slices.ContainsFunc(g.Replicas, isLoading)
}

// LacksCapacity reports whether a group cannot serve on a revision until there are more nodes or quota.
func (m *Model) LacksCapacity(g *Observed, rev *state.Revision) bool {
	isMissing := func(r workloadv1alpha1.Role) bool {
		return m.View.NeedsRole(g, rev, r.Name) && !slices.ContainsFunc(g.OfRole(r.Name), IsScheduled)
	}
	return rev != nil && m.isShortOfRoom(g) &&
		(!slices.ContainsFunc(g.Replicas, IsScheduled) || slices.ContainsFunc(rev.Template.Roles, isMissing))
}
