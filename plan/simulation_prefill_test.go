package plan_test

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// prefillHeader draws a busy cluster whose role b is the prefill role of a. In some, the field is added to running Pods.
func (g *generator) prefillHeader(header string) string {
	header, _, _ = strings.Cut(header, " roles=")
	header += fmt.Sprintf(" replicas=%d roles=a:%s,b:%s route=30", 1+g.IntN(3), g.Pick("1:0", "2:0", "1:1"), g.Pick("1:0", "2:0", "3:0", "2:1"))
	g.opening = []string{"run", "set prefill b", "run", "set image b 2"}
	return header + g.Pick("", " prefill=b", " prefill=b")
}

// getsPrompts reports whether the control plane lists a Pod as a prefill server.
func getsPrompts(p *corev1.Pod) bool {
	return isReady(p) && p.Labels[names.LabelServing] == prefilldecode.Serving
}

// checkHandOvers checks that a deletion leaves a prefill server its hook, while a decode server may still read from it.
func (sim *simulation) checkHandOvers(pod *corev1.Pod, a action.Action) {
	ms := sim.manager.pass.snapshot.ModelServing
	isPrefill := isEntry(pod) && originalLabel(pod, names.LabelRole) == prefilldecode.Of(ms).PrefillRole
	open, known := sim.manager.pass.report.Left(pod)
	if allAreRead := known && open == 0; allAreRead || !isPrefill || a.GracePeriodSeconds == 0 || !sim.now.Before(sim.lastRequest[pod.UID].Add(drainTime)) {
		return
	}
	for _, decode := range sim.ownedPods() {
		if isFront(ms, decode) && groupOf(decode) == groupOf(pod) && isReady(decode) && decode.DeletionTimestamp == nil && !isRemoving(&sim.modelServing().Status, decode) {
			sim.violate("hand-overs lost: Pod %s is deleted (%s) at once while Pod %s runs", pod.Name, a.Reason, decode.Name)
		}
	}
}

// checkPrefillAtRest checks that the prefill servers are the whole ones in the groups that get requests.
func (sim *simulation) checkPrefillAtRest() {
	ms, all, replicas := sim.modelServing(), sim.ownedPods(), sim.podsByReplica()
	for _, p := range all {
		want := isEntry(p) && originalLabel(p, names.LabelRole) == prefilldecode.Of(ms).PrefillRole &&
			!isRemoving(&ms.Status, p) && updateOf(&ms.Status, p) == nil &&
			sim.available(replicas[groupOf(p)][originalLabel(p, names.LabelRoleID)]) &&
			slices.ContainsFunc(all, func(decode *corev1.Pod) bool { return groupOf(decode) == groupOf(p) && sim.getsRequests(decode) })
		if got := getsPrompts(p); got != want {
			sim.violate("prefill servers: Pod %s gets prompts: %t, want %t", p.Name, got, want)
		}
	}
}
