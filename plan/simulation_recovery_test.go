package plan_test

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// failures records what has failed in the cluster, so that the checks can tell which recoveries are justified and which
// are required.
type failures struct {
	// units contains the role replicas (as "group/id") that have failed since they were created, and the groups that
	// have failed since they were last complete.
	units map[string]bool
	// recreated contains the role replicas whose Pods were all deleted and created again. The planner may still observe
	// the deletion until a pass sees the new Pods.
	recreated map[string]bool
	// excused is true for the Pods whose deletion does not require a recovery. The simulation has to remember them,
	// because the status drops the removal of a Pod that cannot terminate.
	excused map[types.UID]bool
	// roles contains the roles in which any Pod has failed.
	roles map[string]bool
	// toReplace maps the UID of each Pod that a recovery must delete to the reason why.
	toReplace map[types.UID]string
}

func newFailures() failures {
	return failures{
		units: map[string]bool{}, recreated: map[string]bool{}, excused: map[types.UID]bool{}, roles: map[string]bool{},
		toReplace: map[types.UID]string{},
	}
}

// replicaKeyOf returns the key of a Pod's role replica, in the form "group/id".
func replicaKeyOf(p *corev1.Pod) string {
	return originalLabel(p, names.LabelGroup) + "/" + originalLabel(p, names.LabelRoleID)
}

// recordFailure records a failure of a Pod's role replica and group if isFailure is true. For example, the restart of a
// Pod that was never Ready is not a failure.
func (sim *simulation) recordFailure(pod *corev1.Pod, isFailure bool) {
	if isFailure {
		sim.failures.units[replicaKeyOf(pod)], sim.failures.units[originalLabel(pod, names.LabelGroup)] = true, true
		delete(sim.failures.recreated, replicaKeyOf(pod))
	}
}

// observeFailures records which Pods must be replaced because of the failures that a pass has observed. A failure is a
// Pod that another client deleted or that is in phase Failed. Depending on the recovery policy, the Pod's whole role
// replica or group must be replaced.
func (sim *simulation) observeFailures(p *pass) {
	ms := p.snapshot.ModelServing
	policy := ms.Spec.RecoveryPolicy
	for _, replicas := range sim.byReplica(p.snapshot.Pods) {
		for _, r := range replicas {
			if unit := replicaKeyOf(r.pods[0]); sim.failures.recreated[unit] && sim.hasAllPods(r) {
				delete(sim.failures.units, unit)
				delete(sim.failures.recreated, unit)
			}
		}
	}
	for _, pod := range p.snapshot.Pods {
		// A held rollout can cancel the removal of a Pod that is not terminating yet.
		sim.failures.excused[pod.UID] = isRemoving(&p.observed.Status, pod) || pod.DeletionTimestamp != nil && sim.failures.excused[pod.UID]
	}
	if !semanticallyEqual(p.observed.Status, p.plan.Status) {
		return // The pass has not stored its status yet, and may still fail to record the failures that it has seen.
	}
	if !podreport.LoadQueryTime(p.plan.Status.Conditions).IsZero() {
		return // The pass is waiting for a load query and decides nothing. The pending scale-down may remove the failed replica.
	}
	for _, failed := range p.snapshot.Pods {
		deleted := failed.DeletionTimestamp != nil
		isIntended := isRemoving(&ms.Status, failed) || isRemoving(&p.plan.Status, failed) || deleted && sim.failures.excused[failed.UID]
		if (!deleted && failed.Status.Phase != corev1.PodFailed) || isIntended {
			continue // The Pod has not failed, or Gangway itself is deleting it, or its role replica is no longer wanted.
		}
		if sim.kueue.history.evictedPods[failed.UID] {
			continue // Kueue itself deletes all Pods that the eviction affects.
		}
		if exceptHiddenLoss.Applies(sim.isLossHidden(p, failed)) {
			sim.failures.excused[failed.UID] = true
			continue
		}
		for _, pod := range p.snapshot.Pods {
			sameGroup := originalLabel(pod, names.LabelGroup) == originalLabel(failed, names.LabelGroup)
			switch {
			case pod == failed && !deleted,
				policy == workloadv1alpha1.RecoverServingGroup && sameGroup,
				policy != workloadv1alpha1.RecoverNone && replicaKeyOf(pod) == replicaKeyOf(failed):
				sim.failures.toReplace[pod.UID] = "after the failure of " + failed.Name
			}
		}
	}
}

// isLossHidden reports whether a pass cannot tell who deleted a Pod. Once the Pod is stuck in Terminating, only the
// number of complete replicas reveals the loss, and a replica that was created in the meantime hides it. Gangway then
// replaces only the Pod's role replica.
func (sim *simulation) isLossHidden(p *pass, pod *corev1.Pod) bool {
	if pod.DeletionTimestamp == nil || p.startedAt.Sub(pod.DeletionTimestamp.Time) < stopTime {
		return false
	}
	isEvicted := func(w *kueue.Workload) bool { return w.Name == pod.Labels[kueueGroupLabel] && hasCondition(w, evicted) }
	if slices.ContainsFunc(p.workloads(), isEvicted) {
		return true // The eviction explains the missing replica, and stops the Workload's other Pods anyway.
	}
	role, complete := originalLabel(pod, names.LabelRole), int32(0)
	for _, replicas := range sim.byReplica(p.snapshot.Pods) {
		for _, r := range replicas {
			if r.role == role && sim.hasAllPods(r) {
				complete++
			}
		}
	}
	showsLoss := func(r workloadv1alpha1.RoleStatus) bool { return r.Name == role && r.Replicas > complete }
	return !slices.ContainsFunc(p.snapshot.ModelServing.Status.Roles, showsLoss)
}

