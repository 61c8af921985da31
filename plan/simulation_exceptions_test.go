package plan_test

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file lists the exceptions to the invariants. TestSoak prints how often each exception applies. An exception
// covers only the Pod, unit or role that its reason describes. A unit is a ServingGroup or a role replica.

// These are the exceptions to the rule that Gangway stays within maxUnavailable (the budget).
var (
	// After an edit or a rollback, a rollout stays within maxUnavailable when it replaces Pods that fail requests,
	// because they may still serve most requests. Gangway ignores the budget only if the rollout stalls, and then for
	// one group or role replica at a time (docs/held-rollouts.md).
	exceptUnblocking     = invariantexceptions.New("budget: the unit fails requests, and the rollout that replaces it has stalled")
	exceptCrashed        = invariantexceptions.New("budget: the unit has crashed, so the rollout takes the place of its recovery")
	exceptDoomedSurplus  = invariantexceptions.New("budget: a group or its replacement has lost a Pod, so ServingGroupRecreate would delete it anyway")
	exceptHung           = invariantexceptions.New("budget: the unit's engine hangs")
	exceptStranded       = invariantexceptions.New("budget: the prefill or decode replica has no partner with its weights")
	exceptStrandedLater  = invariantexceptions.New("budget: a later step took the partner of another replica, which still counts")
	exceptUpdating       = invariantexceptions.New("budget: the unit has not been Ready since its in-place update began")
	exceptScaledToZero   = invariantexceptions.New("budget: the user has scaled all of the group's roles to zero")
	exceptRepair         = invariantexceptions.New("budget: the model was down when the rollout chose the unit")
	exceptWasUnavailable = invariantexceptions.New("budget: the unit was unavailable when an earlier pass chose it")
	exceptLimitsChanged  = invariantexceptions.New("budget: the size or limits of the unit's pool changed while the unit drained")
	exceptUnseenFault    = invariantexceptions.New("budget: another unit failed too late for the deciding pass to see it, and still counts")
	exceptNoCapacity     = invariantexceptions.New("budget: replicas of the role have no node or quota, and lower its minimum")
	exceptFreshPair      = invariantexceptions.New("budget: the group keeps only a pair that is too new or being evicted, so the budget for groups applies")
	exceptOnlyPartner    = invariantexceptions.New("budget: the role loses its only partner with the new weights, which is outdated too")
	exceptOptionalRole   = invariantexceptions.New("budget: minRoleReplicas is 0 for the role, so Gangway keeps no partners for it")
	exceptDependency     = invariantexceptions.New("budget: the role waits for an updated replica of its partners, so the budget for groups applies")
	exceptThreeWeights   = invariantexceptions.New("budget: the group has three sets of weights, so the budget for groups applies")
)

// These are the exceptions to the rule that deleting or updating a Pod must not interrupt a request.
var (
	exceptBrokenReplica = invariantexceptions.New("drain: the role replica has failed, so its requests may be lost anyway")
	exceptRecovery      = invariantexceptions.New("drain: a recovery does not wait for the Gateway's open requests")
	exceptSilentGateway = invariantexceptions.New("drain: the control plane has been silent for more than 40 seconds")
	exceptDrainLimit    = invariantexceptions.New("drain: the Pod has reached maxDrainSeconds")
	exceptUpdateTimeout = invariantexceptions.New("drain: the in-place update has missed its deadline")
)

// These are the exceptions to the order in which a scale-down removes groups and role replicas.
var (
	exceptUnresponsive = invariantexceptions.New("scale-down: the unit hangs, fails requests or does not respond to the Gateway")
	exceptDegraded     = invariantexceptions.New("scale-down: the updated group has an unresponsive replica, and the outdated group is healthier")
	exceptUnhealthy    = invariantexceptions.New("scale-down: the unit has crashed, or is being updated in place")
	exceptDoomed       = invariantexceptions.New("scale-down: the group has lost a Pod, so ServingGroupRecreate would delete it anyway")
	exceptUnpaired     = invariantexceptions.New("scale-down: the prefill or decode replica has no working partner with its weights")
	exceptKeptName     = invariantexceptions.New("scale-down: a unit that has just become Ready stays, because no stable unit serves its name")
	exceptDeletionCost = invariantexceptions.New("scale-down: a deletion cost ranks the outdated unit above the updated one")
	exceptRoleAtZero   = invariantexceptions.New("scale-down: a role is at zero, so the updated unit does not prove the revision")
	exceptKeptPartner  = invariantexceptions.New("scale-down: the group has two sets of weights, and keeps old replicas as partners")
)

