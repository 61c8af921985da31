package status

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// count sets every field but the conditions. Groups and role replicas that this pass deletes are not
// counted. Those that it creates are counted once they are observed: a role replica that was counted
// and no longer exists was deleted by another client (plan/recovery).
func (r *report) count() {
	ms, st := r.ModelServing, r.st
	st.ObservedGeneration = ms.Generation
	st.UpdateRevision = r.Update.Name
	st.CurrentRevision = r.CurrentRevision
	st.CollisionCount = r.CollisionCount
	st.LabelSelector = scaleSelector(ms)
	if r.CountByLabel {
		st.LabelSelector = labels.Set{names.LabelModelServing: ms.Name, names.LabelCounted: names.EntryValue}.String()
	}
	st.Address = r.Address

	for i := range r.Groups {
		g := &r.Groups[i]
		if !g.Kept || g.ActivePods == 0 && g.DesiredReplicas > 0 {
			continue
		}
		st.Replicas++
		if g.Updated || g.DesiredReplicas == 0 && !g.Outdated {
			st.UpdatedReplicas++
		}
		if g.Serving {
			st.ServingReplicas++
		}
		if g.Available {
			st.AvailableReplicas++
		}
		if g.ActivePods > 0 && g.RevisionName == st.CurrentRevision {
			st.CurrentReplicas++
		}
	}
	r.countRoles()
	r.observeRollout()
}

func (r *report) countRoles() {
	roles := r.ModelServing.Spec.Template.Roles
	r.st.Roles = make([]workloadv1alpha1.RoleStatus, len(roles))
	copy(r.st.Roles, r.Base.Roles)
	for i := range roles {
		out := &r.st.Roles[i]
		out.Name = roles[i].Name
		for j := range r.Groups {
			g := &r.Groups[j]
			if !g.Kept {
				continue
			}
			for _, replica := range g.OfRole(out.Name) {
				if !replica.Complete || g.ToDelete(replica) {
					continue
				}
				out.Replicas++
				if replica.Available {
					out.ReadyReplicas++
				}
				if r.Update.Matches(replica.Role, replica.Revision, replica.RoleHash) {
					out.UpdatedReplicas++
				}
			}
		}
	}
}

