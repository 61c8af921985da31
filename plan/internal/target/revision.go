package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file alone sets the revision of a unit. Three rules apply, in this order:
//
//  1. aim: a unit with Pods keeps their revision until the rollout replaces it. One without gets the update revision,
//     unless a pause or the partition holds it: then it gets the one that it had, or else the current revision.
//     A stand-in follows the drained unit.
//  2. awaitDependencies: no replica gets its new template before the roles that it depends on have theirs.
//  3. limitUnproven: a revision on which nothing serves yet reaches only as many units as the rollout may take.
//
// The last two only take the update revision away, and only from units without Pods.

// standing is how a unit relates to the revisions. The Strategy describes it.
type standing struct {
	// pinned: its Pods determine its revision. outdated: they are not of the update revision.
	pinned, outdated bool
	// own is the revision that it has or had; nil if that is unknown. fresh is the one for a unit without a past.
	own, fresh *state.Revision
}

func (m *Model) isHeld(u *Unit) bool { return m.Paused || u.Protected }

func (m *Model) aim(u *Unit) {
	current := m.current[u.Pool.Role]
	if current == nil || matches(u.Pool.Role, u.fresh, current) {
		current = u.fresh
	}
	switch u.Due = u.outdated && u.pinned && !m.isHeld(u); {
	case u.pinned && u.outdated:
		u.target = u.own
	case u.pinned:
		u.target = m.Update
	case u.Protected && u.Pool.isShare:
		u.target = current
	case m.isHeld(u):
		u.target = cmp.Or(u.own, current)
	default:
		u.target = u.fresh
	}
}

// aimAll aims the units of a pool, which are sorted by ordinal. A percentage is a share of those that count.
func aimAll[T member](m *Model, p *Pool, units []T, counts func(*Unit) bool) {
	if p.isShare {
		protectShare(m, p, units, counts)
	}
	for _, u := range units {
		m.aim(u.unit())
	}
	for _, u := range units {
		if standIn := u.unit(); standIn.Relieves != "" {
			if i := slices.IndexFunc(units, func(d T) bool { return d.unit().pinned && !d.unit().isExtra && d.unit().Position == standIn.Position }); i >= 0 {
				m.aimStandIn(standIn, units[i].unit())
			}
		}
	}
}

// aimStandIn gives a stand-in the revision of the drained unit, so that a drain neither spreads a revision nor depends on
// an unproven one. Only if the rollout would replace it anyway does it get the update revision. It is not due meanwhile.
func (m *Model) aimStandIn(u, drained *Unit) {
	u.Due, u.Protected = false, drained.Protected
	switch isProven := m.Trial.Fallback == nil && m.Coordination == nil; {
	case u.pinned:
	case drained.Due && isProven:
		u.target = m.Update
	default:
		u.target = cmp.Or(drained.target, u.target)
	}
}

// protectShare protects the lowest units with the current revision. If these are too few, it adds units without Pods, last
// those that had the update revision. It never takes the update revision from Pods.
func protectShare[T member](m *Model, p *Pool, units []T, counts func(*Unit) bool) {
	left, withdrawn := p.Limits.Partition, 0
	protect := func(leave int, takes func(*Unit) bool) {
		for _, e := range units {
			if u := e.unit(); left > leave && !u.Protected && !u.isExtra && counts(u) && takes(u) {
				u.Protected = true
				left--
			}
		}
	}
	for _, e := range units {
		u := e.unit()
		if u.Protected = false; counts(u) && u.outdated && !m.hasCurrent(u) {
			withdrawn++
		}
	}
	protect(0, m.hasCurrent)
	if m.current[p.Role] == m.Update {
		return
	}
	// A surge only stands in for the units of a withdrawn revision, which fill the share when they are replaced.
	leave := min(p.Surge, withdrawn)
	protect(leave, func(u *Unit) bool { return !u.pinned && !matches(p.Role, u.own, m.Update) })
	protect(leave, func(u *Unit) bool { return !u.pinned })
	p.LacksShare = left > 0
}

// hasCurrent reports whether a unit has or had the current revision of a rollout. Outdated Pods of which that is not known
// may have it.
func (m *Model) hasCurrent(u *Unit) bool {
	if u.own == nil || facts.IsRestored(u.own) || matches(u.Pool.Role, u.own, m.Update) {
		return u.outdated
	}
	return matches(u.Pool.Role, u.own, m.current[u.Pool.Role])
}

