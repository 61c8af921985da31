package target

import (
	"cmp"

	"github.com/gangway-serving/gangway/plan/state"
)

// This file alone sets the revision of a unit. Three rules apply, in this order:
//
//  1. aim: a unit with Pods keeps their revision until the rollout replaces it. One without gets the update revision,
//     unless a pause or the partition holds it.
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

func (m *Model) aim(u *Unit, s standing) {
	switch {
	case s.pinned && s.outdated:
		u.target, u.Due = s.own, !m.isHeld(u)
	case s.pinned:
		u.target = m.Update
	case u.Protected && hasRole(m.Current, u.Pool.Role):
		u.target = cmp.Or(s.own, m.Current)
	case m.isHeld(u):
		u.target = cmp.Or(s.own, s.fresh)
	default:
		u.target = s.fresh
	}
}

func (m *Model) aimGroup(g *Group) {
	s := m.Strategy.groupStanding(m, g)
	m.aim(&g.Unit, s)
	g.Outdated = s.outdated
	// A group that has no Pods and wants none has no revision to keep.
	if m.isHeld(&g.Unit) && !g.HasPods() && m.HasNoReplicas(g.target) {
		g.Hash, g.target = "", m.Update
	}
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

// IsRecreatedUnchanged reports whether a group that is deleted gets the same revision when it is created again: the update
// revision or, with a partition, the current revision.
func (m *Model) IsRecreatedUnchanged(g *Group) bool {
	partition := g.Protected
	for _, l := range m.roleLimits {
		partition = partition || l.Partition > 0
	}
	return !g.Outdated && (!partition || g.Hash == m.Current.Hash)
}
