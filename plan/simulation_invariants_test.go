package plan_test

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// availability is what a pass observes as available: groups, and role replicas as "group/id".
type availability map[string]bool

// observeAvailability evaluates a snapshot as updateRecords evaluates the cluster. A rollout can delete
// what its pass observes as unavailable, even if that has become available since.
func (sim *simulation) observeAvailability(p *pass) availability {
	seen := availability{}
	for g, replicas := range sim.byReplica(p.snapshot.Pods) {
		readyOf, hash := map[string]int{}, sim.newest(replicas)
		group := names.Group(modelServingName, g)
		for id, r := range replicas {
			if sim.available(r) && !isRemoved(p.snapshot.ModelServing, group, id, r) {
				readyOf[r.role]++
				seen[group+"/"+id] = true
			}
		}
		a := sim.groups[g]
		seen[group] = a != nil && !a.failed && a.baseline != nil && sim.isServing(p.snapshot.ModelServing, a.baseline, hash, readyOf)
	}
	return seen
}

// isRemoved reports whether the status contains the removal of a role replica, which is then no longer
// available.
func isRemoved(ms *workloadv1alpha1.ModelServing, group, id string, r *roleReplicaPods) bool {
	for _, rm := range ms.Status.Removals {
		if rm.Group != group || (rm.RoleID != "" && rm.RoleID != id) {
			continue
		}
		for _, p := range r.pods {
			if (rm.Pod == "" || rm.Pod == p.Name) && !p.CreationTimestamp.After(rm.CreatedUntil.Time) {
				return true
			}
		}
	}
	return slices.ContainsFunc(r.pods, func(p *corev1.Pod) bool { return awaitsImages(&ms.Status, p) })
}

// budget returns the limits of a spec. partition is 0 for a percentage, which checkSpread checks.
func budget(spec *workloadv1alpha1.ModelServingSpec) (replicas, partition, maxUnavailable int) {
	replicas = int(ptr.Deref(spec.Replicas, 1))
	maxUnavailable = 1
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		c := s.RollingUpdateConfiguration
		surge := scaled(c.MaxSurge, replicas, true, 0)
		partition = protectedOrdinals(c.Partition)
		maxUnavailable = scaled(c.MaxUnavailable, replicas, false, 1)
		if surge == 0 || byRole(spec) { // A rollout of roles ignores the surge of groups.
			maxUnavailable = max(1, maxUnavailable)
		}
	}
	return replicas, partition, maxUnavailable
}

func scaled(v *intstr.IntOrString, of int, up bool, def int) int {
	if v == nil {
		return def
	}
	n, err := intstr.GetScaledValueFromIntOrPercent(v, of, up)
	if err != nil {
		panic(err)
	}
	return n
}

// podsWanted returns how many role replicas the spec wants in each group.
func podsWanted(spec *workloadv1alpha1.ModelServingSpec) int {
	n := 0
	for i := range spec.Template.Roles {
		n += int(ptr.Deref(spec.Template.Roles[i].Replicas, 1))
	}
	return n
}

func byRole(spec *workloadv1alpha1.ModelServingSpec) bool {
	return spec.RolloutStrategy != nil && spec.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate
}

func isPaused(spec *workloadv1alpha1.ModelServingSpec) bool {
	return spec.RolloutStrategy != nil && spec.RolloutStrategy.Paused
}

// decision is the reason and the context of a removal in the status.
type decision struct {
	reason       string
	spec         *workloadv1alpha1.ModelServingSpec
	availability availability
	// update is the name of the update revision at that time.
	update   string
	snapshot *state.Snapshot
	// planned is the status of that pass.
	planned *workloadv1alpha1.ModelServingStatus
	pass    *pass
}

func (p *pass) newDecision(why string) decision {
	return decision{why, &p.snapshot.ModelServing.Spec, p.availability, p.plan.Status.UpdateRevision, &p.snapshot, &p.plan.Status, p}
}

