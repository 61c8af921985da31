package plan_test

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// checkProgress runs when a cluster with limited GPUs is at rest. It checks that the groups that fit and can start are
// serving, and that the rollout has gone as far as it can.
func (sim *simulation) checkProgress() {
	ms, c, free := sim.modelServing(), sim.liveCapacity(), sim.freeGPUs()
	replicas, _, maxUnavailable := budget(&ms.Spec)
	size := 0
	for _, r := range ms.Spec.Template.Roles {
		size += int(*r.Replicas) * int(1+r.WorkerReplicas)
	}
	if size == 0 {
		return
	}
	update, outdated, partial, protected := sim.updateHash(), 0, 0, 0
	waitsIn := func(g int) func(*corev1.Pod) bool {
		return func(p *corev1.Pod) bool { return groupOf(p) == g && p.Spec.NodeName == "" }
	}
	for g, group := range sim.podsByReplica() {
		ready := 0
		for _, r := range group {
			if sim.available(r) {
				ready += len(r.pods)
			}
		}
		isUpdated := sim.newest(group) == update
		if byRole(&ms.Spec) {
			isUpdated = sim.hasAllRolesUpdated(ms, group)
		}
		switch {
		case isUpdated && ready < size:
			partial++
			if size-ready <= free {
				sim.violate("no progress: group %d lacks %d Pods, and %d GPUs are free", g, size-ready, free)
			}
		case isUpdated:
		case exceptProtectedGroup.Applies(sim.isProtected(g)):
			protected++
		case byRole(&ms.Spec) && exceptRoleRollout.Applies(ready < size || slices.ContainsFunc(sim.ownedPods(), waitsIn(g))):
			partial++
		default:
			outdated += min(1, len(sim.scheduledReplicas(sim.ownedPods(), g)))
		}
	}
	switch {
	case len(c.serving) == 0 && replicas > protected && size <= free:
		sim.violate("no progress: no group serves, but one of %d Pods fits on the %d free GPUs", size, free)
	case outdated > 0 && len(c.serving) == 0:
		sim.violate("no progress: the model is down, and the rollout keeps %d outdated groups", outdated)
	case outdated > 0 && partial == 0 && len(c.serving) > replicas-maxUnavailable:
		sim.violate("no progress: %d groups are outdated, although %d serve", outdated, len(c.serving))
	}
}

// isProtected reports whether a pause or a partition may keep a group, or some of its replicas, outdated.
func (sim *simulation) isProtected(g int) bool {
	spec := &sim.modelServing().Spec
	if byRole(spec) || isPercentage(groupPartition(spec)) {
		return isPaused(spec) || hasPartition(spec) // The planner chooses the groups that a percentage protects.
	}
	return isPaused(spec) || sim.positionOf(g, "", g) < protectedOrdinals(groupPartition(spec))
}

// hasAllRolesUpdated reports whether a group has exactly the roles of the spec, each with its current template.
func (sim *simulation) hasAllRolesUpdated(ms *workloadv1alpha1.ModelServing, group map[string]*roleReplicaPods) bool {
	present := map[string]bool{}
	for _, r := range group {
		present[r.role] = true
		if originalLabel(r.pods[0], names.LabelRoleTemplateHash) != sim.roleHashes(ms)[r.role] {
			return false
		}
	}
	return !slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return *r.Replicas > 0 && !present[r.Name] })
}