// observeRollout checks whether a rollout is in progress, and whether it is stalled. A rollout ends when
// no group waits for the update revision and the replaced groups are available again, as far as they fit.
func (r *report) observeRollout() {
	observed := meta.FindStatusCondition(r.old.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	wasUpdating := observed != nil && observed.Status == metav1.ConditionTrue
	for i := range r.Groups {
		g := &r.Groups[i]
		switch {
		case g.Kept && g.AwaitsUpdate, g.Recreating && !g.Recovering && g.Outdated:
			r.updating = true
		case wasUpdating && (g.Recreating || g.Kept && !g.Available && !g.Settled && !g.Outdated):
			r.updating = true
		}
	}
	wasFrozen := wasUpdating && observed.Reason == workloadv1alpha1.ReasonScaledToZero
	if wasUpdating {
		r.observeZero(wasFrozen)
	}
	if !r.isRolling() {
		return
	}
	progress := r.Now
	if wasUpdating && !wasFrozen && !r.hasNewRevision() {
		progress = r.lastProgress(observed.LastTransitionTime.Time)
	}
	deadline := progress.Add(r.ProgressDeadline + time.Duration(r.ModelServing.Spec.MinReadySeconds)*time.Second)
	r.stalled = !r.Now.Before(deadline)
	if !r.stalled {
		r.requeueAt(deadline)
	}
}

// observeZero keeps a rollout from ending only because scaling has removed its old Pods.
func (r *report) observeZero(wasFrozen bool) {
	roles := r.ModelServing.Spec.Template.Roles
	isAtZero := func(role workloadv1alpha1.Role) bool { return ptr.Deref(role.Replicas, 1) == 0 }
	isSame := !r.hasNewRevision()
	if isSame && r.Replicas == 0 {
		r.waitsFor = "ServingGroups"
	}
	allAtZero := !slices.ContainsFunc(roles, func(role workloadv1alpha1.Role) bool { return !isAtZero(role) })
	for i, role := range r.st.Roles {
		if isAtZero(roles[i]) && r.waitsFor == "" && (isSame && allAtZero || r.isFrozen(role, wasFrozen)) {
			r.waitsFor = "replicas of role " + role.Name
		}
	}
	isHeld := r.Paused && isSame && r.st.CurrentRevision != r.Update.Name && r.outdatedGroups() == 0
	r.updating = r.updating || r.waitsFor != "" || isHeld
}

// isFrozen reports whether the rollout can do nothing more before a role at zero has replicas again.
func (r *report) isFrozen(role workloadv1alpha1.RoleStatus, wasFrozen bool) bool {
	if role.CurrentRevision == "" {
		return role.FallbackRevision != "" // Whole groups are replaced, and none proves anything without the role.
	}
	hadReplicas := slices.ContainsFunc(r.old.Roles, func(old workloadv1alpha1.RoleStatus) bool { return old.Name == role.Name && old.Replicas > 0 })
	isUnfinished := role.CurrentRevision != r.Update.Name && (hadReplicas || wasFrozen) && !r.hasNewRevision()
	return !r.updating && (role.FallbackRevision != "" || isUnfinished)
}

// isRolling reports whether a rollout is in progress and may take steps.
func (r *report) isRolling() bool { return r.updating && !r.Paused && r.waitsFor == "" }

func (r *report) outdatedGroups() (n int) {
	for i := range r.Groups {
		if r.Groups[i].Kept && r.Groups[i].Outdated {
			n++
		}
	}
	return n
}

func (r *report) hasNewRevision() bool {
	return r.old.UpdateRevision != r.Update.Name && r.old.UpdateRevision != r.Update.Hash
}

// lastProgress returns the last time at which a Pod was deleted or updated, or a Pod of the update revision was created
// or became Ready, but not a time before start.
func (r *report) lastProgress(start time.Time) time.Time {
	last := start
	progress := func(t time.Time) {
		if t.After(last) {
			last = t
		}
	}
	for _, u := range r.st.InPlaceUpdates {
		progress(u.Time.Time)
	}
	for i := range r.Groups {
		for _, replica := range r.Groups[i].Replicas {
			for _, p := range replica.Pods {
				if p.DeletionTimestamp != nil {
					progress(p.DeletionTimestamp.Time)
				}
				if p.Revision() != r.Update.Hash {
					continue
				}
				progress(p.CreationTimestamp.Time)
				if p.Ready {
					progress(p.ReadySince())
				}
			}
		}
	}
	return last
}

// AllAvailableSince returns the time since which the status has reported every ServingGroup as available,
// and zero when it does not. During a rollout or with surge groups it returns zero too: a group may then
// start while enough others are available.
func AllAvailableSince(st *workloadv1alpha1.ModelServingStatus) time.Time {
	available := meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionAvailable)
	update := meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	if available == nil || available.Status != metav1.ConditionTrue ||
		update == nil || update.Status != metav1.ConditionFalse || st.SurgeReplicas > 0 {
		return time.Time{}
	}
	if since := update.LastTransitionTime; since.After(available.LastTransitionTime.Time) {
		return since.Time
	}
	return available.LastTransitionTime.Time
}

// CountedRole returns the role by whose first replica the scale subresource counts the ServingGroups: the
// first role that has replicas, or else the first role.
func CountedRole(ms *workloadv1alpha1.ModelServing) string {
	roles := ms.Spec.Template.Roles
	for i := range roles {
		if ptr.Deref(roles[i].Replicas, 1) > 0 {
			return roles[i].Name
		}
	}
	if len(roles) == 0 {
		return ""
	}
	return roles[0].Name
}

// scaleSelector selects one Pod of each group, so that the number of Pods is the number of groups.
func scaleSelector(ms *workloadv1alpha1.ModelServing) string {
	return labels.Set{
		names.LabelModelServing: ms.Name,
		names.LabelRoleID:       names.RoleReplica(CountedRole(ms), 0),
		names.LabelEntry:        names.EntryValue,
	}.String()
}
