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

func doesNotFit(f *facts.Model, r *Replica) bool {
	return r.IsSpare() && (f.QuotaExceeded || f.WaitsForNodes(r.Replica))
}

// Scheduled returns how many replicas have nodes.
func (role *Role) Scheduled() int {
	return facts.Count(role.Replicas, func(r *Replica) bool { return facts.IsScheduled(r.Replica) })
}

// prioritize decides how many replicas the gang of a group requires, and which ones are optional.
func prioritize(f *facts.Model, g *Group, hasStandIns bool) {
	recorded := g.Record.MinRoleReplicas
	g.Record.MinRoleReplicas = nil
	if len(g.Roles) == 0 {
		return
	}
	keepsGang := g.Gang != nil && !g.OldGang && !g.Removing
	runsIncomplete := keepsGang && !g.Available && g.HasPod(facts.HasNode)
	needsNoMinimum := !g.Available && hasRunWithoutGang(f, g)
	for _, role := range g.Roles {
		if !needsNoMinimum {
			role.Minimum = gang.Required(f.ModelServing, role.Role, wantedReplicas(f, g, role.Role))
		}
		if was, known := recorded[role.Role]; known {
			g.limitMinimum(role, int(was))
		} else if runsIncomplete {
			g.limitMinimum(role, schedulers.APIOf(g.Gang).MinReplicas(g.Gang, role.Role, 1+g.target.Workers(role.Role)))
		}
	}
	// Priorities matter only where Pods may be missing. An available group can lack those of a surge or of a stand-in.
	if !g.Available || len(g.Record.SurgeReplicas) > 0 || hasStandIns {
		rankReplicas(f, g)
	}
}

// hasRunWithoutGang reports whether a group without a gang is past its first start. Its minimum only says which Pods to
// create first, and so has no meaning afterwards.
func hasRunWithoutGang(f *facts.Model, g *Group) bool {
	name := g.target.Template.SchedulerName
	hasGang := f.Schedulers.Named(name).FormsGangs(f.ModelServing, name)
	return !hasGang && (g.Record.Replacement != nil || len(g.Recoveries) > 0 || g.HasServed())
}

// limitMinimum lets the minimum of a scheduled gang rise only with the replicas that get nodes. A gang that requires more
// than fits would never get a lost Pod back. The record keeps this minimum when the group is recreated.
func (g *Group) limitMinimum(role *Role, was int) {
	if n := max(was, role.Scheduled()); n < role.Minimum {
		role.Minimum, g.Record.MinRoleReplicas = n, withEntry(g.Record.MinRoleReplicas, role.Role, n)
	}
}

// rankReplicas gives the highest priorities to the replicas that have come furthest.
func rankReplicas(f *facts.Model, g *Group) {
	progress := func(r *Replica) int {
		switch {
		case r.StandsInFor.IsLost && !facts.IsScheduled(r.Replica):
			return 2 // It comes before the evicted replica, which cannot get new Pods yet.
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
		if f.View.NeedsRole(g.Observed, g.target, role.Role) {
			essential = max(essential, 1)
		}
		// A stand-in and the replica that it replaces count once, or they would make a third replica optional.
		ranked := map[int]bool{}
		for _, r := range slices.SortedStableFunc(slices.Values(role.Replicas), func(a, b *Replica) int { return progress(b) - progress(a) }) {
			switch n := len(ranked); {
			case ranked[r.Position]:
				r.Priority = Optional
			case n < role.Minimum:
			case n < essential:
				r.Priority = Needed
			default:
				r.Priority = Optional
			}
			ranked[r.Position] = true
		}
	}
}
