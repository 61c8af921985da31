package target

import (
	"iter"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/prefilldecode"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/coordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Model is what a ModelServing should have. It is the result of Decide, and its methods answer the questions of later stages.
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
	// OrdinalPartitions is the new status.ordinalPartitions.
	OrdinalPartitions []workloadv1alpha1.OrdinalPartitionStatus

	policies policies
	// gangs caches the gangs that groups of one revision share.
	gangs map[gangKey]gang.Gang
	// missingNames caches the results of MissingNames.
	missingNames map[*state.Revision]int
}

// Pool is a set of units that can stand in for each other: the groups of a model, or the replicas of a role in a group.
type Pool struct {
	// Role is "" for groups.
	Role string
	*Policy
	// Wanted is the number of units without those that a rollout adds, which is Surge.
	Wanted, Surge int
	// Progress is set while a rollout coordinates the role with others.
	Progress *Progress
	// LacksShare: fewer units have the current revision than a percentage asks for, so the next one without Pods gets it.
	LacksShare bool

	needsSurvey bool
	positions   *position.Table
}

// IsSuperseded reports whether the unit with an ordinal is not wanted because another unit has its position.
func (p *Pool) IsSuperseded(ordinal int) bool { return p.positions.IsSuperseded(ordinal) }

// Unit is what a ServingGroup and a role replica have in common.
type Unit struct {
	// Key is its name in Pool. Pool is nil for a replica of a role that the group should not have.
	Key  string
	Pool *Pool
	position.Place
	// Protected is true if the partition keeps the rollout from the unit.
	Protected bool
	// Due is true if the rollout has to replace the unit. The arbiter decides when.
	Due bool
	// Surge is true if only the rollout wants the unit.
	Surge bool

	// group is the unit itself, or the group that it belongs to.
	group  *Group
	origin version.Origin
	target *state.Revision
}

// member is a Group or a Replica.
type member interface {
	unit() *Unit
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
	// Split is nil unless the rollout changes the weights of its prefill or decode role.
	Split *Split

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
	// AwaitsDependency is true if it gets no Pods yet, because they would have the new template before the roles that it depends on.
	AwaitsDependency bool
}

// AwaitsSurvey reports whether the targets are only provisional, because a scale-down has yet to hear from the Gateway.
func (m *Model) AwaitsSurvey() bool {
	if m.Survey.Wait == 0 {
		return false
	}
	// The Gateway knows only the roles to which it sends requests.
	needsSurvey := func(role *Role) bool {
		return role.needsSurvey && (role.Role == m.View.RequestRole || role.Role == prefilldecode.Of(m.ModelServing).PrefillRole)
	}
	return m.Pool.needsSurvey || slices.ContainsFunc(m.Groups, func(g *Group) bool { return slices.ContainsFunc(g.Roles, needsSurvey) })
}

// Index returns the index in Groups of the group with an ordinal.
func (m *Model) Index(ordinal int) (i int, found bool) {
	return indexOf(m.Groups, ordinal)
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

// IsReplaced reports whether the rollout to the update revision has deleted Pods of a group that is not available again yet.
func (m *Model) IsReplaced(g *Group) bool { return isReplaced(m.Model, g) }

// IsAvailable reports whether all wanted Pods of a group exist and are Ready.
func (m *Model) IsAvailable(g *Group, gone state.Gone) bool { return isAvailable(m.Model, g, gone) }

// DoesNotFit reports whether a role replica is optional, and lacks nodes or quota.
func (m *Model) DoesNotFit(r *Replica) bool { return doesNotFit(m.Model, r) }

// HashToRecover returns the revision that a recovery records for a group. A group that is only partly updated records none,
// because all of its replicas would come back updated, also those that a pause or a partition holds back.
func (m *Model) HashToRecover(g *Group) string {
	for r := range g.WantedReplicas() {
		if g.Hash == m.Update.Hash && !version.SameTemplate(r.Role, r.target, m.Update) {
			return ""
		}
	}
	return g.Hash
}

// IsRecreatedUnchanged reports whether a group would get the same revision again if it were deleted.
func (m *Model) IsRecreatedUnchanged(g *Group) bool {
	if g.Outdated {
		return false
	}
	partitionApplies := g.Protected || m.Pool.LacksShare || m.policies.hasRolePartition()
	if m.Paused || partitionApplies {
		return g.Hash == m.Pool.current.Hash
	}
	return true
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