// These are the exceptions to the limits on how many groups or role replicas may get a new version.
var (
	exceptNoAlternative     = invariantexceptions.New("spread: no other revision exists and has its weights")
	exceptEmptyVersion      = invariantexceptions.New("spread: the group would have no Pods on an earlier revision")
	exceptHeldPair          = invariantexceptions.New("spread: the rollout is held, but all of the replica's partners already have the new weights")
	exceptComesBack         = invariantexceptions.New("spread: the unit already had the version")
	exceptReplacement       = invariantexceptions.New("spread: the unit is a replacement replica, and has the version of its original")
	exceptRoleHasNoNodes    = invariantexceptions.New("spread: no replica of the role has a node")
	exceptPendingInDownRole = invariantexceptions.New("spread: the role is down, and only replicas that cannot be scheduled exceed the limit")
	exceptFallbackLost      = invariantexceptions.New("spread: another client has deleted the revisions that serve")
	exceptRevisionUnknown   = invariantexceptions.New("spread: no object shows the revision of the group below the partition")
	exceptRepairedGroup     = invariantexceptions.New("spread: no group with another version works, and the rollout replaces this group to repair it")
	exceptAbandonedUpdate   = invariantexceptions.New("spread: the group is replaced because its in-place update has another revision")
)

// These are the exceptions to the rules for evictions and recoveries.
var (
	exceptEvictsFailed = invariantexceptions.New("eviction: the group serves only with replicas that have crashed or are being updated")
	exceptLookalike    = invariantexceptions.New("recovery: another replica of the role lost a Pod unobserved, and the two look alike")
	exceptHiddenLoss   = invariantexceptions.New("recovery: the deleted Pod is already stuck, and a new replica or an eviction hides the loss")
	exceptMove         = invariantexceptions.New("recovery: the replica keeps failing to start, and moves to another node")
	exceptEscalation   = invariantexceptions.New("recovery: the group has missed the deadline of an earlier recovery")
)

// These are the exceptions to the rules for creating Pods and PodGroups.
var (
	exceptPodGroupLost  = invariantexceptions.New("create: another client deleted the PodGroup after the pass saw it")
	exceptStaleGroup    = invariantexceptions.New("create: the pass had not yet seen that the group's last Pods are terminating")
	exceptStuckRevision = invariantexceptions.New("create: the group's Pod with another revision is stuck in Terminating, and belongs to another replica")
	exceptOnlyEvidence  = invariantexceptions.New("create: only one Pod's label shows the revision of an incomplete group, so no client changes it")
	exceptStuckPod      = invariantexceptions.New("create: a replica that cannot terminate does not count toward maxSurge")
)

// These are the exceptions to the checks that run when the cluster is at rest (nothing changes any more).
var (
	exceptLoadQueryPending  = invariantexceptions.New("at rest: the status counts wait for a scale-down to choose its units")
	exceptColdStart         = invariantexceptions.New("at rest: no group serves, and the Gateway buffers requests instead of sending them to a new Pod")
	exceptRoleSurge         = invariantexceptions.New("at rest: an autoscaler misses a group whose first role has a surge")
	exceptOldRoleCount      = invariantexceptions.New("at rest: an autoscaler misses an outdated group that lacks a replica of its old count")
	exceptNameNeverRouted   = invariantexceptions.New("at rest: the HTTPRoute has never had the Pod's name")
	exceptOldNameAtZero     = invariantexceptions.New("at rest: a model without Pods keeps its old name for a hold, a pause or a partition")
	exceptNameAwaitsWeights = invariantexceptions.New("at rest: an old name stays while the new weights download")
	exceptHangUnreported    = invariantexceptions.New("at rest: the engine hangs, but the control plane is silent")
	exceptUnlabeledRevision = invariantexceptions.New("at rest: an unused revision that lost its label is not deleted")
	exceptProtectedGroup    = invariantexceptions.New("progress: a pause or a partition keeps the group outdated")
	exceptRoleRollout       = invariantexceptions.New("progress: the rollout of the group's roles waits for a replica that has no node")
	exceptQuotaAndGPUs      = invariantexceptions.New("quota: GPUs are scarce too, so the quota alone does not decide what fits")
	exceptQuotaInRollout    = invariantexceptions.New("quota: groups of several revisions share it, and may differ in size")
	exceptQuotaInPartition  = invariantexceptions.New("quota: a group could come back with another revision, so it keeps its quota")
	exceptQuotaKept         = invariantexceptions.New("quota: the incomplete group has been Ready, so it keeps its quota")
)

