package plan_test

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// quotaRounds is the number of consecutive rounds in which the Pods must not change before runUnderQuota checks the
// result. quotaWait is the simulated time between two rounds.
const (
	quotaRounds = 8
	quotaWait   = time.Minute
)

// runUnderQuota runs the cluster with a quota until the Pods no longer change, checks the result and
// removes the quota.
func (sim *simulation) runUnderQuota() {
	for still, round := 0, 0; still < quotaRounds; still, round = still+1, round+1 {
		if sim.quota == 0 {
			return
		}
		if round == maxRounds {
			sim.violate("no convergence under a quota of %d Pods after %d rounds", sim.quota, round)
			return
		}
		before := len(sim.stores[pods].events)
		sim.repair()
		sim.finishPass()
		if sim.violation != nil {
			return
		}
		sim.runKubelets()
		sim.syncCaches()
		sim.updateRecords("fault")
		sim.onRoundFinished()
		sim.now = sim.now.Add(quotaWait)
		if len(sim.stores[pods].events) > before {
			still = 0
		}
	}
	sim.checkQuota()
	sim.quota = 0
	sim.manager.trigger()
}

// checkQuota checks that the Pod quota is not spread over several incomplete groups, and that as many groups as fit are
// complete.
func (sim *simulation) checkQuota() {
	ms := sim.modelServing()
	wanted := sim.revision(sim.updateHash())
	if wanted == nil || ptr.Deref(ms.Spec.Replicas, 1) == 0 || exceptQuotaAndGPUs.Applies(sim.gpus > 0) {
		return
	}
	isOlder := func(current string) bool { return current != "" && current != ms.Status.UpdateRevision }
	keepsOlder := isOlder(ms.Status.CurrentRevision) ||
		slices.ContainsFunc(ms.Status.Roles, func(r workloadv1alpha1.RoleStatus) bool { return isOlder(r.CurrentRevision) })
	if exceptQuotaInPartition.Applies(hasPartition(&ms.Spec) && keepsOlder) {
		return
	}
	t, err := revision.Decode(wanted)
	if err != nil {
		sim.violate("%v", err)
		return
	}
	size := 0
	for i := range t.Roles {
		size += revision.RoleReplicas(ms, t, t.Roles[i].Name) * (1 + int(t.Roles[i].WorkerReplicas))
	}
	if size == 0 {
		return
	}
	isOutdated := func(p *corev1.Pod) bool { return p.Labels[names.LabelRevision] != wanted.Labels[names.LabelRevision] }
	if exceptQuotaInRollout.Applies(slices.ContainsFunc(sim.ownedPods(), isOutdated)) {
		return
	}
	ofGroup := map[int][]*corev1.Pod{}
	for _, p := range sim.ownedPods() {
		ofGroup[groupOf(p)] = append(ofGroup[groupOf(p)], p)
	}
	complete, partial, kept := 0, 0, 0
	for _, g := range slices.Sorted(maps.Keys(ofGroup)) {
		all := ofGroup[g]
		switch {
		case len(all) >= size && !slices.ContainsFunc(all, func(p *corev1.Pod) bool { return !isReady(p) }):
			complete++
		case exceptQuotaKept.Applies(slices.ContainsFunc(all, func(p *corev1.Pod) bool { return sim.hasBeenReady[p.UID] || p.DeletionTimestamp != nil })):
			kept++
		default:
			partial++
		}
	}
	if fit := min(int(ptr.Deref(ms.Spec.Replicas, 1)), sim.quota/size); partial > 1 || complete+kept < fit {
		sim.violate("with a quota of %d Pods %d groups of %d Pods are complete and %d are not; %d fit: %v", sim.quota, complete, size, partial, fit, sizes(ofGroup))
	}
}

// hasPartition reports whether the spec has a nonzero partition for its groups or for any role. This matters under a
// quota, because a group that could be recreated with another revision does not release its quota.
func hasPartition(spec *workloadv1alpha1.ModelServingSpec) bool {
	return scaled(groupPartition(spec), 1, true, 0) > 0 || slices.ContainsFunc(spec.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return r.Partition != nil && r.Partition.String() != "0"
	})
}

func sizes(groups map[int][]*corev1.Pod) map[int]int {
	out := map[int]int{}
	for g, all := range groups {
		out[g] = len(all)
	}
	return out
}

// checkQuotaRelease checks that Gangway deletes a Pod to release quota only if the group or role replica being removed
// has no Ready Pod.
func (sim *simulation) checkQuotaRelease(pod *corev1.Pod) {
	for _, p := range sim.manager.pass.snapshot.Pods {
		if (replicaKeyOf(p) == replicaKeyOf(pod) || groupOf(p) == groupOf(pod) && sim.isGroupRemoved(originalLabel(p, names.LabelGroup), p)) && isReady(p) {
			sim.violate("Pod %s is deleted to release quota, but Pod %s of its unit is Ready", pod.Name, p.Name)
		}
	}
}
