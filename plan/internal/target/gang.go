package target

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/drainhook"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// gangKey is the cache key for a desired gang. Groups with the same key have gangs that differ only in their names.
type gangKey struct {
	revision *state.Revision
	due      bool
}

// Layout returns the writes for a group's gangs, and the gang that each Pod joins. The group must have a target
// revision. A group has gangs from two schedulers while a RoleRollingUpdate changes the schedulerName.
func (m *Model) Layout(g *Group) *gang.Layout {
	if g.layout != nil {
		return g.layout
	}
	g.layout = &gang.Layout{}
	if facts.LacksWeights(g.target) {
		g.layout.Waits = true // Leave the layout empty while the weights are missing. A gang without Pods would reserve capacity in its queue for the whole download.
		return g.layout
	}
	for s := range m.Schedulers.All {
		if desired := m.gang(g, s); desired != nil {
			g.addLayout(desired.Arrange(m.seenBy(g, s, true)))
		} else if g.hasLeftovers(s) {
			g.addLayout(s.Dissolve(m.ModelServing, m.seenBy(g, s, false)))
		}
	}
	return g.layout
}

// Release returns the writes that release the quota of a group without Pods. Pods that are stuck terminating keep their
// quota, because they may still occupy GPUs, and because the scheduler would create their gang again.
func (m *Model) Release(g *Group) (layout gang.Layout) {
	for s := range m.Schedulers.Quota {
		l := s.Dissolve(m.ModelServing, m.seenBy(g, s, false))
		layout.Update, layout.Delete = append(layout.Update, l.Update...), append(layout.Delete, l.Delete...)
	}
	return layout
}

// hasLeftovers reports whether a group still has gangs that belong to a scheduler. A scheduler that grants quota
// creates its gangs from the Pods, so Pods that are waiting for quota count too.
func (g *Group) hasLeftovers(s gang.Scheduler) bool {
	isGang := func(o gang.Object) bool { return s.IsGang(o) }
	if _, grantsQuota := s.(gang.QuotaScheduler); grantsQuota {
		return slices.ContainsFunc(g.QuotaGangs, isGang) || g.HasPod(facts.AwaitsQuota)
	}
	return slices.ContainsFunc(g.Gangs, isGang)
}

// addLayout merges one scheduler's layout into the group's layout. A group has two layouts while it moves from one
// scheduler to another.
func (g *Group) addLayout(l gang.Layout) {
	all := g.layout
	all.Create, all.Update, all.Delete = append(all.Create, l.Create...), append(all.Update, l.Update...), append(all.Delete, l.Delete...)
	all.UpdatePods, all.Waits = append(all.UpdatePods, l.UpdatePods...), all.Waits || l.Waits
	all.DeleteUnlessJoined = append(all.DeleteUnlessJoined, l.DeleteUnlessJoined...)
	if all.Places == nil {
		all.Places = l.Places
		return
	}
	for id, place := range l.Places {
		merged := all.Places[id]
		merged.Gang, merged.Membership = cmp.Or(merged.Gang, place.Gang), cmp.Or(merged.Membership, place.Membership)
		merged.Waits, merged.Misplaced = merged.Waits || place.Waits, merged.Misplaced || place.Misplaced
		all.Places[id] = merged
	}
}

// WaitsForGang reports whether a role replica must wait until its gang can take new Pods.
func (m *Model) WaitsForGang(g *Group, r *Replica) bool {
	return g.target != nil && (m.Layout(g).Waits || m.Layout(g).Places[r.ID].Waits)
}

// Join adds a role replica's new Pod to the gang that the layout assigns to it.
func (m *Model) Join(g *Group, r *Replica, pod *corev1.Pod) {
	place, scheduler := m.Layout(g).Places[r.ID], m.Schedulers.For(m.ModelServing, pod.Spec.SchedulerName)
	_, grantsQuota := scheduler.(gang.QuotaScheduler)
	switch {
	case place.Membership != nil:
		place.Membership.Apply(pod, pod.Labels[names.LabelEntry] != "")
		// A preemption deletes all of the group's Pods at once, so the workers must keep running until their entry
		// Pod's in-flight requests finish.
		if !children.Drains(m.ModelServing, pod) {
			drainhook.Add(pod, children.DrainSeconds(m.ModelServing))
		}
	case place.Gang != "" && !grantsQuota:
		scheduler.Join(pod, place.Gang)
	}
}

// usesGangsOf reports whether the Pods of a revision join the gangs of a scheduler.
func (m *Model) usesGangsOf(s gang.Scheduler, rev *state.Revision) bool {
	name := rev.Template.SchedulerName
	return s.FormsGangs(m.ModelServing, name) && m.Schedulers.For(m.ModelServing, name).GangKind() == s.GangKind()
}

