package eviction

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// An eviction starts no wait for open requests: the Pod would have to stop serving before a PodDisruptionBudget was asked, and
// for an eviction that may never be repeated. But it does not end a wait that Gangway has begun.

// awaitedRequests returns why an eviction has to wait for a drain; "" if it need not. The deadline holds without a controller.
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
