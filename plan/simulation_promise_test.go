package plan_test

import (
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/loadquery"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks the planner's main invariant: Gangway never takes away more serving capacity than the user allowed,
// and never ends a request that could have finished. A decision is checked against the Pods that its pass could see,
// and a write is checked against the actual state of the cluster.

// checkDisruptions checks that the removals that a pass is about to record in the status leave enough serving capacity.
func (sim *simulation) checkDisruptions(p *pass) {
	ms := p.withoutCanceledSteps()
	reasonFor := func(pod *corev1.Pod) string {
		if !isRemoving(&p.plan.Status, pod) {
			return ""
		}
		d, ok := sim.decisions[originalLabel(pod, names.LabelGroup)+"/"]
		switch {
		case !ok:
			return sim.decisions[replicaKeyOf(pod)].reason
		case d.reason == "Recovery" && ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverRole:
			return "Escalation"
		}
		return d.reason
	}
	without := func(gone func(*corev1.Pod) bool, reasons ...string) capacity {
		return sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool {
			return isRemoving(&ms.Status, pod) || slices.Contains(reasons, reasonFor(pod)) || gone(pod)
		})
	}
	isUseless := func(pod *corev1.Pod) bool {
		return isRemoving(&ms.Status, pod) || p.reportedState(pod).Unresponsive || p.failsRequests(pod) || p.report.IsHung(pod) && reasonFor(pod) == "ScaleDown"
	}
	isUselessOrScaledDown := func(pod *corev1.Pod) bool { return isUseless(pod) || reasonFor(pod) == "ScaleDown" }
	sim.checkScaleDown(p, sim.capacityOf(ms, p.snapshot.Pods, isUseless), sim.capacityOf(ms, p.snapshot.Pods, isUselessOrScaledDown))

	sim.checkStandbyReleases(p, func(pod *corev1.Pod) bool { return reasonFor(pod) == "StandIn" && !isRemoving(&ms.Status, pod) })

	removed := func(pod *corev1.Pod) bool { return isStopping(&p.plan.Status, pod) }
	// Failed Pods are deleted regardless of the budget, and a rollout can take the place of that recovery.
	forced := []string{"ScaleDown", "Recovery", "ReplacePod"}
	before, after := without(noPod, forced...), sim.capacityOf(ms, p.snapshot.Pods, removed)
	left := sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool { return removed(pod) || sim.isEvicted(ms, pod) })
	replicas, _, maxUnavailable := budget(&ms.Spec)
	for g := range before.serving {
		servesWithout := func(gone func(*corev1.Pod) bool) bool { return without(gone, forced...).serving[g] != "" }
		// Prefill replicas alone cannot serve requests, even if their revision has recorded zero decode replicas.
		isDecode := func(pod *corev1.Pod) bool { return groupOf(pod) == g && isFront(ms, pod) }
		lacksDecode := prefilldecode.Of(ms).Protocol != "" && !slices.ContainsFunc(before.entries, isDecode)
		if sim.isPositionServed(g, after) || lacksDecode || exceptScaledToZero.Applies(!hasWantedRole(&ms.Spec, p.snapshot.Pods, g)) {
			continue
		}
		isDoomedSurplus := func(pod *corev1.Pod) bool { return reasonFor(pod) == "StandIn" && sim.isDoomed(p, pod) }
		exempt := append(sim.budgetExceptions(p), podException{exceptDoomedSurplus, isDoomedSurplus})
		if !isExempt(servesWithout, exempt...) && len(left.serving) < replicas-maxUnavailable {
			sim.violate("budget exceeded: group %d stops serving, which leaves %d of %d with maxUnavailable %d", g, len(left.serving), replicas, maxUnavailable)
		}
	}
}

// hasWantedRole reports whether a group has a non-terminating Pod whose role the user has not scaled to zero. A group
// without such a Pod stops regardless of the rollout budget.
func hasWantedRole(spec *workloadv1alpha1.ModelServingSpec, pods []*corev1.Pod, group int) bool {
	return roleReplicasPerGroup(spec) > 0 && slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		isAtZero := func(role workloadv1alpha1.Role) bool {
			return role.Name == originalLabel(pod, names.LabelRole) && role.Replicas != nil && *role.Replicas == 0
		}
		return groupOf(pod) == group && pod.DeletionTimestamp == nil && !slices.ContainsFunc(spec.Template.Roles, isAtZero)
	})
}