// These are the exceptions to the rules for models that Kueue manages.
var (
	exceptOldReplica = invariantexceptions.New("Kueue: the Pod completes a running replica that was created before the queue label changed")
	// The manager finds a new Workload only through its Pods. The garbage collector deletes the Workload soon after
	// those Pods are gone.
	exceptLeftoverWorkload = invariantexceptions.New("Kueue: new Pods meet a Workload whose own Pods were deleted before the manager could adopt it")
	exceptGroupTerminates  = invariantexceptions.New("Kueue: the evicted Workload keeps its quota until the last Pod of its deleted group has stopped")
	exceptAwaitsProof      = invariantexceptions.New("Kueue: the Pods have a broken image, and are not replaced before the new revision has served")
	exceptReservedNodes    = invariantexceptions.New("Kueue: the Workload keeps the places of removed replicas, because their nodes stay reserved")
	// Kueue finishes an eviction only when it sees a Pod of the Workload, and a group that has precedence may need the
	// quota.
	exceptUnfinishedEviction = invariantexceptions.New("Kueue: the backoff ends with a Workload that still has its quota but gets no Pods")
	exceptUnseenEviction     = invariantexceptions.New("Kueue: the evicted Pod is gone or stuck, and the cached Workload does not show the eviction")
)

// These are the exceptions to the checks that belong to a single generator.
var (
	exceptBrokenImage     = invariantexceptions.New("forecast: it cannot know that an image is broken")
	exceptAddedGroups     = invariantexceptions.New("forecast: groups that are added during a rollout of roles serve before they are available")
	exceptUnscheduledPods = invariantexceptions.New("forecast: a surge group serves while its other Pods wait for nodes, which the forecast does not expect")
	exceptGrowingGroups   = invariantexceptions.New("forecast: the order of a rollout of roles depends on which group's added replicas start first")
	exceptEmptyGroups     = invariantexceptions.New("forecast: the change scales all running roles to zero, so no budget limits the rollout")
	exceptRetainedReplica = invariantexceptions.New("coordination: the other role keeps its last old replica for its callers")
	exceptDrainInRollout  = invariantexceptions.New("node drain: a rollout of groups may leave fewer complete groups")
)

// podException pairs an exception with a predicate for the Pods that it covers in one check.
type podException struct {
	*invariantexceptions.Exception
	covers func(*corev1.Pod) bool
}

// isExempt reports whether a group or role replica works only because of Pods that the exceptions cover. worksWithout
// reports whether it still works without the Pods for which gone is true. The exceptions are tried cumulatively, and
// the first exception that makes worksWithout false is counted as applied.
func isExempt(worksWithout func(gone func(*corev1.Pod) bool) bool, all ...podException) bool {
	for i, e := range all {
		gone := func(pod *corev1.Pod) bool {
			return slices.ContainsFunc(all[:i+1], func(e podException) bool { return e.covers(pod) })
		}
		if e.Applies(!worksWithout(gone)) {
			return true
		}
	}
	return false
}

// budgetExceptions returns the exceptions for Pods that a pass may stop regardless of maxUnavailable.
func (sim *simulation) budgetExceptions(p *pass) []podException {
	return []podException{
		{exceptCrashed, p.hasCrashedUnit},
		{exceptHung, func(pod *corev1.Pod) bool { return p.recoversWith(pod, sim.isFrozen) }},
		{exceptUnblocking, func(pod *corev1.Pod) bool { return isStopping(&p.plan.Status, pod) && sim.unblocksRollout(p, pod) }},
	}
}

// isOutsideBudget reports whether one of the budgetExceptions lets a pass stop a Pod's role replica regardless of
// maxUnavailable.
func (sim *simulation) isOutsideBudget(p *pass, pod *corev1.Pod) bool {
	return slices.ContainsFunc(sim.budgetExceptions(p), func(e podException) bool { return e.Applies(e.covers(pod)) })
}

// recoversWith reports whether recovering from a failed Pod would also recreate pod. That is the case if hasFailed is
// true for a Pod in the same role replica or, with ServingGroupRecreate, in the same group.
func (p *pass) recoversWith(pod *corev1.Pod, hasFailed func(*corev1.Pod) bool) bool {
	recreatesGroups := p.snapshot.ModelServing.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
	return slices.ContainsFunc(p.snapshot.Pods, func(other *corev1.Pod) bool {
		return hasFailed(other) && (replicaKeyOf(other) == replicaKeyOf(pod) || recreatesGroups && groupOf(other) == groupOf(pod))
	})
}

