package target

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Priority determines which role replicas get nodes and quota first.
type Priority uint8

const (
	// Required means that the gang does not start without the replica.
	Required Priority = iota
	// Needed means that the group does not serve without the replica, or that a rollout freed capacity for it.
	Needed
	// Optional means that the group works without the replica.
	Optional
)

// IsSpare reports whether a role replica is optional and has not been scheduled.
func (r *Replica) IsSpare() bool { return r.Priority == Optional && !facts.IsScheduled(r.Replica) }

// DoesNotFit reports whether a role replica is optional and lacks nodes or quota.
func (m *Model) DoesNotFit(r *Replica) bool {
	return r.IsSpare() && (m.QuotaExceeded || m.WaitsForNodes(r.Replica))
}

// Scheduled returns how many of the role's wanted replicas have nodes.
func (role *Role) Scheduled() int {
	return facts.Count(role.Replicas, func(r *Replica) bool { return facts.IsScheduled(r.Replica) })
}

// prioritize decides how many replicas a group's gang requires, and which replicas are optional.
func prioritize(m *Model, g *Group) {
	recorded := g.Record.MinRoleReplicas
	g.Record.MinRoleReplicas = nil
	if len(g.Roles) == 0 {
		return
	}
	keepsGang := g.Gang != nil && !g.OldGang && !g.Removing
	runsIncomplete := keepsGang && !g.Available && g.HasPod(facts.HasNode)
	needsNoMinimum := !g.Available && hasRunWithoutGang(m, g)
	for _, role := range g.Roles {
		if !needsNoMinimum {
			role.Minimum = gang.Required(m.ModelServing, role.Role, wantedReplicas(m, g, role.Role))
		}
		if was, known := recorded[role.Role]; known {
			g.limitMinimum(role, int(was))
		} else if runsIncomplete {
			g.limitMinimum(role, schedulers.APIOf(g.Gang).MinReplicas(g.Gang, role.Role, 1+g.target.Workers(role.Role)))
		}
	}
	// Priorities matter only if Pods can be missing. An available group can still lack the Pods of a surge replica or a
	// replacement replica.
	if !g.Available || len(g.Record.SurgeReplicas) > 0 || len(m.Replacements) > 0 {
		rankReplicas(m, g)
	}
}

// hasRunWithoutGang reports whether a group does not use gang scheduling and is past its first startup. Without a gang,
// the minimum replica count only determines which Pods are created first, so it has no meaning afterward.
func hasRunWithoutGang(m *Model, g *Group) bool {
	name := g.target.Template.SchedulerName
	hasGang := m.Schedulers.For(m.ModelServing, name).FormsGangs(m.ModelServing, name)
	return !hasGang && (g.Record.Replacement != nil || len(g.Recoveries) > 0 || g.HasServed())
}

// limitMinimum caps a role's minimum in a scheduled gang. The was argument is the previous minimum, and the minimum
// rises above it only as replicas get nodes. A gang that requires more replicas than fit would never get a lost Pod
// back. The status keeps the capped minimum for when the group is recreated.
func (g *Group) limitMinimum(role *Role, was int) {
	if n := max(was, role.Scheduled()); n < role.Minimum {
		role.Minimum, g.Record.MinRoleReplicas = n, withEntry(g.Record.MinRoleReplicas, role.Role, n)
	}
}

// rankReplicas sets the Priority of a group's role replicas. The replicas that are closest to running get the highest
// priorities.
func rankReplicas(m *Model, g *Group) {
	held := g.BlockedGangs()
	progress := func(r *Replica) int {
		switch {
		case len(held) > 0 && !facts.IsScheduled(r.Replica) && slices.Contains(held, podmeta.ReplicaWorkload(g.Name, r.ID)):
			return -1 // The group must not wait for a replica whose own separate gang is blocked.
		case r.ReplacementFor.IsLost && !facts.IsScheduled(r.Replica):
			return 2 // The replacement ranks above the evicted replica, which cannot get new Pods yet.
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
		// A replica and its replacement count once. Otherwise they would make a third replica optional.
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
