package target

import (
	"cmp"
	"iter"
	"maps"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// UnprovenLimiter counts and limits the units that have the update revision while it is unproven.
type UnprovenLimiter struct {
	fallbacks
	// atRisk contains the groups that cannot serve unless the update revision works. maxAtRisk limits their number.
	atRisk    map[*Group]bool
	maxAtRisk int
	// pools has an entry for each pool that has a fallback.
	pools map[*Pool]unprovenPoolLimits
	// lacksNodes contains the roles that are down and have an updated replica that cannot be scheduled.
	lacksNodes map[string]bool
}

type unprovenPoolLimits struct {
	// places is how many more units can get the update revision. Surge units count too, because scaling changes which units they are.
	places int
	// safe is how many more units can get it before their group is at risk.
	safe int
	// roleIsDown is true if no group has a replica of the role that works or might still start.
	roleIsDown bool
	// excludesSpares is true if optional replicas without nodes must keep a working template. Such a replica might not fit now, and would
	// later take the nodes that a working replica frees when it fails. It is false if Kueue holds back one of the group's gangs, because
	// those replicas are not waiting for nodes, and only a new template can end their backoff.
	excludesSpares bool
}

// openTrial sets the limits for each pool that has a fallback. It does not count any units yet.
func openTrial(m *Model) {
	t, limits := &m.Unproven, m.Pool.Limits
	t.atRisk, t.pools, t.lacksNodes = map[*Group]bool{}, map[*Pool]unprovenPoolLimits{}, map[string]bool{}
	t.maxAtRisk = limits.MaxUnavailable + limits.MaxSurge
	if t.CoversGroups() {
		if t.NothingServes() {
			t.maxAtRisk = maxAtRiskFromZero(limits, m.Pool.Surge)
		}
		// Every updated group is at risk, so maxAtRisk is the only limit.
		t.pools[m.Pool] = unprovenPoolLimits{places: math.MaxInt, safe: 0}
		return
	}
	for name, fallback := range t.byRole {
		isDown := isRoleDown(m.Model, name)
		for _, g := range m.Groups {
			if i := slices.IndexFunc(g.Roles, func(role *Role) bool { return role.Role == name }); i >= 0 && fallback != nil {
				openRoleTrial(m, g.Roles[i], isDown)
			}
		}
	}
}

// maxAtRiskFromZero returns how many groups can get an unproven revision while nothing serves. A model that scales up from zero has
// no surge yet, so maxSurge would come out of the groups that it needs. With a partition, the protected groups start with the old
// revision and serve, so the canary can use maxSurge too.
func maxAtRiskFromZero(limits rollout.Limits, surge int) int {
	if limits.Partition > 0 {
		return limits.MaxUnavailable + limits.MaxSurge
	}
	return limits.MaxUnavailable + surge
}

func openRoleTrial(m *Model, role *Role, isDown bool) {
	// A replacement replica can occupy the surge for days. The rollout gets the surge back by replacing the original replica.
	replacements := facts.Count(role.Replicas, func(r *Replica) bool { return r.IsPendingReplacement() && r.Available })
	p := unprovenPoolLimits{
		places: role.Limits.MaxUnavailable + role.Surge + replacements, safe: math.MaxInt,
		roleIsDown: isDown, excludesSpares: !isDown && slices.ContainsFunc(role.Replicas, (*Replica).IsSpare) && len(role.group.BlockedGangs()) == 0,
	}
	if m.View.NeedsRole(role.group.Observed, role.group.target, role.Role) {
		p.safe = facts.Count(role.Replicas, func(r *Replica) bool { return !r.Surge && !r.IsSpare() }) - 1
	}
	if isDown && slices.ContainsFunc(role.Replicas, func(r *Replica) bool { return r.target == m.Update && m.WaitsForNodes(r.Replica) }) {
		m.Unproven.lacksNodes[role.Role] = true
	}
	m.Unproven.pools[&role.Pool] = p
}

func isRoleDown(f *facts.Model, role string) bool {
	isBroken := func(p *state.Pod) bool { return !p.Ready && !f.IsFirstStart(p) }
	isAlive := func(r *state.Replica) bool {
		return f.IsLoaded(r) || facts.IsScheduled(r) && !slices.ContainsFunc(r.Pods, isBroken)
	}
	return !slices.ContainsFunc(f.View.Groups, func(g *state.Group) bool { return slices.ContainsFunc(g.OfRole(role), isAlive) })
}

// revisionClaim is a unit's request for a place in the trial.
type revisionClaim struct {
	poolUnit
	kind revisionClaimKind
}

// revisionClaimKind orders the claims, strongest first.
type revisionClaimKind int

const (
	claimNone    revisionClaimKind = iota // The unit keeps the update revision, and does not take a place.
	claimGranted                          // The unit keeps the update revision, even if that exceeds the limit.
	claimUrgent
	claimOrdinary
	claimDenied // The unit gets a fallback, even if a place is free.
)

func (g *Group) claim(*Model) revisionClaimKind {
	switch {
	case !g.Wanted:
		return claimNone
	case g.isActive || g.Protected:
		return claimGranted
	default:
		return claimOrdinary
	}
}

// A role replica has more cases than a group, because it can be optional and competes with the other replicas for its group's nodes.
func (r *Replica) claim(m *Model) revisionClaimKind {
	isDown, stepHasBegun := m.Unproven.pools[r.Pool].roleIsDown, m.IsReplaced(r.group)
	yieldsNodes := stepHasBegun && r.IsSpare() && r.group.needsNodes() && m.ReservesNodes(r.group.Record.Replacement)
	isWaitingSurge := r.Surge && !facts.IsScheduled(r.Replica) && (m.QuotaExceeded || yieldsNodes)
	switch {
	case isDown && (m.WaitsForNodes(r.Replica) || isWaitingSurge):
		return claimNone // The broken replicas might occupy the nodes or quota that it needs, so it must not delay their replacement.
	case r.isActive:
		return claimGranted
	case r.Protected, m.Paused && !stepHasBegun, r.IsSpare() && m.Unproven.WouldBeSpare(r):
		return claimDenied
	case r.Surge, r.ReplacementFor.IsLost:
		return claimUrgent
	default:
		return claimOrdinary
	}
}

// needsNodes reports whether a replica that is not optional lacks nodes, so that optional replicas must leave free nodes to it.
func (g *Group) needsNodes() bool {
	for r := range g.WantedReplicas() {
		if r.Priority != Optional && !facts.IsScheduled(r.Replica) {
			return true
		}
	}
	return false
}

// sortedClaims returns the claims of the units that have or would get an unproven revision, in the order in which they get places.
func sortedClaims(m *Model, members iter.Seq[poolUnit]) (claims []revisionClaim) {
	for x := range members {
		if _, isOnTrial := m.Unproven.pools[x.unit().Pool]; isOnTrial && x.unit().target == m.Update {
			claims = append(claims, revisionClaim{x, x.claim(m)})
		}
	}
	claims = slices.DeleteFunc(claims, func(c revisionClaim) bool { return c.kind == claimNone })
	slices.SortStableFunc(claims, func(a, b revisionClaim) int {
		g, h := a.unit().group, b.unit().group
		return cmp.Or(int(a.kind-b.kind), trialRank(m, g)-trialRank(m, h), h.Ordinal-g.Ordinal)
	})
	return claims
}

// trialRank orders equal claims by the history of their groups.
func trialRank(m *Model, g *Group) int {
	const (
		replacesLostGroup = iota // The lost group will not get Pods, so it must not take the place.
		deletedForUpdate
		added
		lostItsPods
	)
	switch {
	case g.ReplacementFor.IsLost:
		return replacesLostGroup
	case m.IsReplaced(g), m.Unproven.CoversGroups() && g.Hash == m.Update.Hash:
		return deletedForUpdate
	case g.Hash == "":
		return added
	default:
		return lostItsPods
	}
}

// isSurgeReplica reports whether a unit is a role replica that its group does not need, so that it cannot put the group at risk.
func isSurgeReplica(u *Unit) bool { return u.Surge && !u.isGroup() }

// Allows reports whether one more unit can get the update revision. The unit needs a place in its pool. If its group cannot serve
// without it, the group must also fit within maxAtRisk.
func (t *UnprovenLimiter) Allows(u *Unit) bool {
	p, isOnTrial := t.pools[u.Pool]
	if !isOnTrial {
		return true
	}
	addsRisk := p.safe <= 0 && !t.atRisk[u.group] && !isSurgeReplica(u)
	return p.places > 0 && (!addsRisk || len(t.atRisk) < t.maxAtRisk)
}

// Add counts a unit that has or will get the update revision.
func (t *UnprovenLimiter) Add(u *Unit) {
	p, isOnTrial := t.pools[u.Pool]
	if !isOnTrial {
		return
	}
	p.places--
	if !isSurgeReplica(u) {
		p.safe--
		if p.safe < 0 {
			t.atRisk[u.group] = true
		}
	}
	t.pools[u.Pool] = p
}

// Clone returns a copy to which units can be added.
func (t *UnprovenLimiter) Clone() UnprovenLimiter {
	c := *t
	c.atRisk, c.pools = maps.Clone(t.atRisk), maps.Clone(t.pools)
	return c
}

// IsAtRisk reports whether a group cannot serve unless the update revision works.
func (t *UnprovenLimiter) IsAtRisk(g *Group) bool { return t.atRisk[g] }

// WouldBeSpare reports whether a replica without nodes would come back as a spare replica, and therefore with the old template.
func (t *UnprovenLimiter) WouldBeSpare(r *Replica) bool {
	return t.pools[r.Pool].excludesSpares && !r.Surge && !facts.IsScheduled(r.Replica)
}

// FreesNoNodes reports whether the repair of a role is waiting for nodes, and replacing this replica would not free any.
func (t *UnprovenLimiter) FreesNoNodes(r *Replica) bool {
	return t.lacksNodes[r.Role] && !facts.IsScheduled(r.Replica)
}
