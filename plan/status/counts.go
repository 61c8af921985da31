package status

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
)

// count returns the new status with every field except the conditions. Groups and role replicas that this plan deletes
// are not counted. The ones that it creates are counted only once they are observed. The reason is that if a counted
// role replica does not exist, plan/recovery assumes that another client has deleted it.
func count(in *Input) workloadv1alpha1.ModelServingStatus {
	ms, st := in.ModelServing, in.Base
	st.ObservedGeneration = ms.Generation
	st.UpdateRevision = in.Update.Name
	st.CurrentRevision = in.CurrentRevision
	st.CollisionCount = in.CollisionCount
	st.LabelSelector = scaleSelector(ms)
	if in.CountByLabel {
		st.LabelSelector = labels.Set{names.LabelModelServing: ms.Name, names.LabelCounted: names.EntryValue}.String()
	}
	st.Address = in.Address

	for i := range in.Groups {
		g := &in.Groups[i]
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
	st.Roles = countRoles(in)
	return st
}

func countRoles(in *Input) []workloadv1alpha1.RoleStatus {
	roles := in.ModelServing.Spec.Template.Roles
	counts := make([]workloadv1alpha1.RoleStatus, len(roles))
	copy(counts, in.Base.Roles)
	for i := range roles {
		out := &counts[i]
		out.Name = roles[i].Name
		for j := range in.Groups {
			g := &in.Groups[j]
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
				if in.Update.Matches(replica.Role, replica.Revision, replica.RoleHash) {
					out.UpdatedReplicas++
				}
			}
		}
	}
	return counts
}

// AllAvailableSince returns the time since which the status has reported every ServingGroup as available, or zero if it
// does not report that. It also returns zero during a rollout or while there are surge groups, because a group may then
// be starting while enough others are available.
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

// CountedRole returns the role whose first replica in each ServingGroup is counted by the scale subresource. That is
// the first role with replicas, or else the first role.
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

// scaleSelector returns the scale subresource's label selector. It selects one Pod in each group, so that the number of
// Pods equals the number of groups.
func scaleSelector(ms *workloadv1alpha1.ModelServing) string {
	return facts.ScaleSelector(ms.Name, CountedRole(ms))
}
