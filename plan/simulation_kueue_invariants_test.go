package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// kueueHistory holds the history that the invariants for Kueue depend on.
type kueueHistory struct {
	// required has an entry for each Pod that was created in a group without quota or running Pods. The entry is the
	// number of replicas of each role that had to start together with the Pod.
	required map[types.UID]map[string]int
	// founders maps a Workload's UID to the Pods from which Kueue created the Workload.
	founders map[types.UID][]*corev1.Pod
	// latecomers is true for the Pods that were created while a leftover Workload had their Pod group's name (see
	// isLeftover).
	latecomers map[types.UID]bool
	// evictedPods contains the Pods that Kueue deleted in an eviction. unrecorded contains the evicted Pods that the
	// status may still count.
	evictedPods map[types.UID]bool
	unrecorded  []*corev1.Pod
	holds       holdHistory
}

func newKueueHistory() kueueHistory {
	return kueueHistory{
		required: map[types.UID]map[string]int{}, founders: map[types.UID][]*corev1.Pod{},
		latecomers: map[types.UID]bool{}, evictedPods: map[types.UID]bool{}, holds: newHoldHistory(),
	}
}

// workloads returns the Kueue Workloads in the pass's snapshot.
func (p *pass) workloads() (all []*kueue.Workload) {
	for _, o := range p.snapshot.Gangs {
		if w, isWorkload := o.(*kueue.Workload); isWorkload {
			all = append(all, w)
		}
	}
	return all
}

// checkSubmitted checks that a new Pod cannot bypass the model's Kueue queue, and records the role replicas that must
// start together with the Pod.
func (sim *simulation) checkSubmitted(pod *corev1.Pod) {
	p := sim.manager.pass
	queue := p.snapshot.ModelServing.Labels[kueueQueueLabel]
	if !sim.kueue.isEnabled || queue == "" {
		return
	}
	// A role replica stays in its Workload, or outside Kueue, until all of its Pods are replaced.
	joinsOldPod := slices.ContainsFunc(p.snapshot.Pods, func(other *corev1.Pod) bool {
		return replicaKeyOf(other) == replicaKeyOf(pod) && other.Labels[kueueQueueLabel] == pod.Labels[kueueQueueLabel] && !isGated(other)
	})
	isInQueue := pod.Labels[kueueQueueLabel] == queue
	if !exceptOldReplica.Applies(!isInQueue && joinsOldPod) && !isInQueue || pod.Labels[kueueQueueLabel] != "" && !isGated(pod) {
		sim.violate("escapes quota: Pod %s is created in queue %q with the gates %v", pod.Name, pod.Labels[kueueQueueLabel], pod.Spec.SchedulingGates)
	}
	sim.kueue.history.latecomers[pod.UID] = sim.isLeftover(sim.workload(pod.Labels[kueueGroupLabel]))
	group := originalLabel(pod, names.LabelGroup)
	isStarted := func(other *corev1.Pod) bool { return groupOf(other) == groupOf(pod) && !isGated(other) }
	hasQuota := func(w *kueue.Workload) bool { return holdsQuota(w) && strings.HasPrefix(w.Name+".", group+".") }
	if !slices.ContainsFunc(p.snapshot.Pods, isStarted) && !slices.ContainsFunc(p.workloads(), hasQuota) {
		sim.kueue.history.required[pod.UID] = sim.requiredReplicas(p, pod)
	}
}

// recordResubmission lowers the number of replicas that must start together with a Pod when a pass updates the Pod. The Pod
// stays in its Pod group, but the spec may require fewer replicas than when the Pod was created.
func (sim *simulation) recordResubmission(pod *corev1.Pod) {
	if required, wasEmpty := sim.kueue.history.required[pod.UID]; wasEmpty {
		now := sim.requiredReplicas(sim.manager.pass, pod)
		for role, n := range required {
			required[role] = min(n, now[role])
		}
	}
}

// requiredReplicas returns how many replicas of each role must start together with a Pod.
func (sim *simulation) requiredReplicas(p *pass, pod *corev1.Pod) map[string]int {
	ms, required := p.snapshot.ModelServing, map[string]int{}
	t, _ := sim.template(originalLabel(pod, names.LabelRevision))
	for _, role := range t.Roles {
		isInSpec := slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == role.Name })
		if byRole(&ms.Spec) && !isInSpec {
			continue
		}
		n := revision.RoleReplicas(ms, t.Template, role.Name)
		if originalLabel(pod, names.LabelRevision) != hashOf(p.plan.Status.UpdateRevision) {
			n = min(n, int(*role.Replicas)) // A group that is waiting for the rollout is not scaled up.
		}
		if policy := ms.Spec.Template.GangPolicy; policy != nil {
			n = min(n, int(policy.MinRoleReplicas[role.Name]))
		}
		// A group that has never had all of its replicas comes back with as many replicas as it had.
		for _, g := range p.plan.Status.Groups {
			if had, isLimited := g.MinRoleReplicas[role.Name]; isLimited && g.Name == originalLabel(pod, names.LabelGroup) {
				n = min(n, int(had))
			}
		}
		required[role.Name] = n
	}
	return required
}

