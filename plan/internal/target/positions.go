package target

import (
	"maps"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file describes pools to package position, and stores its answers in status.standIns.

// poolName names the pool of a role in a group. The zero value names the pool of the groups.
type poolName struct{ group, role string }

func (p poolName) unit(f *facts.Model, ordinal int) facts.UnitName {
	if p.role == "" {
		return facts.UnitName{Group: names.Group(f.Name, ordinal)}
	}
	return facts.UnitName{Group: p.group, RoleID: names.RoleReplica(p.role, ordinal)}
}

func readStandIns(f *facts.Model) map[poolName]map[int]position.Record {
	all := map[poolName]map[int]position.Record{}
	for _, s := range f.Status.StandIns {
		var pool poolName
		ordinal, ok := names.GroupOrdinal(f.Name, s.Group)
		if s.RoleID != "" {
			pool.group = s.Group
			_, pool.role, ordinal, _, ok = names.ParsePod(f.Name, names.Pod(s.Group, s.RoleID, 0))
		}
		if all[pool] == nil {
			all[pool] = map[int]position.Record{}
		}
		if ok && s.Position >= 0 {
			all[pool][ordinal] = position.Record{Position: int(s.Position), Node: s.Node}
		}
	}
	return all
}

// standInRecords returns the entries of a pool in the new status.standIns.
func standInRecords(f *facts.Model, pool poolName, positions *position.Table) (all []workloadv1alpha1.StandInStatus) {
	if positions == nil {
		return nil
	}
	records := positions.Records()
	for _, ordinal := range slices.Sorted(maps.Keys(records)) {
		name, record := pool.unit(f, ordinal), records[ordinal]
		all = append(all, workloadv1alpha1.StandInStatus{Group: name.Group, RoleID: name.RoleID, Position: int32(record.Position), Node: record.Node})
	}
	return all
}

// mayHaveStandIns is false for nearly all pools, which then need no table of positions.
func mayHaveStandIns(in *input, pool poolName) bool {
	departs := pool.group == "" && len(in.DepartingGroups) > 0 || slices.Contains(in.DepartingGroups, pool.group)
	return departs || len(in.standIns[pool])+len(in.Stuck.Pods) > 0
}

func groupPositions(in *input, observed []*Group) *position.Table {
	var pool poolName
	if !mayHaveStandIns(in, pool) {
		return nil
	}
	var units []position.Unit
	for _, g := range observed {
		if !g.HasPods() {
			continue
		}
		// A group gets another ordinal only if it has nothing left. Otherwise it is enough to move the stuck role replica.
		u := position.Unit{Ordinal: g.Ordinal, Stuck: g.ActivePods == 0 && in.Stuck.Units[facts.UnitName{Group: g.Name}]}
		u.FailsRequests = in.GroupFailsRequests(g.Observed) && in.fallbacks.Fallback != nil
		u.Terminating, u.Dismissed = g.ActivePods == 0, g.ActivePods == 0 && in.IsDismissed(facts.UnitName{Group: g.Name})
		u.Scheduled = facts.Count(g.Replicas, facts.IsScheduled)
		awaitsRecovery := in.RecreatesGroups() && g.HasPod((*state.Pod).IsDeletedExternally)
		if !awaitsRecovery {
			u.Health = in.GroupHealth(&g.Group)
		}
		units = append(units, u)
	}
	return position.Decide(units, in.standIns[pool], poolCluster{in.Model, pool})
}

// rolePositions forgets the stand-ins in a group without Pods, so that it starts anew with the usual ordinals.
func rolePositions(in *input, g *Group, role string) *position.Table {
	pool := poolName{g.Name, role}
	if !g.HasPods() || !mayHaveStandIns(in, pool) {
		return nil
	}
	var units []position.Unit
	for _, r := range g.OfRole(role) {
		if r.HasPods() {
			units = append(units, position.Unit{
				Ordinal: r.Ordinal, Health: in.ReplicaHealth(r), FailsRequests: in.FailsRequests(r) && in.fallbacks.byRole[role] != nil,
				Stuck:       !r.Complete && in.Stuck.Units[facts.UnitName{Group: g.Name, RoleID: r.ID}],
				Terminating: r.ActivePods == 0, Dismissed: r.ActivePods == 0 && in.IsDismissed(facts.UnitName{Group: g.Name, RoleID: r.ID}),
			})
		}
	}
	return position.Decide(units, in.standIns[pool], poolCluster{in.Model, pool})
}

// standInAllowance returns what a pool may spend on stand-ins, once the surge of its rollout is known.
func standInAllowance(f *facts.Model, p *Pool) position.Allowance {
	// Another role replica cannot help where an eviction costs the whole group.
	isUseless := p.Role != "" && f.RecreatesGroups()
	return position.Allowance{Surge: p.Limits.MaxSurge - p.Surge, MayAdd: f.Refusal == nil && !isUseless}
}

// poolCluster implements position.Cluster.
type poolCluster struct {
	*facts.Model
	pool poolName
}

func (c poolCluster) HasStuckPod(ordinal int) bool {
	return c.Stuck.Units[c.pool.unit(c.Model, ordinal)]
}

func (c poolCluster) replicas(ordinal int) []*state.Replica {
	_, replicas := c.FindUnit(c.pool.unit(c.Model, ordinal))
	return replicas
}

func (c poolCluster) Departure(ordinal int, recorded string) facts.Departure {
	replicas := c.replicas(ordinal)
	d := c.DepartureOf(replicas, recorded)
	if d.Node == "" && facts.HasPod(replicas, c.AwaitsEviction) {
		// The eviction was admitted because the stand-in serves. An uncordon does not take it back, so the stand-in must stay.
		return facts.Departure{Node: recorded, IsDrain: true}
	}
	return d
}

func (c poolCluster) RunsOn(ordinal int, node string) bool {
	return facts.HasPod(c.replicas(ordinal), func(p *state.Pod) bool { return p.Spec.NodeName == node && !p.IsTerminating() })
}

func (c poolCluster) IsRepelledBy(ordinal int, node string) bool {
	return facts.HasPod(c.replicas(ordinal), func(p *state.Pod) bool {
		return p.Spec.NodeName == node && facts.Repels(c.View.Nodes[node], p.Pod)
	})
}

func (c poolCluster) IsAsStrong(ordinal, other int) bool {
	whole := func(ordinal int, role string) int {
		return facts.Count(c.replicas(ordinal), func(r *state.Replica) bool { return r.Role == role && r.Available })
	}
	return !slices.ContainsFunc(c.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool {
		return whole(ordinal, role.Name) < min(whole(other, role.Name), int(ptr.Deref(role.Replicas, 1)))
	})
}

func (c poolCluster) CanStart(ordinal int) bool {
	replicas := c.replicas(ordinal)
	isLate := func(p *state.Pod) bool {
		return p.IsTerminating() || !c.Clock.IsBefore(c.DeadlineFor(p, p.CreationTimestamp.Time))
	}
	isBlocked := func(r *state.Replica) bool { return r.Removing || c.WaitsForNodes(r) }
	return !facts.HasPod(replicas, isLate) && !slices.ContainsFunc(replicas, isBlocked)
}

// holders returns the units that scaling sees, sorted by position.
func holders[T member](units []T) []T {
	units = slices.DeleteFunc(slices.Clone(units), func(u T) bool { return u.unit().Extra })
	slices.SortStableFunc(units, func(a, b T) int { return a.unit().Position - b.unit().Position })
	return units
}
