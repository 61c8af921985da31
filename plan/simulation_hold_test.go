package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
)

// reportFailingRevision carries out the step "contradict". The Gateway reports that only the new Pods of the revision
// under analysis fail requests, with enough evidence to hold the rollout.
func (sim *simulation) reportFailingRevision() {
	// A drain is identified by the second in which it began. In reality, a drain, a hold and a new edit cannot all
	// happen within one second, so advance the clock.
	beganJustNow := func(p *corev1.Pod) bool {
		return podreport.DrainKey(p) != "" && sim.drainBegan(p).Equal(sim.timestamp().Time)
	}
	if slices.ContainsFunc(sim.ownedPods(), beganJustNow) {
		sim.now = sim.now.Add(time.Second)
	}
	for _, e := range sim.modelServing().Status.JudgedRevisions {
		if e.Failure == nil {
			evidence := workloadv1alpha1.RevisionFailure{Time: sim.timestamp(), Requests: 8, Contradictions: 5, Statuses: []int32{500}}
			sim.gateway.failure = &podreport.Failure{Comparison: podreport.ComparisonKey(&e), Evidence: evidence}
		}
	}
	sim.reportRequests()
	sim.manager.trigger()
}

func (sim *simulation) isHeld() bool {
	return meta.IsStatusConditionTrue(sim.modelServing().Status.Conditions, workloadv1alpha1.ConditionRolloutStalled)
}

// failsRequests reports whether the pass knows that a Pod's role replica or revision fails requests.
func (p *pass) failsRequests(pod *corev1.Pod) bool {
	return p.isSuspect(pod) || slices.ContainsFunc(p.plan.Status.JudgedRevisions, func(e workloadv1alpha1.JudgedRevision) bool {
		selector, err := labels.Parse(e.PodSelector)
		return err == nil && e.Failure != nil && selector.Matches(labels.Set(pod.Labels))
	})
}

// withoutCanceledSteps returns the observed ModelServing without the removals and in-place updates that this pass
// cancels, for example because it holds the rollout. Their Pods return to service, so they count as capacity both
// before and after the pass.
func (p *pass) withoutCanceledSteps() *workloadv1alpha1.ModelServing {
	ms := *p.snapshot.ModelServing
	ms.Status.Removals = slices.DeleteFunc(slices.Clone(ms.Status.Removals), func(r workloadv1alpha1.RemovalStatus) bool {
		// The same pass can cancel the removal of a group, and scale one of its roles down.
		step := workloadv1alpha1.ModelServingStatus{Removals: []workloadv1alpha1.RemovalStatus{r}}
		return slices.ContainsFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool { return isRemoving(&step, pod) && !isStopping(&p.plan.Status, pod) })
	})
	ms.Status.InPlaceUpdates = slices.DeleteFunc(slices.Clone(ms.Status.InPlaceUpdates), func(u workloadv1alpha1.InPlaceUpdateStatus) bool {
		step := workloadv1alpha1.ModelServingStatus{InPlaceUpdates: []workloadv1alpha1.InPlaceUpdateStatus{u}}
		stopped := slices.DeleteFunc(slices.Clone(p.snapshot.Pods), func(pod *corev1.Pod) bool { return !isStopping(&step, pod) })
		return len(stopped) > 0 && !slices.ContainsFunc(stopped, func(pod *corev1.Pod) bool { return isStopping(&p.plan.Status, pod) })
	})
	return &ms
}

// These script fragments are shared by the tests of held rollouts. Their steps are separated by semicolons.
const (
	withSurge = "set SURGE 1; set UNAVAILABLE 0; "
	// tryVersion starts a rollout and ends when the first new replica is Ready. nextReplica ends when one more new
	// replica is Ready.
	tryVersion  = "set image a 2; run-now; "
	nextReplica = "tick 62s; run-now; "
	isHeld      = "expect condition 1 RolloutStalled NewRevisionFails; expect condition 1 Ready NewRevisionFails; " +
		"expect condition 1 Progressing RolloutStalled; "
	hold      = "contradict; run; " + isHeld
	isNotHeld = "expect condition 0 RolloutStalled NewRevisionFails; "
)

