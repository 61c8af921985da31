package target

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// observeGroups returns the groups that have objects, with their origins. Nothing is decided about them yet.
func observeGroups(f *facts.Model, strategy Strategy) []*Group {
	groups := make([]*Group, len(f.View.Groups))
	for i, observed := range f.View.Groups {
		groups[i] = newGroup(f, strategy, observed)
	}
	return groups
}

func newGroup(f *facts.Model, strategy Strategy, observed *state.Group) *Group {
	g := &Group{Group: f.ReadGroup(observed)}
	g.Unit = Unit{Key: g.Name, group: g, origin: strategy.groupOrigin(f, g)}
	return g
}

func emptyGroup(f *facts.Model, ordinal int) *state.Group {
	return &state.Group{Ordinal: ordinal, Name: names.Group(f.Name, ordinal)}
}

// decideGroups takes the observed groups, and returns those that exist or are wanted, with their positions and revisions.
func decideGroups(in *input, groups []*Group, wanted int) (*Pool, []*Group) {
	pool := &Pool{Policy: in.policies.of(""), Wanted: wanted, positions: groupPositions(in, groups)}
	for _, g := range groups {
		g.Pool, g.Place = pool, pool.positions.Of(g.Ordinal)
	}

	// The size depends on how many of the running groups are due, so their revisions come first.
	chooseGroupRevisions(in, pool, groups, isPinned)
	sized := groupsSize(in, pool, groups)
	pool.Surge, pool.needsSurvey = sized.surge, sized.needsSurvey
	var ordinals size.Change
	pool.positions, ordinals = pool.positions.Apply(sized.positions, standInAllowance(in.Model, pool))

	for _, ordinal := range ordinals.Add {
		if in.View.Group(ordinal) == nil {
			groups = append(groups, newGroup(in.Model, in.strategy, emptyGroup(in.Model, ordinal)))
		}
	}
	slices.SortFunc(groups, func(a, b *Group) int { return a.Ordinal - b.Ordinal })
	for _, g := range groups {
		g.Wanted = isWanted(ordinals, g.Ordinal, g.HasPods())
		if !g.HasPods() {
			g.Pool, g.Place = pool, pool.positions.Of(g.Ordinal)
			inheritFromStuckGroup(in, g)
		}
	}
	markSurgeGroups(groups, pool.Surge)
	assignRecords(in.Model, groups)

	chooseGroupRevisions(in, pool, groups, isInWantedGroup)
	return pool, groups
}

// inheritFromStuckGroup gives a stand-in the past of the stuck group that it replaces, so that a pause or a partition keeps
// the revision of that group.
func inheritFromStuckGroup(in *input, g *Group) {
	ordinal, found := g.Pool.positions.Predecessor(g.Ordinal)
	if !found {
		return
	}
	stuck := in.ReadGroup(cmp.Or(in.View.Group(ordinal), emptyGroup(in.Model, ordinal)))
	g.Hash, g.Recoveries = stuck.Hash, slices.Clone(stuck.Recoveries)
	for i := range g.Recoveries {
		g.Recoveries[i].Group, g.Recoveries[i].ProgressingSince = g.Name, nil
	}
	g.origin = in.strategy.groupOrigin(in.Model, g)
}

// markSurgeGroups marks the groups that only the rollout wants: those in the highest positions.
func markSurgeGroups(groups []*Group, surge int) {
	if surge == 0 {
		return
	}
	for _, g := range slices.Backward(holders(groups)) {
		if g.Wanted && surge > 0 {
			g.Surge = true
			surge--
		}
	}
}

// assignRecords gives the groups their entries of status.groups. A group that was deleted usually comes back with the lowest
// free ordinal, so an entry can pass to a group of another name.
func assignRecords(f *facts.Model, groups []*Group) {
	var ofDeleted []workloadv1alpha1.GroupStatus
	for _, record := range f.Status.Groups {
		ordinal, _ := names.GroupOrdinal(f.Name, record.Name)
		i, found := indexOf(groups, ordinal)
		switch {
		case found && groups[i].Wanted:
			groups[i].Record = record
		case !found || !groups[i].HasPods():
			ofDeleted = append(ofDeleted, record)
		}
	}
	for _, g := range groups {
		isNew := g.Wanted && g.Record.Name == "" && !g.HasPods()
		if isNew && len(ofDeleted) > 0 {
			g.Record, ofDeleted = ofDeleted[0], ofDeleted[1:]
		}
	}
}

func indexOf(groups []*Group, ordinal int) (i int, found bool) {
	return slices.BinarySearchFunc(groups, ordinal, func(g *Group, ordinal int) int { return g.Ordinal - ordinal })
}

// isReplaced reports whether the status records that the rollout has deleted the group, to give it the update revision.
func isReplaced(f *facts.Model, g *Group) bool {
	// A group that is still due has a record only if its deletion was withdrawn.
	if g.Due || g.Record.Replacement == nil {
		return false
	}
	return f.Revisions.HashOf(g.Record.Replacement.Revision) == f.Update.Hash
}

func isAvailable(f *facts.Model, g *Group, gone state.Gone) bool {
	if lacksPair := f.IsSplit(g.Observed) && !f.View.IsServing(g.Observed, gone); lacksPair {
		return false
	}
	if g.target != nil {
		return g.IsAvailable(g.target, func(role string) int { return wantedReplicas(f, g, role) }, gone)
	}
	if g.Removing || g.ActivePods == 0 {
		return false
	}
	// Without a revision, the spec has the numbers. A role that is no longer in the spec needs all of its replicas.
	isShort := func(r workloadv1alpha1.Role) bool {
		return g.WholeReplicas(r.Name, gone) < int(ptr.Deref(r.Replicas, 1))
	}
	isBroken := func(r *state.Replica) bool { return r.HasPods() && !r.Available && !hasRole(f.Update, r.Role) }
	return !slices.ContainsFunc(f.Spec.Template.Roles, isShort) && !slices.ContainsFunc(g.Replicas, isBroken)
}