// isPositionServed reports whether a group, its replacement, or the group that it replaces is serving. An original and
// its replacement share a position and count as one group.
func (sim *simulation) isPositionServed(group int, c capacity) bool {
	for other := range c.serving {
		if sim.positionOf(other, "", other) == sim.positionOf(group, "", group) {
			return true
		}
	}
	return false
}

// checkScaleDown checks that a scale-down keeps the working groups and role replicas, up to the wanted number. An
// unresponsive server is Ready, but does not count as working.
func (sim *simulation) checkScaleDown(p *pass, before, after capacity) {
	ms := p.snapshot.ModelServing
	replicas, _, _ := budget(&ms.Spec)
	lost := 0
	for g, roles := range before.complete {
		if _, removed := sim.decisions[names.Group(modelServingName, g)+"/"]; removed {
			isDoomed := func(pod *corev1.Pod) bool { return groupOf(pod) == g && sim.isDoomed(p, pod) }
			if before.serving[g] != after.serving[g] && !exceptDoomed.Applies(slices.ContainsFunc(before.entries, isDoomed)) {
				lost++
			}
			continue
		}
		if before.serving[g] != "" && after.serving[g] == "" && hasTwoWeights(ms, p.snapshot.Pods, g) && len(after.complete[g]) == len(roles) {
			sim.violate("scaling down leaves group %d without a pair", g)
		}
		for role, n := range roles {
			if after.complete[g][role] == n {
				continue
			}
			for _, pod := range before.entries {
				if groupOf(pod) == g && originalLabel(pod, names.LabelRole) == role && exceptUnpaired.Applies(sim.lacksWorkingPartner(p, pod)) {
					n--
				}
			}
			if after.complete[g][role] < min(n, sim.replicasOf(ms, role)) {
				sim.violate("scaling down role %s of group %d keeps %d of %d whole replicas", role, g, after.complete[g][role], n)
			}
		}
	}
	if lost > 0 && len(before.serving)-lost < replicas {
		sim.violate("scaling down to %d groups deletes %d of %d serving ones", replicas, lost, len(before.serving))
	}
}

// checkUnproven checks that creating a Pod does not spread the update revision to more than maxUnavailable + maxSurge
// groups while only other revisions are serving.
func (sim *simulation) checkUnproven(pod *corev1.Pod) {
	p, hash := sim.manager.pass, pod.Labels[names.LabelRevision]
	ms := p.snapshot.ModelServing
	replicas, partition, maxUnavailable := budget(&ms.Spec)
	if byRole(&ms.Spec) || hash != hashOf(p.plan.Status.UpdateRevision) || groupOf(pod) < partition {
		return
	}
	reached := map[int]bool{}
	for _, other := range slices.Concat(p.snapshot.Pods, p.createdPods) {
		own := originalLabel(other, names.LabelRevision)
		if u := updateOf(&p.plan.Status, other); u != nil {
			own = hashOf(u.Revision)
		}
		status := &p.plan.Status
		if groupOf(other) == groupOf(pod) {
			status = &ms.Status // A group keeps its revision while its last Pod is replaced.
		}
		if own == hash && other.DeletionTimestamp == nil && !isRemoving(status, other) {
			reached[sim.groupPosition(other)] = true // A replacement and its original count as one group.
		}
	}
	p.createdPods = append(p.createdPods, pod)
	most := maxUnavailable + maxSurge(&ms.Spec, replicas)
	if reached[sim.groupPosition(pod)] || len(reached) < most {
		return
	}
	provesNothing := func(pod *corev1.Pod) bool { return isRemoving(&ms.Status, pod) || p.failsRequests(pod) }
	serving := sim.capacityOf(ms, sim.withoutBriefFailures(p.snapshot.Pods), provesNothing).serving
	proven := slices.Collect(maps.Values(serving))
	known := slices.ContainsFunc(p.snapshot.Revisions, func(r *appsv1.ControllerRevision) bool { return slices.Contains(proven, hashOf(r.Name)) })
	if len(proven) > 0 && !exceptFallbackLost.Applies(!known) && !slices.Contains(proven, hash) {
		sim.violate("unproven revision %s reaches more than %d groups with Pod %s", hash, most, pod.Name)
	}
}