// isRepair reports whether a rollout decided to delete a Pod while the model was down. If the group got requests, it
// drains, and may start to serve in the meantime.
func (sim *simulation) isRepair(d decision, pod *corev1.Pod) bool {
	ms := d.snapshot.ModelServing
	gotRequests := slices.ContainsFunc(d.snapshot.Pods, func(p *corev1.Pod) bool { return groupOf(p) == groupOf(pod) && isFront(ms, p) && isReady(p) })
	return gotRequests && len(sim.capacityOf(ms, d.snapshot.Pods, func(p *corev1.Pod) bool { return isRemoving(&ms.Status, p) }).serving) == 0
}

// recordRemovals records the removals of a plan when its status is written. A later pass may finish them.
func (sim *simulation) recordRemovals(p *pass, removals []workloadv1alpha1.RemovalStatus) {
	old := sim.decisions
	sim.decisions = map[string]decision{}
	for _, r := range removals {
		key := r.Group + "/" + r.RoleID
		d, known := old[key]
		if !known || !slices.Contains(p.observed.Status.Removals, r) {
			d = p.newDecision(r.Reason)
		}
		sim.decisions[key] = d
	}
	for _, open := range p.plan.Status.OpenRequests {
		// A group that is taken back after a scale-down keeps its gang, and is completed in it.
		if _, goes := sim.decisions[open.Group+"/"]; !goes && old[open.Group+"/"].reason == "ScaleDown" {
			g, _ := names.GroupOrdinal(modelServingName, open.Group)
			sim.groups[g].lastPodGroup = ""
		}
	}
}

// decisionFor returns the decision behind the deletion of a Pod, of this pass or of an earlier one.
func (sim *simulation) decisionFor(a action.Action, pod *corev1.Pod) (decision, bool) {
	p := sim.manager.pass
	d := p.newDecision(a.Reason)
	if !isRemoving(&p.snapshot.ModelServing.Status, pod) {
		return d, true
	}
	group := originalLabel(pod, names.LabelGroup) + "/"
	for _, key := range []string{group, group + originalLabel(pod, names.LabelRoleID)} {
		if d, ok := sim.decisions[key]; ok {
			return d, true
		}
	}
	return d, false
}

// checkDelete checks a deletion against the state of the cluster just before it.
func (sim *simulation) checkDelete(k kind, o action.Object, a action.Action) {
	switch k {
	case podGroups:
		g, ok := names.GroupOrdinal(modelServingName, o.GetName())
		if _, partition, _ := budget(&sim.manager.pass.snapshot.ModelServing.Spec); ok && a.Reason == "Rollout" && g >= partition && sim.groups[g] != nil {
			sim.groups[g].revision = "" // Only the PodGroup is left of it; the next one may have another revision.
		}
		for _, p := range sim.ownedPods() {
			if originalLabel(p, names.LabelGroup) == o.GetName() && p.DeletionTimestamp == nil && sim.gangWanted() {
				sim.violate("PodGroup %s is deleted (%s) while Pod %s is running", o.GetName(), a.Reason, p.Name)
			}
		}
	case pods:
		pod := o.(*corev1.Pod)
		if pod.DeletionTimestamp != nil {
			return
		}
		d, ok := sim.decisionFor(a, pod)
		group, id := originalLabel(pod, names.LabelGroup), originalLabel(pod, names.LabelRoleID)
		if pg := sim.stores[podGroups].objects[group]; pg != nil && !a.IfUnchanged && sim.isGroupRemoved(group, pod) {
			sim.groups[groupOf(pod)].lastPodGroup = pg.GetUID()
		}
		if acc := sim.groups[groupOf(pod)]; acc.replicas[id] != nil {
			acc.wasUnavailable = !d.availability[group]
			// A frozen engine is Ready, but its loss is a fault, like a crash.
			hangs := sim.isReplicaFrozen(d.snapshot.Pods, pod)
			acc.replicas[id].wasUnavailable = !d.availability[group+"/"+id] || hangs
			acc.replicas[id].strandedBy = nil
			if sim.isStranded(d.snapshot, d.planned, pod) {
				acc.replicas[id].strandedBy = d.pass
			}
		}
		if _, partition, _ := budget(d.spec); d.reason == "ScaleDown" || d.reason == "Quota" || (d.reason == "Rollout" && groupOf(pod) >= partition) {
			// The next Pods of the group may have another revision.
			sim.groups[groupOf(pod)].revision = ""
		}
		// A Workload does not record the revision, and a withheld group loses its PodGroup. Both come back with the current revision.
		hasCurrent := originalLabel(pod, names.LabelRevision) == hashOf(d.planned.CurrentRevision)
		if (d.reason == "Regroup" || d.reason == "MakeRoom") && isGated(pod) || d.reason == "Withheld" && hasCurrent {
			sim.groups[groupOf(pod)].revisionUnknown = true
		}
		sim.checkDrain(pod, a, d)
		if a.Reason == "Quota" && !isRemoving(&sim.manager.pass.snapshot.ModelServing.Status, pod) {
			sim.checkQuotaRelease(pod)
		}
		if !ok {
			sim.violate("Pod %s is deleted to finish a removal that is not in the status", pod.Name)
		}
		if t, known := sim.template(hashOf(d.update)); known && d.reason == "Rollout" {
			if role := originalLabel(pod, names.LabelRole); t.RoleHashes[role] == "" {
				delete(sim.groups[groupOf(pod)].roles, role)
			}
		}
		finish := isRemoving(&sim.manager.pass.snapshot.ModelServing.Status, pod)
		ok = ok && d.reason == "Rollout"
		switch {
		case !ok, isRemoving(&d.snapshot.ModelServing.Status, pod): // It was on its way out before the decision.
		case isPaused(d.spec):
			sim.violate("the rollout deletes Pod %s, though it is paused", pod.Name)
		case !byRole(d.spec) && !exceptAbandonedUpdate.Applies(d.abandonsUpdate(group)) && !sim.isOutdated(groupOf(pod), d.update):
			sim.violate("the rollout deletes Pod %s, though its whole group has revision %s", pod.Name, d.update)
		default:
			sim.checkRolloutStep(d, pod, a, finish)
		}
	}
}