// aimGroups runs before scaling, which must know the groups that are due, and again for the groups that it wants.
func (m *Model) aimGroups(counts func(*Unit) bool) {
	aimAll(m, m.Pool, m.Groups, counts)
	for _, g := range m.Groups {
		// A pause does not undo a step that has begun.
		hasBegun := g.own == nil && !g.Protected && m.IsReplaced(g)
		if m.isHeld(&g.Unit) && !g.HasPods() && (hasBegun || m.isEmptyBesideUpdate(g.target)) {
			g.Hash, g.target = "", m.Update
		}
		g.Outdated, g.Available = g.outdated, m.IsAvailable(g, nil)
	}
}

// isEmptyBesideUpdate reports whether a revision is nothing to keep: its groups have no Pods, and updated ones do.
func (m *Model) isEmptyBesideUpdate(rev *state.Revision) bool {
	return m.HasNoReplicas(rev) && !m.HasNoReplicas(m.Update)
}

// hasRole reports whether a revision can give Pods to a role or, with "", to a group.
func hasRole(rev *state.Revision, role string) bool {
	return rev != nil && (role == "" || rev.Workers(role) >= 0)
}

// awaitDependencies gives added and recovered replicas a template that works. Those of a surge have no use for an old one.
func (m *Model) awaitDependencies(g *Group) {
	for _, role := range g.Roles {
		if role.Progress == nil || len(role.Progress.Missing) == 0 {
			continue
		}
		working, _ := m.workingRevision(role.Role, g)
		working = cmp.Or(working, m.Trial.fallbacks[role.Role])
		for _, r := range role.Replicas {
			switch {
			case working == nil || r.ActivePods > 0 || r.target != m.Update:
			case r.Surge:
				r.Early = true
			default:
				r.target = working
			}
		}
	}
}

func (m *Model) limitUnprovenGroups() {
	fallback := m.Trial.fallbacks[""]
	if fallback == nil {
		return
	}
	if m.Trial.NothingServes() {
		// The groups of a surge are extras only beside others, which a model that returns from zero does not have yet.
		m.Trial.limit = m.Pool.Limits.MaxUnavailable + m.Pool.Surge
	}
	for _, g := range m.byClaimToUpdate() {
		repairs := m.Trial.NothingServes() && m.IsReplaced(g)
		switch {
		case g.target != m.Update:
		case g.ActivePods > 0, g.Protected, repairs, m.Trial.Allows(&g.Unit):
			m.Trial.Add(&g.Unit)
		default:
			g.target, g.Outdated, g.Due = cmp.Or(m.Trial.proven[g.Hash], fallback), true, !m.Paused
		}
	}
}

// limitUnprovenReplicas counts the replicas that have Pods before it admits others.
func (m *Model) limitUnprovenReplicas() {
	roles := m.openRoleTrials()
	for _, active := range [...]bool{true, false} {
		for _, role := range roles {
			for _, r := range role.Replicas {
				if r.target == m.Update && (r.ActivePods > 0) == active {
					m.limitUnprovenReplica(r)
				}
			}
		}
	}
}

// limitUnprovenReplica never puts a spare replica on trial: it may not fit now, and later take the nodes of one that works.
func (m *Model) limitUnprovenReplica(r *Replica) {
	switch held := r.Protected || m.Paused && !m.IsReplaced(r.group); {
	case r.Surge && !held:
	case r.ActivePods > 0, !held && !r.IsSpare() && m.Trial.Allows(&r.Unit):
		m.Trial.Add(&r.Unit)
	default:
		working, _ := m.workingRevision(r.Role, r.group)
		r.target = cmp.Or(working, m.Trial.fallbacks[r.Role])
	}
}

// HashToRecover returns the revision that a recovery records for a group. One that is only partly updated has none: all of
// its replicas would come back updated, also those that a pause or a partition holds.
func (m *Model) HashToRecover(g *Group) string {
	for r := range g.WantedReplicas() {
		if g.Hash == m.Update.Hash && !matches(r.Role, r.target, m.Update) {
			return ""
		}
	}
	return g.Hash
}

// IsRecreatedUnchanged reports whether a group that is deleted gets the same revision when it is created again: the update
// revision or, with a pause or a partition, the current revision.
func (m *Model) IsRecreatedUnchanged(g *Group) bool {
	held := m.isHeld(&g.Unit) || m.Pool.LacksShare || m.hasRolePartition()
	return !g.Outdated && (!held || g.Hash == m.current[""].Hash)
}

func (m *Model) hasRolePartition() bool {
	for _, p := range m.rolePools {
		if p.Limits.Partition > 0 {
			return true
		}
	}
	return false
}
