package arbiter

import (
	"cmp"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
)

// While another model is swapped in, a model withholds its additional replicas so that they do not take the freed GPUs. This file
// decides which replicas are additional. The control plane reads the result from status.turn.wanted.

// SchedulingUnit is a set of desired role replicas that are useful only together: either all the replicas that a group
// needs in order to start, or a single optional role replica.
type SchedulingUnit struct {
	Group      *Group
	Replicas   []*target.Replica
	IsOptional bool
	// IsAdditional is true if the replicas have no nodes, and can be withheld while another model is swapped in. It is
	// false for urgent replicas: the model's first replica, a surge, and the replacement for a replica that had nodes.
	IsAdditional bool
}

// SchedulingUnits divides the role replicas of all desired groups into scheduling units. Within each group, the
// optional replicas come last.
func (o *Outcome) SchedulingUnits() (units []SchedulingUnit) {
	groups := slices.DeleteFunc(slices.Clone(o.Groups), func(g *Group) bool { return !g.Wanted })
	first := o.firstReplica(groups)
	for _, g := range groups {
		needed, optional := o.splitReplicas(g)
		// Withholding a replica deletes its Pending Pods, so it must not be withheld if those Pods may be the only
		// record of their revision.
		keepsPods := o.MayLoseRevision(g.Group)
		if len(needed) > 0 {
			isUrgent := g == first || o.isUrgentGroup(g) || g.HasPod(facts.HasNode) || keepsPods && g.HasPods()
			units = append(units, SchedulingUnit{Group: g, Replicas: needed, IsAdditional: !isUrgent})
		}
		for i, r := range optional {
			isUrgent := o.isUrgentReplica(g, r) || slices.ContainsFunc(r.Pods, facts.HasNode) || keepsPods && r.HasPods()
			units = append(units, SchedulingUnit{Group: g, Replicas: optional[i : i+1], IsOptional: true, IsAdditional: !isUrgent})
		}
	}
	return units
}

// firstReplica returns the group that must not be withheld, because the model needs at least one group to serve at all.
// It returns nil if some group already has a scheduled Pod or is urgent for another reason.
func (o *Outcome) firstReplica(groups []*Group) *Group {
	isKept := func(g *Group) bool { return g.HasPod(facts.IsPlaced) || o.isUrgentGroup(g) }
	if len(groups) == 0 || slices.ContainsFunc(groups, isKept) {
		return nil
	}
	// Prefer the group with the most Pods, because under a quota it is the closest to starting.
	return slices.MaxFunc(groups, func(a, b *Group) int { return a.ActivePods - b.ActivePods })
}

// isUrgentGroup reports whether a group or one of its role replicas is a surge or a replacement.
func (o *Outcome) isUrgentGroup(g *Group) bool {
	hasFreedNodes := g.Replacement != nil && len(g.Replacement.ScheduledReplicas) > 0
	return g.Surge || len(g.Record.SurgeReplicas) > 0 || hasFreedNodes || len(g.Recovery.Records) > 0 ||
		slices.ContainsFunc(o.Replacements, func(s workloadv1alpha1.StandInStatus) bool { return s.Group == g.Name })
}

// isUrgentReplica reports whether an optional role replica is a surge or a replacement, or belongs to a group that is.
func (o *Outcome) isUrgentReplica(g *Group, r *target.Replica) bool {
	return r.Surge || g.Surge || g.IsPendingReplacement() ||
		slices.ContainsFunc(g.Recovery.Records, func(s workloadv1alpha1.RecoveryStatus) bool { return s.RoleID == r.ID }) ||
		slices.ContainsFunc(o.Replacements, func(s workloadv1alpha1.StandInStatus) bool { return s.Group == g.Name && s.RoleID == r.ID })
}

// splitReplicas separates the role replicas that a group needs from the optional ones. A group that is not serving
// needs as many replicas as a new group, unless its gang minimum was lowered. If only the replicas' priorities counted,
// a group with only optional roles would get no Pods at all.
func (o *Outcome) splitReplicas(g *Group) (needed, optional []*target.Replica) {
	for _, role := range g.Roles {
		minimum := 0
		if !g.Serving && g.Record.MinRoleReplicas == nil {
			minimum = gang.Needed(o.ModelServing, role.Role, role.Wanted)
		}
		for rank, r := range slices.SortedStableFunc(slices.Values(role.Replicas), closestToRunning) {
			if rank < minimum || r.Priority != target.Optional {
				needed = append(needed, r)
			} else {
				optional = append(optional, r)
			}
		}
	}
	return needed, optional
}

func closestToRunning(a, b *target.Replica) int {
	placed := func(r *target.Replica) int { return facts.Count(r.Pods, facts.IsPlaced) }
	return cmp.Or(cmp.Compare(a.Priority, b.Priority), placed(b)-placed(a), b.ActivePods-a.ActivePods)
}