// checkRolloutStep checks that a rollout's deletion respects the partition and maxUnavailable. finish is true if an earlier pass
// decided it.
func (sim *simulation) checkRolloutStep(d decision, pod *corev1.Pod, a action.Action, finish bool) {
	if awaitsImages(&d.snapshot.ModelServing.Status, pod) {
		return // It is already draining, and recordUpdates has checked that step.
	}
	if exceptLimitsChanged.Applies(finish && sim.hasOtherLimits(d, pod)) {
		return
	}
	sim.checkPartition(d, pod)
	unit := originalLabel(pod, names.LabelGroup)
	if byRole(d.spec) {
		unit = unitOf(pod)
	}
	switch {
	case exceptRepair.Applies(!a.IfUnchanged && sim.isRepair(d, pod)):
	case exceptWasUnavailable.Applies(finish && !d.availability[unit]):
	case byRole(d.spec):
		sim.checkRoleBudget(d, pod)
	default:
		sim.checkGroupBudget(d, pod)
	}
}

// checkPartition checks that a rollout stops no available unit below the partition.
func (sim *simulation) checkPartition(d decision, pod *corev1.Pod) {
	a, id := sim.groups[groupOf(pod)], originalLabel(pod, names.LabelRoleID)
	if _, partition, _ := budget(d.spec); !byRole(d.spec) && a.available && sim.groupPosition(pod) < partition {
		sim.violate("the rollout deletes group %d, below the partition %d", groupOf(pod), partition)
	}
	for _, r := range d.spec.Template.Roles {
		isProtected := byRole(d.spec) && r.Name == originalLabel(pod, names.LabelRole) && sim.replicaPosition(pod) < protectedOrdinals(r.Partition)
		if isProtected && a.replicas[id] != nil && a.replicas[id].available {
			sim.violate("the rollout deletes role replica %s, below the partition %d", id, protectedOrdinals(r.Partition))
		}
	}
}

// isOutdated reports whether the group has a Pod of another revision, or appears to: the planner cannot know
// the revision if another client has changed that label of all Pods.
func (sim *simulation) isOutdated(g int, update string) bool {
	return slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool {
		return groupOf(p) == g && originalLabel(p, names.LabelRevision) != hashOf(update)
	}) || !slices.ContainsFunc(sim.manager.pass.snapshot.Pods, func(p *corev1.Pod) bool {
		return groupOf(p) == g && p.Labels[names.LabelRevision] == hashOf(update)
	})
}

