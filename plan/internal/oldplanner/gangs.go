package oldplanner

import (
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/scheduler"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// gangs reconciles the PodGroups. It builds the part that groups of a revision have in common once.
type gangs struct {
	*computation
	cache map[gangKey]scheduler.Gang
}

// gangKey identifies groups whose PodGroups differ only in the name.
type gangKey struct {
	revision string
	waiting  bool
}

// reconcile creates, updates or deletes the PodGroup of a group that is kept.
func (gs *gangs) reconcile(s *stages, g *group) {
	switch desired, pg := gs.gangOf(g), g.PodGroup; {
	case desired == nil && pg != nil:
		s.delete(pg, reasonUnwanted)
	case desired == nil, gs.isBlocked(g):
	case pg == nil:
		s.podGroup = append(s.podGroup, action.Action{Verb: action.Create, Object: desired.New(g.Ordinal), Reason: reasonCreate})
	default:
		if updated, changed := desired.Update(pg); changed {
			s.podGroup = append(s.podGroup, action.Action{Verb: action.Update, Object: updated, Reason: reasonDrift})
		}
	}
}

// isBlocked reports whether a group has to wait for its PodGroup, and so for its Pods: the name is not free yet, or
// terminating Pods would join the new gang.
func (gs *gangs) isBlocked(g *group) bool {
	pg := g.PodGroup
	return (pg != nil && pg.DeletionTimestamp != nil || pg == nil && g.ActivePods == 0 && g.TerminatingPods > 0) && gs.gangOf(g) != nil
}

// gangOf returns nil for a group that should have no PodGroup.
func (gs *gangs) gangOf(g *group) scheduler.Gang {
	if t, members, mixed := gs.templateOfMixedGroup(g); mixed || g.record.MinRoleReplicas != nil {
		return gs.buildGang(g, t, members)
	}
	key := gangKey{revision: g.target.Hash, waiting: g.waiting}
	if m, ok := gs.cache[key]; ok {
		return m
	}
	if gs.cache == nil {
		gs.cache = map[gangKey]scheduler.Gang{}
	}
	m := gs.buildGang(g, g.target.Template, nil)
	gs.cache[key] = m
	return m
}

// buildGang builds the desired PodGroup of a group. The scheduler and the role replicas are those of the
// group, which for an outdated group differ from the spec. members, unless nil, limits how many replicas
// of each role belong to the gang.
func (gs *gangs) buildGang(g *group, t revision.Template, members map[string]int) scheduler.Gang {
	ms := *gs.ms
	ms.Spec.SchedulerName = t.SchedulerName
	if g.waiting || members != nil {
		ms.Spec.Template.Roles = make([]workloadv1alpha1.Role, 0, len(t.Roles))
		for i := range t.Roles {
			r, replicas := t.Roles[i], gs.wantedReplicas(g, t.Roles[i].Name)
			if members != nil {
				replicas = members[r.Name]
			}
			r.Replicas = ptr.To(int32(replicas))
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, r)
		}
	}
	if g.record.MinRoleReplicas != nil {
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{}}
		for i := range g.roles {
			ms.Spec.Template.GangPolicy.MinRoleReplicas[g.roles[i].name] = int32(g.roles[i].minimum)
		}
	}
	return gs.scheduler.Gang(&ms, t)
}

// templateOfMixedGroup returns the template and the members of the gang of a group whose role replicas
// have several revisions; mixed is false for other groups. A gang that requires Pods which are never
// created is never scheduled. So if replicas of a role differ in size, the smaller size counts, and
// replicas that another scheduler places are not members.
func (gs *gangs) templateOfMixedGroup(g *group) (t revision.Template, members map[string]int, mixed bool) {
	t = g.target.Template
	if !gs.byRole {
		return t, nil, false
	}
	schedulers := false
	for i := range g.roles {
		for _, r := range g.roles[i].replicas {
			if r.target == nil || r.target == g.target {
				continue
			}
			schedulers = schedulers || r.target.Template.SchedulerName != t.SchedulerName
			old, ok := r.target.Template.Role(r.role)
			now, _ := t.Role(r.role)
			if !ok || old.WorkerReplicas >= now.WorkerReplicas {
				continue
			}
			if !mixed {
				mixed = true
				t.Roles = append([]workloadv1alpha1.Role(nil), t.Roles...)
			}
			for j := range t.Roles {
				if t.Roles[j].Name == r.role {
					old.Replicas = t.Roles[j].Replicas
					t.Roles[j] = old
				}
			}
		}
	}
	if !schedulers {
		return t, nil, mixed
	}
	members = map[string]int{}
	for i := range g.roles {
		for _, r := range g.roles[i].replicas {
			if !r.surge && r.target != nil && r.target.Template.SchedulerName == names.SchedulerVolcano {
				members[r.role]++
				t.SchedulerName = names.SchedulerVolcano
			}
		}
	}
	return t, members, true
}
