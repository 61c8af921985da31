package plan_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks that a version never reaches more groups or role replicas than the user allowed. The checks count
// from the spec, the Pods and their own history, instead of trusting the current and fallback revisions in the status.

// versionHistory is what the simulation remembers about the model's versions. A version is a revision or, with
// RoleRollingUpdate, the template of one role.
type versionHistory struct {
	// accepted is true for the versions whose spread is not limited, such as the version that the model began with, or
	// a version that the user has let become the only one.
	accepted map[string]bool
	// proven contains the versions that a pass has seen serving for minReadySeconds.
	proven map[string]bool
	// broken maps a role name to a version that never starts and was introduced while another version worked. The key
	// "" stands for the groups.
	broken map[string]string
}

// unitPool describes a set of units that a rollout replaces under common limits, together with the version that the
// spec wants for them. The units are the model's ServingGroups (role is "") or, with RoleRollingUpdate, the replicas of
// one role in each group.
type unitPool struct {
	role, version                         string
	wanted, partition, unavailable, surge int
	isPercentage, isBroken                bool
}

func (sim *simulation) poolsOf(p *pass) (all []unitPool) {
	ms := p.snapshot.ModelServing
	isBroken := func(r workloadv1alpha1.Role) bool {
		return strings.Contains(r.EntryTemplate.Spec.Containers[0].Image, "broken") && *r.Replicas > 0 && sim.isNeeded(ms, r.Name)
	}
	if !byRole(&ms.Spec) {
		replicas, _, unavailable := budget(&ms.Spec)
		partition := scaled(groupPartition(&ms.Spec), replicas, true, 0)
		return []unitPool{{
			"", hashOf(p.plan.Status.UpdateRevision), replicas, partition, unavailable, maxSurge(&ms.Spec, replicas),
			isPercentage(groupPartition(&ms.Spec)), slices.ContainsFunc(ms.Spec.Template.Roles, isBroken),
		}}
	}
	for _, r := range ms.Spec.Template.Roles {
		n := int(*r.Replicas)
		unavailable, surge := scaled(r.MaxUnavailable, n, false, 1), scaled(r.MaxSurge, n, true, 0)
		if surge == 0 {
			unavailable = max(1, unavailable)
		}
		all = append(all, unitPool{
			r.Name, r.Name + sim.roleHashes(ms)[r.Name], n, scaled(r.Partition, n, true, 0), unavailable, surge,
			isPercentage(r.Partition), isBroken(r),
		})
	}
	return all
}

func groupPartition(spec *workloadv1alpha1.ModelServingSpec) *intstr.IntOrString {
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		return s.RollingUpdateConfiguration.Partition
	}
	return nil
}

func isPercentage(partition *intstr.IntOrString) bool {
	return partition != nil && partition.Type == intstr.String
}

// protectedOrdinals returns the ordinal below which a partition protects every group or role replica, whatever its
// version. It returns 0 for a percentage, which does not protect fixed ordinals.
func protectedOrdinals(partition *intstr.IntOrString) int {
	if isPercentage(partition) {
		return 0
	}
	return scaled(partition, 0, true, 0)
}

// unitID identifies a ServingGroup or a role replica in a unitPool. For a role replica, set is the ordinal of its
// group. For a group, set is always 0.
type unitID struct{ set, ordinal int }

// versionsOf returns the version of each of a pool's groups or role replicas that has Pods in all. It ignores
// terminating Pods and the Pods that st removes. A Pod that is being updated in place counts with its new version.
func (sim *simulation) versionsOf(pool unitPool, all []*corev1.Pod, st *workloadv1alpha1.ModelServingStatus) map[unitID]string {
	versions := map[unitID]string{}
	for _, pod := range all {
		g, role, replica, _, _ := names.ParsePod(modelServingName, pod.Name)
		isNew := pod.UID == ""
		if pod.DeletionTimestamp != nil || !isNew && isRemoving(st, pod) || pool.role != "" && role != pool.role {
			continue
		}
		hash, template := pod.Labels[names.LabelRevision], pod.Labels[names.LabelRoleTemplateHash]
		if !isNew {
			hash, template = originalLabel(pod, names.LabelRevision), originalLabel(pod, names.LabelRoleTemplateHash)
		}
		if u := updateOf(st, pod); u != nil {
			t, _ := sim.template(hashOf(u.Revision))
			hash, template = hashOf(u.Revision), t.RoleHashes[role]
			if u.Revision == st.UpdateRevision {
				template = strings.TrimPrefix(pool.version, role)
			}
		}
		if pool.role == "" {
			versions[unitID{0, g}] = hash
		} else {
			versions[unitID{g, replica}] = role + template
		}
	}
	return versions
}

