// Package target decides what a model should have: which ServingGroups and role replicas (scale.go), and which revision
// each of them gets (revision.go). It deletes nothing.
//
// It is also the only package that knows the type of the rollout (strategy.go). Later stages see only units that are Due.
package target

import (
	"iter"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/coordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/scale"
	"github.com/gangway-serving/gangway/plan/state"
)

// Model is what a ModelServing should have.
type Model struct {
	*facts.Model
	Strategy Strategy
	// Groups are the ServingGroups that exist or are wanted, by ordinal. They belong to Pool.
	Groups []*Group
	Pool   *Pool
	Trial  Trial
	// Sleep is the condition Asleep, or nil.
	Sleep *metav1.Condition
	// Coordination is nil unless a valid roleCoordination applies.
	Coordination       *coordination.Policy
	CoordinationErrors field.ErrorList
	// StandIns is the new status.standIns.
	StandIns []workloadv1alpha1.StandInStatus

	// rolePools have the settings of the roles whose replicas are the units. current has the current revisions, by Pool.Role.
	rolePools map[string]Pool
	current   map[string]*state.Revision
	gangs     map[gangKey]gang.Gang
	seats     map[poolName]map[int]seat
}

// Pool is a set of units that can stand in for each other: the groups of a model, or the replicas of a role in a group.
type Pool struct {
	// Role is "" for groups.
	Role   string
	Limits rollout.Limits
	// Wanted is the number of units without those that a rollout adds, which is Surge.
	Wanted, Surge int
	// Progress is set while a rollout coordinates the role with others.
	Progress *Progress
	// LacksShare: fewer units have the current revision than a percentage asks for, so the next one without Pods gets it.
	LacksShare bool

	// isShare: the partition is a percentage.
	isShare bool
	seating *seating
}

// Unit is what a ServingGroup and a role replica have in common.
type Unit struct {
	// Key is its name in Pool. Pool is nil for a replica of a role that the group should not have.
	Key  string
	Pool *Pool
	// Position is its ordinal, unless it is a stand-in. Relieves is the node of the drained unit that it is beside.
	Position int
	Relieves string
	// isExtra: scaling sees another unit in its position.
	isExtra bool
	// Protected: the partition keeps the rollout from it. Due: the rollout replaces it. Surge: only the rollout wants it.
	Protected, Due, Surge bool

	standing
	group  *Group
	target *state.Revision
}

// member is a Group or a Replica.
type member interface {
	unit() *Unit
	scaleUnit() scale.Unit
}

func (u *Unit) unit() *Unit { return u }

// Target returns the revision that new Pods of the unit get; nil if that cannot be determined.
func (u *Unit) Target() *state.Revision { return u.target }

// Group is a ServingGroup that exists or is wanted.
type Group struct {
	facts.Group
	Unit
	// Roles has the role replicas that it should have. Surplus are the others.
	Roles   []*Role
	Surplus []*Replica
	// Record is its entry of status.groups.
	Record workloadv1alpha1.GroupStatus

	Wanted bool
	// Outdated: it has, or gets, Pods of another revision than the update revision.
	Outdated bool
	// Available: all Pods that it should have are Ready.
	Available bool
	// OldGang: its PodGroup cannot take new Pods. OldPods: Pods of another revision must be gone before new ones come.
	OldGang, OldPods bool
	// HalfReplaced: the rollout has begun to replace its role replicas, and must be able to finish.
	HalfReplaced bool

	layout *gang.Layout
}

// Role is a role of a group.
type Role struct {
	Pool
	// Replicas are the wanted ones, by position. The gang requires Minimum of them.
	Replicas []*Replica
	Minimum  int
}

// Replica is a role replica that exists or is wanted.
type Replica struct {
	// Replica is never nil, but may have no objects.
	*state.Replica
	Unit
	Priority Priority
	// Early: it would get the new template before the roles that it depends on.
	Early bool
}

// Decide returns the targets of a model.
func Decide(f *facts.Model, strategy Strategy) *Model {
	m := &Model{Model: f, Strategy: strategy, gangs: map[gangKey]gang.Gang{}}
	m.Sleep = m.sleepCondition()
	m.seats = m.readSeats()
	m.Pool = m.groupPool()
	m.Groups = make([]*Group, 0, max(len(f.View.Groups), m.Pool.Wanted))
	for _, observed := range f.View.Groups {
		m.Groups = append(m.Groups, m.newGroup(observed))
	}
	m.current = map[string]*state.Revision{"": m.findCurrent("", m.Status.CurrentRevision)}
	strategy.configure(m)
	m.aimGroups(func(u *Unit) bool { return u.pinned })
	m.Trial = m.newTrial()
	m.scaleGroups()
	m.assignRecords()
	m.aimGroups(func(u *Unit) bool { return u.group.Wanted })
	m.limitUnprovenGroups()
	for _, g := range m.Groups {
		m.scaleRoles(g)
		strategy.mark(m, g)
		m.prioritize(g)
		m.coordinate(g)
		m.awaitDependencies(g)
	}
	m.limitUnprovenReplicas()
	return m
}

// Index returns the position in Groups of the group with an ordinal.
func (m *Model) Index(ordinal int) (i int, found bool) {
	return slices.BinarySearchFunc(m.Groups, ordinal, func(g *Group, ordinal int) int { return g.Ordinal - ordinal })
}

// WantedReplicas returns the wanted replicas of all roles.
func (g *Group) WantedReplicas() iter.Seq[*Replica] {
	return func(yield func(*Replica) bool) {
		for _, role := range g.Roles {
			for _, r := range role.Replicas {
				if !yield(r) {
					return
				}
			}
		}
	}
}

// IsReplaced reports whether the rollout to the update revision has deleted Pods of a group that is not available yet. A
// group that is still due has such a record if its deletion was withdrawn.
func (m *Model) IsReplaced(g *Group) bool {
	return !g.Due && g.Record.Replacement != nil && m.Revisions.HashOf(g.Record.Replacement.Revision) == m.Update.Hash
}

// Reserved returns for how many replicas of a role the rollout has freed capacity.
func (g *Group) Reserved(role string) int {
	if g.Record.Replacement == nil {
		return 0
	}
	return int(g.Record.Replacement.ScheduledReplicas[role])
}

// HasPodsOfOtherTemplate reports whether the role replica still has Pods of another template than its new Pods get.
func (r *Replica) HasPodsOfOtherTemplate() bool {
	return r.target != nil && slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !r.target.Matches(r.Role, p.Revision(), p.RoleHash()) })
}

// MissingPods returns the indexes of the Pods whose names are free. A terminating Pod still has its name.
func (r *Replica) MissingPods() iter.Seq[int] {
	return func(yield func(int) bool) {
		pods := r.Pods
		for n := range 1 + r.target.Workers(r.Role) {
			if len(pods) > 0 && pods[0].Index == n {
				pods = pods[1:]
			} else if !yield(n) {
				return
			}
		}
	}
}
