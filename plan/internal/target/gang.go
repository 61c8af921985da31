package target

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/scheduler"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// gangKey identifies groups whose PodGroups differ only in the name.
type gangKey struct {
	revision *state.Revision
	due      bool
}

// Gang returns the gang that a group should have; nil for none. Groups of one revision share it.
func (m *Model) Gang(g *Group) scheduler.Gang {
	mixed := false
	for r := range g.WantedReplicas() {
		mixed = mixed || r.target != nil && r.target != g.target
	}
	if mixed || g.Record.MinRoleReplicas != nil {
		return m.buildGang(g)
	}
	key := gangKey{g.target, g.Due}
	if _, built := m.gangs[key]; !built {
		m.gangs[key] = m.buildGang(g)
	}
	return m.gangs[key]
}

// WaitsForGang reports whether a group cannot get its PodGroup yet, and so no Pods: the name is not free, or terminating
// Pods would join the new gang.
func (m *Model) WaitsForGang(g *Group) bool {
	taken := g.PodGroup != nil && g.PodGroup.DeletionTimestamp != nil
	wouldJoin := g.PodGroup == nil && g.ActivePods == 0 && g.TerminatingPods > 0
	return (taken || wouldJoin) && m.Gang(g) != nil
}

// buildGang uses the scheduler and the role replicas of the group, which for an outdated group differ from the spec.
func (m *Model) buildGang(g *Group) scheduler.Gang {
	ms, t, members := *m.ModelServing, g.smallestTemplate(), g.gangMembers(m.Scheduler.SchedulerName())
	if len(members) > 0 {
		t.SchedulerName = m.Scheduler.SchedulerName()
	}
	ms.Spec.SchedulerName = t.SchedulerName
	if g.Due || members != nil {
		ms.Spec.Template.Roles = slices.Clone(t.Roles)
		for i := range t.Roles {
			n, _ := m.wantedReplicas(g, t.Roles[i].Name)
			if members != nil {
				n = members[t.Roles[i].Name]
			}
			ms.Spec.Template.Roles[i].Replicas = ptr.To(int32(n))
		}
	}
	if g.Record.MinRoleReplicas != nil {
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{}}
		for _, role := range g.Roles {
			ms.Spec.Template.GangPolicy.MinRoleReplicas[role.Role] = int32(role.Minimum)
		}
	}
	return m.Scheduler.Gang(&ms, t)
}

// smallestTemplate returns the template of a group with each role at the smallest size that its replicas have. A gang that
// requires Pods which are never created is never scheduled.
func (g *Group) smallestTemplate() revision.Template {
	t := g.target.Template
	t.Roles = slices.Clone(t.Roles)
	for i, role := range g.Roles {
		for _, r := range role.Replicas {
			if hasRole(r.target, r.Role) && r.target.Workers(r.Role) < int(t.Roles[i].WorkerReplicas) {
				replicas := t.Roles[i].Replicas
				t.Roles[i], _ = r.target.Template.Role(r.Role)
				t.Roles[i].Replicas = replicas
			}
		}
	}
	return t
}

// gangMembers returns how many replicas of each role the gang scheduler places; nil if all replicas have one scheduler.
func (g *Group) gangMembers(gangScheduler string) map[string]int {
	members, differ := map[string]int{}, false
	for r := range g.WantedReplicas() {
		if r.target == nil {
			continue
		}
		differ = differ || r.target.Template.SchedulerName != g.target.Template.SchedulerName
		if !r.Surge && r.target.Template.SchedulerName == gangScheduler {
			members[r.Role]++
		}
	}
	if !differ {
		return nil
	}
	return members
}
