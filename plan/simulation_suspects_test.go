package plan_test

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// reportSuspect lets the Gateway report enough failed requests to blame a single Pod of the revision that it is
// analyzing. It does nothing if pod is nil or cannot be blamed (see canBeSuspect).
func (sim *simulation) reportSuspect(pod *corev1.Pod) {
	if pod == nil || !sim.canBeSuspect(pod) {
		return
	}
	sim.reportFailingRevision()
	sim.gateway.failure.Suspects = []podreport.Suspect{{Pod: podreport.Key(pod), Requests: 5, NewPodFailures: 5}}
	sim.reportRequests()
}

func (sim *simulation) canBeSuspect(pod *corev1.Pod) bool {
	judged := sim.modelServing().Status.JudgedRevisions
	return podreport.OpenComparison(judged) != "" && podreport.PodsOf(judged[len(judged)-1]).Include(pod.Labels) &&
		isEntry(pod) && pod.Spec.NodeName != "" && !podreport.IsSuspect(judged, pod)
}

// isSuspect reports whether the pass blames a Pod's role replica for failed requests.
func (p *pass) isSuspect(pod *corev1.Pod) bool {
	return slices.ContainsFunc(p.snapshot.Pods, func(entry *corev1.Pod) bool {
		return podreport.IsSuspect(p.plan.Status.JudgedRevisions, entry) && entry.DeletionTimestamp == nil && replicaKeyOf(entry) == replicaKeyOf(pod)
	})
}

func TestSuspectPods(t *testing.T) {
	const (
		twoNew      = tryVersion + nextReplica
		blamesPod   = "run; expect condition 1 RolloutStalled NewPodFails; expect condition 1 Ready NewPodFails; "
		suspect     = twoNew + "suspect POD3; " + blamesPod
		blamesNoPod = "expect condition 0 RolloutStalled NewPodFails; "
		replace     = "delete POD3; run-now; "
	)
	playWithBothTypes(t, "4", map[string]string{
		"the hold":                  suspect + versions(2, 2) + isNotHeld + "expect events 1 NewPodFails",
		"a new leader":              suspect + "gateway; crash; tick 2h; " + blamesPod + versions(2, 2),
		"the Pod is replaced":       suspect + replace + blamesNoPod + "run; " + versions(0, 4),
		"the Pod is evicted":        suspect + "evicted POD3; run; " + versions(0, 4),
		"the Pod has already gone":  twoNew + "suspect POD3; delete POD3; run; " + versions(0, 4),
		"an old Pod is lost":        suspect + "delete POD0; " + blamesPod + "expect ready 4",
		"a scale-down takes it":     suspect + "set REPLICAS 3; run; " + versions(0, 3),
		"another Pod fails too":     suspect + hold + versions(2, 2),
		"it fails on the same node": suspect + replace + "suspect POD3; " + blamesPod + isNotHeld,
		"it fails on another node":  suspect + "cordon node-0; " + replace + "suspect POD3; run; " + isHeld,
		"undo":                      suspect + "set image a 1; run; " + versions(4, 0) + blamesNoPod,
		"Never":                     suspect + "set hold Never; run; " + versions(0, 4) + blamesNoPod,
		"with a surge":              withSurge + twoNew + "tick 31s; run-now; suspect POD4; " + blamesPod + "delete POD4; run; " + versions(0, 4),
	})
}

// TestSimulationWithSuspectPods runs the clusters of TestSimulationWithOtherServers, and lets the Gateway blame
// individual Pods for failed requests at random moments.
func TestSimulationWithSuspectPods(t *testing.T) { runGenerator(t) }

func runWithSuspectPods(g *generator) ([]string, error) {
	header := g.serversHeader()
	g.opening = append(g.opening[1:], "gateway") // The dropped first step would add a Gateway that sends no reports.
	next := func(sim *simulation) string {
		if len(g.opening) > 0 {
			return g.serversStep(sim)
		}
		candidates := slices.DeleteFunc(slices.Clone(sim.ownedPods()), func(p *corev1.Pod) bool { return !sim.canBeSuspect(p) })
		if len(candidates) > 0 && g.IntN(4) == 0 {
			return "suspect " + candidates[g.IntN(len(candidates))].Name
		}
		if g.IntN(8) == 0 {
			return g.Pick("run-now", "run-now", "streams 2m")
		}
		return g.serversStep(sim)
	}
	return runSteps(header, next, 80)
}