// isGroupRemoved reports whether the status contains the removal of a Pod's whole group.
func (sim *simulation) isGroupRemoved(group string, pod *corev1.Pod) bool {
	return slices.ContainsFunc(sim.modelServing().Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Group == group && r.RoleID == "" && !pod.CreationTimestamp.After(r.CreatedUntil.Time)
	})
}

// checkCreatePodGroup checks that no PodGroup is created for a group whose Pods are all terminating.
func (sim *simulation) checkCreatePodGroup(pg action.Object) {
	living, going := 0, 0
	for _, p := range sim.ownedPods() {
		if originalLabel(p, names.LabelGroup) != pg.GetName() {
			continue
		}
		if p.DeletionTimestamp == nil {
			living++
		} else {
			going++
		}
	}
	seen := slices.ContainsFunc(sim.manager.pass.snapshot.Pods, func(p *corev1.Pod) bool {
		return originalLabel(p, names.LabelGroup) == pg.GetName() && p.DeletionTimestamp == nil
	})
	if !exceptStaleGroup.Applies(living == 0 && seen) && living == 0 && going > 0 {
		sim.violate("PodGroup %s is created while the last Pods of its group terminate", pg.GetName())
	}
}

// checkGroupBudget checks that the deletion of a group leaves as many available groups as the spec demands.
func (sim *simulation) checkGroupBudget(d decision, pod *corev1.Pod) {
	g := groupOf(pod)
	servesWithout := func(gone func(*corev1.Pod) bool) bool {
		return sim.capacityOf(sim.modelServing(), sim.ownedPods(), gone).serving[g] != ""
	}
	// A role that is scaled up from 0 is not in the baseline, yet the group does not serve without it.
	if a := sim.groups[g]; a == nil || !a.available || !servesWithout(noPod) {
		return
	}
	if exceptScaledToZero.Applies(!hasWantedRole(d.spec, sim.ownedPods(), g)) || isExempt(servesWithout, sim.budgetExceptions(d.pass)...) {
		return
	}
	left, serving, seen := 0, sim.liveCapacity().serving, sim.capacityOf(d.snapshot.ModelServing, d.snapshot.Pods, noPod).serving
	for other, oa := range sim.groups {
		// Before the failure, a group without a baseline may have been available while it was scaled down.
		hasFault := oa.cause == "fault" || oa.failed && oa.baseline == nil
		switch {
		case other == g:
		case oa.available, oa.partial, serving[other] != "":
			left++
		case exceptUnseenFault.Applies(hasFault && (seen[other] != "" || oa.lostAt >= d.pass.version)):
			left++
		}
	}
	replicas, _, maxUnavailable := budget(d.spec)
	if left < replicas-maxUnavailable {
		sim.violate("the rollout deletes group %d (Pod %s), which leaves %d groups, fewer than replicas %d - maxUnavailable %d",
			g, pod.Name, left, replicas, maxUnavailable)
	}
}

func (sim *simulation) checkRoleBudget(d decision, pod *corev1.Pod) {
	a := sim.groups[groupOf(pod)]
	role, id := originalLabel(pod, names.LabelRole), originalLabel(pod, names.LabelRoleID)
	i := slices.IndexFunc(d.spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == role })
	if i < 0 || a == nil || a.replicas[id] == nil || !a.replicas[id].available {
		return
	}
	if sim.isOutsideBudget(d.pass, pod) || exceptStranded.Applies(sim.isStranded(d.snapshot, d.planned, pod)) {
		return
	}
	r := &d.spec.Template.Roles[i]
	replicas := int(ptr.Deref(r.Replicas, 1))
	maxUnavailable := scaled(r.MaxUnavailable, replicas, false, 1)
	if r.MaxSurge == nil {
		maxUnavailable = max(1, maxUnavailable)
	}
	left := 0
	for other, ra := range a.replicas {
		wasSeen := d.availability[originalLabel(pod, names.LabelGroup)+"/"+other]
		switch of, _, _ := strings.Cut(other, "-"); {
		case other == id || of != role:
		case ra.available, exceptUnseenFault.Applies(ra.cause == "fault" && (wasSeen || ra.lostAt >= d.pass.version)):
			left++
		// A replica can drain for so long that a later step strands the others. That step is checked against the budget for groups.
		case exceptStrandedLater.Applies(ra.strandedBy != nil && ra.strandedBy != d.pass && wasSeen):
			left++
		}
	}
	if left < sim.replicasThatFit(d.pass, groupOf(pod), role, replicas)-maxUnavailable {
		sim.violate("the rollout deletes role replica %s (Pod %s), which leaves %d, fewer than replicas %d - maxUnavailable %d",
			id, pod.Name, left, replicas, maxUnavailable)
	}
}