// checkSpread checks how far a plan spreads the spec's version, and which groups or role replicas it stops, against the
// Pods that the pass could see.
func (sim *simulation) checkSpread(p *pass) {
	ms, planned := p.snapshot.ModelServing, slices.Concat(p.snapshot.Pods, p.plannedPods())
	for _, pool := range sim.poolsOf(p) {
		before, after := sim.versionsOf(pool, p.snapshot.Pods, &ms.Status), sim.versionsOf(pool, planned, &p.plan.Status)
		if pool.role == "" && !hasRequiredBrokenRole(&ms.Spec) {
			delete(sim.versionHistory.broken, "") // Only optional roles, if any, are broken, so the groups can serve with this version.
		}
		sim.acceptVersions(p, pool, slices.Collect(maps.Values(before)))
		for unit, version := range after {
			if version == pool.version && before[unit] != version && !sim.versionHistory.accepted[version] {
				sim.checkVersionGain(p, pool, unit, after)
			}
		}
		sim.checkFinishedWork(p, pool, before, after)
		sim.checkProof(p, pool, before, after)
		sim.checkBriefFailures(p, pool)
		sim.checkScaleDownOrder(p, pool)
	}
	isCompleted := func(e action.Event) bool { return e.Reason == workloadv1alpha1.EventRolloutCompleted }
	if slices.ContainsFunc(p.plan.Events, isCompleted) && *ms.Spec.Replicas == 0 {
		sim.violate("completed rollout: there are no groups")
	}
}

// hasRequiredBrokenRole reports whether a role never starts, and minRoleReplicas does not make it optional.
func hasRequiredBrokenRole(spec *workloadv1alpha1.ModelServingSpec) bool {
	return slices.ContainsFunc(spec.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return strings.Contains(r.EntryTemplate.Spec.Containers[0].Image, "broken") && !isOptional(spec, r.Name)
	})
}

// acceptVersions records the versions whose spread no longer needs to be limited. running contains the versions of the
// pool's existing groups or role replicas.
func (sim *simulation) acceptVersions(p *pass, pool unitPool, running []string) {
	ms, accepted := p.snapshot.ModelServing, sim.versionHistory.accepted
	isNewRole := pool.role != "" && !slices.ContainsFunc(ms.Status.Roles, func(r workloadv1alpha1.RoleStatus) bool { return r.Name == pool.role })
	wasStored := slices.ContainsFunc(p.snapshot.Revisions, func(r *appsv1.ControllerRevision) bool { return r.Name == ms.Status.UpdateRevision })
	// A model whose first Pods were deleted before it got a status has no version to keep.
	hasPods := slices.ContainsFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil || ms.Status.UpdateRevision != "" })
	isFirst := !wasStored && !hasPods || isNewRole
	hasOthers := slices.ContainsFunc(running, func(v string) bool { return v != pool.version })
	isReleased := !isPaused(&ms.Spec) && (pool.partition == 0 || !pool.isPercentage && len(running) > 0) && !hasOthers
	if isFirst || isReleased && sim.versionHistory.broken[pool.role] != pool.version {
		accepted[pool.version] = true
	}
	// If no accepted version is running, a version that the spec no longer has may be the only one to fall back to.
	for _, v := range running {
		accepted[v] = accepted[v] || v != pool.version && !slices.ContainsFunc(running, func(v string) bool { return accepted[v] })
	}
}

