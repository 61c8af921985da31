package plan_test

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// freeze makes a Pod's engine hang until its container restarts. The Pod stays Ready, and its requests are lost. freeze
// does nothing unless the Pod receives requests from Gangway's own Gateway.
func (sim *simulation) freeze(pod *corev1.Pod) {
	g := &sim.gateway
	if pod == nil || g.report == nil || !sim.getsRequests(pod) || !controlledBy(pod, sim.modelServing().UID) {
		return
	}
	g.frozen[pod.UID] = pod.Status.ContainerStatuses[0].RestartCount
	sim.markFailed(pod)
	sim.recordFailure(pod, true)
	sim.reportRequests()
}

func (sim *simulation) isFrozen(pod *corev1.Pod) bool {
	restarts, froze := sim.gateway.frozen[pod.UID]
	return froze && (len(pod.Status.ContainerStatuses) == 0 || restarts == pod.Status.ContainerStatuses[0].RestartCount)
}

func (sim *simulation) hasFrozenEngine(all []*corev1.Pod, group int) bool {
	return slices.ContainsFunc(all, func(p *corev1.Pod) bool { return sim.isFrozen(p) && groupOf(p) == group })
}

func (sim *simulation) isReplicaFrozen(all []*corev1.Pod, pod *corev1.Pod) bool {
	return slices.ContainsFunc(all, func(p *corev1.Pod) bool { return sim.isFrozen(p) && replicaKeyOf(p) == replicaKeyOf(pod) })
}

// hungEngines returns the keys of the Pods that the proxy Pods report as hung. Proxy Pods only check the Pods to which
// they send requests.
func (sim *simulation) hungEngines() (keys []string) {
	for _, p := range sim.ownedPods() {
		if sim.isFrozen(p) && sim.getsRequests(p) {
			keys = append(keys, podreport.Key(p))
		}
	}
	return keys
}

// checkHangs checks that a pass starts to recover hung engines in at most maxUnavailable groups, or in one group if
// maxUnavailable is 0.
func (sim *simulation) checkHangs(p *pass) {
	var groups []string
	for _, r := range p.plan.Status.Recoveries {
		isOld := func(old workloadv1alpha1.RecoveryStatus) bool {
			isEscalated := r.RoleID == "" && old.RoleID != "" && old.HungPod == r.HungPod
			return old.Group == r.Group && (isEscalated || old.RoleID == r.RoleID && old.Count == r.Count)
		}
		if r.HungPod != "" && !slices.ContainsFunc(p.observed.Status.Recoveries, isOld) {
			groups = append(groups, r.Group)
		}
	}
	if _, _, maxUnavailable := budget(&p.observed.Spec); len(slices.Compact(groups)) > max(1, maxUnavailable) {
		sim.violate("the groups %v are recovered from hangs at once, with maxUnavailable %d", groups, maxUnavailable)
	}
}
