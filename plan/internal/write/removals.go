package write

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// removals is an index of status.removals: the ServingGroups, role replicas and Pods that Gangway is deleting and that
// still have objects. It distinguishes Gangway's deletions from deletions by other clients, and records deletions that
// the cache does not show yet.
type removals map[removalKey]workloadv1alpha1.RemovalStatus

type removalKey struct{ group, roleID, pod string }

// keysOf returns the keys of the three removals that can include a Pod: the removal of the Pod itself, of its role
// replica, and of its ServingGroup.
func keysOf(r *state.Replica, p *state.Pod) [3]removalKey {
	return [...]removalKey{{r.Group.Name, r.ID, p.Name}, {r.Group.Name, r.ID, ""}, {r.Group.Name, "", ""}}
}

func indexRemovals(list []workloadv1alpha1.RemovalStatus) removals {
	l := make(removals, len(list))
	for _, r := range list {
		l[removalKey{r.Group, r.RoleID, r.Pod}] = r
	}
	return l
}

// add records the removal of a ServingGroup, role replica or Pod. The removal covers all of its objects that were
// created at or before until.
func (l removals) add(key removalKey, until metav1.Time, reason string) {
	if old := l[key].CreatedUntil; old.Before(&until) || old.IsZero() {
		l[key] = workloadv1alpha1.RemovalStatus{Group: key.group, RoleID: key.roleID, Pod: key.pod, CreatedUntil: until, Reason: reason}
	}
}

// addDeletions records the removals that this plan starts in a group.
func (l removals) addDeletions(o *arbiter.Outcome, g *arbiter.Group) {
	if g.IsDeleted() {
		for _, pg := range g.Gangs {
			l.add(removalKey{group: g.Name}, pg.GetCreationTimestamp(), g.Reason(nil))
		}
	}
	for r, p := range g.AllPods() {
		if g.IsDeleted() {
			l.add(removalKey{group: g.Name}, p.CreationTimestamp, g.Reason(nil))
		} else if g.Gone(r) {
			l.add(removalKey{group: g.Name, roleID: r.ID}, p.CreationTimestamp, g.Reason(r))
		}
	}
	for _, p := range o.PodDeletions(g) {
		if p.Reason == arbiter.ReasonReplacePod {
			l.add(removalKey{g.Name, p.Replica.ID, p.Pod.Name}, p.Pod.CreationTimestamp, p.Reason)
		}
	}
}

// keepUnfinished copies a group's earlier removals to l if some of their objects still exist.
func (l removals) keepUnfinished(g *arbiter.Group, earlier removals) {
	keep := func(key removalKey, created metav1.Time) {
		if r, ok := earlier[key]; ok && !created.After(r.CreatedUntil.Time) {
			l.add(key, r.CreatedUntil, r.Reason)
		}
	}
	for _, pg := range g.Gangs {
		keep(removalKey{group: g.Name}, pg.GetCreationTimestamp())
	}
	for r, p := range g.AllPods() {
		for _, key := range keysOf(r, p) {
			keep(key, p.CreationTimestamp)
		}
	}
}

// list returns the new status.removals, in a stable order.
func (l removals) list(modelServing string) (out []workloadv1alpha1.RemovalStatus) {
	for key, r := range l {
		if _, withGroup := l[removalKey{group: key.group}]; !withGroup || key.roleID == "" {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(a, b workloadv1alpha1.RemovalStatus) int {
		x, _ := names.GroupOrdinal(modelServing, a.Group)
		y, _ := names.GroupOrdinal(modelServing, b.Group)
		return cmp.Or(cmp.Compare(x, y), cmp.Compare(a.RoleID, b.RoleID), cmp.Compare(a.Pod, b.Pod))
	})
	return out
}

// Withdraw returns the planned status without the removals that did not start. These are the removals whose conditional
// deletion failed because the Pod had changed.
func Withdraw(ms *workloadv1alpha1.ModelServing, st workloadv1alpha1.ModelServingStatus, sequences []action.Sequence, faults []action.Fault) workloadv1alpha1.ModelServingStatus {
	changed, l := map[action.Object]bool{}, indexRemovals(st.Removals)
	for _, f := range faults {
		if f.Kind == action.Changed {
			changed[f.Action.Object] = true
		}
	}
	for _, sequence := range sequences {
		// A sequence without stages has succeeded, and its stages were freed to save memory.
		if len(sequence.Stages) == 0 || !slices.ContainsFunc(sequence.Stages[0], func(a action.Action) bool { return changed[a.Object] }) {
			continue
		}
		l.withdraw(ms, sequence, changed)
		ofOthers := func(r workloadv1alpha1.RecoveryStatus) bool { return r.Group != sequence.Name }
		if len(slices.DeleteFunc(slices.Clone(st.Recoveries), ofOthers)) == 0 {
			st.Recoveries = append(slices.Clip(st.Recoveries), slices.DeleteFunc(slices.Clone(ms.Status.Recoveries), ofOthers)...)
		}
	}
	st.Removals = l.list(ms.Name)
	return st
}

func (l removals) withdraw(ms *workloadv1alpha1.ModelServing, sequence action.Sequence, changed map[action.Object]bool) {
	group := sequence.Name
	whole, ofGroup := l[removalKey{group: group}]
	delete(l, removalKey{group: group})
	for _, a := range sequence.Stages[0] {
		_, role, replica, _, _ := names.ParsePod(ms.Name, a.Object.GetName())
		switch key := (removalKey{group: group, roleID: names.RoleReplica(role, replica)}); {
		case changed[a.Object]:
			delete(l, key)
		case ofGroup:
			l.add(key, whole.CreatedUntil, whole.Reason) // This Pod was deleted, and must not count as a failure.
		}
	}
	for _, r := range ms.Status.Removals {
		if r.Group == group {
			l.add(removalKey{r.Group, r.RoleID, r.Pod}, r.CreatedUntil, r.Reason)
		}
	}
}
