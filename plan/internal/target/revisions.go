package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Which revision does a Pod get? A new Pod gets the target of its role replica, and only these rules set targets.
//
// With ServingGroupRollingUpdate the rules below apply to the group, and each of its role replicas gets the group's
// revision. With RoleRollingUpdate they apply to each role replica. In order:
//
//  1. version.Decide: a unit with Pods keeps their revision until the rollout replaces it. A unit without Pods gets the
//     update revision, unless a pause or the partition holds it back. A stand-in follows the unit that it replaces.
//  2. chooseGroupRevisions: a group is not held back if the rollout has deleted it already, or if it would have no Pods.
//  3. awaitGroupWeights, awaitReplicaWeights: until the weights of the update revision are there, units get an older one.
//  4. awaitDependencies: no role replica gets its new template before the roles that it depends on have theirs.
//  5. limitUnprovenGroups, limitUnprovenReplicas: until the update revision has served, it reaches only
//     maxUnavailable + maxSurge units. The others get the fallback, which fallback.go finds.
//  6. keepPairs, in pairs.go: no prefill or decode replica gets weights with which it, or another one, would have no partner.
//
// Rules 3 to 6 only take the update revision away, and only from units without Pods. Before them, hold.go takes away a revision
// that fails requests in the same way.
//
// A unit that has lost all of its Pods has also lost their labels. For rule 1, the revision that it had (Origin.Own) then comes
// from the record of its recovery, its terminating Pods or its PodGroup; see lastHash in facts/group.go, and replicaOrigin in
// strategy.go. If none of these is left, the unit counts as new.

// chooseRevisions applies version.Decide to the units of a pool. A percentage is a share of the units that count.
func chooseRevisions[T member](in *input, p *Pool, members []T, counts func(*Unit) bool) {
	const usualSize = 8 // A pool up to this size needs no allocation.
	units := slices.Grow(make([]version.Unit, 0, usualSize), len(members))
	for _, m := range members {
		u := m.unit()
		units = append(units, version.Unit{Origin: u.origin, Place: u.Place, Counts: counts(u)})
	}
	pool := versionPool(in, p)
	decision := version.Decide(&pool, units)
	p.LacksShare = decision.LacksShare
	for i, m := range members {
		u, choice := m.unit(), decision.Of(i)
		u.target, u.Protected, u.Due = choice.Revision, choice.Protected, choice.Due
	}
}

func isPinned(u *Unit) bool        { return u.origin.Pinned }
func isInWantedGroup(u *Unit) bool { return u.group.Wanted }

func versionPool(in *input, p *Pool) version.Pool {
	return version.Pool{
		Role: p.Role, Update: in.Update, Current: p.current, Paused: in.Paused,
		Partition: p.Limits.Partition, IsShare: p.isShare, Surge: p.Surge,
		UpdateIsSafe: in.fallbacks.Fallback == nil && in.coordination == nil && !in.AwaitsWeights(),
	}
}

// chooseGroupRevisions is chooseRevisions with the exceptions for groups.
func chooseGroupRevisions(in *input, p *Pool, groups []*Group, counts func(*Unit) bool) {
	chooseRevisions(in, p, groups, counts)
	for _, g := range groups {
		if isHeld := in.Paused || g.Protected; isHeld && !g.HasPods() {
			// A pause does not undo a step that has begun.
			stepHasBegun := g.origin.Own == nil && !g.Protected && isReplaced(in.Model, g)
			if stepHasBegun || onlyUpdateHasPods(in.Model, g.target) {
				g.Hash, g.target = "", in.Update
			}
		}
		g.Outdated = g.origin.Outdated
		avoidFailingGroup(in, g)
		awaitGroupWeights(in, g)
		g.Available = isAvailable(in.Model, g, nil)
	}
}

// onlyUpdateHasPods reports whether an older revision is not worth keeping, because all of its roles are scaled to zero
// and those of the update revision are not.
func onlyUpdateHasPods(f *facts.Model, older *state.Revision) bool {
	return f.HasNoReplicas(older) && !f.HasNoReplicas(f.Update)
}

// awaitGroupWeights gives a group an older revision in place of one that lacks its weights. If there is none, the group
// keeps its target, and gets neither a gang nor Pods.
func awaitGroupWeights(in *input, g *Group) {
	if in.Interim == nil || g.target != in.Update || g.origin.Pinned {
		return
	}
	g.target, g.Outdated = cmp.Or(groupFallback(in, g), in.Interim), true
	replacesGroups := len(in.strategy.rolledRoles(in.Model)) == 0
	g.Due = replacesGroups && !in.Paused && !g.Protected
}

// awaitReplicaWeights does the same for role replicas that are rolled out one by one. The revision of their group has its
// weights, but may never have served, so they prefer one that works.
func awaitReplicaWeights(in *input, g *Group, role *Role) {
	if in.Interim == nil || role.Policy == followsGroup {
		return
	}
	for _, r := range role.Replicas {
		isDetermined := r.Protected || in.Paused || r.IsStandIn()
		keepsTarget := isDetermined && r.target != in.Update
		if r.ActivePods == 0 && !keepsTarget {
			r.target = cmp.Or(replicaFallback(in, g, role.Role), g.target)
		}
	}
}

