package plan_test

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// unblocksRollout reports whether a pass may stop a Pod regardless of maxUnavailable in order to unblock a stalled
// rollout. The Pod's group or role replica must fail requests, the rollout must not be held, and no other capacity may
// be on its way.
func (sim *simulation) unblocksRollout(p *pass, pod *corev1.Pod) bool {
	ms, planned := p.snapshot.ModelServing, &p.plan.Status
	inUnit := func(other *corev1.Pod) bool {
		return groupOf(other) == groupOf(pod) && (!byRole(&ms.Spec) || replicaKeyOf(other) == replicaKeyOf(pod))
	}
	failsRequests := slices.ContainsFunc(p.snapshot.Pods, func(other *corev1.Pod) bool { return inUnit(other) && p.failsRequests(other) })
	if !failsRequests || meta.IsStatusConditionTrue(planned.Conditions, workloadv1alpha1.ConditionRolloutStalled) {
		return false
	}
	freesCapacity := func(other *corev1.Pod) bool {
		return other.Spec.NodeName != "" && (other.DeletionTimestamp != nil || !inUnit(other) && isStopping(planned, other))
	}
	return !slices.ContainsFunc(p.snapshot.Pods, freesCapacity) && !sim.expectsCapacity(p)
}

// expectsCapacity reports whether a role replica is being created, starting, or waiting out minReadySeconds, and so
// only needs time to count as available.
func (sim *simulation) expectsCapacity(p *pass) bool {
	if len(p.plannedPods()) > 0 && !isOverQuota(&p.snapshot.ModelServing.Status) {
		return true
	}
	isStuck := func(pod *corev1.Pod) bool { return !isReady(pod) && !sim.isStarting(p, pod) }
	isPending := func(pod *corev1.Pod) bool { return !isReady(pod) || p.isFresh(pod) }
	for _, replicas := range sim.byReplica(p.snapshot.Pods) {
		for _, r := range replicas {
			if sim.hasAllPods(r) && slices.ContainsFunc(r.pods, isPending) && !slices.ContainsFunc(r.pods, isStuck) {
				return true
			}
		}
	}
	return false
}

// isStarting reports whether a Pod has not been Ready yet, and nothing suggests that it never will be.
func (sim *simulation) isStarting(p *pass, pod *corev1.Pod) bool {
	hasRun := sim.hasBeenReady[pod.UID] || slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 })
	spec := &p.snapshot.ModelServing.Spec
	deadline := min(progressDeadline(spec), time.Duration(ptr.Deref(spec.Template.ProgressDeadlineSeconds, 1800))*time.Second)
	isLate := p.startedAt.Sub(pod.CreationTimestamp.Time) >= deadline
	return !isUnschedulable(pod) && !hasRun && !isLate && !hasBrokenImage(pod) && pod.Status.Phase != corev1.PodFailed
}

// isFresh reports whether a Pod has been Ready for less than minReadySeconds.
func (p *pass) isFresh(pod *corev1.Pod) bool {
	minReady := time.Duration(p.snapshot.ModelServing.Spec.MinReadySeconds) * time.Second
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue && p.startedAt.Sub(c.LastTransitionTime.Time) < minReady
	})
}

// plannedPods returns the Pods that a pass is going to create.
func (p *pass) plannedPods() (all []*corev1.Pod) {
	for _, s := range p.plan.Sequences {
		for _, a := range slices.Concat(s.Stages...) {
			if pod, ok := a.Object.(*corev1.Pod); ok && a.Verb == action.Create {
				all = append(all, pod)
			}
		}
	}
	return all
}

func progressDeadline(spec *workloadv1alpha1.ModelServingSpec) time.Duration {
	strategy := ptr.Deref(spec.RolloutStrategy, workloadv1alpha1.RolloutStrategy{})
	return time.Duration(ptr.Deref(strategy.ProgressDeadlineSeconds, 1800)) * time.Second
}
