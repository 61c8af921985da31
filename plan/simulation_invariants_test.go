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

// availability is the set of groups and role replicas that a pass observes as available. A group's key is its name, and
// a role replica's key is "group/id".
type availability map[string]bool

// observeAvailability determines what is available in a pass's snapshot, by the rules that updateRecords applies to the
// live cluster. A rollout may delete what its pass observed as unavailable, even if that has become available since.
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

// isRemoved reports whether the status lists a role replica for removal or for a pending in-place update. Such a
// replica no longer counts as available.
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

// budget returns a spec's number of groups and its rollout limits for groups. If the partition is a percentage, budget
// returns 0 for it, and checkSpread checks it instead.
func budget(spec *workloadv1alpha1.ModelServingSpec) (replicas, partition, maxUnavailable int) {
	replicas = int(ptr.Deref(spec.Replicas, 1))
	maxUnavailable = 1
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		c := s.RollingUpdateConfiguration
		surge := scaled(c.MaxSurge, replicas, true, 0)
		partition = protectedOrdinals(c.Partition)
		maxUnavailable = scaled(c.MaxUnavailable, replicas, false, 1)
		if surge == 0 || byRole(spec) { // RoleRollingUpdate ignores the maxSurge of groups.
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

// roleReplicasPerGroup returns how many role replicas the spec wants in each group, summed over all roles.
func roleReplicasPerGroup(spec *workloadv1alpha1.ModelServingSpec) int {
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

// decision records why a pass decided to remove a group or role replica, and what that pass knew. A later pass may
// delete the Pods, so the checks of a deletion use the decision to see the state at that time.
type decision struct {
	reason       string
	spec         *workloadv1alpha1.ModelServingSpec
	availability availability
	// update is the name of the update revision at the time of the decision.
	update   string
	snapshot *state.Snapshot
	// planned is the status that the deciding pass planned.
	planned *workloadv1alpha1.ModelServingStatus
	pass    *pass
}

func (p *pass) newDecision(why string) decision {
	return decision{why, &p.snapshot.ModelServing.Spec, p.availability, p.plan.Status.UpdateRevision, &p.snapshot, &p.plan.Status, p}
}

// isRepair reports whether a rollout decided to delete a Pod while no group was serving, although the Pod's group was
// receiving requests. Such a group has to drain first, and may start to serve in the meantime.
func (sim *simulation) isRepair(d decision, pod *corev1.Pod) bool {
	ms := d.snapshot.ModelServing
	gotRequests := slices.ContainsFunc(d.snapshot.Pods, func(p *corev1.Pod) bool { return groupOf(p) == groupOf(pod) && isFront(ms, p) && isReady(p) })
	return gotRequests && len(sim.capacityOf(ms, d.snapshot.Pods, func(p *corev1.Pod) bool { return isRemoving(&ms.Status, p) }).serving) == 0
}

// recordRemovals records the decision behind each removal when a pass writes its status, because a later pass may
// finish the removal.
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
		// If a scale-down of a group is canceled, the group keeps its PodGroup, and its missing Pods rejoin that
		// PodGroup.
		if _, goes := sim.decisions[open.Group+"/"]; !goes && old[open.Group+"/"].reason == "ScaleDown" {
			g, _ := names.GroupOrdinal(modelServingName, open.Group)
			sim.groups[g].lastPodGroup = ""
		}
	}
}

// decisionFor returns the decision behind a Pod's deletion, which this pass or an earlier pass made. It returns false
// if the status lists the removal, but no decision was recorded for it.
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

// checkDelete checks the manager's deletion of an object against the state of the cluster just before the deletion.
func (sim *simulation) checkDelete(k kind, o action.Object, a action.Action) {
	switch k {
	case podGroups:
		g, ok := names.GroupOrdinal(modelServingName, o.GetName())
		if _, partition, _ := budget(&sim.manager.pass.snapshot.ModelServing.Spec); ok && a.Reason == "Rollout" && g >= partition && sim.groups[g] != nil {
			sim.groups[g].revision = "" // Only the PodGroup is left, so the next group may have another revision.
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
			// A Pod with a hung engine is Ready, but losing it counts as a failure, like a crash.
			hangs := sim.isReplicaFrozen(d.snapshot.Pods, pod)
			acc.replicas[id].wasUnavailable = !d.availability[group+"/"+id] || hangs
			acc.replicas[id].strandedBy = nil
			if sim.isStranded(d.snapshot, d.planned, pod) {
				acc.replicas[id].strandedBy = d.pass
			}
		}
		if _, partition, _ := budget(d.spec); d.reason == "ScaleDown" || d.reason == "Quota" || (d.reason == "Rollout" && groupOf(pod) >= partition) {
			// The group's next Pods may have another revision.
			sim.groups[groupOf(pod)].revision = ""
		}
		// A Kueue Workload does not record the revision, and a withheld group loses its PodGroup. In both cases, the
		// group comes back with the current revision.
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
		case !ok, isRemoving(&d.snapshot.ModelServing.Status, pod): // The Pod was already being removed before the decision.
		case isPaused(d.spec):
			sim.violate("the rollout deletes Pod %s, though it is paused", pod.Name)
		case !byRole(d.spec) && !exceptAbandonedUpdate.Applies(d.abandonsUpdate(group)) && !sim.isOutdated(groupOf(pod), d.update):
			sim.violate("the rollout deletes Pod %s, though its whole group has revision %s", pod.Name, d.update)
		default:
			sim.checkRolloutStep(d, pod, a, finish)
		}
	}
}

