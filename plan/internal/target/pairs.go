package target

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/state"
)

// A rollout of roles that changes the weights of prefill or decode splits a group: old and new replicas are no pairs. A
// replica then gets the new template only if
//
//   - a partner with the new weights exists or is sure to come, and
//   - it is not the last partner of an old replica that has to stay.
//
// Outlook.Hindrance asks that. The arbiter replaces no replica with a hindrance, and keepPairs gives a lost one its old weights
// back. Both must agree, or the rollout would replace a replica again and again.

// Split is the prefill and the decode role of a group that is split, or that the rollout will split.
type Split [2]*Role

// Other returns the other role than that of a pool; nil for a third role, and in a group that is not split.
func (s *Split) Other(p *Pool) *Role {
	switch {
	case s == nil:
		return nil
	case p == &s[0].Pool:
		return s[1]
	case p == &s[1].Pool:
		return s[0]
	default:
		return nil
	}
}

// findSplit returns nil if all prefill and decode replicas of a group are pairs, before and after their update.
func findSplit(in *input, g *Group) *Split {
	if len(in.strategy.rolledRoles(in.Model)) == 0 || !in.NeedsPairs(g.Observed) {
		return nil
	}
	var s Split
	for _, role := range g.Roles {
		switch {
		case len(role.Replicas) == 0:
		case in.IsPrefill(role.Replicas[0].Replica):
			s[0] = role
		case in.View.IsFront(role.Replicas[0].Replica):
			s[1] = role
		}
	}
	if s[0] == nil || s[1] == nil || arePairs(in.Model, s[0], s[1]) {
		return nil
	}
	return new(s)
}

// arePairs reports whether all replicas of two roles are pairs, before and after their update.
func arePairs(f *facts.Model, prefill, decode *Role) bool {
	// A large model has thousands of replicas, and nearly each has the target of the one before it.
	isRepeat := func(role *Role, i int) bool { return i > 0 && role.Replicas[i].target == role.Replicas[i-1].target }
	for i, p := range prefill.Replicas {
		for j, d := range decode.Replicas {
			if isRepeat(prefill, i) || isRepeat(decode, j) {
				continue
			}
			pairs := func(ofP, ofD *state.Revision) bool { return f.WouldPair(p.Replica, ofP, d.Replica, ofD) }
			if !pairs(p.target, d.target) || !pairs(f.Update, d.target) || !pairs(p.target, f.Update) {
				return false
			}
		}
	}
	return true
}

// Hindrance is why a replica of a split group must not get a revision.
type Hindrance uint8

const (
	// Unhindered: it may.
	Unhindered Hindrance = iota
	// LastPartner: a replica of the other role that has to stay would have no partner left.
	LastPartner
	// NoPartner: it would have no partner itself.
	NoPartner
)

// Outlook says which partners the replicas of a split group are going to have.
type Outlook struct {
	Model *facts.Model
	Split *Split
	Trial *Trial
	// IsReplaced reports whether this plan gives a replica the update revision.
	IsReplaced func(*Replica) bool
}

// Hindrance returns why a replica must not get a revision, and the replica of the other role that it is needed for.
func (o Outlook) Hindrance(r *Replica, rev *state.Revision) (Hindrance, *Replica) {
	otherRole := o.Split.Other(r.Pool)
	others := otherRole.Replicas
	isPartner := func(other *Replica) bool {
		hasIt := o.Model.WouldPair(r.Replica, rev, other.Replica, o.next(other))
		return canPartner(other) && (hasIt || o.Model.WouldPair(r.Replica, rev, other.Replica, o.Model.Update) && o.isSoonReplaced(otherRole, other))
	}
	if first := slices.IndexFunc(others, canPartner); first >= 0 && !slices.ContainsFunc(others, isPartner) {
		return NoPartner, others[first]
	}
	if left := o.abandoned(r, rev); o.haveToStay(left) {
		return LastPartner, left[0]
	}
	return Unhindered, nil
}

// canPartner reports false for a replica that may never run: one that is optional and has no nodes, or a stand-in that
// has not taken over. A surge that waits for a dependency cannot ask for nodes yet, so it has the benefit of the doubt.
func canPartner(r *Replica) bool { return !r.Extra && (!r.IsSpare() || r.AwaitsDependency) }

// next returns the revision that a replica has after this plan.
func (o Outlook) next(r *Replica) *state.Revision {
	if o.IsReplaced(r) {
		return o.Model.Update
	}
	return r.target
}

// abandoned returns the replicas of the other role that have no partner once r has a revision, and could have r as one.
func (o Outlook) abandoned(r *Replica, rev *state.Revision) (left []*Replica) {
	for _, other := range o.Split.Other(r.Pool).Replicas {
		pairs := func(peer *Replica, rev *state.Revision) bool {
			return o.Model.WouldPair(peer.Replica, rev, other.Replica, other.target)
		}
		if !canPartner(other) || o.IsReplaced(other) || pairs(r, rev) || r.ActivePods > 0 && !pairs(r, nil) {
			continue
		}
		remains := func(peer *Replica) bool { return peer != r && canPartner(peer) && pairs(peer, o.next(peer)) }
		if !slices.ContainsFunc(o.Split.Other(other.Pool).Replicas, remains) {
			left = append(left, other)
		}
	}
	return left
}

// isHeld reports whether the rollout will not replace a replica in the foreseeable future.
func (o Outlook) isHeld(r *Replica) bool { return !r.Due || o.Model.AwaitsWeights() || o.Model.Held }