// versions returns "expect" steps for the Pods of each image. counts[0] is the number of Pods with llm:1, counts[1] the
// number with llm:2, and so on. All of these Pods must be Ready.
func versions(counts ...int) (steps string) {
	for i, n := range counts {
		steps += fmt.Sprintf("expect ready %[1]d llm:%[2]d; expect pods %[1]d llm:%[2]d; ", n, i+1)
	}
	return steps
}

func playHold(t *testing.T, header, steps string) {
	t.Helper()
	script := parseScript(strings.ReplaceAll("cluster route=30 minReady=60 "+header+"; run; gateway; "+steps, ";", "\n"))
	if err := replay(script); err != nil {
		t.Errorf("%v\n%s", err, recordRun(script))
	}
}

// Each script runs twice: with four ServingGroups, and with four replicas of one role. Each "run" step continues until
// further passes write nothing.
func TestHeldRollouts(t *testing.T) {
	scripts := map[string]string{
		"a good version":     withSurge + tryVersion + "run; " + versions(0, 4) + isNotHeld,
		"Never":              "set hold Never; " + tryVersion + "contradict; run; " + versions(0, 4) + isNotHeld,
		"the first step":     withSurge + tryVersion + hold + versions(4, 1) + "expect events 1 NewRevisionFails",
		"a later step":       tryVersion + nextReplica + hold + versions(2, 2),
		"an eviction":        withSurge + tryVersion + hold + "evicted POD0; run-now; " + isHeld + versions(4, 0),
		"a spot node ends":   withSurge + tryVersion + hold + "notice node-0; run; disconnect node-0; run; " + isHeld + versions(4, 0),
		"a new leader":       tryVersion + hold + "gateway; crash; tick 2h; run; " + isHeld + versions(3, 1) + "expect events 1 NewRevisionFails",
		"recovery":           tryVersion + nextReplica + hold + "delete POD0; run; " + versions(2, 2),
		"all old Pods lost":  tryVersion + nextReplica + hold + "delete POD0; delete POD1; run; " + versions(2, 2),
		"the new Pod lost":   tryVersion + hold + "delete POD3; run; " + isHeld + versions(4, 0),
		"the surge lost":     withSurge + tryVersion + hold + "delete POD4; run; " + isHeld + versions(4, 0),
		"scaling":            tryVersion + hold + "set REPLICAS 6; run; " + versions(5, 1) + "set REPLICAS 5; run; " + versions(5, 0),
		"scaling in a surge": withSurge + tryVersion + hold + "set REPLICAS 6; run; " + versions(6, 1) + "set REPLICAS 2; run; " + versions(2, 1),
		"through zero":       tryVersion + hold + "set REPLICAS 0; run; set REPLICAS 4; run; " + isHeld + versions(4, 0),
		"a partition":        "set PARTITION 3; " + tryVersion + "run; " + hold + "set PARTITION 0; run; " + versions(3, 1),
		"a pause":            tryVersion + "set paused true; run; " + hold + "delete POD3; run; set paused false; run; " + versions(4, 0),
		"no sleep":           "turn awake; set PARTITION 3; " + tryVersion + "run; " + hold + "turn sleep; run; " + versions(3, 1),
		"undo":               withSurge + tryVersion + nextReplica + hold + "set image a 1; run; " + versions(4, 0) + isNotHeld,
		"undo in a pause":    tryVersion + hold + "set paused true; set image a 1; run; delete POD3; run; " + versions(4, 0),
		"going on":           tryVersion + hold + "tick 2h; set hold Never; run; " + versions(0, 4) + "expect events 0 RolloutStalled",
		"the default stated": tryVersion + hold + "set hold ServerErrors; run; " + isHeld,
		"setting the field":  "set hold AllErrors; run; set hold Never; run; expect events 0 RoleDeleting; expect events 0 RolloutStarted",
		"another edit":       tryVersion + hold + "set REPLICAS 5; run; set image a 3; run-now; " + versions(4, 0, 1) + "run; " + versions(0, 0, 5),
		"a second failure":   tryVersion + nextReplica + hold + "set image a 3; run-now; " + hold + "delete POD0; run; " + versions(2, 1, 1),
		"a drain has begun":  tryVersion + "streams 1h; " + nextReplica + "expect requests 2 llm:1; " + hold + "expect requests 3 llm:1; " + versions(3, 1),
		"one replica": "set REPLICAS 1; run; " + withSurge + tryVersion + "streams 1h; " + nextReplica + "expect requests 0 llm:1; " +
			"contradict; round; expect requests 1 llm:1; run; " + versions(1, 1),
	}
	playWithBothTypes(t, "4", scripts)
}