// checkRolloutStep checks that a rollout respects the partition and maxUnavailable when it deletes a Pod. finish is
// true if an earlier pass decided on the deletion.
func (sim *simulation) checkRolloutStep(d decision, pod *corev1.Pod, a action.Action, finish bool) {
	if awaitsImages(&d.snapshot.ModelServing.Status, pod) {
		return // The Pod is already draining for an in-place update, which recordUpdates has checked.
	}
	if exceptLimitsChanged.Applies(finish && sim.hasOtherLimits(d, pod)) {
		return
	}
	sim.checkPartition(d, pod)
	unit := originalLabel(pod, names.LabelGroup)
	if byRole(d.spec) {
		unit = replicaKeyOf(pod)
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

// checkPartition checks that a rollout does not stop an available group or role replica below the partition.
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

// isOutdated reports whether a group has a Pod whose revision is not update, or appears to have one. The planner cannot
// know the revision if another client has changed the revision label on all of the group's Pods.
func (sim *simulation) isOutdated(g int, update string) bool {
	return slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool {
		return groupOf(p) == g && originalLabel(p, names.LabelRevision) != hashOf(update)
	}) || !slices.ContainsFunc(sim.manager.pass.snapshot.Pods, func(p *corev1.Pod) bool {
		return groupOf(p) == g && p.Labels[names.LabelRevision] == hashOf(update)
	})
}

// isGroupRemoved reports whether the status lists a Pod's entire group for removal.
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

// checkGroupBudget checks that a rollout's deletion of a group leaves at least replicas - maxUnavailable groups.
func (sim *simulation) checkGroupBudget(d decision, pod *corev1.Pod) {
	g := groupOf(pod)
	servesWithout := func(gone func(*corev1.Pod) bool) bool {
		return sim.capacityOf(sim.modelServing(), sim.ownedPods(), gone).serving[g] != ""
	}
	// A role that is scaled up from 0 is not in the group's baseline, but the group does not serve without it.
	if a := sim.groups[g]; a == nil || !a.available || !servesWithout(noPod) {
		return
	}
	if exceptScaledToZero.Applies(!hasWantedRole(d.spec, sim.ownedPods(), g)) || isExempt(servesWithout, sim.budgetExceptions(d.pass)...) {
		return
	}
	left, serving, seen := 0, sim.liveCapacity().serving, sim.capacityOf(d.snapshot.ModelServing, d.snapshot.Pods, noPod).serving
	for other, oa := range sim.groups {
		// A failed group without a baseline may have been available before the failure, while it was scaled down.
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
		// A replica can drain for so long that a later rollout step leaves the other replicas without partners. That
		// step is checked against the budget for groups.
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

// checkCreatePod checks the manager's creation of a Pod against the state of the cluster just before the creation.
func (sim *simulation) checkCreatePod(pod *corev1.Pod) {
	group, g := originalLabel(pod, names.LabelGroup), groupOf(pod)
	if !slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool { return replicaKeyOf(p) == replicaKeyOf(pod) }) {
		sim.failures.recreated[replicaKeyOf(pod)] = true
	}
	spec := &sim.manager.pass.snapshot.ModelServing.Spec
	if sim.gangWanted() && sim.manager.pass.snapshot.Schedulers.Volcano.Support.PodGroups {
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
	// A replacement group can reuse the name of an earlier group, but gets the revision of the group that it replaces.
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