func maxSurge(spec *workloadv1alpha1.ModelServingSpec, replicas int) int {
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		return scaled(s.RollingUpdateConfiguration.MaxSurge, replicas, true, 0)
	}
	return 0
}

// checkGangMinimum checks that an update of a running gang's PodGroup does not raise a role's minimum above the number
// of replicas that have been scheduled.
func (sim *simulation) checkGangMinimum(old, updated *schedulingv1beta1.PodGroup) {
	p := sim.manager.pass
	g, _ := names.GroupOrdinal(modelServingName, old.Name)
	scheduled := sim.scheduledReplicas(p.snapshot.Pods, g)
	for _, now := range updated.Spec.SubGroupPolicy {
		for _, was := range old.Spec.SubGroupPolicy {
			// Allow the highest number of replicas that were ever scheduled, because an earlier pass may have recorded
			// that number and then failed to update the PodGroup.
			most := max(*was.MinSubGroups, sim.mostScheduled[old.Name+"/"+now.Name])
			if was.Name == now.Name && scheduled[now.Name] > 0 && *now.MinSubGroups > most {
				sim.violate("gang minimum of role %s in %s rises to %d, but %d replicas have nodes", now.Name, old.Name, *now.MinSubGroups, scheduled[now.Name])
			}
		}
	}
}

// drainTime is how long a simulated request takes. It equals the default of gatewayRef.drainSeconds.
const drainTime = 30 * time.Second

// isBroken reports whether a Pod's role replica has failed, or may appear to the pass to have failed.
func (sim *simulation) isBroken(p *pass, pod *corev1.Pod) bool {
	r := sim.groups[groupOf(pod)].replicas[originalLabel(pod, names.LabelRoleID)]
	// The cache can still show a crash after the Pod has become Ready again.
	looksCrashed := slices.ContainsFunc(sim.manager.pass.snapshot.Pods, func(seen *corev1.Pod) bool {
		return replicaKeyOf(seen) == replicaKeyOf(pod) && seen.DeletionTimestamp == nil && !isReady(seen) &&
			slices.ContainsFunc(seen.Status.ContainerStatuses, hasCrashed)
	})
	return exceptBrokenReplica.Applies(r != nil && r.failed || looksCrashed || sim.isReplicaFrozen(p.snapshot.Pods, pod))
}

// checkDrain checks that deleting a Pod of a healthy role replica does not interrupt a request, and that the entry Pods
// in front of it stop first.
func (sim *simulation) checkDrain(pod *corev1.Pod, a action.Action, d decision) {
	ms := sim.manager.pass.snapshot.ModelServing
	if !d.availability[replicaKeyOf(pod)] || sim.isBroken(d.pass, pod) {
		return
	}
	sim.checkKVTransfers(pod, a)
	sim.checkRequests(pod, a.Reason)
	sim.checkHook(pod, a)
	hooked := pod.Spec.Containers[0].Lifecycle != nil
	if ms.Spec.GatewayRef != nil && !hooked && sim.now.Before(sim.lastRequest[pod.UID].Add(drainTime)) {
		sim.violate("requests cut: Pod %s is deleted (%s) without time to finish them", pod.Name, a.Reason)
	}
	for _, entry := range sim.ownedPods() {
		behind := !isEntry(pod) && isEntry(entry) && replicaKeyOf(entry) == replicaKeyOf(pod) ||
			isEntry(pod) && isFront(ms, entry) && groupOf(entry) == groupOf(pod) && isRemoving(&sim.modelServing().Status, entry) &&
				originalLabel(pod, names.LabelRole) != originalLabel(entry, names.LabelRole)
		runs := sim.hasBeenReady[entry.UID] && (entry.DeletionTimestamp == nil || sim.now.Before(entry.DeletionTimestamp.Time))
		if behind && runs && d.availability[replicaKeyOf(entry)] && !sim.isBroken(d.pass, entry) {
			sim.violate("drain order: Pod %s is deleted (%s) while entry Pod %s runs", pod.Name, a.Reason, entry.Name)
		}
	}
}

