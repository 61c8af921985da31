package target

import (
	"math"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file describes pools to package size.

// costOfDeparting lets a scale-down take a unit whose node is going away before a unit with any deletion cost.
const costOfDeparting = math.MinInt64

// sizing is the answer for one pool.
type sizing struct {
	surge int
	// positions are those that the pool gains and loses.
	positions size.Change
	// needsSurvey is true if the Gateway may know of better units to remove.
	needsSurvey bool
}

func decideSize(p size.Pool, units []size.Unit) sizing {
	surge, positions := size.Decide(p, units)
	return sizing{surge, positions, p.ChoosesAmongLoaded(units, positions)}
}

// withSurgeLimited limits a pool to the surge that it has without the Gateway's answer. That answer chooses which units go,
// but must not keep more of them: the next plan no longer has it, and would ask again for the same scale-down.
func withSurgeLimited(p size.Pool, unsurveyed []size.Unit) size.Pool {
	p.MaxSurge, _ = size.Decide(p, unsurveyed)
	return p
}

// groupsSize decides on the size of the pool of groups.
func groupsSize(in *input, pool *Pool, observed []*Group) sizing {
	existing := slices.DeleteFunc(holders(observed), func(g *Group) bool { return !g.HasPods() })
	p := sizePool(in, pool, int(in.Status.SurgeReplicas))
	// Groups whose roles have partitions are outdated because the user wants that.
	p.PrefersUpdated = p.PrefersUpdated && !in.policies.hasRolePartition()
	p.Reserved = pausedCanaries(in, pool, observed)
	if pool.Wanted > 0 {
		p.MaxSurge = surgeLeft(in, pool)
		anyDue := slices.ContainsFunc(existing, func(g *Group) bool { return g.Due })
		p.Settled = p.Surge > 0 && !anyDue && groupsAreSettled(in.Model, existing, p)
	}
	revisions := versionPool(in, pool)
	units := make([]size.Unit, len(existing))
	for i, g := range existing {
		u := sizeUnit(in, p, &revisions, &g.Unit)
		u.Available, u.Terminating = g.Available, g.ActivePods == 0
		u.Health, u.FailsRequests = in.GroupHealth(&g.Group), in.GroupFailsRequests(g.Observed)
		if !g.Available && g.HoldsNodes() {
			u.Progress = 1 + g.CountWhole(nil) // A group that loads is worth more than one that waits for nodes.
		}
		for _, r := range g.Replicas {
			u.Cost += r.Cost
		}
		if slices.Contains(in.DepartingGroups, g.Name) {
			u.Cost = costOfDeparting
		}
		units[i] = u
	}
	if in.KnowsServers() {
		p = withSurgeLimited(p, units)
		for i, g := range existing {
			units[i] = withServerStates(in.Model, g, units[i])
		}
	}
	return decideSize(p, units)
}

// pausedCanaries returns the positions of the recovering groups that are ahead of a paused rollout. In any other position, such a
// group would count as new, and get the current revision.
func pausedCanaries(in *input, pool *Pool, observed []*Group) (positions []int) {
	if !in.Paused {
		return nil
	}
	for _, g := range holders(observed) {
		if own := g.origin.Own; len(g.Recoveries) > 0 && own != nil && own != pool.current && !in.HasNoReplicas(own) {
			positions = append(positions, g.Position)
		}
	}
	return positions
}

// withServerStates adds what the Gateway knows of a group. A role replica that does not answer counts like one that is lost.
func withServerStates(f *facts.Model, g *Group, u size.Unit) size.Unit {
	u.Work = f.OpenWork(g.Replicas...)
	if slices.ContainsFunc(g.Replicas, f.IsUnresponsive) {
		u.Unresponsive = !f.IsGroupLoaded(g.Observed, f.IsUnresponsive)
		u.Available, u.Progress = false, 1+g.CountWhole(f.IsUnresponsive)
	}
	return u
}

// roleSize does the same for a role, whose Replicas are still the observed ones.
func roleSize(in *input, g *Group, role *Role) sizing {
	existing := slices.DeleteFunc(holders(role.Replicas), func(r *Replica) bool { return !r.HasPods() })
	p := sizePool(in, &role.Pool, int(g.Record.SurgeReplicas[role.Role]))
	if isRolling := p.Surge > 0 || g.Outdated; isRolling {
		p.MaxSurge = min(surgeLeft(in, &role.Pool), role.Wanted)
		p.Settled = p.MaxSurge > 0 && replicasAreSettled(in.Model, existing, p, in.fallbacks.byRole[role.Role] == nil)
	}
	revisions := versionPool(in, &role.Pool)
	units := make([]size.Unit, len(existing))
	for i, r := range existing {
		u := sizeUnit(in, p, &revisions, &r.Unit)
		u.Available, u.Terminating, u.Cost = r.Available, r.ActivePods == 0, r.Cost
		u.Health, u.FailsRequests = in.ReplicaHealth(r.Replica), in.FailsRequests(r.Replica)
		if in.DepartureOf([]*state.Replica{r.Replica}, "").Node != "" {
			u.Cost = costOfDeparting
		}
		if facts.IsScheduled(r.Replica) {
			u.Progress = 1
		}
		units[i] = u
	}
	withPartners(in.Model, g, existing, units)
	if in.KnowsServers() {
		p = withSurgeLimited(p, units)
		for i, r := range existing {
			units[i].Unresponsive = units[i].Unresponsive || in.IsUnresponsive(r.Replica)
			units[i].Work = in.OpenWork(r.Replica)
		}
	}
	return decideSize(p, units)
}

func sizePool(in *input, p *Pool, surge int) size.Pool {
	isProven := in.fallbacks.byRole[p.Role] == nil
	return size.Pool{
		Wanted: p.Wanted, Surge: surge, Partition: p.Limits.Partition, IsShare: p.isShare, Held: in.Held,
		Halted: in.Paused || in.Refusal != nil || in.AwaitsWeights(), PrefersUpdated: isProven && !in.Paused && !in.Held,
		YieldsSurge: in.Held && surge > 0 && oldReplicaNeedsRoom(in.Model),
	}
}

func sizeUnit(in *input, p size.Pool, revisions *version.Pool, u *Unit) size.Unit {
	unit := size.Unit{Position: u.Position, Due: u.Due, Outdated: u.origin.Outdated, HasCurrent: revisions.HasCurrent(u.origin)}
	// During a pause, a scale-down spares a unit of each revision. Otherwise it spares only an updated unit, and only if the
	// partition leaves a place for that unit.
	if in.Status.NameSplit != nil && (in.Paused || !unit.Outdated && p.Partition < p.Wanted) {
		unit.Kind = u.templates()
	}
	return unit
}

// groupsAreSettled reports whether a rollout no longer needs its surge groups: all groups exist, and the lowest ones, as
// many as the spec wants, are as available as they can be. A surge group takes the place of a group that finds no room.
func groupsAreSettled(f *facts.Model, existing []*Group, p size.Pool) bool {
	canGetPods := !f.HasNoReplicas(f.Update) && !f.QuotaExceeded
	if len(existing) < p.Wanted+p.Surge && canGetPods {
		return false
	}
	settled := 0
	for _, g := range existing {
		switch {
		case settled == p.Wanted:
			return true
		case slices.ContainsFunc(g.Replicas, f.IsFresh):
			return false
		case g.Available, g.Serving && f.LacksOnlyRoom(g.Observed):
			settled++
		case !f.LacksCapacity(g.Observed, g.target):
			return false
		}
	}
	return true
}

// replicasAreSettled is groupsAreSettled for the replicas of a role.
func replicasAreSettled(f *facts.Model, existing []*Replica, p size.Pool, isProven bool) bool {
	lacksRoom := func(r *Replica) bool { return f.WaitsForNodes(r.Replica) || !r.Complete && f.QuotaExceeded }
	active, stable, anyStarting := 0, 0, false
	for _, r := range existing {
		if r.ActivePods == 0 {
			continue
		}
		active++
		if r.IsWhole(f.IsFresh) {
			stable++
		} else if stable < p.Wanted && !lacksRoom(r) {
			anyStarting = true
		}
	}
	// While a quota refuses a wanted replica of an unproven role, the surge stays. The replica could otherwise be created with the
	// fallback and replaced again, for ever.
	allExist := active >= p.Wanted+p.Surge || f.QuotaExceeded && (isProven || active >= p.Wanted)
	return allExist && !anyStarting
}

// isWanted reports whether a pool has a unit after a change of its ordinals.
func isWanted(ordinals size.Change, ordinal int, hasPods bool) bool {
	return ordinals.Adds(ordinal) || hasPods && !ordinals.Removes(ordinal)
}