// playWithBothTypes runs each script under both rollout types: with the given number of ServingGroups, and with that
// many replicas of one role. It replaces placeholders such as SURGE and POD0 with the setting or Pod name for each
// type.
func playWithBothTypes(t *testing.T, replicas string, scripts map[string]string) {
	t.Helper()
	for header, words := range map[string]*strings.Replacer{
		"type=group replicas=" + replicas + " roles=a:1:0": strings.NewReplacer("SURGE", "maxSurge", "UNAVAILABLE", "maxUnavailable", "REPLICAS", "replicas",
			"PARTITION", "partition", "POD0", "m-0-a-0-0", "POD1", "m-1-a-0-0", "POD3", "m-3-a-0-0", "POD4", "m-4-a-0-0"),
		"type=role replicas=1 roles=a:" + replicas + ":0": strings.NewReplacer("SURGE", "roleMaxSurge a", "UNAVAILABLE", "roleMaxUnavailable a", "REPLICAS", "roleReplicas a",
			"PARTITION", "rolePartition a", "POD0", "m-0-a-0-0", "POD1", "m-0-a-1-0", "POD3", "m-0-a-3-0", "POD4", "m-0-a-4-0"),
	} {
		for name, steps := range scripts {
			t.Run(strings.Fields(header)[0]+"/"+name, func(t *testing.T) { playHold(t, header, words.Replace(steps)) })
		}
	}
}

func TestAFailingSurgeGivesWayToTheOnlyOldReplica(t *testing.T) {
	const (
		held     = "gpus 2; " + withSurge + tryVersion + hold
		loseGPU  = "gpus 1; delete POD0; run-now; "
		failOnce = "tick 5s; crashloop POD0; round; "
		breakGPU = "delete POD0; round; kubelets; round; round; round; sicken POD0; run-now; " + failOnce + failOnce + failOnce
	)
	playWithBothTypes(t, "1", map[string]string{
		"no node":              held + loseGPU + "run; " + isHeld + versions(1, 0),
		"no node, and undo":    held + loseGPU + "set image a 1; run; " + versions(1, 0),
		"no node, and an edit": held + loseGPU + "set image a 3; run; expect pods 0 llm:2; expect ready 1",
		"no node, and a loss":  held + loseGPU + "streams 5m; tick 11s; run-now; delete POD0; run; " + versions(1, 0),
		"not Ready, and undo":  held + "sicken POD0; set image a 1; run; expect pods 0 llm:2; expect ready 1",
		"a move waits for the room": held + "hang POD1; " + breakGPU + "run-now; tick 31s; run-now; expect pods 0 llm:2; expect events 0 moving; " +
			"unhang POD1; run; expect events 1 moving; " + versions(1, 0),
		"no capacity without the surge": held + "hang POD1; " + breakGPU + "run-now; gpus 1; unhang POD1; tick 31s; run-now; tick 2m; run-now; " +
			"expect condition 1 StartsFailing NoCapacity; expect events 0 moving; expect events 1 restarts in place; expect pods 0 llm:2",
	})
}

func TestFailingReplicasBlockNoWorkingVersion(t *testing.T) {
	held := "gpus 3; " + withSurge + tryVersion + nextReplica + "tick 31s; run-now; " + hold + versions(1, 2)
	playWithBothTypes(t, "2", map[string]string{
		"no node":                held + "gpus 2; delete POD0; run; " + versions(1, 1),
		"undo without room":      held + "gpus 2; delete POD0; run-now; set image a 1; run; " + versions(2, 0),
		"undo keeps the budget":  held + "set image a 1; run-now; tick 31s; run-now; " + versions(2, 1),
		"undo beside a stand-in": held + "notice node-0; run; " + versions(2, 1) + "set image a 1; run; expect pods 0 llm:2; connect node-0",
		"an edit cannot start":   held + "set image a broken; run; expect pods 0 llm:2; expect ready 2 llm:1",
	})
}