// checkAtRest runs when nothing changes any more. It checks which Pods receive requests, and how many groups the status
// and an autoscaler count.
func (sim *simulation) checkAtRest() {
	ms, c := sim.modelServing(), sim.liveCapacity()
	selector, err := labels.Parse(ms.Status.LabelSelector)
	if err != nil {
		sim.violate("status.labelSelector: %v", err)
		return
	}
	var preferred, ready, got []string
	counted, replicas := map[int]int{}, sim.podsByReplica()
	for _, p := range sim.ownedPods() {
		if selector.Matches(labels.Set(p.Labels)) && !isRemoving(&ms.Status, p) && !sim.stuckPods[p.UID] {
			counted[groupOf(p)]++
		}
		if sim.getsRequests(p) || isOnStandby(p, names.EntryValue) {
			got = append(got, p.Name)
		}
		if isFront(ms, p) && isReady(p) && !isRemoving(&ms.Status, p) && updateOf(&ms.Status, p) == nil {
			ready = append(ready, p.Name)
			if c.serving[groupOf(p)] != "" && sim.available(replicas[groupOf(p)][originalLabel(p, names.LabelRoleID)]) && !sim.lacksPartner(ms, p, c.entries) {
				preferred = append(preferred, p.Name)
			}
		}
	}
	if len(preferred) == 0 {
		// If a model can scale to zero, the Gateway buffers its requests until a group serves, or until the progress deadline.
		deadline := time.Duration(ptr.Deref(ms.Spec.Template.ProgressDeadlineSeconds, 1800)) * time.Second
		isLeftOut := func(name string) bool {
			isNew := sim.now.Sub(sim.pod(name).CreationTimestamp.Time) < deadline
			return exceptColdStart.Applies(sim.swapState != "" && isNew && !slices.Contains(got, name))
		}
		preferred = slices.DeleteFunc(ready, isLeftOut)
	}
	if ms.Spec.GatewayRef != nil && !slices.Equal(got, preferred) {
		sim.violate("requests go to %v instead of %v", got, preferred)
	}
	sim.checkPrefillAtRest()
	sim.checkStandbyAtRest()
	sim.checkNamesAtRest()
	if exceptLoadQueryPending.Applies(sim.now.Before(podreport.LoadQueryTime(ms.Status.Conditions).Add(loadquery.Timeout))) {
		return
	}
	if reached := sim.reachedGroups(c); int(ms.Status.ServingReplicas) != reached {
		sim.violate("status.servingReplicas is %d, but %d groups serve", ms.Status.ServingReplicas, reached)
	}
	for g := range c.serving {
		first := ms.Spec.Template.Roles[0]
		n := c.complete[g][first.Name]
		mustCount := n > 0 && n == int(*first.Replicas) && !exceptRoleSurge.Applies(surgeOf(&ms.Status, g, first.Name) > 0)
		if counted[g] > 1 || counted[g] == 0 && mustCount && !exceptOldRoleCount.Applies(sim.hasOldCountAbove(replicas[g], first.Name, n)) {
			sim.violate("an autoscaler counts group %d %d times", g, counted[g])
		}
	}
}

// hasOldCountAbove reports whether a group has an outdated revision in which a role has more than n replicas. Until the
// rollout replaces such a group, it keeps that count, so n replicas do not make it complete.
func (sim *simulation) hasOldCountAbove(replicas map[string]*roleReplicaPods, role string, n int) bool {
	hash := sim.newest(replicas)
	t, _ := sim.template(hash)
	old, _ := t.Role(role)
	return hash != hashOf(sim.modelServing().Status.UpdateRevision) && int(ptr.Deref(old.Replicas, 1)) > n
}

// surgeOf returns the number of surge replicas of a role in a group. If role is "", it returns the number of surge
// groups.
func surgeOf(st *workloadv1alpha1.ModelServingStatus, group int, role string) int32 {
	if role == "" {
		return st.SurgeReplicas
	}
	for _, g := range st.Groups {
		if g.Name == names.Group(modelServingName, group) {
			return g.SurgeReplicas[role]
		}
	}
	return 0
}
