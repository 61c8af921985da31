package arbiter

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// In a split group, whose prefill and decode replicas have different weights (see target/pairs.go), replacing a role's
// last old replica also takes its partners out of service. That step therefore uses the partner role's budget too. For
// example, with two prefill and four decode replicas, and a maxUnavailable of 1 for each role:
//
//  1. prefill-1 and decode-3 are replaced. Neither counts toward its budget until both are available.
//  2. Replacing prefill-0 would strand three decode replicas without a partner, so it waits. decode-2 is replaced, and
//     then decode-1.
//  3. prefill-0 and decode-0 are replaced together.
//
// A role with a single replica and no surge cannot be replaced while its group serves. That step uses the groups'
// budget instead, and the replicas that it strands are replaced with it. The same applies to the step that
// breaksDeadlock finds.

// isReplaced reports whether this plan gives a role replica the update revision.
func (g *Group) isReplaced(r *target.Replica) bool {
	return g.Reason(r.Replica) == ReasonRollout || g.NewUpdate != nil && r.Update == g.NewUpdate
}

// strands returns the keys of the prefill or decode replicas whose last reliable partner is r. Replacing r would leave
// these replicas unable to work.
func (k *gatekeeper) strands(g *Group, r *target.Replica) (keys []string) {
	o := k.outcome
	if !o.StaysLoaded(g, r.Replica) {
		return nil
	}
	remains := func(peer *state.Replica) bool {
		return peer != r.Replica && peer.IsWhole(g.Gone) && !k.isUnreliable(peer)
	}
	for _, other := range g.Split.Other(r.Pool).Replicas {
		if o.StaysLoaded(g, other.Replica) && o.ArePartners(r.Replica, other.Replica) && !o.HasPartner(other.Replica, remains) {
			keys = append(keys, other.Key)
		}
	}
	return keys
}

// strandsTooMany reports whether replacing r would leave more replicas of the other role without a partner than that
// role's budget allows.
func (k *gatekeeper) strandsTooMany(g *Group, r *target.Replica) bool {
	other := g.Split.Other(r.Pool)
	others := k.budgets[&other.Pool]
	// A role with nothing left to replace has no rollout budget yet. Waiting helps its replicas only if they are about
	// to get another prefill or decode partner, so compute its budget only in that case.
	isNewPartner := func(peer *target.Replica) bool { return k.getsUpdate(g, peer) && !peer.AwaitsDependency }
	if others == nil && slices.ContainsFunc(g.Split.Other(&other.Pool).Replicas, isNewPartner) {
		others = roleBudget(k.outcome, &k.capacity, g, other)
	}
	return others != nil && !others.allowsTogether(k.strands(g, r))
}

// getsUpdate reports whether a replica has or is about to get the update revision, and can expect to be scheduled.
func (k *gatekeeper) getsUpdate(g *Group, r *target.Replica) bool {
	return (r.Target() == k.outcome.Update || g.isReplaced(r)) && !r.IsSpare()
}

// takeStranded handles the prefill or decode replicas that an admitted proposal leaves without a partner. It charges
// them to the disruption budget of their own role.
func (k *gatekeeper) takeStranded(p *Proposal) {
	if p.Replica == nil || p.Group.Split.Other(p.Replica.Pool) == nil {
		return
	}
	if others := k.budgets[&p.Group.Split.Other(p.Replica.Pool).Pool]; others != nil {
		for _, key := range k.strands(p.Group, p.Replica) {
			others.take(key)
		}
	}
}

// breaksDeadlock reports whether r must be replaced to end a deadlock between the prefill and decode roles, even though
// that leaves too many replicas without a partner.
//
// The deadlock happens if the weights change again during a rollout. The other role then waits for r's role, because it
// has spent its budget on a new replica or depends on r's role. But each replica of r's role that could become the
// needed partner is still the last partner of some older replicas. The replica that is replaced is the one that leaves
// the fewest replicas without a partner.
func (k *gatekeeper) breaksDeadlock(g *Group, r *target.Replica) bool {
	other := g.Split.Other(r.Pool)
	if other == nil || !k.strandsTooMany(g, r) {
		return false
	}
	cost := len(k.strands(g, r))
	isBetter := func(peer *target.Replica) bool {
		return k.getsUpdate(g, peer) || peer.Due && !peer.IsSpare() && len(k.strands(g, peer)) < cost
	}
	return k.waitsForPartner(g, other, r.Role) && !slices.ContainsFunc(g.Split.Other(&other.Pool).Replicas, isBetter)
}

// waitsForPartner reports whether a role cannot continue its rollout until the partner role has a new replica.
func (k *gatekeeper) waitsForPartner(g *Group, role *target.Role, partner string) bool {
	o := k.outcome
	isIdle := func(x *target.Replica) bool {
		return x.IsWhole(g.Gone) && o.IsUpdated(x.Replica) && !o.HasPartner(x.Replica, (*state.Replica).HasPods)
	}
	addsToBudgetSoon := func(x *target.Replica) bool {
		return !x.AwaitsDependency && !o.DoesNotFit(x) && (!x.IsWhole(g.Gone) || o.IsFresh(x.Replica))
	}
	onlyAwaitsDependency := waitsForRole(role, partner) && !slices.ContainsFunc(role.Replicas, addsToBudgetSoon)
	return onlyAwaitsDependency || slices.ContainsFunc(role.Replicas, isIdle)
}

// waitsForRole reports whether roleCoordination keeps a role from starting its rollout until the other role has a new
// replica.
func waitsForRole(role *target.Role, other string) bool {
	return role.Progress != nil && slices.Contains(role.Progress.Missing, other)
}

// isStranded reports whether an old prefill or decode replica has lost its last partner in the other role, and will not
// get a new one. Such a replica is useless, so no disruption budget protects it. The result is false while the model is
// down, because decode servers then receive requests even without a partner.
func (c *capacity) isStranded(o *Outcome, g *Group, r *target.Replica) bool {
	other := g.Split.Other(r.Pool)
	if other == nil || c.isDown {
		return false
	}
	if getsNewPartner := o.WouldPair(r.Replica, nil, other.Replicas[0].Replica, o.Update) && !waitsForRole(other, r.Role); getsNewPartner {
		return false
	}
	return r.Due && !o.HasPartner(r.Replica, func(partner *state.Replica) bool { return o.StaysLoaded(g, partner) })
}
