package target

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// A new Pod gets the target revision of its role replica. With ServingGroupRollingUpdate, the target is chosen for the group, and its
// role replicas follow it. With RoleRollingUpdate, it is chosen for each role replica. This file chooses the target according to the
// user's settings, and only gates.go changes it afterward.
//
// A unit that has lost all of its Pods has also lost their revision labels. Its previous revision (Origin.Own) then comes from its
// recovery record, its terminating Pods or its PodGroup; see lastHash in ../facts/group.go and replicaOrigin in strategy.go. If none
// of these remains, the unit counts as new.

// chooseRevisions sets the target revision of each group or role replica in a pool, using version.Decide. counts
// selects the groups or replicas that a percentage partition can protect.
func chooseRevisions[T poolUnit](m *Model, p *Pool, members []T, counts func(*Unit) bool) {
	const usualSize = 8 // Pools up to this size need no heap allocation.
	units := slices.Grow(make([]version.Unit, 0, usualSize), len(members))
	for _, x := range members {
		u := x.unit()
		units = append(units, version.Unit{Origin: u.origin, Slot: u.Slot, Counts: counts(u)})
	}
	pool := versionPool(m, p)
	decision := version.Decide(&pool, units)
	p.BelowPercentage = decision.BelowPercentage
	for i, x := range members {
		u, choice := x.unit(), decision.Of(i)
		u.target, u.Protected, u.Due = choice.Revision, choice.Protected, choice.Due
	}
}

func isPinned(u *Unit) bool        { return u.origin.Pinned }
func isInWantedGroup(u *Unit) bool { return u.group.Wanted }

func versionPool(m *Model, p *Pool) version.Pool {
	return version.Pool{
		Role: p.Role, Update: m.Update, Current: p.current, Paused: m.Paused,
		Partition: p.Limits.Partition, IsPercentage: p.isPercentage, Surge: p.Surge,
		UpdateIsSafe: m.Unproven.Fallback == nil && m.Coordination == nil && !m.AwaitsWeights(),
	}
}

// chooseGroupRevisions chooses the groups' target revisions, and then applies the rules in gates.go. A pause or a
// partition does not keep a group on an older revision in these cases:
//
//   - The rollout has already deleted the group.
//   - The group would have no Pods.
//   - The group's Pods would not be outdated.
func chooseGroupRevisions(m *Model, counts func(*Unit) bool) {
	chooseRevisions(m, m.Pool, m.Groups, counts)
	for _, g := range m.Groups {
		if (m.Paused || g.Protected) && !g.HasPods() {
			stepHasBegun := g.origin.Own == nil && !g.Protected && m.IsReplaced(g)
			if stepHasBegun || onlyUpdateHasPods(m.Model, g.target) || onlyAddsRoles(m, g.target) {
				g.Hash, g.target = "", m.Update
			}
		}
		g.Outdated = g.origin.Outdated
	}
	applyGates(m, m.allGroups)
	for _, g := range m.Groups {
		g.Available = m.IsAvailable(g, nil)
	}
}

// onlyAddsRoles reports whether a RoleRollingUpdate from an older revision would keep all of that revision's Pods. A
// group with such Pods gets the added roles even during a pause. If the group were created without those roles, its
// Kueue Pod group would not match, and the planner would recreate it in a loop.
func onlyAddsRoles(m *Model, older *state.Revision) bool {
	return m.Strategy.RollsRoles() && !slices.ContainsFunc(older.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return revision.RoleReplicas(m.ModelServing, older.Template, r.Name) > 0 && !version.SameTemplate(r.Name, older, m.Update)
	})
}

// onlyUpdateHasPods reports whether all roles of an older revision are scaled to zero, while the update revision has replicas.
func onlyUpdateHasPods(f *facts.Model, older *state.Revision) bool {
	return f.HasNoReplicas(older) && !f.HasNoReplicas(f.Update)
}
