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

// UnprovenLimiter counts and limits the groups and role replicas that get the update revision while it is unproven,
// which means that none of them has served with it for minReadySeconds yet.
type UnprovenLimiter struct {
	fallbacks
	// atRisk contains the groups that cannot serve unless the update revision works. maxAtRisk limits their number.
	atRisk    map[*Group]bool
	maxAtRisk int
	// pools contains the remaining limits of each pool whose update revision is unproven, and which therefore has a
	// fallback revision.
	pools map[*Pool]unprovenPoolLimits
	// lacksNodes contains the roles that are down and have an updated replica that cannot be scheduled.
	lacksNodes map[string]bool
}

type unprovenPoolLimits struct {
	// remaining is how many more groups or replicas can get the update revision. Surge replicas count too, because
	// scaling changes which replicas are the surge.
	remaining int
	// safe is how many more replicas can get the update revision before their group depends on that revision in order
	// to serve.
	safe int
	// roleIsDown is true if no group has a replica of the role that works or might still start.
	roleIsDown bool
	// excludesSpares is true if optional replicas without nodes must keep a working template. Such a replica might not
	// fit now, and would later take the nodes that a working replica frees when it fails.
	//
	// The field is false if Kueue holds back one of the group's gangs. The replicas of that gang are not waiting for
	// nodes, and only a new template can end their backoff.
	excludesSpares bool
}

// setUnprovenLimits sets how many groups or role replicas can get an unproven update revision, for each pool that has a
// fallback revision. It does not count any of them yet.
func setUnprovenLimits(m *Model) {
	t, limits := &m.Unproven, m.Pool.Limits
	t.atRisk, t.pools, t.lacksNodes = map[*Group]bool{}, map[*Pool]unprovenPoolLimits{}, map[string]bool{}
	t.maxAtRisk = limits.MaxUnavailable + limits.MaxSurge
	if t.CoversGroups() {
		if t.NothingServes() {
			t.maxAtRisk = maxAtRiskFromZero(limits, m.Pool.Surge)
		}
		// The whole group gets the new revision, which has not yet proven that it can serve, so every updated group is
		// at risk of not serving. t.maxAtRisk already limits the number of such groups, so the pool needs no limit of
		// its own.
		t.pools[m.Pool] = unprovenPoolLimits{remaining: math.MaxInt, safe: 0}
		return
	}
	for name, fallback := range t.byRole {
		isDown := isRoleDown(m.Model, name)
		for _, g := range m.Groups {
			if i := slices.IndexFunc(g.Roles, func(role *Role) bool { return role.Role == name }); i >= 0 && fallback != nil {
				setUnprovenRoleLimits(m, g.Roles[i], isDown)
			}
		}
	}
}

// maxAtRiskFromZero returns how many groups can get an unproven revision (one that has not yet served for
// minReadySeconds) while nothing serves. A model that scales up from zero has no surge groups yet, so only the actual
// surge counts. Allowing maxSurge would put more of the required groups at risk. With a partition, the protected groups
// start with the old revision and serve, so the canary can use maxSurge too.
func maxAtRiskFromZero(limits rollout.Limits, surge int) int {
	if limits.Partition > 0 {
		return limits.MaxUnavailable + limits.MaxSurge
	}
	return limits.MaxUnavailable + surge
}