// checkVersionGain checks that the pause, the partition and the limit for unproven versions allow one more group or
// role replica to get the spec's version.
func (sim *simulation) checkVersionGain(p *pass, pool unitPool, unit unitID, after map[unitID]string) {
	ms, n := p.snapshot.ModelServing, 0
	for other, version := range after {
		if other.set == unit.set && version == pool.version {
			n++
		}
	}
	isAlternative := func(r *appsv1.ControllerRevision) bool {
		t, _ := sim.template(hashOf(r.Name))
		// A download can succeed after the spec has moved on from its revision. That revision then never records the
		// commit.
		return r.Name != p.plan.Status.UpdateRevision && sim.volume.has(t.Weights) && (t.Weights == nil || t.Commit != "")
	}
	if exceptNoAlternative.Applies(!slices.ContainsFunc(p.snapshot.Revisions, isAlternative)) {
		// All other versions lack their weights, or another client has deleted them. checkHistory shows that the
		// planner does not delete them.
		return
	}
	isEmpty := func(r *appsv1.ControllerRevision) bool {
		return sim.versionHistory.accepted[hashOf(r.Name)] && sim.hasNoPods(ms, hashOf(r.Name))
	}
	if pool.role == "" && exceptEmptyVersion.Applies(slices.ContainsFunc(p.snapshot.Revisions, isEmpty)) {
		return
	}
	if pool.role != "" && exceptHeldPair.Applies(p.hasOnlyNewPartners(unit.set, pool.role)) {
		return
	}
	isBroken := sim.versionHistory.broken[pool.role] == pool.version
	switch comesBack := exceptComesBack.Applies(sim.comesBack(p, pool, unit)); {
	case isBroken && n > pool.unavailable+pool.surge && !comesBack && !sim.mayExceedUnprovenLimit(p, pool, unit, after):
		sim.violate("unproven version: %d units of pool %q get it, with maxUnavailable %d and maxSurge %d", n, pool.role, pool.unavailable, pool.surge)
	case pool.isPercentage && n > pool.wanted+pool.surge-pool.partition:
		sim.violate("share exceeded: %d of %d units of pool %q get the new version, and %d should not", n, pool.wanted, pool.role, pool.partition)
	case comesBack, exceptReplacement.Applies(p.isReplacement(pool, unit)): // TestStandIns checks the versions of replacements.
	case isPaused(&ms.Spec):
		sim.violate("pause ignored: unit %v of pool %q gets the new version", unit, pool.role)
	case !pool.isPercentage && unit.ordinal < pool.partition:
		sim.violate("partition ignored: unit %v of pool %q gets the new version", unit, pool.role)
	}
}

// mayExceedUnprovenLimit reports whether a group or role replica may get an unproven version beyond maxUnavailable +
// maxSurge, because nothing else can repair its pool. In a role that is down, replicas without nodes do not count
// toward the limit, because the broken replicas may occupy the nodes that they need.
func (sim *simulation) mayExceedUnprovenLimit(p *pass, pool unitPool, unit unitID, after map[unitID]string) bool {
	if pool.role == "" {
		return exceptRepairedGroup.Applies(sim.isRepairedGroup(p, pool, unit))
	}
	hasNode := func(pod *corev1.Pod) bool {
		return originalLabel(pod, names.LabelRole) == pool.role && pod.Spec.NodeName != ""
	}
	if exceptRoleHasNoNodes.Applies(!slices.ContainsFunc(p.snapshot.Pods, hasNode)) {
		return true
	}
	counted := 0
	for other, version := range after {
		lacksNode := func(pod *corev1.Pod) bool { return pool.has(other, pod) && isUnschedulable(pod) }
		if other.set == unit.set && version == pool.version && !slices.ContainsFunc(p.snapshot.Pods, lacksNode) {
			counted++
		}
	}
	isDown := len(sim.workingUnits(p, pool, sim.withoutBriefFailures(p.snapshot.Pods), noPod)) == 0
	return exceptPendingInDownRole.Applies(isDown && counted <= pool.unavailable+pool.surge)
}

// isRepairedGroup reports whether the rollout is repairing a group: no group with another version works, and the
// rollout has deleted this group or is updating it in place.
func (sim *simulation) isRepairedGroup(p *pass, pool unitPool, unit unitID) bool {
	before := sim.versionsOf(pool, p.snapshot.Pods, &p.snapshot.ModelServing.Status)
	for other := range sim.workingUnits(p, pool, sim.withoutBriefFailures(p.snapshot.Pods), noPod) {
		if before[other] != pool.version {
			return false
		}
	}
	isUpdatedInPlace := func(pod *corev1.Pod) bool { return pool.has(unit, pod) && updateOf(&p.plan.Status, pod) != nil }
	return sim.comesBack(p, pool, unit) || slices.ContainsFunc(p.snapshot.Pods, isUpdatedInPlace)
}

