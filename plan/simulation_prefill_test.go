package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// prefillHeader returns a script header in which role b is the prefill role for role a, and queues the opening steps
// for busyStep. In some runs, prefillDecode is enabled only after the Pods are running.
func (g *generator) prefillHeader(header string) string {
	header, _, _ = strings.Cut(header, " roles=")
	header += fmt.Sprintf(" replicas=%d roles=a:%s,b:%s route=30", 1+g.IntN(3), g.Pick("1:0", "2:0", "1:1"), g.Pick("1:0", "2:0", "3:0", "2:1"))
	g.opening = []string{"run", "set prefill b", "run", "set image b 2"}
	return header + g.Pick("", " prefill=b", " prefill=b")
}

// getsPrompts reports whether the Gateway's control plane lists a Pod as a prefill server.
func getsPrompts(p *corev1.Pod) bool {
	return isReady(p) && p.Labels[names.LabelServing] == prefilldecode.Serving
}

// checkKVTransfers checks that deleting a prefill server does not shorten its grace period while a decode server may
// still read its KV cache. The prefill server's preStop hook needs that time.
func (sim *simulation) checkKVTransfers(pod *corev1.Pod, a action.Action) {
	ms := sim.manager.pass.snapshot.ModelServing
	isPrefill := isEntry(pod) && originalLabel(pod, names.LabelRole) == prefilldecode.Of(ms).PrefillRole
	if !isPrefill || a.GracePeriodSeconds == 0 || !sim.now.Before(sim.lastRequest[pod.UID].Add(drainTime)) {
		return
	}
	for _, decode := range sim.ownedPods() {
		if isFront(ms, decode) && groupOf(decode) == groupOf(pod) && isReady(decode) && decode.DeletionTimestamp == nil && !isRemoving(&sim.modelServing().Status, decode) {
			sim.violate("hand-overs lost: Pod %s is deleted (%s) at once while Pod %s runs", pod.Name, a.Reason, decode.Name)
		}
	}
}

// checkPrefillAtRest checks that the listed prefill servers are exactly the complete prefill replicas whose group has a
// decode server with the same weights that receives requests or is on standby.
func (sim *simulation) checkPrefillAtRest() {
	ms, all, replicas := sim.modelServing(), sim.ownedPods(), sim.podsByReplica()
	for _, p := range all {
		want := isEntry(p) && originalLabel(p, names.LabelRole) == prefilldecode.Of(ms).PrefillRole &&
			slices.ContainsFunc(p.Spec.Containers[0].Env, func(v corev1.EnvVar) bool { return v.Name == engine.EnvSideChannelHost }) &&
			!isRemoving(&ms.Status, p) && updateOf(&ms.Status, p) == nil &&
			sim.available(replicas[groupOf(p)][originalLabel(p, names.LabelRoleID)]) &&
			slices.ContainsFunc(all, func(decode *corev1.Pod) bool {
				return groupOf(decode) == groupOf(p) && (sim.getsRequests(decode) || isOnStandby(decode, names.EntryValue)) && sharesCache(p, decode)
			})
		if got := getsPrompts(p) || isOnStandby(p, prefilldecode.Serving); got != want {
			sim.violate("prefill servers: Pod %s gets prompts: %t, want %t", p.Name, got, want)
		}
	}
}

// TestNodeDrainsLeaveAPair drains one node after another under a model with a single group, which moves to replacement
// replicas. A prefill/decode pair must keep serving throughout.
func TestNodeDrainsLeaveAPair(t *testing.T) {
	for level, surge := range map[string][]string{
		"group": {"set maxUnavailable 0", "set maxSurge 1"},
		"role":  {"set roleMaxSurge a 1", "set roleMaxSurge b 1"},
	} {
		sim := newSimulation(makeModelServing("cluster type=" + level + " recovery=RoleRecreate replicas=1 roles=a:1:0,b:1:1 route=30 prefill=b"))
		for _, step := range append(surge, "run") {
			sim.step(step)
		}
		first := sim.ownedPods()
		for node := range nodeCount {
			for range 8 {
				for _, step := range []string{fmt.Sprintf("drain node-%d %ss", node, level), "rounds 1", "rounds 1", "tick 25s", "rounds 1"} {
					sim.step(step)
					if !sim.hasPair() {
						t.Fatalf("by %s: no pair is left after %q", level, step)
					}
				}
			}
			sim.step(fmt.Sprint("uncordon node-", node))
		}
		sim.converge()
		if sim.violation != nil {
			t.Errorf("by %s: %v", level, sim.violation)
		}
		for _, old := range first {
			if p := sim.pod(old.Name); p != nil && p.UID == old.UID {
				t.Errorf("by %s: Pod %s has not moved", level, p.Name)
			}
		}
	}
}

func (sim *simulation) hasPair() bool {
	all := slices.DeleteFunc(slices.Clone(sim.ownedPods()), func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil })
	return slices.ContainsFunc(all, func(prefill *corev1.Pod) bool {
		return getsPrompts(prefill) && slices.ContainsFunc(all, func(p *corev1.Pod) bool { return groupOf(p) == groupOf(prefill) && sim.getsRequests(p) })
	})
}
