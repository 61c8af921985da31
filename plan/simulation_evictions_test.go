package plan_test

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/state"
)

func (sim *simulation) isEvicted(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) bool {
	return slices.ContainsFunc(ms.Status.Evictions, func(e workloadv1alpha1.EvictionStatus) bool {
		return e.UID == pod.UID && sim.now.Sub(e.Time.Time) < 2*time.Minute
	})
}

// admitEviction simulates the eviction webhook, with a minimum of all groups but one, and checks its verdict. It does
// not delete the Pod: the API server does that in a later step, or never.
func (sim *simulation) admitEviction(pod *corev1.Pod) {
	ms := sim.modelServing()
	s := state.Snapshot{ModelServing: ms, Pods: sim.ownedPods()}
	for _, o := range sim.stores[revisions].list() {
		s.Revisions = append(s.Revisions, o.(*appsv1.ControllerRevision))
	}
	minimum := int(*ms.Spec.Replicas) - 1
	verdict := plan.CheckEviction(s, pod.Name, plan.EvictionMinimum{Groups: minimum}, sim.now)
	serving := func(all []*corev1.Pod, victim *corev1.Pod) map[int]string {
		isHit := func(p *corev1.Pod) bool {
			return victim != nil && p.UID == victim.UID || sim.isEvicted(ms, p) || !isRemoving(&ms.Status, p) && (p.DeletionTimestamp != nil || p.Status.Phase == corev1.PodFailed)
		}
		return sim.capacityOf(ms, all, func(p *corev1.Pod) bool {
			return isRemoving(&ms.Status, p) || isHit(p) || ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup &&
				slices.ContainsFunc(s.Pods, func(other *corev1.Pod) bool { return groupOf(other) == groupOf(p) && isHit(other) })
		}).serving
	}
	before, after := serving(s.Pods, nil), serving(s.Pods, pod)
	healed := sim.withoutBriefFailures(s.Pods)
	loaded := serving(healed, nil)
	stopsLoaded := len(serving(healed, pod)) < len(loaded)
	seen := &pass{snapshot: s, startedAt: sim.now}
	sound := slices.DeleteFunc(slices.Clone(healed), func(p *corev1.Pod) bool { return seen.hasCrashedUnit(p) || seen.isUpdating(p) })
	hasFailed := stopsLoaded && exceptEvictsFailed.Applies(serving(sound, nil)[groupOf(pod)] == "")
	switch {
	case !verdict.Allowed && loaded[groupOf(pod)] == "":
		sim.violate("eviction refused: %s, but the group of Pod %s does not serve", verdict.Reason, pod.Name)
	case verdict.Allowed && len(after) < min(len(before), minimum) && (verdict.Spends || !hasFailed && !isRemoving(&ms.Status, pod)):
		sim.violate("eviction admitted: Pod %s leaves %d serving groups, fewer than %d", pod.Name, len(after), minimum)
	case verdict.Allowed && stopsLoaded && !hasFailed && len(after) < minimum && !isRemoving(&ms.Status, pod):
		sim.violate("eviction admitted: the group of Pod %s has only just failed a probe, and %d others serve", pod.Name, len(after))
	case verdict.Spends:
		sim.recordEviction(pod)
	}
}

// recordEviction adds a Pod to status.evictions, as the webhook does before it admits an eviction.
func (sim *simulation) recordEviction(pod *corev1.Pod) {
	updateObject(sim, sim.modelServing(), func(ms *workloadv1alpha1.ModelServing) {
		ms.Status.Evictions = append(ms.Status.Evictions, workloadv1alpha1.EvictionStatus{Pod: pod.Name, UID: pod.UID, Time: sim.timestamp()})
	})
}