// nameOf returns the name of the group that unit identifies or belongs to. For a role replica, it also returns the
// replica's ID.
func (pool unitPool) nameOf(unit unitID) (group, id string) {
	if pool.role == "" {
		return names.Group(modelServingName, unit.ordinal), ""
	}
	return names.Group(modelServingName, unit.set), names.RoleReplica(pool.role, unit.ordinal)
}

// has reports whether a Pod belongs to the given group or role replica.
func (pool unitPool) has(unit unitID, pod *corev1.Pod) bool {
	group, id := pool.nameOf(unit)
	return originalLabel(pod, names.LabelGroup) == group && (id == "" || originalLabel(pod, names.LabelRoleID) == id)
}

// isReplacement reports whether the planned status lists a group or role replica as a replacement, or lists the role
// replica's entire group.
func (p *pass) isReplacement(pool unitPool, unit unitID) bool {
	group, id := pool.nameOf(unit)
	return slices.ContainsFunc(p.plan.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
		return s.Group == group && (s.RoleID == "" || s.RoleID == id)
	})
}

// comesBack reports whether a group or role replica already had the spec's version, or the rollout has deleted it in
// order to give it that version.
func (sim *simulation) comesBack(p *pass, pool unitPool, unit unitID) bool {
	st := &p.snapshot.ModelServing.Status
	group, id := pool.nameOf(unit)
	had := func(hash string) bool {
		t, _ := sim.template(hash)
		return hash == pool.version || pool.role+t.RoleHashes[pool.role] == pool.version
	}
	for _, pod := range p.snapshot.Pods {
		if pool.has(unit, pod) && had(originalLabel(pod, names.LabelRevision)) {
			return true
		}
	}
	for _, r := range st.Recoveries {
		if r.Group == group && (id == "" || r.RoleID == id || r.RoleID == "") && had(hashOf(r.Revision)) {
			return true
		}
	}
	for _, pg := range gangtest.PodGroups(p.snapshot.Gangs) {
		if id == "" && pg.Name == group && had(pg.Labels[names.LabelRevision]) {
			return true
		}
	}
	return id == "" && slices.ContainsFunc(st.Groups, func(g workloadv1alpha1.GroupStatus) bool {
		return g.Replacement != nil && had(hashOf(g.Replacement.Revision))
	})
}

// checkFinishedWork checks that a scale-down does not delete an updated group or role replica while it keeps an
// outdated one that the rollout must still replace.
func (sim *simulation) checkFinishedWork(p *pass, pool unitPool, before, after map[unitID]string) {
	ms := p.snapshot.ModelServing
	if isPaused(&ms.Spec) {
		return
	}
	for _, r := range p.plan.Status.Removals {
		g, _ := names.GroupOrdinal(modelServingName, r.Group)
		role, ordinal, isReplica := strings.Cut(r.RoleID, "-")
		if r.Reason != "ScaleDown" || role != pool.role {
			continue
		}
		unit, whole := unitID{0, g}, sim.hasAllReplicasReady(p, g)
		if isReplica {
			unit, whole = unitID{g, number(ordinal)}, p.availability[r.Group+"/"+r.RoleID]
		}
		if countInSet(before, unit.set) <= pool.wanted+int(surgeOf(&ms.Status, g, role)) {
			continue // This is the end of a surge, not a scale-down.
		}
		isStable := func(gone func(*corev1.Pod) bool) bool { return sim.stableUnits(p, pool, time.Second, gone)[unit] }
		if before[unit] != pool.version || !whole || !isStable(noPod) || isExempt(isStable, sim.scaleDownExceptions(p, pool)...) {
			continue
		}
		isAtZero := func(r workloadv1alpha1.Role) bool { return *r.Replicas == 0 }
		if exceptRoleAtZero.Applies(slices.ContainsFunc(ms.Spec.Template.Roles, isAtZero)) ||
			isReplica && exceptKeptPartner.Applies(hasTwoWeights(ms, p.snapshot.Pods, g)) {
			continue
		}
		outdated := 0
		for other, version := range after {
			position := positionIn(p.plan.Status.StandIns, other.ordinal, "", other.ordinal)
			if isReplica {
				position = positionIn(p.plan.Status.StandIns, other.set, names.RoleReplica(role, other.ordinal), other.ordinal)
			}
			isDue := other.set == unit.set && version != pool.version && (pool.isPercentage || position >= pool.partition)
			if !isDue || exceptDeletionCost.Applies(p.deletionCost(pool, other) > p.deletionCost(pool, unit)) {
				continue
			}
			if isReplica || !exceptDegraded.Applies(sim.isDegradedBelow(p, g, other.ordinal, version)) {
				outdated++
			}
		}
		if outdated > 0 && (!pool.isPercentage || outdated > pool.partition) {
			sim.violate("work lost: scaling down deletes the updated unit %v of pool %q, and keeps %d outdated ones", unit, pool.role, outdated)
		}
	}
}

