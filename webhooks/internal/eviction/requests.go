package eviction

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// An eviction does not start a Pod drain (a wait for in-flight requests). The Pod would have to stop serving before a
// PodDisruptionBudget was checked, and for an eviction that may never be retried. However, an eviction does not cut
// short a Pod drain that Gangway has already started.

// awaitedRequests returns a message if the eviction must wait for in-flight requests to finish, and "" otherwise. It
// checks the deadline itself, so the wait ends even if the controller is not running.
func awaitedRequests(ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) string {
	for _, o := range ms.Status.OpenRequests {
		isAffected := replicaOf(o.Pod) == replicaOf(pod.Name) || o.Group == pod.Labels[names.LabelGroup] && isStopping(&ms.Status, pod)
		if isAffected && pod.DeletionTimestamp == nil && now.Before(o.Deadline.Time) {
			return fmt.Sprintf("ModelServing %q: Pod %q is finishing its open requests (%d), until %s at the latest (gatewayRef.maxDrainSeconds)",
				ms.Name, o.Pod, o.Count, o.Deadline.UTC().Format(time.RFC3339))
		}
	}
	return ""
}

// isStopping reports whether Gangway is about to delete a Pod, or to update it in place.
func isStopping(st *v1alpha1.ModelServingStatus, pod *corev1.Pod) bool {
	group, roleID := pod.Labels[names.LabelGroup], pod.Labels[names.LabelRoleID]
	isRemoved := func(r v1alpha1.RemovalStatus) bool { return r.Group == group && (r.RoleID == "" || r.RoleID == roleID) }
	isUpdated := func(u v1alpha1.InPlaceUpdateStatus) bool {
		return u.Group == group && slices.Contains(u.RoleIDs, roleID)
	}
	return slices.ContainsFunc(st.Removals, isRemoved) || slices.ContainsFunc(st.InPlaceUpdates, isUpdated)
}
