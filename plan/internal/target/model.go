package target

import (
	"iter"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/spec/rolecoordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Model is the state that a ModelServing should have. Decide fills it in, and later stages query it.
type Model struct {
	*facts.Model
	Strategy Strategy
	// Groups are the ServingGroups that exist or are wanted, sorted by ordinal. They belong to Pool.
	Groups   []*Group
	Pool     *Pool
	Unproven UnprovenLimiter
	// ScaleToZeroCondition is the Asleep condition, or nil if the model does not scale to zero.
	ScaleToZeroCondition *metav1.Condition
	// Coordination is the parsed roleCoordination. It is nil unless a valid roleCoordination applies.
	Coordination       *rolecoordination.Policy
	CoordinationErrors field.ErrorList
	// Replacements is the new status.standIns, which records the positions of replacement replicas.
	Replacements []workloadv1alpha1.StandInStatus
	// OrdinalPartitions is the new status.ordinalPartitions, which lists the percentage partitions that keep their
	// meaning from Gangway 0.2; see upgrade.go.
	OrdinalPartitions []workloadv1alpha1.OrdinalPartitionStatus
	// Releases lists the standby groups and role replicas that this plan begins to delete, so that their replacements
	// take over.
	Releases []Release

	policies policies
	// recordedPositions contains the positions of replacement replicas from the observed status.standIns, by pool and
	// ordinal.
	recordedPositions map[poolName]map[int]position.Record
	// gangs caches the gangs that groups of one revision have in common.
	gangs map[gangKey]gang.Gang
	// missingNames caches the results of MissingNames.
	missingNames map[*state.Revision]int
}

// Group is a ServingGroup that exists or is wanted.
type Group struct {
	facts.Group
	Unit
	// Roles contains the role replicas that the group should have. Surplus contains the existing role replicas that it
	// should not have.
	Roles   []*Role
	Surplus []*Replica
	// Record is the group's entry in status.groups.
	Record workloadv1alpha1.GroupStatus

	Wanted bool
	// Outdated is true if the group has or will get Pods that do not match the update revision.
	Outdated bool
	// Available is true if all of the group's wanted Pods are Ready.
	Available bool
	// OldGang is true if the group's PodGroup cannot take new Pods. OldPods is true if Pods of another revision must
	// terminate before the group gets new Pods.
	OldGang, OldPods bool
	// HalfReplaced is true if the rollout has begun to replace the group's role replicas, and must be able to finish.
	HalfReplaced bool
	// Split contains the group's prefill and decode roles if the rollout changes the weights of either role, so that
	// old and new replicas cannot pair. Otherwise it is nil.
	Split *Split

	layout *gang.Layout
}

// Role is the desired state of one role in one ServingGroup.
type Role struct {
	Pool
	// Replicas lists the role's wanted replicas, sorted by position. Minimum is how many of them the gang requires.
	Replicas []*Replica
	Minimum  int
}

// Replica is a role replica that exists or is wanted.
type Replica struct {
	// Replica is never nil, even if the replica has no objects yet.
	*state.Replica
	Unit
	Priority Priority
}

// AwaitsLoadQuery reports whether the target state is provisional, because a scale-down is waiting for the Gateway to
// report the servers' load.
func (m *Model) AwaitsLoadQuery() bool {
	if m.LoadQuery.Wait == 0 {
		return false
	}
	// The Gateway knows only the roles to which it sends requests.
	needsLoadQuery := func(role *Role) bool {
		return role.needsLoadQuery && (role.Role == m.View.RequestRole || role.Role == prefilldecode.Of(m.ModelServing).PrefillRole)
	}
	return m.Pool.needsLoadQuery || slices.ContainsFunc(m.Groups, func(g *Group) bool { return slices.ContainsFunc(g.Roles, needsLoadQuery) })
}

// Index returns the index in Groups of the group with the given ordinal.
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

func (g *Group) isSurplus(r *state.Replica) bool {
	return slices.ContainsFunc(g.Surplus, func(surplus *Replica) bool { return surplus.Replica == r })
}

// IsReplaced reports whether the rollout to the update revision has deleted Pods of a group, and the group is not
// available again yet.
func (m *Model) IsReplaced(g *Group) bool {
	// A group that is still due for an update has a replacement record only if its deletion was canceled.
	return !g.Due && g.Record.Replacement != nil && m.Revisions.HashOf(g.Record.Replacement.Revision) == m.Update.Hash
}

// IsAvailable reports whether all wanted Pods of a group exist and are Ready.
func (m *Model) IsAvailable(g *Group, gone state.Gone) bool {
	if lacksPair := m.IsSplit(g.Observed) && !m.View.IsServing(g.Observed, gone); lacksPair {
		return false
	}
	if g.target != nil {
		return g.IsAvailable(g.target, func(role string) int { return wantedReplicas(m, g, role) }, gone)
	}
	if g.Removing || !g.isActive {
		return false
	}
	// The revision is unknown, so the replica counts come from the spec. A role that is no longer in the spec needs all of its replicas.
	isShort := func(r workloadv1alpha1.Role) bool {
		return g.WholeReplicas(r.Name, gone) < int(ptr.Deref(r.Replicas, 1))
	}
	isBroken := func(r *state.Replica) bool { return r.HasPods() && !r.Available && !hasRole(m.Update, r.Role) }
	return !slices.ContainsFunc(m.Spec.Template.Roles, isShort) && !slices.ContainsFunc(g.Replicas, isBroken)
}

// HashToRecover returns the hash of the revision that a recovery records for a group. It returns "" for a partly
// updated group. Recording a hash for such a group would bring all of its replicas back updated, including those that a
// pause or a partition excludes from the rollout.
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
	return !g.Outdated && (!m.getsCurrent(g) || g.Hash == m.Pool.current.Hash)
}

// MayLoseRevision reports whether a group's Pods could come back with a different revision if they were deleted,
// although a pause or a partition should keep them on their revision.
func (m *Model) MayLoseRevision(g *Group) bool { return m.getsCurrent(g) && !m.IsRecreatedUnchanged(g) }

// getsCurrent reports whether a pause or a partition can give a group's new Pods the revision that the rollout is
// leaving.
func (m *Model) getsCurrent(g *Group) bool {
	return m.Paused || g.Protected || m.Pool.BelowPercentage || m.policies.hasRolePartition()
}

// Reserved returns the number of a role's replicas for which the rollout has freed capacity.
func (g *Group) Reserved(role string) int {
	if g.Record.Replacement == nil {
		return 0
	}
	return int(g.Record.Replacement.ScheduledReplicas[role])
}

// ReservesNodes reports whether a rollout step has freed nodes that are still reserved for the replaced group. The
// reservation ends at the progress deadline, so that a revision that never fits does not leave the nodes idle.
func (m *Model) ReservesNodes(r *workloadv1alpha1.ReplacementStatus) bool {
	return r != nil && len(r.ScheduledReplicas) > 0 && m.Clock.IsBefore(r.Time.Add(m.DrainLimit+m.Deadline))
}

// HasPodsOfOtherTemplate reports whether the role replica still has Pods whose template differs from the template in
// its target revision.
func (r *Replica) HasPodsOfOtherTemplate() bool {
	return r.target != nil && slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !r.target.Matches(r.Role, p.Revision(), p.RoleHash()) })
}

// MissingPods returns the indexes of the role replica's Pods that do not exist and can be created. A terminating Pod is
// not missing, because it still occupies its name.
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