// samplePods builds the entry Pod and the first worker of a role replica, without the node preferences that individual Pods get.
func (m *Model) samplePods(g *Group, r *Replica) (pods []*corev1.Pod) {
	for index := range 1 + min(1, r.target.Workers(r.Role)) {
		id := children.PodID{Group: g.Ordinal, Role: r.Role, Index: index}
		pods = append(pods, children.Pod(m.ModelServing, r.target.Template, r.target.Hash, id))
	}
	return pods
}

// seenBy converts a group to the form that a gang scheduler takes as input. If getsPods is true, the group's new Pods
// that use this scheduler join its gangs.
func (m *Model) seenBy(g *Group, s gang.Scheduler, getsPods bool) gang.Group {
	describe := func(r *Replica, wanted bool) gang.Replica {
		out := gang.Replica{ID: r.ID, Required: r.Priority == Required, Needed: r.Priority == Needed, KeepsRevision: r.Protected || m.Paused}
		if wanted && getsPods && hasRole(r.target, r.Role) && m.usesGangsOf(s, r.target) {
			role, _ := r.target.Template.Role(r.Role)
			out.Template, out.NewPods = &role, func() []*corev1.Pod { return m.samplePods(g, r) }
			out.Revision, out.Version = r.target.Hash, r.target.Template.RoleHashes[r.Role]
			// A replica of a role that has 0 replicas in this revision is marked Needed only while it has Pods. That
			// mark must not make it queue with the group, because its Pods would then be recreated in a loop.
			out.Needed = out.Needed && ptr.Deref(role.Replicas, 1) > 0
		}
		if r.ActivePods > 0 {
			out.Version = r.RoleHash
		}
		for _, p := range r.Pods {
			if p.IsTerminating() {
				out.Terminating = append(out.Terminating, p.Pod)
			} else {
				out.Active = append(out.Active, p.Pod)
			}
		}
		return out
	}
	return gang.Group{
		Ordinal: g.Ordinal, Name: g.Name, Emptying: g.ActivePods == 0 && g.TerminatingPods > 0, CreationFails: m.CreationFails,
		Objects: slices.DeleteFunc(slices.Concat(g.Gangs, g.QuotaGangs), func(o gang.Object) bool { return !s.IsGang(o) }),
		Replicas: func() (all []gang.Replica) {
			// Stuck Pods remain members of their gangs, because the scheduler counts them and nothing must wait for
			// their gangs to be deleted.
			for _, pod := range m.Stuck.Pods {
				if unit, _ := facts.UnitOf(m.Name, pod); unit.Group == g.Name {
					all = append(all, gang.Replica{ID: unit.RoleID, Active: []*corev1.Pod{pod}})
				}
			}
			for r := range g.WantedReplicas() {
				all = append(all, describe(r, true))
			}
			for _, r := range g.Surplus {
				all = append(all, describe(r, false))
			}
			return all
		},
	}
}

// gang returns the gang that a group should have with a scheduler, or nil if the group does not use that scheduler's
// gangs. Groups with the same revision usually share a cached value.
func (m *Model) gang(g *Group, s gang.Scheduler) gang.Gang {
	mixed, used := false, m.usesGangsOf(s, g.target)
	for r := range g.WantedReplicas() {
		if r.target != nil && r.target != g.target {
			mixed, used = true, used || !r.Surge && m.usesGangsOf(s, r.target)
		}
	}
	if !used {
		return nil
	}
	if mixed || g.Record.MinRoleReplicas != nil {
		return m.buildGang(g, s)
	}
	key := gangKey{g.target, g.Due}
	if m.gangs[key] == nil {
		m.gangs[key] = m.buildGang(g, s)
	}
	return m.gangs[key]
}

// buildGang builds the desired gang for a group. It uses the group's own role replicas, which differ from the spec if
// the group is outdated.
func (m *Model) buildGang(g *Group, s gang.Scheduler) gang.Gang {
	t, members := g.smallestTemplate(), g.gangMembers(s.SchedulerName())
	roles := make([]gang.Role, len(t.Roles))
	for i := range t.Roles {
		name := t.Roles[i].Name
		n := revision.RoleReplicas(m.ModelServing, t, name)
		if members != nil {
			n = members[name]
		} else if g.Due {
			n = wantedReplicas(m, g, name)
		}
		roles[i] = gang.Role{Role: &t.Roles[i], Required: gang.Required(m.ModelServing, name, n), Version: t.RoleHashes[name]}
		if g.Record.MinRoleReplicas != nil {
			roles[i].Required = min(n, g.Roles[i].Minimum)
		}
	}
	return s.GangFor(m.ModelServing, gang.Template{Revision: t.Hash, Roles: roles})
}

// smallestTemplate returns the group's template, with each role at the smallest size (number of workers) among its
// replicas. Otherwise the gang could require Pods that are never created, and would never be scheduled.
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

// gangMembers returns how many replicas of each role the gang scheduler places, or nil if all replicas use the same scheduler.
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