// isOverdue reports whether a Pod has been terminating for so long that the planner regards it as stuck.
func (sim *simulation) isOverdue(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp != nil && sim.now.Sub(pod.DeletionTimestamp.Time) >= stopTime
}

// hasAllPods reports whether a role replica's entry Pod and all of its workers exist and are not terminating. They need
// not be Ready.
func (sim *simulation) hasAllPods(r *roleReplicaPods) bool {
	t, ok := sim.template(r.hash)
	role, _ := t.Role(r.role)
	return ok && len(r.pods) > int(role.WorkerReplicas) &&
		!slices.ContainsFunc(r.pods, func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil })
}

// isRemoving reports whether an entry of status.removals covers a Pod.
func isRemoving(status *workloadv1alpha1.ModelServingStatus, pod *corev1.Pod) bool {
	for _, r := range status.Removals {
		if r.Group == originalLabel(pod, names.LabelGroup) && (r.RoleID == "" || r.RoleID == originalLabel(pod, names.LabelRoleID)) &&
			(r.Pod == "" || r.Pod == pod.Name) && !pod.CreationTimestamp.After(r.CreatedUntil.Time) {
			return true
		}
	}
	return false
}

// checkRecoveries checks that a pass recovers only groups and role replicas that have failed.
func (sim *simulation) checkRecoveries(p *pass) {
	sim.checkHangs(p)
	for _, sequence := range p.plan.Sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				pod, ok := a.Object.(*corev1.Pod)
				if ok && a.Verb == action.Delete && a.Reason == "Recovery" && !isRemoving(&p.snapshot.ModelServing.Status, pod) && !sim.isRecoveryJustified(p, pod) {
					sim.violate("Pod %s is deleted for a recovery, but its unit has no failure", pod.Name)
				}
			}
		}
	}
}

func (sim *simulation) isRecoveryJustified(p *pass, pod *corev1.Pod) bool {
	moves := func(r workloadv1alpha1.FailedStartsStatus) bool {
		return r.Group+"/"+r.RoleID == replicaKeyOf(pod) && r.State == workloadv1alpha1.ReasonMoving
	}
	if exceptMove.Applies(slices.ContainsFunc(p.plan.Status.FailedStarts, moves) && p.hasCrashedUnit(pod)) {
		return true
	}
	group, wholeGroup := originalLabel(pod, names.LabelGroup), false
	for _, r := range p.plan.Status.Removals {
		wholeGroup = wholeGroup || (r.Group == group && r.RoleID == "")
	}
	hasFailed := sim.failures.units[replicaKeyOf(pod)] || (wholeGroup && sim.failures.units[group])
	isRecovering := func(r workloadv1alpha1.RecoveryStatus) bool { return r.Group == group && r.ProgressingSince != nil }
	return exceptEscalation.Applies(!hasFailed && wholeGroup && slices.ContainsFunc(p.snapshot.ModelServing.Status.Recoveries, isRecovering)) ||
		exceptLookalike.Applies(!hasFailed && sim.looksLikeFailedReplica(p, pod, wholeGroup)) || hasFailed
}

// looksLikeFailedReplica reports whether the planner could mistake a Pod's role replica for a replica that has failed.
// If wholeGroup is true, it considers every replica in the Pod's group.
func (sim *simulation) looksLikeFailedReplica(p *pass, pod *corev1.Pod, wholeGroup bool) bool {
	// When several replicas of a role lack Pods, the planner cannot know which replica lost a Pod while it was not
	// watching. It must choose a replica that looks as if it had been complete.
	observed := sim.byReplica(p.snapshot.Pods)
	for id, replica := range observed[groupOf(pod)] {
		if !wholeGroup && id != originalLabel(pod, names.LabelRoleID) {
			continue
		}
		for failed := range sim.failures.units {
			failedGroup, failedID, isUnit := strings.Cut(failed, "/")
			g, _ := names.GroupOrdinal(modelServingName, failedGroup)
			if isUnit && names.RoleOf(failedID) == replica.role && sim.readinessRank(replica) >= sim.readinessRank(observed[g][failedID]) {
				return true
			}
		}
	}
	return false
}

// readinessRank ranks how far a role replica has come: 2 if one of its Pods has been Ready, 1 if it merely has Pods,
// and 0 if it has none.
func (sim *simulation) readinessRank(r *roleReplicaPods) int {
	if r == nil {
		return 0
	}
	for _, p := range r.pods {
		if sim.hasBeenReady[p.UID] {
			return 2
		}
	}
	return 1
}
