package target

import (
	"cmp"
	"iter"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// gates lists the rules that can keep a unit (a ServingGroup or role replica) without Pods from getting the update
// revision. Each gate sees the revisions that the earlier gates have chosen for all units.
//
// Each gate has a counterpart with the same name in package arbiter, which keeps the rollout from deleting a running
// unit for the same reason. Without the counterpart, the rollout would delete a unit again and again, because the unit
// would keep coming back with an old revision. TestGateListsAgree and TestPairedGatesAgree check this. The arbiter's
// list also explains why a rollout waits.
var gates = []func(*Model, iter.Seq[poolUnit]){
	// The revision fails requests. This gate is first because it also rejects older revisions, and because it chooses the update
	// revision if there is no fallback. The other gates must check that choice.
	holdGate,
	// The revision's weights are still downloading. Like a held rollout, this rules the revision out for all groups and
	// role replicas, so this gate precedes the gates that count them.
	weightsGate,
	// The replica's role depends on another role, which has no updated replica yet. This gate precedes unprovenGate, so
	// that a replica which has to wait does not count toward the limit of unprovenGate.
	coordinationGate,
	// The revision is unproven, and the number of groups or role replicas that have it has reached the limit.
	unprovenGate,
	// A prefill or decode replica would have no partner with the same weights. This is last because it needs the final revisions
	// of the possible partners.
	pairGate,
}

// applyGates runs the gates in order, either on the groups or on the role replicas. Each gate can change the revision
// for their new Pods.
func applyGates(m *Model, members iter.Seq[poolUnit]) {
	for _, gate := range gates {
		gate(m, members)
	}
}

// holdGate keeps groups and role replicas without Pods from getting any revision that fails requests, even after the
// spec has changed again. hold.go lists the other effects of a held rollout.
func holdGate(m *Model, members iter.Seq[poolUnit]) {
	for x := range members {
		if u := x.unit(); u.Pool.rolls && !u.origin.Pinned && m.WouldFailRequests(u.Pool.Role, u.target) {
			retarget(m, u, cmp.Or(x.fallback(m), protectedRevision(m, u), m.Update))
		}
	}
}

// protectedRevision returns the revision that the rollout is leaving, if a partition or a pause keeps u from the update
// revision and that older revision works. Otherwise it returns nil.
func protectedRevision(m *Model, u *Unit) *state.Revision {
	if current := u.Pool.current; (u.Protected || m.Paused) && isAlternative(m.Model, u.Pool.Role, current) && !facts.LacksWeights(current) {
		return current
	}
	return nil
}

// weightsGate applies while the update revision's weights are downloading. It gives groups and role replicas without
// Pods a revision whose weights are downloaded, preferably one that is known to work. If there is no such revision,
// they keep their target revisions, and get neither a gang nor Pods.
func weightsGate(m *Model, members iter.Seq[poolUnit]) {
	if m.Interim == nil {
		return
	}
	for x := range members {
		u := x.unit()
		keepsOlderRevision := (u.Protected || m.Paused || u.IsPendingReplacement()) && u.target != m.Update
		switch {
		case u.origin.Pinned, keepsOlderRevision:
		case u.isGroup():
			retarget(m, u, cmp.Or(x.fallback(m), m.Interim))
		default:
			retarget(m, u, cmp.Or(x.fallback(m), u.group.target)) // The interim revision (m.Interim) might not have this role.
		}
	}
}

// coordinationGate applies the dependencies in roleCoordination. A surge replica exists only to run the new template, so it waits
// without Pods instead of falling back to an old template.
func coordinationGate(m *Model, members iter.Seq[poolUnit]) {
	if m.Coordination == nil {
		return
	}
	for _, g := range m.Groups {
		coordinate(m, g)
	}
	for x := range members {
		u := x.unit()
		if !u.Pool.awaitsDependency() || u.isActive || u.target != m.Update {
			continue
		}
		switch working := x.fallback(m); {
		case working == nil:
		case u.Surge:
			u.AwaitsDependency = true
		default:
			retarget(m, u, working)
		}
	}
}

// unprovenGate limits an unproven revision to maxUnavailable + maxSurge groups or role replicas, and gives the others a
// fallback revision. unproven.go defines the limits, and which groups or role replicas get the unproven revision first.
func unprovenGate(m *Model, members iter.Seq[poolUnit]) {
	if m.Unproven.Fallback == nil {
		return
	}
	setUnprovenLimits(m)
	for _, c := range sortedClaims(m, members) {
		u := c.unit()
		// To repair a model that is down, the arbiter replaces groups beyond the limit; see blocksRepair in package
		// arbiter.
		isRepair := u.isGroup() && m.Unproven.NothingServes() && m.IsReplaced(u.group)
		if c.kind == claimGranted || isRepair || c.kind != claimDenied && m.Unproven.Allows(u) {
			m.Unproven.Add(u)
		} else {
			retarget(m, u, c.fallback(m))
		}
	}
}

// pairGate gives a prefill or decode replica a revision with which it has a partner, and which does not leave another replica without
// a partner. pairs.go defines both conditions.
func pairGate(m *Model, _ iter.Seq[poolUnit]) {
	for _, g := range m.Groups {
		g.Split = findSplit(m, g)
		if g.Split == nil {
			continue
		}
		for _, r := range slices.Concat(g.Split[0].Replicas, g.Split[1].Replicas) {
			keepsOlderRevision := (r.Protected || m.Paused) && r.target != m.Update
			if !r.isActive && !r.Surge && !keepsOlderRevision {
				retarget(m, &r.Unit, pairedRevision(m, r))
			}
		}
	}
}

// pairedRevision returns a revision that keeps a prefill or decode replica and its partners in service. It returns the
// replica's target revision if there is none.
func pairedRevision(m *Model, r *Replica) *state.Revision {
	forecast := PairingForecast{Model: m.Model, Split: r.group.Split, Unproven: &m.Unproven, IsReplaced: func(*Replica) bool { return false }}
	obstacle, partner := forecast.Obstacle(r, r.target)
	switch {
	case obstacle == NoObstacle:
		return cmp.Or(originalRevision(r), r.target)
	case obstacle == NoPartner && m.Held && partner.target == m.Update:
		return m.Update // The old partners were already gone before the rollout was held. Pair with the update revision anyway, because a pair that fails some requests is better than no pair.
	}
	for _, rev := range [...]*state.Revision{r.fallback(m), r.origin.Own, r.Pool.current, partner.target} {
		isUsable := isAlternative(m.Model, r.Role, rev) && !facts.LacksWeights(rev)
		if isUsable && m.WouldPair(r.Replica, rev, partner.Replica, partner.target) {
			return rev
		}
	}
	return r.target
}

// retarget changes the revision for a group's or role replica's new Pods. A group that gets an older revision is due
// for an update at once, even before it has Pods, so that it is sized for that revision and the arbiter reports what it
// waits for.
func retarget(m *Model, u *Unit, rev *state.Revision) {
	u.target = rev
	if u.isGroup() {
		u.group.Outdated = rev != m.Update
		u.Due = u.group.Outdated && u.Pool.rolls && !m.Paused && !u.Protected
	}
}
