package target

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/rolecoordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// Strategy contains the behavior that differs between ServingGroupRollingUpdate and RoleRollingUpdate.
type Strategy interface {
	facts.Strategy
	// UnitsOf returns what a rollout has to replace in order to update the given role replicas: either the same role
	// IDs, or "" for the whole group.
	UnitsOf(roleIDs []string) []string

	// coordination returns the roleCoordination that applies, or the reasons why it is invalid.
	coordination(*facts.Model) (*rolecoordination.Policy, field.ErrorList)
	// hasCanary reports whether a RoleRollingUpdate has left old Pods in any role. Those Pods keep the model from
	// scaling to zero.
	hasCanary(*facts.Model) bool
	// groupOrigin and replicaOrigin return what is known about the existing revision of a group or role replica, as
	// input for version.Decide.
	groupOrigin(*Model, *Group) version.Origin
	replicaOrigin(*Model, *Group, *state.Replica) version.Origin
	// markLeftovers marks the objects in a group that remain from a revision other than its target.
	markLeftovers(*Model, *Group)
}

// StrategyOf returns the strategy for a spec's rollout type.
func StrategyOf(spec *workloadv1alpha1.ModelServingSpec) Strategy {
	if rollout.IsRoleRollingUpdate(spec) { //nolint:forbidigo // This is the only place that tests the type.
		return byRole{}
	}
	return byGroup{}
}

// byGroup implements ServingGroupRollingUpdate. It replaces whole groups, and all role replicas in a group have the
// same revision.
type byGroup struct{}

func (byGroup) RollsRoles() bool            { return false }
func (byGroup) UnitsOf([]string) []string   { return []string{""} }
func (byGroup) hasCanary(*facts.Model) bool { return false }

func (byGroup) coordination(*facts.Model) (*rolecoordination.Policy, field.ErrorList) {
	return nil, nil
}

// groupOrigin returns what is known about a group's existing revision. It compares whole revisions to decide whether
// the group is outdated, so that a group never gets a second revision. If the group already has several revisions,
// groupOrigin compares the role templates instead, so that changing the rollout type does not restart Pods.
func (byGroup) groupOrigin(m *Model, g *Group) version.Origin {
	origin := version.Origin{Pinned: g.ActivePods > 0, Own: m.Revisions.Get(g.Hash), Default: m.Update}
	origin.Queued = origin.Pinned && !g.HasPod(func(p *state.Pod) bool { return !facts.AwaitsQuota(p) })
	origin.Empty = !origin.Pinned && origin.Own != nil && m.HasNoReplicas(origin.Own)
	if g.Mixed {
		origin.Outdated = hasOutdatedRole(m, g)
	} else {
		origin.Outdated = origin.Pinned && g.Revision != m.Update.Hash
	}
	return origin
}

// replicaOrigin ignores a role replica's history, so that the replica always gets its group's revision.
func (byGroup) replicaOrigin(_ *Model, g *Group, _ *state.Replica) version.Origin {
	return version.Origin{Default: g.target}
}

// markLeftovers sets OldGang and OldPods if a group's PodGroup or terminating Pods are from another revision than its
// target. Active Pods keep their PodGroup regardless of its revision, because an in-place update can finish before the
// PodGroup is relabeled.
func (byGroup) markLeftovers(_ *Model, g *Group) {
	if g.target != nil {
		g.OldGang = g.ActivePods == 0 && g.GangHash() != g.target.Hash
		g.OldPods = g.TerminatingPods > 0 && g.HasPod(func(p *state.Pod) bool { return p.Revision() != g.target.Hash })
	}
}

// byRole implements RoleRollingUpdate. It replaces role replicas, and a group's revision only determines which roles
// the group has.
type byRole struct{}

func (byRole) RollsRoles() bool                  { return true }
func (byRole) UnitsOf(roleIDs []string) []string { return roleIDs }

func (byRole) coordination(f *facts.Model) (*rolecoordination.Policy, field.ErrorList) {
	return rolecoordination.Parse(&f.Spec)
}

func (byRole) hasCanary(f *facts.Model) bool {
	return slices.ContainsFunc(f.View.Pods, func(p *corev1.Pod) bool {
		return !f.Update.Matches(p.Labels[names.LabelRole], p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash])
	})
}

// groupOrigin returns what is known about a group's existing revision. An outdated group is not pinned to that
// revision, so it gets the update revision's roles at once, and is never replaced as a whole. Only a pause makes it
// keep its old set of roles.
func (byRole) groupOrigin(m *Model, g *Group) version.Origin {
	origin := version.Origin{Outdated: g.ActivePods > 0 && hasOutdatedRole(m, g), Own: m.Revisions.Get(g.Hash), Default: m.Update}
	origin.Pinned = g.ActivePods > 0 && (m.Paused || !origin.Outdated)
	if origin.Outdated {
		// The PodGroup can name a newer revision than the Pods, if an added role has lost all of its Pods.
		if rev := facts.Newer(origin.Own, m.Revisions.Get(g.GangHash())); rev != m.Update {
			origin.Own = rev
		}
	}
	return origin
}

// replicaOrigin reads the revision from a replica's active Pods. Without any, it uses the recovery record or the terminating Pods.
func (byRole) replicaOrigin(m *Model, g *Group, r *state.Replica) version.Origin {
	if r.ActivePods > 0 {
		return version.Origin{Pinned: true, Outdated: !m.IsUpdated(r), Own: m.Revisions.Get(r.Revision)}
	}
	origin := version.Origin{Default: g.target}
	had := func(rev *state.Revision) {
		if origin.Own == nil && hasRole(rev, r.Role) {
			origin.Own = rev
		}
	}
	for _, record := range g.Recoveries {
		if record.RoleID == r.ID || record.RoleID == "" {
			had(m.RevisionNamed(record.Revision))
		}
	}
	had(m.Revisions.Get(r.Revision))
	return origin
}

// markLeftovers marks the replicas of removed roles as due, so that the rollout deletes them. It also sets the group's
// HalfReplaced.
func (byRole) markLeftovers(m *Model, g *Group) {
	g.HalfReplaced = m.IsReplaced(g)
	for _, r := range g.Surplus {
		r.Due = r.Pool == nil && r.HasPods()
	}
}

// hasOutdatedRole reports whether a group has Pods whose template is not in the update revision.
func hasOutdatedRole(m *Model, g *Group) bool {
	isOutdated := func(r *state.Replica) bool { return r.ActivePods > 0 && !m.IsUpdated(r) }
	return slices.ContainsFunc(g.Replicas, isOutdated) || m.Paused && hasRemovedRole(m, g)
}

// hasRemovedRole reports whether a group should have a role that is not in the update revision. While the rollout is paused, the
// group keeps that role even if another client deletes all of its Pods.
func hasRemovedRole(m *Model, g *Group) bool {
	isRemoved := func(role string) bool { return m.Update.Workers(role) < 0 }
	if rev := m.Revisions.Get(g.GangHash()); rev != nil {
		return slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool { return isRemoved(r.Name) })
	}
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.HasPods() && !r.Removing && isRemoved(r.Role) }) ||
		slices.ContainsFunc(g.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool {
			return r.RoleID != "" && isRemoved(names.RoleOf(r.RoleID))
		})
}