// awaitDependencies gives added and recovered replicas a template that works, while a role that they depend on has no
// replica with its new template. A surge replica has no use for an old template, so it gets no Pods yet.
func awaitDependencies(in *input, g *Group) {
	for _, role := range g.Roles {
		if role.Progress == nil || len(role.Progress.Missing) == 0 {
			continue
		}
		working := replicaFallback(in, g, role.Role)
		if working == nil {
			continue
		}
		for _, r := range role.Replicas {
			if r.ActivePods > 0 || r.target != in.Update {
				continue
			}
			if r.Surge {
				r.AwaitsDependency = true
			} else {
				r.target = working
			}
		}
	}
}

// limitUnprovenGroups adds the groups with the update revision to the trial. Those for which it has no room get a fallback.
func limitUnprovenGroups(in *input, trial *Trial, groups []*Group) {
	if !trial.CoversGroups() {
		return
	}
	for _, g := range byClaimToUpdate(in, groups) {
		if g.target != in.Update {
			continue
		}
		hasItAlready := g.ActivePods > 0 || g.Protected
		// The arbiter exceeds the limit to repair a model that is down; see blocksRepair.
		isRepair := trial.NothingServes() && isReplaced(in.Model, g)
		if hasItAlready || isRepair || trial.Allows(&g.Unit) {
			trial.Add(&g.Unit)
			continue
		}
		g.target = groupFallback(in, g)
		g.Outdated, g.Due = true, !in.Paused
	}
}

// limitUnprovenReplicas does the same for role replicas.
func limitUnprovenReplicas(in *input, trial *Trial, groups []*Group) {
	if trial.Fallback == nil || trial.CoversGroups() {
		return
	}
	for _, r := range openRoleTrials(in, trial, groups) {
		isExcluded := isHeldBack(in.Model, r) || r.IsSpare() && trial.WouldBeSpare(r)
		if r.ActivePods > 0 || !isExcluded && trial.Allows(&r.Unit) {
			trial.Add(&r.Unit)
		} else {
			r.target = replicaFallback(in, r.group, r.Role)
		}
	}
}

// openRoleTrials puts the roles with a fallback on trial. It returns their replicas that have or would get the update
// revision, in the order in which they take the room: those with Pods, those of a surge, and then the others.
//
// In a role that is down, a replica that finds no nodes or quota takes no room. The broken replicas may hold what it needs,
// so it must not hold up their replacement.
func openRoleTrials(in *input, trial *Trial, groups []*Group) []*Replica {
	isDown := map[string]bool{}
	for role := range trial.byRole {
		isDown[role] = isRoleDown(in.Model, role)
	}
	var running, surge, others []*Replica
	for _, g := range byClaimToUpdate(in, groups) {
		for _, role := range g.Roles {
			if trial.FallbackOf(role.Role) == nil {
				continue
			}
			trial.openRole(in.Model, g, role, isDown[role.Role])
			for _, r := range role.Replicas {
				switch {
				case r.target != in.Update:
				case isDown[r.Role] && in.WaitsForNodes(r.Replica):
					trial.lacksNodes[r.Role] = true
				case isDown[r.Role] && isSurgeWithoutRoom(in.Model, r):
				case r.ActivePods > 0:
					running = append(running, r)
				case r.Surge, r.StandsInFor.IsLost:
					surge = append(surge, r)
				default:
					others = append(others, r)
				}
			}
		}
	}
	return slices.Concat(running, surge, others)
}

// isSurgeWithoutRoom reports whether a surge replica lacks quota, or has to leave the freed nodes to a replacement.
func isSurgeWithoutRoom(f *facts.Model, r *Replica) bool {
	isRoomScarce := f.QuotaExceeded || isReplaced(f, r.group)
	return r.Surge && !facts.IsScheduled(r.Replica) && isRoomScarce
}

// isHeldBack reports whether the partition or a pause keeps the rollout from a replica. A step that has begun goes on.
func isHeldBack(f *facts.Model, r *Replica) bool {
	return r.Protected || f.Paused && !isReplaced(f, r.group)
}

// byClaimToUpdate returns the wanted groups in the order in which they get the room of a trial.
func byClaimToUpdate(in *input, groups []*Group) []*Group {
	const (
		keepsItsRevision = iota
		replacesLost     // The group that it replaces will get no Pods, and must not take the room.
		deletedForUpdate
		added
		lostItsPods
	)
	ofGroups := in.fallbacks.CoversGroups()
	rank := func(g *Group) int {
		switch {
		case ofGroups && (g.ActivePods > 0 || g.Protected):
			return keepsItsRevision
		case g.StandsInFor.IsLost:
			return replacesLost
		case isReplaced(in.Model, g), ofGroups && g.Hash == in.Update.Hash:
			return deletedForUpdate
		case g.Hash == "":
			return added
		default:
			return lostItsPods
		}
	}
	wanted := slices.DeleteFunc(slices.Clone(groups), func(g *Group) bool { return !g.Wanted })
	slices.SortFunc(wanted, func(a, b *Group) int { return cmp.Or(rank(a)-rank(b), b.Ordinal-a.Ordinal) })
	return wanted
}