// checkQueuedTogether checks that a new Workload contains all required role replicas if its group had neither quota nor
// running Pods. The spec can change while the Pods are being created, so it is enough to satisfy the spec for which any
// one of the Pods was created.
func (sim *simulation) checkQueuedTogether(members []*corev1.Pod) {
	has := map[string]int{}
	for _, p := range members {
		if isEntry(p) {
			has[originalLabel(p, names.LabelRole)]++
		}
	}
	lacking := ""
	for _, p := range members {
		required, wasEmpty := sim.kueue.history.required[p.UID]
		if !wasEmpty || !slices.ContainsFunc(slices.Collect(maps.Keys(required)), func(role string) bool { return has[role] < required[role] }) {
			return
		}
		lacking = fmt.Sprint(required)
	}
	sim.violate("queued apart: Workload %s has the replicas %v, but its group requires %s", members[0].Labels[kueueGroupLabel], has, lacking)
}

// checkPodSetSizes checks that the manager does not shrink a Workload's PodSets below the number of its admitted Pods.
// podSetCounts contains the new size of each PodSet, and is nil if the Workload is deleted.
func (sim *simulation) checkPodSetSizes(w *kueue.Workload, podSetCounts map[string]int) {
	started := slices.DeleteFunc(sim.membersOf(w.Name), isGated)
	for set, n := range podSetsOf(started) {
		if n > podSetCounts[set] && podSetSizes(w)[set] > podSetCounts[set] {
			sim.violate("releases quota: Workload %s keeps %d places in PodSet %s for %d Pods", w.Name, podSetCounts[set], set, n)
		}
	}
}

// isAdopted reports whether the manager has ever written to a Workload, which then has the ModelServing's label.
func isAdopted(w *kueue.Workload) bool { return w != nil && w.Labels[names.LabelModelServing] != "" }

// isLeftover reports whether a Workload was created for earlier Pods, at least one of which was gone before the manager
// could adopt the Workload.
func (sim *simulation) isLeftover(w *kueue.Workload) bool {
	return w != nil && !isAdopted(w) && slices.ContainsFunc(sim.kueue.history.founders[w.UID], func(p *corev1.Pod) bool {
		return sim.pod(p.Name) == nil || sim.pod(p.Name).UID != p.UID
	})
}

func (sim *simulation) checkMismatch(w *kueue.Workload, members []*corev1.Pod) {
	isLatecomer := func(p *corev1.Pod) bool { return sim.kueue.history.latecomers[p.UID] }
	if !exceptLeftoverWorkload.Applies(slices.ContainsFunc(members, isLatecomer)) {
		sim.violate("Workload mismatch: no Pod of group %s fits into the PodSets %v", w.Name, w.Spec.PodSets)
	}
}

// recordDeletionByKueue records that Kueue deletes a Pod. mistake is empty for an eviction, which is not recorded as a
// failure, so that checkRecoveries and checkStatus reject a recovery from it. Any other deletion is a violation, unless
// a leftover Workload caused it.
func (sim *simulation) recordDeletionByKueue(pod *corev1.Pod, mistake string) {
	h := &sim.kueue.history
	switch {
	case mistake == "":
		h.evictedPods[pod.UID], h.unrecorded = true, append(h.unrecorded, pod)
		sim.markUnavailable(pod)
	case exceptLeftoverWorkload.Applies(h.latecomers[pod.UID]):
		sim.markFailed(pod)
		sim.recordFailure(pod, true)
	default:
		sim.violate("Kueue deletes Pod %s, because %s", pod.Name, mistake)
	}
}

// observeEvictions records an evicted Pod as a failure if the pass can see only that the Pod is gone, and not that
// Kueue evicted it. A stuck Pod counts as gone, because the planner ignores it.
func (sim *simulation) observeEvictions(p *pass) {
	for _, pod := range sim.kueue.history.unrecorded {
		isGone := !slices.ContainsFunc(p.snapshot.Pods, func(other *corev1.Pod) bool { return other.UID == pod.UID && !sim.isOverdue(other) })
		showsEviction := slices.ContainsFunc(p.workloads(), func(w *kueue.Workload) bool {
			return w.Name == pod.Labels[kueueGroupLabel] && hasCondition(w, evicted)
		})
		if isGone && exceptUnseenEviction.Applies(!showsEviction) {
			sim.markFailed(pod)
			sim.recordFailure(pod, true)
		}
	}
}

// acknowledgeEvictions runs at the end of a pass, and removes the evicted Pods that the status no longer counts from
// kueueHistory.unrecorded.
func (sim *simulation) acknowledgeEvictions(p *pass) {
	h := &sim.kueue.history
	h.unrecorded = slices.DeleteFunc(h.unrecorded, func(pod *corev1.Pod) bool {
		isActive := func(seen *corev1.Pod) bool { return seen.UID == pod.UID && seen.DeletionTimestamp == nil }
		return number(pod.ResourceVersion) <= p.version && !slices.ContainsFunc(p.snapshot.Pods, isActive)
	})
}

