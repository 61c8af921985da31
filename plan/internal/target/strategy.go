package target

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/coordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// Strategy is all that differs between the types of rollout.
type Strategy interface {
	facts.Strategy
	// UnitsOf returns the role IDs of the units that a rollout of some replicas of a group replaces; "" is the group.
	UnitsOf(roleIDs []string) []string

	// rolledRoles returns the roles whose replicas are rolled out one by one.
	rolledRoles(*facts.Model) []workloadv1alpha1.Role
	// coordination returns the roleCoordination that applies, or why the one in the spec is invalid.
	coordination(*facts.Model) (*coordination.Policy, field.ErrorList)
	// hasCanary reports whether the roles have old Pods, with which a model does not fall asleep.
	hasCanary(*facts.Model) bool
	// groupOrigin and replicaOrigin describe a unit for version.Decide.
	groupOrigin(*facts.Model, *Group) version.Origin
	replicaOrigin(*facts.Model, *Group, *state.Replica) version.Origin
	// findFallbacks returns the revisions to use while the update revision is unproven; see fallback.go.
	findFallbacks(f *facts.Model, observed []*Group) fallbacks
	// markLeftovers notes what a group still has of another revision than its target.
	markLeftovers(*facts.Model, *Group)
}

// StrategyOf returns the strategy of a spec.
func StrategyOf(spec *workloadv1alpha1.ModelServingSpec) Strategy {
	if rollout.IsRoleRollingUpdate(spec) { //nolint:forbidigo // This is the one place.
		return byRole{}
	}
	return byGroup{}
}

// byGroup is ServingGroupRollingUpdate. Its units are the groups, whose role replicas all have one revision.
type byGroup struct{}

func (byGroup) RollsRoles() bool            { return false }
func (byGroup) UnitsOf([]string) []string   { return []string{""} }
func (byGroup) hasCanary(*facts.Model) bool { return false }

func (byGroup) rolledRoles(*facts.Model) []workloadv1alpha1.Role { return nil }

func (byGroup) coordination(*facts.Model) (*coordination.Policy, field.ErrorList) { return nil, nil }

// groupOrigin compares the revision, so that the group never gets a second one. If it has several already, it compares
// the templates of the roles, so that a change of the rollout type restarts no Pods.
func (byGroup) groupOrigin(f *facts.Model, g *Group) version.Origin {
	origin := version.Origin{Pinned: g.ActivePods > 0, Own: f.Revisions.Get(g.Hash), Default: f.Update}
	if g.Mixed {
		origin.Outdated = hasOutdatedRole(f, g)
	} else {
		origin.Outdated = origin.Pinned && g.Revision != f.Update.Hash
	}
	return origin
}

// replicaOrigin gives a role replica no past of its own, so it always gets the revision of its group.
func (byGroup) replicaOrigin(_ *facts.Model, g *Group, _ *state.Replica) version.Origin {
	return version.Origin{Default: g.target}
}

// markLeftovers lets active Pods keep their PodGroup, whatever revision it names: an in-place update can end before it is relabeled.
func (byGroup) markLeftovers(_ *facts.Model, g *Group) {
	if g.target != nil {
		g.OldGang = g.ActivePods == 0 && g.GangHash() != g.target.Hash
		g.OldPods = g.TerminatingPods > 0 && g.HasPod(func(p *state.Pod) bool { return p.Revision() != g.target.Hash })
	}
}

// byRole is RoleRollingUpdate. Its units are the role replicas, and a group only says which roles there are.
type byRole struct{}

func (byRole) RollsRoles() bool                  { return true }
func (byRole) UnitsOf(roleIDs []string) []string { return roleIDs }

func (byRole) rolledRoles(f *facts.Model) []workloadv1alpha1.Role { return f.Spec.Template.Roles }

func (byRole) coordination(f *facts.Model) (*coordination.Policy, field.ErrorList) {
	return coordination.Parse(&f.Spec)
}

func (byRole) hasCanary(f *facts.Model) bool {
	return slices.ContainsFunc(f.View.Pods, func(p *corev1.Pod) bool {
		return !f.Update.Matches(p.Labels[names.LabelRole], p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash])
	})
}

// groupOrigin does not pin an outdated group, so that it gets the roles of the update revision at once and is never due as
// a whole. Only a pause keeps its old set of roles.
func (byRole) groupOrigin(f *facts.Model, g *Group) version.Origin {
	origin := version.Origin{Outdated: g.ActivePods > 0 && hasOutdatedRole(f, g), Own: f.Revisions.Get(g.Hash), Default: f.Update}
	origin.Pinned = g.ActivePods > 0 && (f.Paused || !origin.Outdated)
	if origin.Outdated {
		// The Pods of a role that was added may all be lost.
		if rev := facts.Newer(origin.Own, f.Revisions.Get(g.GangHash())); rev != f.Update {
			origin.Own = rev
		}
	}
	return origin
}

// replicaOrigin takes the revision from the Pods of a replica. If it has lost them, the record of its recovery or its
// terminating Pods tell which revision it had.
func (byRole) replicaOrigin(f *facts.Model, g *Group, r *state.Replica) version.Origin {
	if r.ActivePods > 0 {
		return version.Origin{Pinned: true, Outdated: !f.IsUpdated(r), Own: f.Revisions.Get(r.Revision)}
	}
	origin := version.Origin{Default: g.target}
	had := func(rev *state.Revision) {
		if origin.Own == nil && hasRole(rev, r.Role) {
			origin.Own = rev
		}
	}
	for _, record := range g.Recoveries {
		if record.RoleID == r.ID || record.RoleID == "" {
			had(f.RevisionNamed(record.Revision))
		}
	}
	had(f.Revisions.Get(r.Revision))
	return origin
}

// markLeftovers makes the removal of a role a part of the rollout.
func (byRole) markLeftovers(f *facts.Model, g *Group) {
	g.HalfReplaced = isReplaced(f, g)
	for _, r := range g.Surplus {
		r.Due = r.Pool == nil && r.HasPods()
	}
}

// hasOutdatedRole reports whether a group has Pods of a template that the update revision does not have.
func hasOutdatedRole(f *facts.Model, g *Group) bool {
	isOutdated := func(r *state.Replica) bool { return r.ActivePods > 0 && !f.IsUpdated(r) }
	return slices.ContainsFunc(g.Replicas, isOutdated) || f.Paused && hasRemovedRole(f, g)
}

// hasRemovedRole reports whether a group should have a role that the update revision does not have. While the rollout is
// paused, the group keeps the role, even if another client deletes all of its Pods.
func hasRemovedRole(f *facts.Model, g *Group) bool {
	isRemoved := func(role string) bool { return f.Update.Workers(role) < 0 }
	if rev := f.Revisions.Get(g.GangHash()); rev != nil {
		return slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool { return isRemoved(r.Name) })
	}
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.HasPods() && !r.Removing && isRemoved(r.Role) }) ||
		slices.ContainsFunc(g.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool {
			return r.RoleID != "" && isRemoved(names.RoleOf(r.RoleID))
		})
}