func isOverQuota(st *workloadv1alpha1.ModelServingStatus) bool {
	return slices.ContainsFunc(st.Conditions, func(c metav1.Condition) bool { return c.Reason == workloadv1alpha1.ReasonQuotaExceeded })
}

// checkCreatePod checks a creation against the state of the cluster just before it.
func (sim *simulation) checkCreatePod(pod *corev1.Pod) {
	group, g := originalLabel(pod, names.LabelGroup), groupOf(pod)
	if !slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool { return unitOf(p) == unitOf(pod) }) {
		sim.failures.recreated[unitOf(pod)] = true
	}
	spec := &sim.manager.pass.snapshot.ModelServing.Spec
	if sim.gangWanted() && sim.manager.pass.snapshot.Gang.PodGroups {
		pg := sim.stores[podGroups].objects[group]
		isMissing := pg == nil || !controlledBy(pg, sim.modelServing().UID)
		if !exceptPodGroupLost.Applies(isMissing && sim.manager.pass.sawPodGroup(group)) && isMissing {
			sim.violate("Pod %s is created without its PodGroup", pod.Name)
		}
	}
	if pg, a := sim.stores[podGroups].objects[group], sim.groups[g]; pg != nil && a != nil && pg.GetUID() == a.lastPodGroup {
		sim.violate("Pod %s joins the PodGroup of Pods that were deleted before", pod.Name)
	}
	for _, other := range sim.ownedPods() {
		if originalLabel(other, names.LabelGroup) != group || awaitsImages(&sim.modelServing().Status, other) {
			continue
		}
		sameReplica := originalLabel(other, names.LabelRoleID) == originalLabel(pod, names.LabelRoleID)
		mixesRevisions := !byRole(spec) && originalLabel(other, names.LabelRevision) != originalLabel(pod, names.LabelRevision)
		if mixesRevisions && !exceptStuckRevision.Applies(sim.isOverdue(other) && !sameReplica) {
			sim.violate("Pod %s of revision %s is created while Pod %s of revision %s exists",
				pod.Name, originalLabel(pod, names.LabelRevision), other.Name, originalLabel(other, names.LabelRevision))
		}
		if sameReplica && originalLabel(other, names.LabelRoleTemplateHash) != originalLabel(pod, names.LabelRoleTemplateHash) {
			sim.violate("Pod %s is created while Pod %s of another template of its role exists", pod.Name, other.Name)
		}
	}
	a := sim.groups[g]
	if a == nil {
		a = newGroupRecord()
		sim.groups[g] = a
	}
	rev := originalLabel(pod, names.LabelRevision)
	_, partition, _ := budget(spec)
	// A replacement can reuse the name of an earlier group, but gets the revision of the group that it replaces.
	isReplacement := slices.ContainsFunc(sim.manager.pass.plan.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
		return s.Group == group && s.Node != ""
	})
	isProtected := !byRole(spec) && g < partition && sim.groupPosition(pod) == g && !isReplacement
	isUnknown := a.revision == "" || a.revisionUnknown
	if isProtected && !exceptRevisionUnknown.Applies(isUnknown && sim.isExpectedRevision(group, rev)) && a.revision != rev {
		sim.violate("group %d, below the partition %d, changes from revision %s to %s", g, partition, a.revision, rev)
	}
	a.revision, a.revisionUnknown = rev, false
	a.roles[originalLabel(pod, names.LabelRole)] = true
}
