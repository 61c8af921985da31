// Package moveroom tells the planner which failing replicas can be recreated on other nodes without losing their GPUs.
//
// The planner does not see the Pods of other workloads, and its snapshot is a released struct. So the result travels as an
// annotation on the snapshot's copy of a Node, which is never written to the API server.
package moveroom

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/naming"
)

// annotationPrefix is followed by the name of a Pod. The value is the node that the Pod's replica can leave.
const annotationPrefix = "room-to-move.gangway.dev/"

// Confirm notes in nodes which replicas of a model have room to move. It calls read at most once, and only if a replica lacks
// nothing else in order to move.
func Confirm(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node, read func() (capacity.View, error)) error {
	var view *capacity.View
	for i := range ms.Status.FailedStarts {
		record := &ms.Status.FailedStarts[i]
		if !modelinfo.NeedsCapacity(record) {
			continue
		}
		for _, pod := range podsOf(pods, record.Group, record.RoleID) {
			other := capacity.OtherNode(pod, maps.Values(nodes))
			if other == nil || !hasFailedOn(record, pod.Spec.NodeName) {
				continue
			}
			if view == nil {
				found, err := read()
				if err != nil {
					return fmt.Errorf("find capacity to move Pod %q: %w", pod.Name, err)
				}
				view = &found
			}
			if hasRoom(view, ms, record, pods, pod.Spec.NodeName) {
				other = other.DeepCopy()
				metav1.SetMetaDataAnnotation(&other.ObjectMeta, annotationPrefix+pod.Name, pod.Spec.NodeName)
				nodes[other.Name] = other
			}
		}
	}
	return nil
}

// IsConfirmed reports whether Confirm has found room for the replica of a scheduled Pod to leave that Pod's node.
func IsConfirmed(pod *corev1.Pod, nodes map[string]*corev1.Node) bool {
	for _, node := range nodes {
		if node.Annotations[annotationPrefix+pod.Name] == pod.Spec.NodeName {
			return true
		}
	}
	return false
}

func hasRoom(view *capacity.View, ms *workloadv1alpha1.ModelServing, record *workloadv1alpha1.FailedStartsStatus, pods []*corev1.Pod, from string) bool {
	fits := func(roleID string) bool {
		move := capacity.Move{Pods: podsOf(pods, record.Group, roleID), From: from, Dismissed: waitingReplacement(ms, record, pods)}
		return view.Cluster != nil && view.Cluster.HasRoomToMove(move, view.Pods)
	}
	// With this policy, the planner recreates either the role replica or its group, depending on whether the group serves.
	mayRecreateGroup := ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
	return fits(record.RoleID) && (!mayRecreateGroup || fits(""))
}

// waitingReplacement returns the Pods of a replacement replica that lacks nodes. It must not count as a rival of the replica
// that it replaces, because only one of them remains after the move.
func waitingReplacement(ms *workloadv1alpha1.ModelServing, record *workloadv1alpha1.FailedStartsStatus, pods []*corev1.Pod) []*corev1.Pod {
	for _, s := range ms.Status.StandIns {
		isInPool := s.RoleID == "" || s.Group == record.Group && roleOf(s.RoleID) == roleOf(record.RoleID)
		own := podsOf(pods, s.Group, s.RoleID)
		lacksNodes := slices.ContainsFunc(own, func(pod *corev1.Pod) bool { return pod.Spec.NodeName == "" })
		if isInPool && hasFailedOn(record, s.Node) && lacksNodes {
			return own
		}
	}
	return nil
}

// roleOf strips the ordinal from the ID of a role replica.
func roleOf(roleID string) string { return strings.TrimRight(roleID, "0123456789") }

func hasFailedOn(record *workloadv1alpha1.FailedStartsStatus, node string) bool {
	return slices.ContainsFunc(record.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Node == node })
}

// podsOf returns the Pods of a role replica or, without a roleID, of a group.
func podsOf(pods []*corev1.Pod, group, roleID string) (own []*corev1.Pod) {
	for _, pod := range pods {
		if pod.Labels[naming.LabelGroup] == group && (roleID == "" || pod.Labels[naming.LabelRoleID] == roleID) {
			own = append(own, pod)
		}
	}
	return own
}
