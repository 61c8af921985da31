// Package moveroom tells the planner which failing replicas can be recreated on other nodes without losing their GPUs.
//
// The planner does not see the Pods of other workloads, and its input, the snapshot, is a struct in the released API.
// The result is therefore passed as an annotation on the snapshot's copy of a Node, which is never written to the API
// server.
package moveroom

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// These are the prefixes of the Node annotations that carry results to the planner. Each is followed by the name of a
// Pod.
const (
	// annotationPrefix marks a confirmed move. The annotation's value is the node that the Pod's replica can leave.
	annotationPrefix = "room-to-move.gangway.dev/"
	// postponedPrefix marks a postponed check. The annotation's value is how long to wait before checking again.
	postponedPrefix = "move-postponed.gangway.dev/"
)

// candidate is a Pod of a failing replica that meets every condition for a move except the capacity check. other is the
// name of another node that could run the Pod.
type candidate struct {
	record *workloadv1alpha1.FailedStartsStatus
	pod    *corev1.Pod
	other  string
}

// Confirm checks which failing replicas of a model have capacity to move, and records the result as annotations in
// nodes. It calls read at most once, and only if a replica meets all other conditions for a move. Confirm is meant for
// callers that do not act on the result. The manager uses a Gate instead.
func Confirm(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node, read func() (capacity.View, error)) error {
	all := candidates(ms, pods, nodes)
	if len(all) == 0 {
		return nil
	}
	view, err := read()
	if err != nil {
		return fmt.Errorf("find capacity to move Pod %q: %w", all[0].pod.Name, err)
	}
	confirm(nodes, withCapacity(&view, ms, pods, all))
	return nil
}

func candidates(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node) (all []candidate) {
	for i := range ms.Status.FailedStarts {
		record := &ms.Status.FailedStarts[i]
		if !modelinfo.NeedsCapacity(record) {
			continue
		}
		for _, pod := range podsOf(pods, record.Group, record.RoleID) {
			if other := capacity.OtherNode(nil, pod, maps.Values(nodes)); other != nil && hasFailedOn(record, pod.Spec.NodeName) {
				all = append(all, candidate{record, pod, other.Name})
			}
		}
	}
	return all
}

func withCapacity(view *capacity.View, ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, all []candidate) []candidate {
	return slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return !hasCapacity(view, ms, c.record, pods, c.pod.Spec.NodeName) })
}

func confirm(nodes map[string]*corev1.Node, fitting []candidate) {
	annotate(nodes, fitting, annotationPrefix, func(c candidate) string { return c.pod.Spec.NodeName })
}

func annotate(nodes map[string]*corev1.Node, all []candidate, prefix string, value func(candidate) string) {
	for _, c := range all {
		node := nodes[c.other].DeepCopy()
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, prefix+c.pod.Name, value(c))
		nodes[c.other] = node
	}
}

// Postponed returns how long to wait if the Gate cannot tell yet whether there is capacity to move a Pod's replica.
// Otherwise, it returns 0.
func Postponed(pod *corev1.Pod, nodes map[string]*corev1.Node) time.Duration {
	for _, node := range nodes {
		if wait, err := time.ParseDuration(node.Annotations[postponedPrefix+pod.Name]); err == nil {
			return wait
		}
	}
	return 0
}

// IsConfirmed reports whether Confirm has found capacity to move a scheduled Pod's replica off that Pod's node.
func IsConfirmed(pod *corev1.Pod, nodes map[string]*corev1.Node) bool {
	for _, node := range nodes {
		if node.Annotations[annotationPrefix+pod.Name] == pod.Spec.NodeName {
			return true
		}
	}
	return false
}

func hasCapacity(view *capacity.View, ms *workloadv1alpha1.ModelServing, record *workloadv1alpha1.FailedStartsStatus, pods []*corev1.Pod, from string) bool {
	fits := func(roleID string) bool {
		move := capacity.Move{Pods: podsOf(pods, record.Group, roleID), From: from, Dismissed: waitingReplacement(ms, record, pods)}
		return view.Cluster != nil && view.Cluster.HasRoomToMove(move, view.Pods)
	}
	// With this recovery policy, the planner recreates either the role replica or its whole ServingGroup, depending on
	// whether the group is serving.
	mayRecreateGroup := ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
	return fits(record.RoleID) && (!mayRecreateGroup || fits(""))
}

// waitingReplacement returns the Pods of the failing replica's replacement, if that replacement is not fully scheduled.
// The replacement must not count as competing with the replica that it replaces, because only one of the two remains
// after the move.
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

// roleOf returns the ID of a role replica without its ordinal.
func roleOf(roleID string) string { return strings.TrimRight(roleID, "0123456789") }

func hasFailedOn(record *workloadv1alpha1.FailedStartsStatus, node string) bool {
	return slices.ContainsFunc(record.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Node == node })
}

// podsOf returns the Pods of a role replica, or of the whole ServingGroup if roleID is empty.
func podsOf(pods []*corev1.Pod, group, roleID string) (own []*corev1.Pod) {
	for _, pod := range pods {
		if pod.Labels[podmeta.LabelGroup] == group && (roleID == "" || pod.Labels[podmeta.LabelRoleID] == roleID) {
			own = append(own, pod)
		}
	}
	return own
}