// haveToStay reports whether some replicas of a role cannot be replaced together with their last partner. While the new
// template of their role is unproven, only a single one can, so that a wrong template costs no more than that. A role that
// waits for a dependency cannot prove its template first.
func (o Outlook) haveToStay(replicas []*Replica) bool {
	if len(replicas) == 0 {
		return false
	}
	switch first := replicas[0]; {
	case slices.ContainsFunc(replicas, o.isHeld):
		return true
	case o.Trial.FallbackOf(first.Role) == nil, first.Pool.Progress != nil && len(first.Pool.Progress.Missing) > 0:
		return false
	default:
		return len(replicas) > 1 || !o.Trial.Allows(&first.Unit)
	}
}

// isSoonReplaced reports whether the settings of a role let the rollout replace one of its replicas.
func (o Outlook) isSoonReplaced(role *Role, r *Replica) bool {
	canSpareOne := role.Limits.MaxUnavailable > 0 || facts.Count(role.Replicas, canPartner) > role.Wanted
	isAllowed := canSpareOne && !o.isHeld(r) && o.Trial.Allows(&r.Unit)
	return isAllowed && !slices.ContainsFunc(o.abandoned(r, o.Model.Update), o.isHeld)
}

// waitsForPartners reports whether each due replica of a role is the last partner of several replicas of the other role. The
// only replica of a role does not wait for them, because its group stops anyway.
func waitsForPartners(f *facts.Model, g *Group, role *Role) bool {
	other := g.Split.Other(&role.Pool)
	if other == nil || len(role.Replicas) < 2 {
		return false
	}
	return !slices.ContainsFunc(role.Replicas, func(r *Replica) bool {
		isOtherPartner := func(peer *state.Replica) bool { return peer != r.Replica && f.IsLoaded(peer) }
		dependsOnIt := func(x *Replica) bool {
			return f.IsLoaded(x.Replica) && f.ArePartners(r.Replica, x.Replica) && !f.HasPartner(x.Replica, isOtherPartner)
		}
		return r.Due && (!f.IsLoaded(r.Replica) || facts.Count(other.Replicas, dependsOnIt) < 2)
	})
}

// keepPairs gives a replica without Pods an older revision if its target would leave it, or another one, without a partner.
// A surge has no use for an old template.
func keepPairs(in *input, trial *Trial, g *Group) {
	g.Split = findSplit(in, g)
	if g.Split == nil {
		return
	}
	outlook := Outlook{Model: in.Model, Split: g.Split, Trial: trial, IsReplaced: func(*Replica) bool { return false }}
	for _, r := range slices.Concat(g.Split[0].Replicas, g.Split[1].Replicas) {
		isDetermined := (r.Protected || in.Paused) && r.target != in.Update
		if r.ActivePods > 0 || r.Surge || isDetermined {
			continue
		}
		switch hindrance, partner := outlook.Hindrance(r, r.target); {
		case in.Held && hindrance == NoPartner && partner.target == in.Update:
			r.target = in.Update // The hold came too late for the old partners, and a pair that fails some requests is better than none.
		case partner != nil:
			r.target = revisionToPair(in, r, partner)
		case r.Extra:
			followDrained(g.Split, r)
		}
	}
}

// revisionToPair returns an older revision with which a replica pairs with another, or else its target. It prefers those on
// which its role is known to work.
func revisionToPair(in *input, r, partner *Replica) *state.Revision {
	for _, rev := range [...]*state.Revision{replicaFallback(in, r.group, r.Role), r.origin.Own, r.Pool.current, partner.target} {
		isOlder := isAlternative(in.Model, r.Role, rev) && !facts.LacksWeights(rev)
		if isOlder && in.WouldPair(r.Replica, rev, partner.Replica, partner.target) {
			return rev
		}
	}
	return r.target
}

// followDrained gives a stand-in the revision of the replica on the drained node, whose partners it has to take over.
func followDrained(s *Split, standIn *Replica) {
	for _, r := range slices.Concat(s[0].Replicas, s[1].Replicas) {
		if r.Pool == standIn.Pool && r.Position == standIn.Position && r.ActivePods > 0 && r.target != nil {
			standIn.target = r.target
		}
	}
}

// withPartners adds to the units of a role what a scale-down must know of a split group. A replica without a partner goes
// early, like any that answers no requests. Of the replicas that serve the same partners, one stays longest, and the longer
// the more partners it has. Roles scale one after the other, so the second one keeps the partners of what the first has kept.
func withPartners(f *facts.Model, g *Group, replicas []*Replica, units []size.Unit) {
	stays := func(r *state.Replica) bool {
		return f.IsLoaded(r) && !slices.ContainsFunc(g.Surplus, func(s *Replica) bool { return s.Replica == r })
	}
	isPaired := func(r *Replica) bool { return stays(r.Replica) && f.HasPartner(r.Replica, stays) }
	if !f.IsSplit(g.Observed) || !slices.ContainsFunc(replicas, isPaired) {
		return
	}
	hasKeeper := map[string]bool{}
	for i, r := range replicas {
		switch {
		case !isPaired(r):
			units[i].Unresponsive = true
		case r.Available && !hasKeeper[r.RoleHash]:
			hasKeeper[r.RoleHash] = true
			units[i].Progress += facts.Count(g.Replicas, func(other *state.Replica) bool { return stays(other) && f.ArePartners(r.Replica, other) })
		}
	}
}
