package target

import (
	"math"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file converts groups and role replicas to the input of package size. Groups and roles differ in when they can
// have a surge, and in when the surge ends.

// costOfDisrupted is the deletion cost of a group or role replica that is losing a node. It is the lowest possible
// value, so a scale-down removes that group or replica before others with any deletion cost.
const costOfDisrupted = math.MinInt64

// resizeGroups sets the surge of the groups, and returns the positions to add and remove.
func resizeGroups(m *Model) size.Change {
	existing := existingHolders(m.Groups)
	p := sizePool(m, m.Pool, int(m.Status.SurgeReplicas))
	// If a role has a partition, the user wants the groups to stay outdated.
	p.PrefersUpdated = p.PrefersUpdated && !m.policies.hasRolePartition()
	p.Reserved = append(pausedCanaries(m), positionsWithQuota(m)...)
	if p.Wanted > 0 {
		p.MaxSurge = surgeLeft(m, m.Pool)
		anyDue := slices.ContainsFunc(existing, func(g *Group) bool { return g.Due })
		p.Settled = p.Surge > 0 && !anyDue && groupsAreSettled(m, existing, p)
	}
	return resize(m, m.Pool, p, existing, sizeUnits(m, m.Pool, existing))
}

// resizeRole sets the surge of a role, and returns the positions to add and remove.
func resizeRole(m *Model, g *Group, role *Role) size.Change {
	existing := existingHolders(role.Replicas)
	p := sizePool(m, &role.Pool, int(g.Record.SurgeReplicas[role.Role]))
	if isRolling := p.Surge > 0 || g.Outdated; isRolling {
		p.MaxSurge = min(surgeLeft(m, &role.Pool), role.Wanted)
		p.Settled = p.MaxSurge > 0 && replicasAreSettled(m, role, existing, p)
	}
	units := sizeUnits(m, &role.Pool, existing)
	rankByPartners(m, g, existing, units)
	return resize(m, &role.Pool, p, existing, units)
}

// resize applies size.Decide to a pool. It sets the pool's surge, and returns the positions to add and remove. units[i]
// describes existing[i].
func resize[T poolUnit](m *Model, pool *Pool, p size.Pool, existing []T, units []size.Unit) (positions size.Change) {
	if m.KnowsServers() {
		for i, x := range existing {
			x.addServerState(m, &units[i])
		}
	}
	pool.Surge, positions = size.Decide(p, units)
	pool.needsLoadQuery = p.ChoosesAmongLoaded(units, positions)
	return positions
}

// markSurge marks up to p.Surge eligible groups or role replicas as the rollout's surge, starting with the highest
// position.
func markSurge[T poolUnit](p *Pool, members []T, isEligible func(T) bool) {
	if p.Surge == 0 {
		return
	}
	left := p.Surge
	for _, x := range slices.Backward(holders(members)) {
		if left > 0 && isEligible(x) {
			x.unit().Surge = true
			left--
		}
	}
}

func existingHolders[T poolUnit](members []T) []T {
	return slices.DeleteFunc(holders(members), func(x T) bool { return !x.HasPods() })
}

func sizePool(m *Model, p *Pool, surge int) size.Pool {
	// A single Pod that fails requests (a suspect) halts the rollout, but the other updated units work and are worth
	// keeping.
	isProven, versionFails := m.Unproven.byRole[p.Role] == nil, m.Held && !m.HasSuspect
	return size.Pool{
		Wanted: p.Wanted, Surge: surge, Partition: p.Limits.Partition, IsPercentage: p.isPercentage, Held: versionFails,
		Halted: isRolloutHalted(m), PrefersUpdated: isProven && !m.Paused && !versionFails,
		YieldsSurge: m.Held && surge > 0 && oldReplicaNeedsCapacity(m.Model),
	}
}

func isRolloutHalted(m *Model) bool {
	return m.Paused || m.Held || m.Refusal != nil || m.AwaitsWeights()
}

func sizeUnits[T poolUnit](m *Model, p *Pool, existing []T) []size.Unit {
	units, revisions := make([]size.Unit, len(existing)), versionPool(m, p)
	for i, x := range existing {
		u, s := x.unit(), x.forSize(m)
		s.Position, s.Terminating = u.Position, !u.isActive
		s.Due, s.Outdated, s.HasCurrent = u.Due, u.origin.Outdated, revisions.HasCurrent(u.origin)
		// While a rollout that renames the model is paused, a scale-down keeps one unit (a ServingGroup or role
		// replica) of each revision. Without a pause it keeps only an updated unit, and only if the partition leaves a
		// position for that unit.
		if m.Status.NameSplit != nil && (m.Paused || !s.Outdated && p.Limits.Partition < p.Wanted) {
			s.Kind = u.templates()
		}
		units[i] = s
	}
	if m.Status.NameSplit != nil && !m.Paused && p.Limits.Partition < p.Wanted {
		spareEarlierCanary(m, existing, units)
	}
	return units
}

func (g *Group) forSize(m *Model) size.Unit {
	u := size.Unit{Available: g.Available, Health: m.GroupHealth(&g.Group), FailsRequests: m.GroupFailsRequests(g.Observed)}
	u.ScaledDown = !g.isActive && m.IsScaledDown(facts.UnitName{Group: g.Name})
	if !g.Available && g.HoldsNodes() {
		u.Progress = 1 + g.CountWhole(nil) // A group that is loading the model is worth more than one that is waiting for nodes.
	}
	for _, r := range g.Replicas {
		u.Cost += r.Cost
	}
	if slices.Contains(m.GroupsLosingNodes, g.Name) {
		u.Cost = costOfDisrupted
	}
	return u
}

func (r *Replica) forSize(m *Model) size.Unit {
	u := size.Unit{Available: r.Available, Health: m.ReplicaHealth(r.Replica), FailsRequests: m.FailsRequests(r.Replica), Cost: r.Cost}
	u.ScaledDown = !r.isActive && m.IsScaledDown(facts.UnitName{Group: r.Group.Name, RoleID: r.ID})
	if facts.IsScheduled(r.Replica) {
		u.Progress = 1
	}
	if m.NodeDisruptionOf([]*state.Replica{r.Replica}, "").Node != "" {
		u.Cost = costOfDisrupted
	}
	return u
}

// addServerState adds the group's in-flight work and responsiveness, as reported by the Gateway, to u. A group can
// still serve if some of its role replicas are unresponsive. The unresponsive replicas count as lost. A replica that
// fails requests does not count as able to take over their work.
func (g *Group) addServerState(m *Model, u *size.Unit) {
	u.Work = m.OpenWork(g.Replicas...)
	if slices.ContainsFunc(g.Replicas, m.IsUnresponsive) {
		isUseless := func(r *state.Replica) bool { return m.IsUnresponsive(r) || m.FailsRequests(r) }
		u.Unresponsive = !m.IsGroupLoaded(g.Observed, isUseless)
		u.Available, u.Progress = false, 1+g.CountWhole(m.IsUnresponsive)
	}
}

func (r *Replica) addServerState(m *Model, u *size.Unit) {
	u.Work, u.Unresponsive = m.OpenWork(r.Replica), u.Unresponsive || m.IsUnresponsive(r.Replica)
}

// pausedCanaries returns the positions of the recovering groups that already had a newer revision when the rollout was
// paused. In any other position, such a group would count as new and get the revision that the rollout is leaving.
func pausedCanaries(m *Model) (positions []int) {
	if !m.Paused {
		return nil
	}
	for _, g := range holders(m.Groups) {
		if own := g.origin.Own; len(g.Recoveries) > 0 && own != nil && own != m.Pool.current && !m.HasNoReplicas(own) {
			positions = append(positions, g.Position)
		}
	}
	return positions
}

// positionsWithQuota returns the positions of the groups that have lost their Pods but not their quota. A group in any other position
// would have to queue again.
func positionsWithQuota(m *Model) (positions []int) {
	for _, g := range m.Groups {
		if !g.HasPods() && g.ClaimsQuota() {
			positions = append(positions, g.Position)
		}
	}
	return positions
}

// groupsAreSettled reports whether the rollout no longer needs its surge groups. All groups must exist. In addition,
// the groups at the lowest positions, up to the desired number, must be as available as they can be. A group that lacks
// capacity is skipped, and a surge group counts in its place.
func groupsAreSettled(m *Model, existing []*Group, p size.Pool) bool {
	canGetPods := !m.HasNoReplicas(m.Update) && !m.QuotaExceeded
	if len(existing) < p.Wanted+p.Surge && canGetPods {
		return false
	}
	settled := 0
	for _, g := range existing {
		switch {
		case settled == p.Wanted:
			return true
		case slices.ContainsFunc(g.Replicas, m.IsFresh):
			return false
		case g.Available, g.Serving && m.LacksOnlyCapacity(g.Observed):
			settled++
		case !m.LacksCapacity(g.Observed, g.target):
			return false
		}
	}
	return true
}

// replicasAreSettled reports whether the rollout no longer needs a role's surge. The rule differs from groupsAreSettled
// in three ways. A replica cannot serve with only some of its Pods. A terminating replica counts as missing. And if a
// quota rejects a wanted replica of an unproven role, the surge stays, because the replica would otherwise be created
// with the fallback revision and replaced forever.
func replicasAreSettled(m *Model, role *Role, existing []*Replica, p size.Pool) bool {
	lacksCapacity := func(r *Replica) bool { return m.WaitsForNodes(r.Replica) || !r.Complete && m.QuotaExceeded }
	active, stable, anyStarting := 0, 0, false
	for _, r := range existing {
		if !r.isActive {
			continue
		}
		active++
		if r.IsWhole(m.IsFresh) {
			stable++
		} else if stable < p.Wanted && !lacksCapacity(r) {
			anyStarting = true
		}
	}
	isProven := m.Unproven.byRole[role.Role] == nil
	allExist := active >= p.Wanted+p.Surge || m.QuotaExceeded && (isProven || active >= p.Wanted)
	return allExist && !anyStarting
}

// isWanted reports whether a group or role replica should exist after the given ordinals are added and removed.
func isWanted(ordinals size.Change, x poolUnit) bool {
	return ordinals.Adds(x.ordinal()) || x.HasPods() && !ordinals.Removes(x.ordinal())
}
