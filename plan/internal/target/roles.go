package target

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// decideRoles decides which role replicas a wanted group should have (g.Roles), and which of its existing replicas are
// unwanted (g.Surplus).
func decideRoles(m *Model, g *Group) {
	if !g.Wanted || g.target == nil {
		return
	}
	var surges map[string]int32
	roles := make([]Role, len(g.target.Template.Roles))
	g.Roles = make([]*Role, len(roles))
	for i := range roles {
		role, name := &roles[i], g.target.Template.Roles[i].Name
		role.Pool = Pool{Role: name, Policy: m.policies.of(name), group: g}
		decideReplicas(m, g, role)
		g.Roles[i] = role
		if role.Surge > 0 {
			surges = withEntry(surges, name, role.Surge)
		}
	}
	g.Record.SurgeReplicas = surges
	for _, r := range g.Replicas {
		// Removing a role is a rollout step, so a pause postpones it.
		isPostponed := m.Paused && r.ActivePods > 0
		if !hasRole(g.target, r.Role) && !isPostponed {
			g.Surplus = append(g.Surplus, &Replica{Replica: r})
		}
	}
}

// decideReplicas decides how many replicas a role has, and the position and the revision of each.
func decideReplicas(m *Model, g *Group, role *Role) {
	observed := g.OfRole(role.Role)
	replicas := make([]Replica, len(observed))
	role.Replicas = make([]*Replica, len(observed))
	for i, r := range observed {
		replicas[i] = newReplica(m, g, r)
		role.Replicas[i] = &replicas[i]
	}
	findPositions(m, &role.Pool, role.Replicas)

	existing := facts.Count(role.Replicas, func(r *Replica) bool { return r.HasPods() && !r.Extra })
	role.Wanted = wantedReplicas(m, g, role.Role)
	if hasOldCount := g.Due && role.Wanted != revision.RoleReplicas(m.ModelServing, g.target.Template, role.Role); hasOldCount {
		role.Wanted = max(role.Wanted, existing) // A replica count from an outdated revision is no reason to delete a replica.
	}
	// A large model has thousands of role pools, and nearly all of them keep their size, so resizing is skipped where
	// possible.
	var positions size.Change
	maySurge := g.Record.SurgeReplicas[role.Role] > 0 || g.Outdated && role.Limits.MaxSurge > 0
	if existing != role.Wanted || maySurge {
		chooseRevisions(m, &role.Pool, role.Replicas, isPinned)
		positions = resizeRole(m, g, role)
	}
	addAndRemoveReplicas(m, g, role, assignOrdinals(m, &role.Pool, positions))
	chooseRevisions(m, &role.Pool, role.Replicas, isInWantedGroup)
	markSurge(&role.Pool, role.Replicas, func(r *Replica) bool {
		isReliedOn := r.Protected || r.Due && m.IsLoaded(r.Replica) || m.Held && !m.FailsRequests(r.Replica)
		return !isReliedOn
	})
}

func newReplica(m *Model, g *Group, r *state.Replica) Replica {
	u := Unit{Key: r.ID, isActive: r.ActivePods > 0, group: g, origin: m.Strategy.replicaOrigin(m, g, r)}
	return Replica{Replica: r, Unit: u}
}

// addAndRemoveReplicas moves a role's unwanted replicas to the group's Surplus, and adds the missing replicas.
func addAndRemoveReplicas(m *Model, g *Group, role *Role, ordinals size.Change) {
	wanted := role.Replicas[:0]
	for _, r := range role.Replicas {
		if ordinals.Adds(r.Ordinal) {
			role.assignSlot(r) // The replica had no Pods left, only its Services.
		}
		if isWanted(ordinals, r) {
			wanted = append(wanted, r)
		} else {
			g.Surplus = append(g.Surplus, &Replica{Replica: r.Replica, Pool: &role.Pool})
		}
	}
	for _, ordinal := range ordinals.Add {
		inheritFromStuckReplica(g, role, ordinal)
		if g.Replica(role.Role, ordinal) == nil {
			r := newReplica(m, g, &state.Replica{Group: g.Observed, Role: role.Role, Ordinal: ordinal, ID: names.RoleReplica(role.Role, ordinal)})
			role.assignSlot(&r)
			wanted = append(wanted, &r)
		}
	}
	slices.SortFunc(wanted, func(a, b *Replica) int { return cmp.Or(a.Position-b.Position, a.Ordinal-b.Ordinal) })
	role.Replicas = wanted
}

// inheritFromStuckReplica passes the recovery record of a replica whose Pod is stuck terminating to its replacement.
// The record names the revision that the replica had.
func inheritFromStuckReplica(g *Group, role *Role, ordinal int) {
	stuck, found := role.positions.Predecessor(ordinal)
	if !found {
		return
	}
	isOfStuck := func(r workloadv1alpha1.RecoveryStatus) bool { return r.RoleID == names.RoleReplica(role.Role, stuck) }
	if i := slices.IndexFunc(g.Recoveries, isOfStuck); i >= 0 {
		g.Recoveries = slices.Clone(g.Recoveries)
		g.Recoveries[i].RoleID, g.Recoveries[i].ProgressingSince = names.RoleReplica(role.Role, ordinal), nil
	}
}

// wantedReplicas returns how many replicas of a role a group should have. If one edit changed both the count and the
// template, a group that is due for an update keeps the old count. The new count is meant for the new Pods, which might
// have another size.
func wantedReplicas(m *Model, g *Group, role string) int {
	if _, isRescaled := m.History.Rescaled[role]; isRescaled || !g.Due {
		return revision.RoleReplicas(m.ModelServing, g.target.Template, role)
	}
	old, _ := g.target.Template.Role(role)
	return int(ptr.Deref(old.Replicas, 1))
}

// hasRole reports whether rev is not nil and contains the role. Every revision has the role "", which stands for the
// whole group.
func hasRole(rev *state.Revision, role string) bool {
	return rev != nil && (role == "" || rev.Workers(role) >= 0)
}

// withEntry sets a role's count in a map for the status, and returns the map. It allocates the map if it is nil.
func withEntry(counts map[string]int32, role string, n int) map[string]int32 {
	if counts == nil {
		counts = map[string]int32{}
	}
	counts[role] = int32(n)
	return counts
}