func setUnprovenRoleLimits(m *Model, role *Role, isDown bool) {
	// A replacement replica can occupy the surge for days, so the pending replacements that are available raise the
	// limit. The rollout gets the surge back by replacing the original replica.
	replacements := facts.Count(role.Replicas, func(r *Replica) bool { return r.IsPendingReplacement() && r.Available })
	p := unprovenPoolLimits{
		remaining: role.Limits.MaxUnavailable + role.Surge + replacements, safe: math.MaxInt,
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

// revisionClaim is a group's or role replica's request to be among the limited number that get an unproven revision.
type revisionClaim struct {
	poolUnit
	kind revisionClaimKind
}

// revisionClaimKind is the priority of a request for an unproven revision. The constants are listed with the highest
// priority first.
type revisionClaimKind int

const (
	claimNone    revisionClaimKind = iota // The unit keeps the update revision, and does not count toward the limit.
	claimGranted                          // The unit keeps the unproven update revision, even if that exceeds the limit.
	claimUrgent
	claimOrdinary
	claimDenied // The unit gets a fallback revision, even if the limit has not been reached.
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

// claim returns the role replica's priority for getting an unproven revision. This method distinguishes more cases than
// the one for groups, because a role replica can be optional and competes with the other replicas for its group's
// nodes.
func (r *Replica) claim(m *Model) revisionClaimKind {
	isDown, stepHasBegun := m.Unproven.pools[r.Pool].roleIsDown, m.IsReplaced(r.group)
	yieldsNodes := stepHasBegun && r.IsSpare() && r.group.needsNodes() && m.ReservesNodes(r.group.Record.Replacement)
	isWaitingSurge := r.Surge && !facts.IsScheduled(r.Replica) && (m.QuotaExceeded || yieldsNodes)
	switch {
	case isDown && (m.WaitsForNodes(r.Replica) || isWaitingSurge):
		return claimNone // The broken replicas might occupy the nodes or quota that r needs, so r must not delay their replacement.
	case r.isActive:
		return claimGranted
	case r.Protected, r.isKeptBackByPause(m), r.IsSpare() && m.Unproven.WouldBeSpare(r):
		return claimDenied
	case r.Surge, r.ReplacementFor.IsLost:
		return claimUrgent
	default:
		return claimOrdinary
	}
}

// isKeptBackByPause reports whether a pause keeps the update revision from a replica without Pods.
func (r *Replica) isKeptBackByPause(m *Model) bool {
	// During a rename, a fallback revision cannot replace a lost updated replica, because it lacks the new name.
	hadNewName := m.Status.NameSplit != nil && r.origin.Own == m.Update
	return m.Paused && !m.IsReplaced(r.group) && !hadNewName
}

// needsNodes reports whether one of the group's non-optional replicas lacks nodes, so that optional replicas must leave
// free nodes to it.
func (g *Group) needsNodes() bool {
	for r := range g.WantedReplicas() {
		if r.Priority != Optional && !facts.IsScheduled(r.Replica) {
			return true
		}
	}
	return false
}

// sortedClaims returns a revisionClaim for each group or role replica that has or would get an unproven revision. The
// result is in the order in which they count toward the limit on groups or replicas with such a revision.
func sortedClaims(m *Model, members iter.Seq[poolUnit]) (claims []revisionClaim) {
	for x := range members {
		if _, isUnproven := m.Unproven.pools[x.unit().Pool]; isUnproven && x.unit().target == m.Update {
			claims = append(claims, revisionClaim{x, x.claim(m)})
		}
	}
	claims = slices.DeleteFunc(claims, func(c revisionClaim) bool { return c.kind == claimNone })
	slices.SortStableFunc(claims, func(a, b revisionClaim) int {
		g, h := a.unit().group, b.unit().group
		return cmp.Or(int(a.kind-b.kind), groupRank(m, g)-groupRank(m, h), h.Ordinal-g.Ordinal)
	})
	return claims
}

// groupRank breaks ties between groups or role replicas that have the same priority for getting an unproven revision.
// The rank depends on the group's history, and the lower rank goes first.
func groupRank(m *Model, g *Group) int {
	const (
		replacesLostGroup = iota // The lost group will not get Pods, so it must not use up the limit for the unproven revision ahead of its replacement.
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

// isSurgeReplica reports whether u is a role replica that exists only as the rollout's surge. Its group does not need
// it, so an unproven revision on that replica cannot put the group at risk.
func isSurgeReplica(u *Unit) bool { return u.Surge && !u.isGroup() }

// Allows reports whether one more group or role replica can get an update revision that has not yet proven that it can
// serve. The limit of u's pool must not be used up. If u's group cannot serve without u, the number of groups that
// depend on that revision must also stay within l.maxAtRisk.
func (l *UnprovenLimiter) Allows(u *Unit) bool {
	p, isUnproven := l.pools[u.Pool]
	if !isUnproven {
		return true
	}
	addsRisk := p.safe <= 0 && !l.atRisk[u.group] && !isSurgeReplica(u)
	return p.remaining > 0 && (!addsRisk || len(l.atRisk) < l.maxAtRisk)
}

// Add counts a group or role replica that has or will get the unproven update revision toward the limits on that
// revision.
func (l *UnprovenLimiter) Add(u *Unit) {
	p, isUnproven := l.pools[u.Pool]
	if !isUnproven {
		return
	}
	p.remaining--
	if !isSurgeReplica(u) {
		p.safe--
		if p.safe < 0 {
			l.atRisk[u.group] = true
		}
	}
	l.pools[u.Pool] = p
}

// Clone returns a copy on which Add can be called without changing the original.
func (l *UnprovenLimiter) Clone() UnprovenLimiter {
	c := *l
	c.atRisk, c.pools = maps.Clone(l.atRisk), maps.Clone(l.pools)
	return c
}

// IsAtRisk reports whether a group cannot serve unless the update revision works.
func (l *UnprovenLimiter) IsAtRisk(g *Group) bool { return l.atRisk[g] }

// WouldBeSpare reports whether a replica without nodes would be recreated as an optional, unscheduled replica, and
// would therefore keep the old template.
func (l *UnprovenLimiter) WouldBeSpare(r *Replica) bool {
	return l.pools[r.Pool].excludesSpares && !r.Surge && !facts.IsScheduled(r.Replica)
}

// FreesNoNodes reports whether the repair of r's role is waiting for nodes, and replacing r would not free any. The
// repair is waiting if the role is down and has an updated replica that cannot be scheduled.
func (l *UnprovenLimiter) FreesNoNodes(r *Replica) bool {
	return l.lacksNodes[r.Role] && !facts.IsScheduled(r.Replica)
}
