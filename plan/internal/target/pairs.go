package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/state"
)

// A RoleRollingUpdate that changes the weights of prefill or decode splits a group, because old and new replicas cannot work as a
// pair. A replica then gets the new template only if both of these are true:
//
//   - A partner with the new weights exists, or is certain to be created.
//   - The replica is not the last partner of an old replica that has to stay.
//
// PairingForecast.Obstacle checks both conditions for pairGate, here and in the arbiter.

// Split contains a group's prefill role and decode role, in that order. It is set if a change of weights prevents old
// and new replicas of these roles from pairing with each other, now or later in the rollout.
type Split [2]*Role

// Other returns the counterpart of a prefill or decode role. It returns nil for any other role, and if s is nil.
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

// findSplit returns a group's prefill and decode roles if some of their replicas cannot work as a pair, either before
// or after their update. Otherwise it returns nil.
func findSplit(m *Model, g *Group) *Split {
	if len(g.Roles) == 0 || !m.Strategy.RollsRoles() || !m.NeedsPairs(g.Observed) {
		return nil
	}
	var s Split
	for _, role := range g.Roles {
		switch {
		case len(role.Replicas) == 0:
		case m.IsPrefill(role.Replicas[0].Replica):
			s[0] = role
		case m.View.IsFront(role.Replicas[0].Replica):
			s[1] = role
		}
	}
	if s[0] == nil || s[1] == nil || arePairs(m.Model, s[0], s[1]) {
		return nil
	}
	return new(s)
}

