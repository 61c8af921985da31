package target

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// A unit (a ServingGroup or role replica) on a terminating node stays on standby beside its replacement
// (../write/standby.go), because it can contain stored responses and the node's taint can be removed again. But a node
// can stay tainted forever, and the unit occupies surge, GPUs and quota. This file decides when something else needs
// them, and then releases the unit. A released unit loses its position and is drained, like a lost unit. Its surge is
// free at once, so the next replacement does not wait for that drain.

// Release describes the deletion of a group or role replica that was on standby on a terminating node. Its replacement
// takes over its position.
type Release struct {
	Unit facts.UnitName
	// Cause tells the user why the standby group or replica is deleted.
	Cause string
}

// standby is a group or role replica on a terminating node, whose replacement is ready to take over.
type standby struct {
	name facts.UnitName
	// replicas lists the role replicas that are on standby, and replacement lists the role replicas that replace them.
	replicas, replacement []*state.Replica
}

// findReleases returns the standby groups and role replicas to delete. It releases only as many as the waiting
// replacements, rollouts and Pods need, but all of them if another model needs their capacity.
func findReleases(m *Model) (releases []Release) {
	if len(m.Replacements) == 0 || len(m.GroupsLosingNodes) == 0 {
		return nil
	}
	var all, kept []standby
	freedPods := 0
	release := func(s standby, cause string) {
		releases = append(releases, Release{s.name, cause})
		freedPods += countPlacedPods(s.replicas)
	}
	for _, members := range wantedByPool(m) {
		inPool := findStandby(m, members)
		if len(inPool) == 0 {
			continue
		}
		all = append(all, inPool...)
		p := members[0].unit().Pool
		forReplacements, forRollout := p.positions.MissingReplacements(replacementAllowance(m, p)), missingSurge(m, p, members)
		for _, s := range inPool {
			switch {
			case facts.SwapState(&m.View.Route).ReleasesStandby():
				release(s, "another model is waiting for its capacity")
			case m.NodeDisruptionOf(s.replacement, "").IsDrain:
				// A replacement cannot itself be replaced until it has taken over the original's position. Without this
				// release, the drain would never end.
				release(s, "the node of its replacement is being drained")
			case forReplacements > 0:
				release(s, "another replacement needs its surge capacity")
				forReplacements--
			case forRollout > 0:
				release(s, "the rollout needs its surge capacity")
				forRollout--
			default:
				kept = append(kept, s)
			}
		}
	}
	if len(kept) == 0 || m.IsFreeingCapacity() {
		return releases
	}
	// The planner cannot tell whether deleting a standby replica would help the waiting Pods. Even GPUs on a tainted
	// node can matter, because a node autoscaler or a cloud quota might not allow a new node until that node is gone.
	waitingPods := countWaitingPods(m, all)
	for _, s := range kept {
		if freedPods < waitingPods {
			release(s, "other Pods of the model are waiting for capacity or quota")
		}
	}
	return releases
}

// wantedByPool returns one list with the wanted groups, followed by a list of wanted replicas for each group's role
// that can have replacement replicas.
func wantedByPool(m *Model) [][]poolUnit {
	pools := [][]poolUnit{asPoolUnits(slices.DeleteFunc(slices.Clone(m.Groups), func(g *Group) bool { return !g.Wanted }))}
	for _, g := range m.Groups {
		for _, role := range g.Roles {
			if role.positions != nil {
				pools = append(pools, asPoolUnits(role.Replicas))
			}
		}
	}
	return pools
}

func asPoolUnits[T poolUnit](units []T) []poolUnit {
	members := make([]poolUnit, len(units))
	for i, x := range units {
		members[i] = x
	}
	return members
}

// findStandby returns the groups or role replicas in one pool that are on a terminating node, and whose replacements
// are ready to take over. The groups or replicas that the rollout would delete anyway come first.
func findStandby(m *Model, members []poolUnit) []standby {
	var due, others []standby
	for _, replacement := range members {
		u := replacement.unit()
		if !u.IsPendingReplacement() {
			continue
		}
		cluster := poolCluster{m.Model, u.Pool.name()}
		i := slices.IndexFunc(members, func(x poolUnit) bool { return !x.unit().Extra && x.unit().Position == u.Position })
		if i < 0 {
			continue
		}
		old, added := members[i].ordinal(), replacement.ordinal()
		if !cluster.IsOnTerminatingNode(old) || cluster.IsOnTerminatingNode(added) || !cluster.CanServeWithout(added, old) {
			continue
		}
		s := standby{cluster.pool.unit(m.Model, old), cluster.replicas(old), cluster.replicas(added)}
		if members[i].unit().Due {
			due = append(due, s)
		} else {
			others = append(others, s)
		}
	}
	return append(due, others...)
}

// missingSurge returns how many more surge groups or replicas the rollout would add to a pool if no replacement replica
// used maxSurge.
func missingSurge(m *Model, p *Pool, members []poolUnit) int {
	if isRolloutHalted(m) {
		return 0
	}
	due := facts.Count(members, func(x poolUnit) bool { return x.unit().Due && x.unit().isActive })
	return min(due, p.Wanted, p.Limits.MaxSurge) - p.Surge
}

// countWaitingPods returns how many wanted Pods lack a node or quota. It ignores the Pods of the groups and replicas in
// onStandby.
func countWaitingPods(m *Model, onStandby []standby) (n int) {
	for _, g := range m.Groups {
		for r := range g.WantedReplicas() {
			if r.Available || slices.ContainsFunc(onStandby, func(s standby) bool { return slices.Contains(s.replicas, r.Replica) }) {
				continue
			}
			n += facts.Count(r.Pods, m.WaitsForCapacity)
			if m.QuotaExceeded && r.target != nil {
				n += len(slices.Collect(r.MissingPods()))
			}
		}
	}
	return n
}

func countPlacedPods(replicas []*state.Replica) (n int) {
	for _, r := range replicas {
		n += facts.Count(r.Pods, facts.IsPlaced)
	}
	return n
}

// isReleased reports whether this plan begins to delete the named standby group or role replica.
func (m *Model) isReleased(name facts.UnitName) bool {
	return slices.ContainsFunc(m.Releases, func(r Release) bool { return r.Unit == name })
}