// isDoomed reports whether ServingGroupRecreate is going to recreate a Pod's group anyway, because the group has lost a
// Pod that Gangway did not remove.
func (sim *simulation) isDoomed(p *pass, pod *corev1.Pod) bool {
	ms := p.snapshot.ModelServing
	isDeleted := func(other *corev1.Pod) bool { return other.DeletionTimestamp != nil && !isRemoving(&ms.Status, other) }
	return ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup && (p.recoversWith(pod, isDeleted) || sim.hasVanishedPod(p, groupOf(pod)))
}

// hasVanishedPod reports whether a group has lost a Pod to a failure, and the Pod was already gone when the pass began.
func (sim *simulation) hasVanishedPod(p *pass, group int) bool {
	record, seen := sim.groups[group], sim.byReplica(p.snapshot.Pods)[group]
	if record == nil || !record.failed {
		return false
	}
	for id, r := range record.replicas {
		if r.failed && (seen[id] == nil || !sim.hasAllPods(seen[id])) {
			return true
		}
	}
	return false
}

// crashMemory is how long after a crash the planner may still treat it as a failure, even if the Pod has become Ready
// again.
const crashMemory = 10 * time.Minute

// hasCrashedUnit reports whether a recent crash may make the recovery policy recreate a Pod.
func (p *pass) hasCrashedUnit(pod *corev1.Pod) bool {
	return p.recoversWith(pod, func(other *corev1.Pod) bool {
		return slices.ContainsFunc(other.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
			return hasCrashed(c) && (!isReady(other) || p.startedAt.Sub(c.LastTerminationState.Terminated.FinishedAt.Time) < crashMemory)
		})
	})
}

// isUpdating reports whether a Pod has an in-place update that began before this pass.
func (p *pass) isUpdating(pod *corev1.Pod) bool {
	return updateOf(&p.snapshot.ModelServing.Status, pod) != nil
}

// replicasThatFit returns how many of a role's wanted replicas count toward its rollout budget. It leaves out replicas
// that lack a node or quota, which would otherwise use up maxUnavailable forever.
func (sim *simulation) replicasThatFit(p *pass, group int, role string, wanted int) int {
	fit := wanted
	for _, r := range sim.byReplica(p.snapshot.Pods)[group] {
		if r.role == role && slices.ContainsFunc(r.pods, isUnschedulable) {
			fit--
		}
	}
	if isOverQuota(&p.snapshot.ModelServing.Status) {
		fit = min(fit, sim.scheduledReplicas(p.snapshot.Pods, group)[role])
	}
	exceptNoCapacity.Applies(fit < wanted)
	return fit
}

func isUnschedulable(pod *corev1.Pod) bool {
	return pod.Spec.NodeName == "" && len(pod.Status.Conditions) > 0
}

// recordLimitChanges records the roles whose size or rollout limits an edit changes, and whether the edit changes them
// for the groups. A change to a role also counts for the groups, because a role's size decides which groups serve.
func (sim *simulation) recordLimitChanges(old, updated *workloadv1alpha1.ModelServing) {
	limits := func(spec *workloadv1alpha1.ModelServingSpec, role string) (all []any) {
		if role == "" {
			replicas, partition, unavailable := budget(spec)
			all = append(all, replicas, partition, unavailable, maxSurge(spec, replicas))
		}
		for _, r := range spec.Template.Roles {
			if role == "" || r.Name == role {
				all = append(all, r.Name, r.Replicas, r.MaxUnavailable, r.MaxSurge, r.Partition)
			}
		}
		return all
	}
	for _, role := range append([]workloadv1alpha1.Role{{}}, old.Spec.Template.Roles...) {
		if !semanticallyEqual(limits(&old.Spec, role.Name), limits(&updated.Spec, role.Name)) {
			sim.limitsChangedIn[role.Name] = updated.Generation
		}
	}
}

// hasOtherLimits reports whether the size or the rollout limits that apply to a Pod have changed since the decision d.
func (sim *simulation) hasOtherLimits(d decision, pod *corev1.Pod) bool {
	pool := ""
	if byRole(d.spec) {
		pool = originalLabel(pod, names.LabelRole)
	}
	return sim.limitsChangedIn[pool] > d.snapshot.ModelServing.Generation
}
