package target

import (
	"iter"

	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pool is a set of interchangeable units: the groups of a model, or the replicas of one role in one group.
type Pool struct {
	// Role is "" for the pool of groups.
	Role string
	*Policy
	// Wanted is the number of groups or role replicas in the spec. Surge is the number that the rollout adds.
	Wanted, Surge int
	// Progress is set while a rollout coordinates the role with other roles.
	Progress *Progress
	// BelowPercentage is true if fewer groups or replicas have the current (old) revision than a percentage partition
	// requires. The next group or replica that loses its Pods then gets that revision.
	BelowPercentage bool

	// needsLoadQuery is true if the Gateway's report on the servers' load could change which groups or replicas a
	// scale-down removes.
	needsLoadQuery bool
	// group is the group that contains the role. It is nil for the pool of groups.
	group     *Group
	positions *position.Table
}

// IsSuperseded reports whether the group or role replica with the given ordinal is unwanted because another one has its
// position, as after a replacement has taken over.
func (p *Pool) IsSuperseded(ordinal int) bool { return p.positions.IsSuperseded(ordinal) }

// Unit contains the desired state that a ServingGroup and a role replica have in common, such as the position and the
// target revision.
type Unit struct {
	// Key is the unit's name within Pool. Pool is nil for a replica of a role that the group should not have.
	Key  string
	Pool *Pool
	position.Slot
	// Protected is true if the partition excludes the unit from the rollout.
	Protected bool
	// Due is true if the rollout has to replace the unit. The arbiter decides when.
	Due bool
	// Surge is true if the unit exists only for the rollout.
	Surge bool
	// AwaitsDependency is true if the unit gets no Pods until the roles that it depends on have an updated replica.
	AwaitsDependency bool

	// isActive is true if the unit has a Pod that is not terminating.
	isActive bool
	// group is the unit itself, or the group that contains it.
	group  *Group
	origin version.Origin
	target *state.Revision
}

// Target returns the revision for the new Pods of the group or role replica, or nil if that revision is unknown.
func (u *Unit) Target() *state.Revision { return u.target }

func (u *Unit) unit() *Unit   { return u }
func (u *Unit) isGroup() bool { return u.Pool.group == nil }

// poolUnit is a Group or a Replica. The scaling and rollout rules are written once for both kinds, and call these
// methods where the two differ.
type poolUnit interface {
	unit() *Unit
	ordinal() int
	HasPods() bool
	// forPosition and forSize convert the group or role replica to the input of packages position and size. They fill
	// in only the fields whose meaning differs between the two kinds. addServerState adds what the Gateway reports.
	forPosition(*Model) position.Unit
	forSize(*Model) size.Unit
	addServerState(*Model, *size.Unit)
	// fallback returns a working revision to use instead of the update revision, or nil.
	fallback(*Model) *state.Revision
	// claim returns the group's or role replica's priority for getting an unproven revision, which only a limited
	// number of them may get.
	claim(*Model) revisionClaimKind
}

func (g *Group) ordinal() int   { return g.Ordinal }
func (r *Replica) ordinal() int { return r.Ordinal }

// allGroups yields the groups that exist or are wanted.
func (m *Model) allGroups(yield func(poolUnit) bool) {
	for _, g := range m.Groups {
		if !yield(g) {
			return
		}
	}
}

// rolledReplicas yields the wanted role replicas that the rollout replaces one by one.
func (m *Model) rolledReplicas(yield func(poolUnit) bool) {
	for _, g := range m.Groups {
		for r := range g.WantedReplicas() {
			if r.Pool.rolls && !yield(r) {
				return
			}
		}
	}
}

// wantedUnits returns the wanted replicas of a role or, if role is "", the wanted groups.
func (m *Model) wantedUnits(role string) iter.Seq[*Unit] {
	return func(yield func(*Unit) bool) {
		for _, g := range m.Groups {
			if role == "" && g.Wanted && !yield(&g.Unit) {
				return
			}
			for r := range g.WantedReplicas() {
				if r.Role == role && !yield(&r.Unit) {
					return
				}
			}
		}
	}
}