// isDegradedBelow reports whether unresponsive role replicas make a group less healthy than another group, which has the given revision.
// The other group is healthier if all of its replicas respond, or if it has more replicas that respond.
func (sim *simulation) isDegradedBelow(p *pass, group, other int, otherHash string) bool {
	ms := p.snapshot.ModelServing
	isUnresponsive := func(pod *corev1.Pod) bool { return p.reportedState(pod).Unresponsive || p.report.IsHung(pod) }
	if !slices.ContainsFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool { return groupOf(pod) == group && isUnresponsive(pod) }) {
		return false
	}
	responding := sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool { return isRemoving(&ms.Status, pod) || isUnresponsive(pod) })
	count := func(g int) (n int) {
		for _, replicas := range responding.complete[g] {
			n += replicas
		}
		return n
	}
	t, isComplete := sim.template(otherHash)
	for role, wanted := range wantedReplicas(ms, t.Template) {
		isComplete = isComplete && responding.complete[other][role] >= wanted
	}
	return isComplete || count(other) > count(group)
}

func (p *pass) deletionCost(pool unitPool, unit unitID) (sum int) {
	for _, pod := range p.snapshot.Pods {
		if cost := pod.Annotations[corev1.PodDeletionCost]; cost != "" && pool.has(unit, pod) {
			sum += number(cost)
		}
	}
	return sum
}

func (sim *simulation) hasAllReplicasReady(p *pass, g int) bool {
	ms := p.snapshot.ModelServing
	whole := sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool { return isRemoving(&ms.Status, pod) }).complete[g]
	return !slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return whole[r.Name] < int(*r.Replicas) })
}

// recordBrokenVersions records the versions that never start, once the manager writes the status of a pass that saw
// such a version while another version was working.
func (sim *simulation) recordBrokenVersions(p *pass) {
	ms := p.snapshot.ModelServing
	c := sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool { return isRemoving(&ms.Status, pod) })
	for _, pool := range sim.poolsOf(p) {
		works := pool.role == "" && len(c.serving) > 0 && !slices.Contains(slices.Collect(maps.Values(c.serving)), pool.version)
		for _, whole := range c.complete {
			works = works || whole[pool.role] > 0
		}
		if pool.isBroken && works {
			sim.versionHistory.broken[pool.role] = pool.version
		} else if sim.versionHistory.broken[pool.role] != pool.version {
			delete(sim.versionHistory.broken, pool.role)
		}
	}
}

// checkPercentagePartitions checks, after convergence, that a percentage partition keeps no more outdated groups or
// role replicas than it covers, and that they all have the same accepted version.
func (sim *simulation) checkPercentagePartitions(p *pass) {
	ms := p.snapshot.ModelServing
	for _, pool := range sim.poolsOf(p) {
		outdated, kept := map[int]int{}, ""
		for unit, version := range sim.versionsOf(pool, p.snapshot.Pods, &ms.Status) {
			if !pool.isPercentage || isPaused(&ms.Spec) || version == pool.version {
				continue
			}
			outdated[unit.set]++
			if outdated[unit.set] > pool.partition || kept != "" && kept != version || !sim.versionHistory.accepted[version] {
				sim.violate("withdrawn version: after convergence, unit %v of pool %q keeps %s", unit, pool.role, version)
			}
			kept = version
		}
	}
}
