// Package moveroom tells the planner which failing replicas can be recreated on other nodes without losing their GPUs.
//
// The planner cannot find that out itself, because it does not see the Pods of other workloads.
package moveroom

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Results holds the outcome of the capacity check, by the name of a failing replica's Pod. A Pod without an entry
// cannot move.
type Results map[string]result

type result struct {
	// from is the node that the Pod's replica can leave, or "" if the check is postponed.
	from string
	// wait is how long a postponed check must wait.
	wait time.Duration
}

// IsConfirmed reports whether there is capacity to move a scheduled Pod's replica off that Pod's node.
func (all Results) IsConfirmed(pod *corev1.Pod) bool {
	from := all[pod.Name].from
	return from != "" && from == pod.Spec.NodeName
}

// Postponed returns how long to wait if the Gate cannot tell yet whether there is capacity to move a Pod's replica.
// Otherwise, it returns 0.
func (all Results) Postponed(pod *corev1.Pod) time.Duration { return all[pod.Name].wait }

// candidate is a Pod of a failing replica that meets every condition for a move except the capacity check.
type candidate struct {
	record *workloadv1alpha1.FailedStartsStatus
	pod    *corev1.Pod
}

// Confirm checks which failing replicas of a model have capacity to move. nodes must include another node that could
// run each replica. Confirm calls read at most once, and only if a replica meets all other conditions for a move. It is
// meant for callers that do not act on the result. The manager uses a Gate instead.
func Confirm(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node, read func() (capacity.View, error)) (Results, error) {
	all := candidates(ms, pods, nodes)
	if len(all) == 0 {
		return nil, nil
	}
	view, err := read()
	if err != nil {
		return nil, fmt.Errorf("find capacity to move Pod %q: %w", all[0].pod.Name, err)
	}
	return confirm(withCapacity(&view, ms, pods, all)), nil
}

func candidates(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node) (all []candidate) {
	for i := range ms.Status.FailedStarts {
		record := &ms.Status.FailedStarts[i]
		if !modelinfo.NeedsCapacity(record) {
			continue
		}
		for _, pod := range podsOf(pods, record.Group, record.RoleID) {
			if capacity.OtherNode(nil, pod, maps.Values(nodes)) != nil && hasFailedOn(record, pod.Spec.NodeName) {
				all = append(all, candidate{record, pod})
			}
		}
	}
	return all
}

func withCapacity(view *capacity.View, ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, all []candidate) []candidate {
	return slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return !hasCapacity(view, ms, c.record, pods, c.pod.Spec.NodeName) })
}

func confirm(fitting []candidate) Results {
	results := Results{}
	for _, c := range fitting {
		results[c.pod.Name] = result{from: c.pod.Spec.NodeName}
	}
	return results
}

func postpone(all []candidate, wait time.Duration) Results {
	results := Results{}
	for _, c := range all {
		results[c.pod.Name] = result{wait: wait}
	}
	return results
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