func TestHoldMeetsOtherFeatures(t *testing.T) {
	const (
		groups   = "type=group replicas=4 roles=a:1:0"
		single   = "type=group replicas=1 roles=a:1:0 maxSurge=1 maxUnavailable=0"
		pairs    = "type=role replicas=1 roles=a:3:0,b:2:0 prefill=b"
		inPlace  = tryVersion + "tick 31s; run-now; "
		evictOld = "drain node-0 groups; run-now; "
	)
	for name, tc := range map[string]struct{ header, steps string }{
		"in place": {groups + " method=InPlace", inPlace + hold + versions(3, 1) + "set image a 1; run; " + versions(4, 0)},
		"in place, a drain has begun": {
			groups + " method=InPlace", inPlace + nextReplica + "expect requests 2 llm:1; " + hold + "expect requests 3 llm:1; expect restarted 1",
		},
		"the last old Pod is deleted": {single, tryVersion + "hang m-0-a-0-0; " + nextReplica + "contradict; run-now; unhang m-0-a-0-0; run; " + versions(1, 1)},
		"a stand-in takes the surge": {
			single, "gpus 2; " + tryVersion + hold + evictOld + versions(2, 0) + nextReplica + evictOld + "run; " + versions(1, 0) + isHeld,
		},
		"prefill and decode": {
			pairs, "set model old; run; set model new; run-now; " + hold + "delete m-0-b-0-0; delete m-0-a-2-0; run; expect ready 4 old; expect ready 1 new",
		},
		"an edit mends one of two roles": {pairs, "set image b 2; " + tryVersion + hold + "set image b 3; run; " + versions(0, 3, 2) + isNotHeld},
	} {
		t.Run(name, func(t *testing.T) { playHold(t, tc.header, tc.steps) })
	}
}

// fourGroupsAfter returns a simulation of a model with four groups after the given steps, which are separated by
// semicolons.
func fourGroupsAfter(t *testing.T, steps string) *simulation {
	t.Helper()
	sim := newSimulation(makeModelServing("cluster route=30 minReady=60 replicas=4 roles=a:1:0"))
	for _, step := range parseScript(strings.ReplaceAll(steps, ";", "\n")) {
		sim.step(step)
	}
	if sim.violation != nil {
		t.Fatal(sim.violation)
	}
	return sim
}

func TestHeldRenameKeepsTheOldNameThroughZero(t *testing.T) {
	sim := fourGroupsAfter(t, "listen "+names.GatewayController+"; set model x; set name first; run; gateway; set name second; "+tryVersion+hold+
		"set replicas 0; run-now; set replicas 2; run; "+versions(2, 0))
	if !sim.isRouted("first") {
		t.Error("the route has lost the only name that the Pods know")
	}
}

func TestFailingPodsProtectNoOldPodFromEviction(t *testing.T) {
	sim := fourGroupsAfter(t, "run; gateway; "+tryVersion+nextReplica+hold)
	s := sim.manager.snapshot(sim.modelServing())
	for _, tc := range []struct {
		pod     string
		minimum int
		want    bool
	}{{"m-0-a-0-0", 1, true}, {"m-0-a-0-0", 2, false}, {"m-3-a-0-0", 3, true}, {"m-3-a-0-0", 4, false}} {
		if got := plan.CheckEviction(s, tc.pod, plan.EvictionMinimum{Groups: tc.minimum}, sim.now); got.Allowed != tc.want {
			t.Errorf("%s with two old groups and minAvailable %d: %+v", tc.pod, tc.minimum, got)
		}
	}
}

// TestSimulationWithFailingVersions runs the clusters of TestSimulationWithOtherServers, and lets the Gateway report at
// random moments that the new revision fails requests.
func TestSimulationWithFailingVersions(t *testing.T) { runGenerator(t) }

func runWithFailingVersions(g *generator) ([]string, error) {
	header := g.serversHeader()
	g.opening = append(g.opening[1:], "gateway") // The dropped first step would add a Gateway that sends no reports.
	next := func(sim *simulation) string {
		if len(g.opening) == 0 && g.IntN(8) == 0 {
			return g.Pick("contradict", "contradict", "run-now", "streams 2m")
		}
		return g.serversStep(sim)
	}
	return runSteps(header, next, 80)
}
