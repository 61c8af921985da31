package target

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Priority is the claim of a role replica to nodes and quota.
type Priority uint8

const (
	// Required: the gang does not start without it.
	Required Priority = iota
	// Needed: the group does not serve without it, or a rollout freed the capacity for it.
	Needed
	// Optional: the group works without it.
	Optional
)

// IsSpare reports whether a role replica is optional and has no nodes.
func (r *Replica) IsSpare() bool { return r.Priority == Optional && !facts.IsScheduled(r.Replica) }

// DoesNotFit reports whether a role replica is spare for lack of nodes or quota.
func (m *Model) DoesNotFit(r *Replica) bool {
	return r.IsSpare() && (m.QuotaExceeded || m.WaitsForNodes(r.Replica))
}

// Scheduled returns how many replicas have nodes.
func (role *Role) Scheduled() int {
	return facts.Count(role.Replicas, func(r *Replica) bool { return facts.IsScheduled(r.Replica) })
}

// prioritize decides how many replicas the gang of a group requires, and which ones are optional.
func (m *Model) prioritize(g *Group) {
	recorded := g.Record.MinRoleReplicas
	if g.Record.MinRoleReplicas = nil; len(g.Roles) == 0 {
		return
	}
	runs := !g.Available && !g.Removing && g.Gang != nil && !g.OldGang && g.HasPod(facts.HasNode)
	needsNone := !g.Available && m.hasRunWithoutGang(g)
	for _, role := range g.Roles {
		if wanted, _ := m.wantedReplicas(g, role.Role); !needsNone {
			role.Minimum = gang.Required(m.ModelServing, role.Role, wanted)
		}
		if was, known := recorded[role.Role]; known {
			g.limitMinimum(role, int(was))
		} else if runs {
			g.limitMinimum(role, schedulers.APIOf(g.Gang).MinReplicas(g.Gang, role.Role, 1+g.target.Workers(role.Role)))
		}
	}
	if !g.Available || len(g.Record.SurgeReplicas)+len(m.StandIns) > 0 {
		m.rankReplicas(g)
	}
}

// hasRunWithoutGang reports whether a group is past its first creation, which is all that a minimum orders without a gang.
func (m *Model) hasRunWithoutGang(g *Group) bool {
	name := g.target.Template.SchedulerName
	hasGang := m.Schedulers.Named(name).FormsGangs(m.ModelServing, name)
	return !hasGang && (g.Record.Replacement != nil || len(g.Recoveries) > 0 || g.HasServed())
}

// limitMinimum lets the minimum of a scheduled gang rise only with the replicas that get nodes. A gang that requires more
// than fits would never get a lost Pod back. The record keeps this minimum when the group is recreated.
func (g *Group) limitMinimum(role *Role, was int) {
	if n := max(was, role.Scheduled()); n < role.Minimum {
		role.Minimum, g.Record.MinRoleReplicas = n, with(g.Record.MinRoleReplicas, role.Role, n)
	}
}

// rankReplicas gives the highest priorities to the replicas that have come furthest.
func (m *Model) rankReplicas(g *Group) {
	progress := func(r *Replica) int {
		switch {
		case r.ActivePods == 0:
			return 0
		case !r.Complete:
			return 1
		case !facts.IsScheduled(r.Replica):
			return 2
		default:
			return 3
		}
	}
	for _, role := range g.Roles {
		essential := g.Reserved(role.Role)
		if m.View.NeedsRole(g.Observed, g.target, role.Role) {
			essential = max(essential, 1)
		}
		for n, r := range slices.SortedStableFunc(slices.Values(role.Replicas), func(a, b *Replica) int { return progress(b) - progress(a) }) {
			switch {
			case n < role.Minimum:
			case n < essential:
				r.Priority = Needed
			default:
				r.Priority = Optional
			}
		}
	}
}
