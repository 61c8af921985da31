package oldplanner

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// removals is status.removals: the ServingGroups, role replicas and Pods that Gangway is deleting and
// that still have objects. It distinguishes Gangway's deletions from those of other clients, and
// records deletions that the cache does not show yet.
type removals struct {
	previous, current map[removalKey]workloadv1alpha1.RemovalStatus
}

type removalKey struct{ group, roleID, pod string }

// keysOf returns the removals that can include a Pod.
func keysOf(r *state.Replica, p *state.Pod) [3]removalKey {
	return [...]removalKey{{r.Group.Name, r.ID, p.Name}, {r.Group.Name, r.ID, ""}, {r.Group.Name, "", ""}}
}

func newRemovals(list []workloadv1alpha1.RemovalStatus) removals {
	l := removals{
		previous: make(map[removalKey]workloadv1alpha1.RemovalStatus, len(list)),
		current:  map[removalKey]workloadv1alpha1.RemovalStatus{},
	}
	for _, r := range list {
		l.previous[removalKey{r.Group, r.RoleID, r.Pod}] = r
	}
	return l
}

// reasonFor returns why an earlier plan deletes a Pod. Gangway 0.1 recorded no reasons.
func (l *removals) reasonFor(r *state.Replica, p *state.Pod) string {
	for _, key := range keysOf(r, p) {
		if reason := l.previous[key].Reason; reason != "" {
			return reason
		}
	}
	return reasonFinishRemoval
}

// add records the removal of all objects of a unit that were created at until or before.
func (l *removals) add(key removalKey, until metav1.Time, reason string) {
	if old := l.current[key].CreatedUntil; old.Before(&until) || old.IsZero() {
		l.current[key] = workloadv1alpha1.RemovalStatus{Group: key.group, RoleID: key.roleID, Pod: key.pod, CreatedUntil: until, Reason: reason}
	}
}

func (l *removals) addGroup(g *group) {
	until, any := latestCreation(g.Replicas)
	if g.PodGroup != nil {
		any = true
		if until.Before(&g.PodGroup.CreationTimestamp) {
			until = g.PodGroup.CreationTimestamp
		}
	}
	if any {
		l.add(removalKey{group: g.Name}, until, g.reason)
	}
}

func (l *removals) addReplica(g *group, r *state.Replica) {
	if until, any := latestCreation([]*state.Replica{r}); any {
		l.add(removalKey{group: g.Name, roleID: r.ID}, until, g.toDelete[r])
	}
}

// keepUnfinished keeps the previous removals of a group that still have objects.
func (l *removals) keepUnfinished(g *group) {
	if len(l.previous) == 0 {
		return
	}
	keep := func(key removalKey, created metav1.Time) {
		if r, ok := l.previous[key]; ok && !created.After(r.CreatedUntil.Time) {
			l.add(key, r.CreatedUntil, r.Reason)
		}
	}
	if g.PodGroup != nil {
		keep(removalKey{group: g.Name}, g.PodGroup.CreationTimestamp)
	}
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			for _, key := range keysOf(r, p) {
				keep(key, p.CreationTimestamp)
			}
		}
	}
}

// list returns the new status.removals, in a stable order.
func (l *removals) list(modelServing string) []workloadv1alpha1.RemovalStatus {
	var out []workloadv1alpha1.RemovalStatus
	for key, r := range l.current {
		if _, ok := l.current[removalKey{group: key.group}]; ok && key.roleID != "" {
			continue // The removal of the group includes it.
		}
		out = append(out, r)
	}
	slices.SortFunc(out, func(a, b workloadv1alpha1.RemovalStatus) int {
		x, _ := names.GroupOrdinal(modelServing, a.Group)
		y, _ := names.GroupOrdinal(modelServing, b.Group)
		return cmp.Or(cmp.Compare(x, y), cmp.Compare(a.RoleID, b.RoleID), cmp.Compare(a.Pod, b.Pod))
	})
	return out
}

// latestCreation returns the latest creation time of the Pods. any is false without Pods.
func latestCreation(replicas []*state.Replica) (until metav1.Time, any bool) {
	for _, r := range replicas {
		for _, p := range r.Pods {
			if any = true; until.Before(&p.CreationTimestamp) {
				until = p.CreationTimestamp
			}
		}
	}
	return until, any
}

// recordDecisions sets the part of the status that another manager needs in order to finish this plan
// after a restart. When any of it changes, the status is written before the sequences run.
func (c *computation) recordDecisions() {
	old, st := &c.ms.Status, &c.plan.Status
	for _, g := range c.groups {
		st.Recoveries = append(st.Recoveries, g.recoveries...)
		c.removals.keepUnfinished(g)
		if g.decision != keep {
			c.removals.addGroup(g)
			continue
		}
		for r := range g.toDelete {
			c.removals.addReplica(g, r)
		}
		for _, p := range g.podsToDelete {
			r := g.replicaOf(p)
			c.removals.add(removalKey{g.Name, r.ID, p.Name}, p.CreationTimestamp, reasonReplacePod)
		}
	}
	st.Removals = c.removals.list(c.ms.Name)
	st.Groups = c.groupRecords()
	if c.trial.fallback != nil {
		st.FallbackRevision = c.trial.fallback.Name
	}
	st.SurgeReplicas = int32(c.surge)
	c.plan.StatusFirst = !equality.Semantic.DeepEqual(old.Removals, st.Removals) ||
		!equality.Semantic.DeepEqual(old.Recoveries, st.Recoveries) ||
		!equality.Semantic.DeepEqual(old.Groups, st.Groups) ||
		old.SurgeReplicas != st.SurgeReplicas
}

func (g *group) replicaOf(p *state.Pod) *state.Replica {
	for _, r := range g.Replicas {
		for _, other := range r.Pods {
			if other == p {
				return r
			}
		}
	}
	return nil
}

// withdraw returns the planned status without the removals that did not start because a Pod had changed.
func (p Plan) withdraw(ms *workloadv1alpha1.ModelServing, faults []action.Fault) workloadv1alpha1.ModelServingStatus {
	st, changed := p.Status, map[action.Object]bool{}
	for _, f := range faults {
		if f.Kind == action.Changed {
			changed[f.Action.Object] = true
		}
	}
	l := removals{previous: newRemovals(ms.Status.Removals).previous, current: newRemovals(st.Removals).previous}
	for _, sequence := range p.Sequences {
		if len(sequence.Stages) == 0 {
			continue // It has succeeded, and its memory was freed.
		}
		conditional, group := sequence.Stages[0], sequence.Name
		if !slices.ContainsFunc(conditional, func(a action.Action) bool { return changed[a.Object] }) {
			continue
		}
		whole, ofGroup := l.current[removalKey{group: group}]
		delete(l.current, removalKey{group: group})
		for _, a := range conditional {
			_, role, replica, _, _ := names.ParsePod(ms.Name, a.Object.GetName())
			switch key := (removalKey{group: group, roleID: names.RoleReplica(role, replica)}); {
			case changed[a.Object]:
				delete(l.current, key)
			case ofGroup:
				l.add(key, whole.CreatedUntil, whole.Reason) // This Pod is deleted, and must not count as a failure.
			}
		}
		for key, r := range l.previous {
			if key.group == group {
				l.add(key, r.CreatedUntil, r.Reason)
			}
		}
		if !slices.ContainsFunc(st.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool { return r.Group == group }) {
			for _, r := range ms.Status.Recoveries {
				if r.Group == group {
					st.Recoveries = append(slices.Clone(st.Recoveries), r)
				}
			}
		}
	}
	st.Removals = l.list(ms.Name)
	return st
}
