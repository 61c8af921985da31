package target

import (
	"maps"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file converts groups and role replicas to the input of package position, and stores the positions of replacement
// replicas in status.standIns.

// poolName identifies the replicas of one role in one group. The zero value identifies the model's groups.
type poolName struct{ group, role string }

func (p *Pool) name() poolName {
	if p.group == nil {
		return poolName{}
	}
	return poolName{p.group.Name, p.Role}
}

func (p poolName) unit(f *facts.Model, ordinal int) facts.UnitName {
	if p.role == "" {
		return facts.UnitName{Group: names.Group(f.Name, ordinal)}
	}
	return facts.UnitName{Group: p.group, RoleID: names.RoleReplica(p.role, ordinal)}
}

func readPositions(f *facts.Model) map[poolName]map[int]position.Record {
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

// findPositions assigns the observed groups or role replicas to the pool p, and determines their positions. A position
// differs from the ordinal for a replacement replica.
func findPositions[T poolUnit](m *Model, p *Pool, members []T) {
	name := p.name()
	isDisrupted := p.group == nil && len(m.GroupsLosingNodes) > 0 || slices.Contains(m.GroupsLosingNodes, name.group)
	// If a group has no Pods, the replacement replicas of its roles are forgotten, so that the group starts again with
	// the usual ordinals.
	startsAgain := p.group != nil && !p.group.HasPods()
	// Nearly all pools have no replacement replicas, and therefore need no position.Table.
	if !startsAgain && (isDisrupted || len(m.recordedPositions[name])+len(m.Stuck.Pods) > 0) {
		var units []position.Unit
		for _, x := range members {
			if x.HasPods() {
				u, described := x.unit(), x.forPosition(m)
				described.Ordinal, described.Terminating = x.ordinal(), !u.isActive
				unitName := name.unit(m.Model, x.ordinal())
				described.Dismissed = !u.isActive && m.IsDismissed(unitName) || m.isReleased(unitName)
				units = append(units, described)
			}
		}
		p.positions = position.Decide(units, m.recordedPositions[name], poolCluster{m.Model, name})
	}
	for _, x := range members {
		p.assignSlot(x)
	}
}

func (p *Pool) assignSlot(x poolUnit) { x.unit().Pool, x.unit().Slot = p, p.positions.Of(x.ordinal()) }

// forPosition converts a group to the input for the position package. A group counts as stuck only if it has no active
// Pods. If it has some, it is enough to replace its stuck role replica.
func (g *Group) forPosition(m *Model) position.Unit {
	u := position.Unit{
		Stuck:         !g.isActive && m.Stuck.Units[facts.UnitName{Group: g.Name}],
		FailsRequests: m.GroupFailsRequests(g.Observed) && m.Unproven.Fallback != nil,
		Scheduled:     facts.Count(g.Replicas, facts.IsScheduled),
	}
	if awaitsRecovery := m.RecreatesGroups() && g.HasPod((*state.Pod).IsDeletedExternally); !awaitsRecovery {
		u.Health = m.GroupHealth(&g.Group)
	}
	return u
}

func (r *Replica) forPosition(m *Model) position.Unit {
	return position.Unit{
		Stuck:         !r.Complete && m.Stuck.Units[facts.UnitName{Group: r.group.Name, RoleID: r.ID}],
		FailsRequests: m.FailsRequests(r.Replica) && m.Unproven.byRole[r.Role] != nil, Health: m.ReplicaHealth(r.Replica),
	}
}

// assignOrdinals converts the positions that scaling adds to and removes from a pool into ordinals. It also adds
// replacement replicas, and records their positions in m.Replacements.
func assignOrdinals(m *Model, p *Pool, positions size.Change) (ordinals size.Change) {
	if p.positions == nil {
		return positions
	}
	p.positions, ordinals = p.positions.Apply(positions, replacementAllowance(m, p))
	records := p.positions.Records()
	for _, ordinal := range slices.Sorted(maps.Keys(records)) {
		name, record := p.name().unit(m.Model, ordinal), records[ordinal]
		m.Replacements = append(m.Replacements, workloadv1alpha1.StandInStatus{
			Group: name.Group, RoleID: name.RoleID, Position: int32(record.Position), Node: record.Node,
		})
	}
	return ordinals
}

// replacementAllowance returns how many replacement replicas a pool can have in addition to the rollout's surge, and
// whether it can add new replacements.
func replacementAllowance(m *Model, p *Pool) position.Allowance {
	// A replacement for a single role replica does not help if an eviction recreates the whole group.
	isUseless := p.Role != "" && m.RecreatesGroups()
	return position.Allowance{Surge: p.Limits.MaxSurge - p.Surge, MayAdd: m.Refusal == nil && !isUseless}
}

// poolCluster implements position.Cluster for a model's groups, or for the replicas of one role in one group.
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

func (c poolCluster) NodeDisruption(ordinal int, recorded string) facts.NodeDisruption {
	replicas := c.replicas(ordinal)
	d := c.NodeDisruptionOf(replicas, recorded)
	if d.Node == "" && facts.HasPod(replicas, c.AwaitsEviction) {
		// The eviction was admitted because the replacement serves. An uncordon does not cancel it, so the replacement must stay.
		return facts.NodeDisruption{Node: recorded, IsDrain: true}
	}
	return d
}

func (c poolCluster) RunsOn(ordinal int, node string) bool {
	return facts.HasPod(c.replicas(ordinal), func(p *state.Pod) bool { return p.Spec.NodeName == node && !p.IsTerminating() })
}

func (c poolCluster) IsOnTerminatingNode(ordinal int) bool {
	return slices.ContainsFunc(c.replicas(ordinal), c.Model.IsOnTerminatingNode)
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

func (c poolCluster) CanServeWithout(ordinal, other int) bool {
	return c.IsReliable(c.pool.unit(c.Model, ordinal)) && c.IsAsStrong(ordinal, other)
}

func (c poolCluster) CanStart(ordinal int) bool {
	replicas := c.replicas(ordinal)
	isLate := func(p *state.Pod) bool {
		return p.IsTerminating() || !c.Clock.IsBefore(c.DeadlineFor(p, p.CreationTimestamp.Time))
	}
	isBlocked := func(r *state.Replica) bool { return r.Removing || c.WaitsForNodes(r) }
	return !facts.HasPod(replicas, isLate) && !slices.ContainsFunc(replicas, isBlocked)
}

func (c poolCluster) LacksQuota(ordinal int) bool {
	_, grantsQuota := c.Schedulers.ForSpec(c.ModelServing).(gang.QuotaScheduler)
	return grantsQuota && !facts.HasPod(c.replicas(ordinal), func(p *state.Pod) bool { return !p.IsTerminating() && !facts.AwaitsQuota(p) })
}

// holders returns the groups or role replicas that occupy a position, sorted by position. It omits waiting replacements
// and superseded replicas, which scaling ignores.
func holders[T poolUnit](units []T) []T {
	units = slices.DeleteFunc(slices.Clone(units), func(u T) bool { return u.unit().Extra })
	slices.SortStableFunc(units, func(a, b T) int { return a.unit().Position - b.unit().Position })
	return units
}