// arePairs reports whether every prefill replica can work with every decode replica, both before and after their
// update.
func arePairs(f *facts.Model, prefill, decode *Role) bool {
	// A large model has thousands of replicas, and nearly all of them have the same target revision as the preceding
	// replica.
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

// PairingObstacle is the reason why a prefill or decode replica must not get a revision while old and new replicas
// cannot pair.
type PairingObstacle uint8

const (
	// NoObstacle means that the replica can get the revision.
	NoObstacle PairingObstacle = iota
	// LastPartner means that a replica of the other role (prefill or decode) has to keep its revision, and would have
	// no partner left.
	LastPartner
	// NoPartner means that the replica itself would have no prefill or decode partner with the same weights.
	NoPartner
)

// PairingForecast predicts which partners a group's prefill and decode replicas will have during a change of weights
// that prevents old and new replicas from pairing.
type PairingForecast struct {
	Model    *facts.Model
	Split    *Split
	Unproven *UnprovenLimiter
	// IsReplaced reports whether this plan gives a replica the update revision.
	IsReplaced func(*Replica) bool
}

// Obstacle returns why a prefill or decode replica must not get a revision, and the affected replica of the other role.
func (f PairingForecast) Obstacle(r *Replica, rev *state.Revision) (PairingObstacle, *Replica) {
	otherRole := f.Split.Other(r.Pool)
	others := otherRole.Replicas
	isPartner := func(other *Replica) bool {
		hasIt := f.Model.WouldPair(r.Replica, rev, other.Replica, f.next(other))
		return canPartner(other) && (hasIt || f.Model.WouldPair(r.Replica, rev, other.Replica, f.Model.Update) && f.isSoonReplaced(otherRole, other))
	}
	if first := slices.IndexFunc(others, canPartner); first >= 0 && !slices.ContainsFunc(others, isPartner) {
		return NoPartner, others[first]
	}
	if left := f.abandoned(r, rev); f.cannotFollow(left) {
		return LastPartner, left[0]
	}
	return NoObstacle, nil
}

// canPartner reports whether a prefill or decode replica can be relied on as a partner. It returns false for a replica
// that might never run: an optional replica without nodes, or a replacement replica that has not taken over. A surge
// replica that waits for a dependency cannot request nodes yet, so it is assumed to fit.
func canPartner(r *Replica) bool { return !r.Extra && (!r.IsSpare() || r.AwaitsDependency) }

// next returns the revision that a replica has after this plan.
func (f PairingForecast) next(r *Replica) *state.Revision {
	if f.IsReplaced(r) {
		return f.Model.Update
	}
	return r.target
}

// abandoned returns the replicas of the other role (prefill or decode) that rely on r as a partner, and would have no
// partner left if r got the revision rev.
func (f PairingForecast) abandoned(r *Replica, rev *state.Revision) (left []*Replica) {
	for _, other := range f.Split.Other(r.Pool).Replicas {
		pairs := func(peer *Replica, rev *state.Revision) bool {
			return f.Model.WouldPair(peer.Replica, rev, other.Replica, other.target)
		}
		if !canPartner(other) || f.IsReplaced(other) || pairs(r, rev) || r.ActivePods > 0 && !pairs(r, nil) {
			continue
		}
		remains := func(peer *Replica) bool { return peer != r && canPartner(peer) && pairs(peer, f.next(peer)) }
		if !slices.ContainsFunc(f.Split.Other(other.Pool).Replicas, remains) {
			left = append(left, other)
		}
	}
	return left
}

// mustStay reports whether a replica keeps its revision for the foreseeable future: it is not due for an update, the
// new weights are still downloading, or the rollout is held.
func (f PairingForecast) mustStay(r *Replica) bool {
	return !r.Due || f.Model.AwaitsWeights() || f.Model.Held
}

// cannotFollow reports whether the given replicas of one role cannot be updated together with the last prefill or
// decode replica that they can pair with. While the role's new template is unproven, only one replica can be updated
// that way, which limits the damage from a bad template. That limit does not apply to a role that waits for a
// dependency, because such a role cannot prove its template first.
func (f PairingForecast) cannotFollow(replicas []*Replica) bool {
	if len(replicas) == 0 {
		return false
	}
	switch first := replicas[0]; {
	case slices.ContainsFunc(replicas, f.mustStay):
		return true
	case f.Unproven.FallbackOf(first.Role) == nil, first.Pool.awaitsDependency():
		return false
	default:
		return len(replicas) > 1 || !f.Unproven.Allows(&first.Unit)
	}
}

// isSoonReplaced reports whether the rollout can replace the replica r soon, given its role's limits and the partners
// that depend on r.
func (f PairingForecast) isSoonReplaced(role *Role, r *Replica) bool {
	canSpareOne := role.Limits.MaxUnavailable > 0 || facts.Count(role.Replicas, canPartner) > role.Wanted
	isAllowed := canSpareOne && !f.mustStay(r) && f.Unproven.Allows(&r.Unit)
	return isAllowed && !slices.ContainsFunc(f.abandoned(r, f.Model.Update), f.mustStay)
}

// waitsForPartners applies to a prefill or decode role, and looks at the outdated replicas that the rollout must
// replace. It reports whether each of them is the last partner of several replicas of the other role. A role with a
// single replica does not wait, because its group stops serving anyway.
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

// originalRevision returns the revision of the replica that r replaces, or nil if r is not a replacement. A replacement
// has to take over that replica's prefill or decode partners.
func originalRevision(r *Replica) (rev *state.Revision) {
	for other := range r.group.WantedReplicas() {
		if r.Extra && other.Pool == r.Pool && other.Position == r.Position && other.isActive {
			rev = cmp.Or(other.target, rev)
		}
	}
	return rev
}

// rankByPartners adjusts the scale-down order in a group whose old and new prefill and decode replicas cannot pair. A
// replica without a partner is removed early, like an unresponsive replica. Among the replicas that serve the same
// partners, one is removed later than the others. The more partners it has, the later it is removed. Roles scale one
// after the other, so the second role keeps the partners of the replicas that the first role kept.
func rankByPartners(m *Model, g *Group, replicas []*Replica, units []size.Unit) {
	if !m.IsSplit(g.Observed) {
		return
	}
	stays := func(r *state.Replica) bool { return m.IsLoaded(r) && !g.isSurplus(r) }
	works := func(r *state.Replica) bool { return stays(r) && !m.IsUnresponsive(r) && !m.FailsRequests(r) }
	// If no pair works at the moment, it is still better to keep a pair that might recover.
	for _, counts := range []func(*state.Replica) bool{works, stays} {
		isPaired := func(r *Replica) bool { return counts(r.Replica) && m.HasPartner(r.Replica, counts) }
		if !slices.ContainsFunc(replicas, isPaired) {
			continue
		}
		hasKeeper := map[string]bool{}
		for i, r := range replicas {
			switch {
			case !isPaired(r):
				units[i].Unresponsive = true
			case r.Available && !hasKeeper[r.RoleHash]:
				hasKeeper[r.RoleHash] = true
				units[i].Progress += facts.Count(g.Replicas, func(other *state.Replica) bool { return counts(other) && m.ArePartners(r.Replica, other) })
			}
		}
		return
	}
}
