package life_test

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks invariant 3 for deletions outside a rollout. Each deletion reason must be backed by evidence about
// the deleted Pod.

// deletionCauses holds the Pods that the manager may delete, grouped by cause. A removal is not canceled once it has
// begun, so a Pod that is being removed keeps its cause.
type deletionCauses struct {
	// recovering holds the Pods that have failed, or whose ServingGroup has not been Ready since one of its Pods
	// failed.
	recovering sets.Set[types.UID]
	// failedGroups holds the ServingGroups that have not been Ready since one of their Pods failed. A recovery that
	// misses its deadline deletes their new Pods too.
	failedGroups sets.Set[string]
	// surplus holds the Pods of a model or role that has more replicas than it should.
	surplus sets.Set[types.UID]
	// displaced holds the Pods of replacement replicas, and of ServingGroups with a Pod that is on a disrupted or
	// cordoned node or cannot start on its node.
	displaced sets.Set[types.UID]
	// unplaced holds the Pods that have never served and whose ServingGroup may be waiting for a node or for quota.
	unplaced sets.Set[types.UID]
}

func roleOf(p *corev1.Pod) string { return p.Labels[names.LabelRole] }

// noteDeletionCauses updates the sets of Pods that the manager may delete. It runs before each manager pass.
func (w *world) noteDeletionCauses(ms *workloadv1alpha1.ModelServing) {
	pods := w.pods()
	keep := func(before sets.Set[types.UID], holds func(*corev1.Pod) bool) sets.Set[types.UID] {
		now := sets.New[types.UID]()
		for _, p := range pods {
			if holds(p) || before.Has(p.UID) && w.isBeingRemoved(p) {
				now.Insert(p.UID)
			}
		}
		return now
	}
	leaving := replicasOf(only(pods, func(p *corev1.Pod) bool {
		return w.hasHadNotice(p) || w.isOnCordonedNode(p) || w.mayBeReplacedForFailedStarts(p)
	}))
	staying := only(pods, func(p *corev1.Pod) bool { return w.removalReason(p) != "ScaleDown" })
	w.forgetRecoveredGroups(ms, pods)
	w.recovering = keep(w.recovering, func(p *corev1.Pod) bool { return w.affectedByFailure.Has(p.UID) || w.failedGroups.Has(replicaOf(p)) })
	w.surplus = keep(w.surplus, func(p *corev1.Pod) bool { return w.isSurplus(ms, staying, p) })
	w.displaced = keep(w.displaced, func(p *corev1.Pod) bool { return leaving.Has(replicaOf(p)) || w.isReplacement(p) })
	w.unplaced = keep(w.unplaced, func(p *corev1.Pod) bool {
		isPendingSibling := func(other *corev1.Pod) bool { return isPending(other) && replicaOf(other) == replicaOf(p) }
		return !w.haveServed.Has(p.UID) && (w.quota() != nil || slices.ContainsFunc(pods, isPendingSibling))
	})
	for _, p := range pods {
		podMayRecover.Applies(w.recovering.Has(p.UID))
		podMayBeScaledAway.Applies(w.surplus.Has(p.UID))
		podMayBeDisplaced.Applies(w.displaced.Has(p.UID))
		podMayYield.Applies(w.unplaced.Has(p.UID))
	}
}

// forgetRecoveredGroups removes a ServingGroup from failedGroups once it has all of its Pods again and they are all
// Ready.
func (w *world) forgetRecoveredGroups(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) {
	if w.failedGroups.Len() == 0 {
		return
	}
	replaced := replicasOf(only(pods, func(p *corev1.Pod) bool { return !w.affectedByFailure.Has(p.UID) }))
	down := replicasOf(only(pods, func(p *corev1.Pod) bool { return !isReady(p) }))
	size := 0
	for _, role := range ms.Spec.Template.Roles {
		size += int(*role.Replicas * (1 + role.WorkerReplicas))
	}
	for group := range replaced.Difference(down) {
		if len(only(pods, func(p *corev1.Pod) bool { return replicaOf(p) == group })) >= size {
			w.failedGroups.Delete(group)
		}
	}
}

func (w *world) isOnCordonedNode(p *corev1.Pod) bool {
	node := named[*corev1.Node](w.store, p.Spec.NodeName)
	return node != nil && node.Spec.Unschedulable
}

// isSurplus reports whether a scale-down may remove pod, because the model is scaling to zero or has too many
// ServingGroups or replicas of pod's role. pods are the Pods that no scale-down is removing yet.
func (w *world) isSurplus(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, pod *corev1.Pod) bool {
	groups, ofRole := replicasOf(pods).Insert(replicaOf(pod)), sets.New(pod.Labels[names.LabelRoleID])
	for _, p := range pods {
		if replicaOf(p) == replicaOf(pod) && roleOf(p) == roleOf(pod) {
			ofRole.Insert(p.Labels[names.LabelRoleID])
		}
	}
	i := slices.IndexFunc(ms.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool { return role.Name == roleOf(pod) })
	return w.mayScaleToZero() || groups.Len() > int(*ms.Spec.Replicas) || i < 0 || ofRole.Len() > int(*ms.Spec.Template.Roles[i].Replicas)
}

// whyNeedless explains why the manager should not have deleted pod for the given reason. It returns "" if the deletion
// is justified.
func (w *world) whyNeedless(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, reason string) string {
	unless := func(hasCause bool, why string) string {
		if hasCause {
			return ""
		}
		return why
	}
	switch reason {
	case "Rollout":
		w.replaced.Insert(pod.UID)
		return w.whyNoRollout(ms, pod)
	case "ScaleDown":
		if !w.isIdle && *ms.Spec.Replicas > 0 {
			w.forgetStartups(pod)
		}
		return unless(w.surplus.Has(pod.UID), "neither the model nor its role has too many replicas")
	case "StandIn":
		// A replacement also takes over from a ServingGroup that has already lost its Pod on the disrupted node.
		return unless(w.displaced.Has(pod.UID) || w.recovering.Has(pod.UID), "no Pod of its ServingGroup has to leave its node")
	case "MakeRoom", "Withheld", "Quota", "Regroup", "Reschedule":
		return unless(w.unplaced.Has(pod.UID), "it has served, or its ServingGroup has all its nodes")
	}
	return unless(w.recovering.Has(pod.UID), "no Pod of its ServingGroup has failed")
}
