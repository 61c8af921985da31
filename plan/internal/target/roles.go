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

// decideRoles sets the role replicas that a group should have, and those that it has too many of. It returns the entries
// of its roles in status.standIns.
func decideRoles(in *input, g *Group) (standIns []workloadv1alpha1.StandInStatus) {
	if !g.Wanted || g.target == nil {
		return nil
	}
	var surges map[string]int32
	roles := make([]Role, len(g.target.Template.Roles))
	g.Roles = make([]*Role, len(roles))
	for i := range roles {
		role, name := &roles[i], g.target.Template.Roles[i].Name
		role.Pool = Pool{Role: name, Policy: in.policies.of(name), positions: rolePositions(in, g, name)}
		decideReplicas(in, g, role)
		g.Roles[i] = role
		standIns = append(standIns, standInRecords(in.Model, poolName{g.Name, name}, role.positions)...)
		if role.Surge > 0 {
			surges = withEntry(surges, name, role.Surge)
		}
	}
	g.Record.SurgeReplicas = surges
	for _, r := range g.Replicas {
		// The removal of a role is a step of the rollout, which a pause holds back.
		isHeld := in.Paused && r.ActivePods > 0
		if !hasRole(g.target, r.Role) && !isHeld {
			g.Surplus = append(g.Surplus, &Replica{Replica: r})
		}
	}
	return standIns
}

// decideReplicas is decideGroups for the replicas of one role.
func decideReplicas(in *input, g *Group, role *Role) {
	observed := g.OfRole(role.Role)
	replicas := make([]Replica, len(observed))
	role.Replicas = make([]*Replica, len(observed))
	for i, r := range observed {
		replicas[i] = newReplica(in, g, role, r)
		role.Replicas[i] = &replicas[i]
	}
	existing := facts.Count(role.Replicas, func(r *Replica) bool { return r.HasPods() && !r.Extra })
	role.Wanted = wantedReplicas(in.Model, g, role.Role)
	if isOfOldSpec := g.Due && role.Wanted != revision.RoleReplicas(in.ModelServing, g.target.Template, role.Role); isOfOldSpec {
		role.Wanted = max(role.Wanted, existing) // An outdated number is no reason to delete a replica.
	}

	// A large model has thousands of these pools, and nearly all keep their size.
	var positions, ordinals size.Change
	maySurge := g.Record.SurgeReplicas[role.Role] > 0 || g.Outdated && role.Limits.MaxSurge > 0
	if existing != role.Wanted || maySurge {
		chooseRevisions(in, &role.Pool, role.Replicas, isPinned)
		sized := roleSize(in, g, role)
		role.Surge, role.needsSurvey, positions = sized.surge, sized.needsSurvey, sized.positions
	}
	role.positions, ordinals = role.positions.Apply(positions, standInAllowance(in.Model, &role.Pool))
	resizeRole(in, g, role, ordinals)

	chooseRevisions(in, &role.Pool, role.Replicas, isInWantedGroup)
	avoidFailingReplicas(in, g, role)
	awaitReplicaWeights(in, g, role)
	markSurgeReplicas(in.Model, role)
}

func newReplica(in *input, g *Group, role *Role, observed *state.Replica) Replica {
	return Replica{Replica: observed, Unit: Unit{
		Key: observed.ID, Pool: &role.Pool, Place: role.positions.Of(observed.Ordinal),
		group: g, origin: in.strategy.replicaOrigin(in.Model, g, observed),
	}}
}

// resizeRole moves the replicas that are not wanted to the Surplus of their group, and adds the missing ones.
func resizeRole(in *input, g *Group, role *Role, ordinals size.Change) {
	wanted := role.Replicas[:0]
	for _, r := range role.Replicas {
		if ordinals.Adds(r.Ordinal) {
			r.Place = role.positions.Of(r.Ordinal) // Only its Services were left.
		}
		if isWanted(ordinals, r.Ordinal, r.HasPods()) {
			wanted = append(wanted, r)
		} else {
			g.Surplus = append(g.Surplus, &Replica{Replica: r.Replica, Unit: Unit{Pool: &role.Pool}})
		}
	}
	for _, ordinal := range ordinals.Add {
		inheritFromStuckReplica(g, role, ordinal)
		if g.Replica(role.Role, ordinal) == nil {
			empty := &state.Replica{Group: g.Observed, Role: role.Role, Ordinal: ordinal, ID: names.RoleReplica(role.Role, ordinal)}
			wanted = append(wanted, new(newReplica(in, g, role, empty)))
		}
	}
	slices.SortFunc(wanted, func(a, b *Replica) int { return cmp.Or(a.Position-b.Position, a.Ordinal-b.Ordinal) })
	role.Replicas = wanted
}

// inheritFromStuckReplica passes the record of a recovery, which has the revision, from a stuck replica to its stand-in.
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

// markSurgeReplicas marks the replicas that the role could do without: those in the highest positions, apart from old
// replicas that work.
func markSurgeReplicas(f *facts.Model, role *Role) {
	left := role.Surge
	for _, r := range slices.Backward(role.Replicas) {
		isNeeded := r.Protected || r.Due && f.IsLoaded(r.Replica) || f.Held && !f.FailsRequests(r.Replica)
		if left > 0 && !isNeeded && !r.Extra {
			r.Surge = true
			left--
		}
	}
}

// wantedReplicas returns how many replicas of a role a group should have. If the spec changed that number together with the
// template, a group that is due keeps the old number: the new one is meant for the new Pods, which may have another size.
func wantedReplicas(f *facts.Model, g *Group, role string) int {
	if _, isRescaled := f.History.Rescaled[role]; isRescaled || !g.Due {
		return revision.RoleReplicas(f.ModelServing, g.target.Template, role)
	}
	old, _ := g.target.Template.Role(role)
	return int(ptr.Deref(old.Replicas, 1))
}

// hasRole reports whether a revision can give Pods to a role or, with "", to a group.
func hasRole(rev *state.Revision, role string) bool {
	return rev != nil && (role == "" || rev.Workers(role) >= 0)
}

// withEntry adds a number to a map of the status, which is nil while it is empty.
func withEntry(numbers map[string]int32, role string, n int) map[string]int32 {
	if numbers == nil {
		numbers = map[string]int32{}
	}
	numbers[role] = int32(n)
	return numbers
}