// runUnderKueue runs the cluster under its current Kueue quota, checks the result, and then raises the quota so that
// all Pods fit. It does nothing if Kueue is not enabled.
func (sim *simulation) runUnderKueue() {
	if !sim.kueue.isEnabled {
		return
	}
	sim.kueue.isDown = false
	if sim.quota > 0 {
		sim.checkEvictionsFinish()
	}
	sim.quota = 0
	sim.manager.trigger()
	if slices.ContainsFunc(sim.workloads(), isHeldBack) {
		sim.clockStopped = true
		sim.run(sim.repairFaults, sim.checkNoInheritedBackoff)
		sim.clockStopped = false
	}
	sim.run(sim.repair, sim.checkKueueAtRest)
	sim.kueue.quota, sim.kueue.jobs = ampleQuota, kueueJobs{}
}

// checkEvictionsFinish checks that an evicted Workload releases its quota even while a ResourceQuota rejects its new Pods.
func (sim *simulation) checkEvictionsFinish() {
	isUnfinished := func(w *kueue.Workload) bool {
		group, _, _ := strings.Cut(w.Name, ".")
		goesWithGroup := func(p *corev1.Pod) bool {
			return originalLabel(p, names.LabelGroup) == group && sim.isGroupRemoved(group, p)
		}
		return hasCondition(w, evicted) && holdsQuota(w) && isActive(w) && len(sim.membersOf(w.Name)) == 0 &&
			!exceptGroupTerminates.Applies(slices.ContainsFunc(sim.ownedPods(), goesWithGroup))
	}
	for round := 0; slices.ContainsFunc(sim.workloads(), isUnfinished) && sim.violation == nil; round++ {
		if round == maxRounds {
			sim.violate("blocks a preemption: an evicted Workload without Pods keeps its quota")
			return
		}
		sim.syncCaches()
		sim.manager.trigger() // The real manager retries with a backoff.
		sim.finishPass()
		sim.runKueue()
	}
}

// checkKueueAtRest checks, once nothing changes any more, that the model reserves exactly the quota that it uses, and
// that its remaining Pods are waiting for quota.
func (sim *simulation) checkKueueAtRest() {
	ms := sim.modelServing()
	if p := plan.Compute(sim.manager.snapshot(ms), sim.now); len(p.Before)+len(p.Sequences)+len(p.After) > 0 {
		sim.violate("at rest, the plan is not empty:\n%s", render(p))
	}
	var queues []string
	for _, name := range sim.podGroupNames() {
		w, members := sim.workload(name), sim.membersOf(name)
		if w == nil {
			sim.violate("never queued: Kueue creates no Workload for Pod %s", members[0].Name)
			return
		}
		podSetCounts := podSetSizes(w)
		maps.DeleteFunc(podSetCounts, func(_ string, n int) bool { return n == 0 })
		switch {
		case len(members) == 0 || !maps.Equal(podSetCounts, podSetsOf(members)) && !exceptReservedNodes.Applies(sim.kueue.config.hasTopology && holdsQuota(w)):
			sim.violate("unused places: Workload %s has the PodSets %v for the Pods %v", name, podSetCounts, podSetsOf(members))
		case slices.ContainsFunc(members, func(p *corev1.Pod) bool { return isGated(p) == holdsQuota(w) }):
			sim.violate("wrong gates: Workload %s has the conditions %v", name, w.Status.Conditions)
		case !holdsQuota(w):
			queues = append(queues, w.Spec.QueueName)
		case !hasCondition(w, podsReady) && !exceptAwaitsProof.Applies(ms.Status.FallbackRevision != "" && slices.ContainsFunc(members, hasBrokenImage)):
			sim.violate("never Ready: waitForPodsReady will evict Workload %s", name)
		}
	}
	namesQueue := func(c metav1.Condition) bool {
		return c.Reason == workloadv1alpha1.ReasonWaitingForQuota && strings.Contains(c.Message, fmt.Sprintf("queue %q", ms.Labels[kueueQueueLabel]))
	}
	if slices.ContainsFunc(queues, func(queue string) bool { return queue != ms.Labels[kueueQueueLabel] }) {
		sim.violate("wrong queue: Workloads wait in %v, but the model's queue is %q", queues, ms.Labels[kueueQueueLabel])
	}
	if slices.ContainsFunc(ms.Status.Conditions, namesQueue) != (len(queues) > 0) {
		sim.violate("wrong status: %d Workloads wait, and the condition is %+v", len(queues), meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady))
	}
	if wantsPods := *ms.Spec.Replicas > 0 && roleReplicasPerGroup(&ms.Spec) > 0; wantsPods && len(sim.ownedPods()) == 0 && !isPaused(&ms.Spec) && !hasPartition(&ms.Spec) {
		sim.violate("never queued: the model has no Pods")
	}
}
