package target

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/coordination"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// Strategy is all that differs between the types of rollout.
type Strategy interface {
	facts.Strategy
	// UnitsOf returns the role IDs of the units that a rollout of some replicas of a group replaces; "" is the group.
	UnitsOf(roleIDs []string) []string

	// configure reads the settings that apply only to this type.
	configure(*Model)
	// hasCanary reports whether the roles have old Pods, with which a model does not fall asleep.
	hasCanary(*Model) bool
	groupStanding(*Model, *Group) standing
	replicaStanding(*Model, *Replica) standing
	// openTrial finds the fallbacks.
	openTrial(*Model, *Trial)
	// mark sets what later stages must know of a group once it has its targets.
	mark(*Model, *Group)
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

func (byGroup) RecognizesParts() bool     { return false }
func (byGroup) UnitsOf([]string) []string { return []string{""} }
func (byGroup) configure(*Model)          {}
func (byGroup) hasCanary(*Model) bool     { return false }

// groupStanding compares the revision, so that the group never gets a second one. If it has several already, it compares
// the templates of the roles, so that a change of the rollout type restarts no Pods.
func (byGroup) groupStanding(m *Model, g *Group) standing {
	s := standing{pinned: g.ActivePods > 0, own: m.Revisions.Get(g.Hash), fresh: m.Update}
	if g.Mixed {
		s.outdated = m.hasOutdatedRole(g)
	} else {
		s.outdated = s.pinned && g.Revision != m.Update.Hash
	}
	return s
}

func (byGroup) replicaStanding(_ *Model, r *Replica) standing { return standing{fresh: r.group.target} }

// openTrial takes a serving group as the proof of its revision, unless it serves only because a role on trial is at zero.
func (byGroup) openTrial(m *Model, t *Trial) {
	if len(t.frozen) == 0 && m.HasNoReplicas(m.Update) {
		return
	}
	var serving, answering *state.Revision
	for _, g := range m.Groups {
		switch {
		case !g.Serving:
		case g.Outdated:
			t.proven[g.Hash], serving = g.target, facts.Newer(serving, g.target)
		case len(t.frozen) == 0:
			return
		}
	}
	// A model with a wrong probe answers requests without serving.
	for _, r := range m.View.RequestTargets(nil) {
		if i, _ := m.Index(r.Group.Ordinal); m.Groups[i].Outdated {
			answering = facts.Newer(answering, m.Groups[i].target)
		}
	}
	t.setFallback("", cmp.Or(serving, m.recordedFallback(""), answering))
}

// mark lets active Pods keep their PodGroup, whatever revision it names: an in-place update can end before it is relabeled.
func (byGroup) mark(_ *Model, g *Group) {
	if g.target != nil {
		g.OldGang = g.ActivePods == 0 && g.GangHash() != g.target.Hash
		g.OldPods = g.TerminatingPods > 0 && g.HasPod(func(p *state.Pod) bool { return p.Revision() != g.target.Hash })
	}
}

// byRole is RoleRollingUpdate. Its units are the role replicas, and a group only says which roles there are.
type byRole struct{}

func (byRole) RecognizesParts() bool             { return true }
func (byRole) UnitsOf(roleIDs []string) []string { return roleIDs }

func (byRole) configure(m *Model) {
	m.Coordination, m.CoordinationErrors = coordination.Parse(&m.Spec)
	m.rolePools = map[string]Pool{}
	for i := range m.Spec.Template.Roles {
		r := &m.Spec.Template.Roles[i]
		limits, _ := rollout.RoleLimits(r, int(ptr.Deref(r.Replicas, 1))) // facts.Read has validated them.
		m.rolePools[r.Name] = Pool{Limits: limits, isShare: isPercentage(r.Partition)}
		current := m.recorded(r.Name).CurrentRevision
		if len(m.View.Pods) == 0 {
			current = cmp.Or(current, m.Status.CurrentRevision) // Pods are the better source where Gangway 0.2 wrote the status.
		}
		m.current[r.Name] = m.findCurrent(r.Name, current)
	}
}

func (byRole) hasCanary(m *Model) bool {
	return slices.ContainsFunc(m.View.Pods, func(p *corev1.Pod) bool {
		return !m.Update.Matches(p.Labels[names.LabelRole], p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash])
	})
}

func (byRole) groupStanding(m *Model, g *Group) standing {
	s := standing{outdated: g.ActivePods > 0 && m.hasOutdatedRole(g), own: m.Revisions.Get(g.Hash), fresh: m.Update}
	s.pinned = g.ActivePods > 0 && (m.Paused || !s.outdated)
	if s.outdated {
		// The Pods of a role that was added may all be lost.
		if rev := facts.Newer(s.own, m.Revisions.Get(g.GangHash())); rev != m.Update {
			s.own = rev
		}
	}
	return s
}

func (byRole) replicaStanding(m *Model, r *Replica) standing {
	if r.ActivePods > 0 {
		return standing{pinned: true, outdated: !m.IsUpdated(r.Replica), own: m.Revisions.Get(r.Revision)}
	}
	s := standing{fresh: r.group.target}
	had := func(rev *state.Revision) {
		if s.own == nil && hasRole(rev, r.Role) {
			s.own = rev
		}
	}
	for _, record := range r.group.Recoveries {
		if record.RoleID == r.ID || record.RoleID == "" {
			had(m.RevisionNamed(record.Revision))
		}
	}
	had(m.Revisions.Get(r.Revision))
	return s
}

// openTrial takes a whole replica as the proof of the template of its role.
func (byRole) openTrial(m *Model, t *Trial) {
	for i := range m.Update.Template.Roles {
		role := &m.Update.Template.Roles[i]
		working, proven := m.workingRevision(role.Name, m.Groups...)
		isWanted := *role.Replicas > 0 || t.frozen[role.Name] != nil
		if older := cmp.Or(working, m.recordedFallback(role.Name)); !proven && isWanted && hasRole(older, role.Name) && !matches(role.Name, older, m.Update) {
			t.setFallback(role.Name, older)
		}
	}
}

// mark makes the removal of a role a part of the rollout.
func (byRole) mark(m *Model, g *Group) {
	g.HalfReplaced = m.IsReplaced(g)
	for _, r := range g.Surplus {
		r.Due = r.Pool == nil && r.HasPods()
	}
}

// hasOutdatedRole reports whether a group has Pods of a template that the update revision does not have.
func (m *Model) hasOutdatedRole(g *Group) bool {
	isOutdated := func(r *state.Replica) bool { return r.ActivePods > 0 && !m.IsUpdated(r) }
	return slices.ContainsFunc(g.Replicas, isOutdated) || m.Paused && m.hasRemovedRole(g)
}

// hasRemovedRole reports whether a group should have a role that the update revision does not have. While the rollout is
// paused, the group keeps the role, even if another client deletes all of its Pods.
func (m *Model) hasRemovedRole(g *Group) bool {
	isRemoved := func(role string) bool { return m.Update.Workers(role) < 0 }
	if rev := m.Revisions.Get(g.GangHash()); rev != nil {
		return slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool { return isRemoved(r.Name) })
	}
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.HasPods() && !r.Removing && isRemoved(r.Role) }) ||
		slices.ContainsFunc(g.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool {
			return r.RoleID != "" && isRemoved(names.RoleOf(r.RoleID))
		})
}
