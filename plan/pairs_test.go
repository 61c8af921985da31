package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
)

// In these tests role a is decode and role b is prefill. Both serve org/x when a script begins.
func splitScript(cluster, steps string) string {
	return "cluster type=role route=30 " + strings.Replace(cluster, "roles=", "replicas=1 roles=", 1) + " prefill=b model=x; run;" + steps
}

func afterScript(t *testing.T, text string) *simulation {
	t.Helper()
	script := parseScript(strings.ReplaceAll(text, ";", "\n"))
	sim := newSimulation(makeModelServing(script[0]))
	for _, step := range script[1:] {
		sim.step(step)
	}
	if sim.violation != nil {
		t.Fatalf("%v\nthe run:\n%s", sim.violation, replayLog(script))
	}
	return sim
}

const surgeBoth = "set roleMaxSurge a 1; set roleMaxUnavailable a 0; set roleMaxSurge b 1; set roleMaxUnavailable b 0;"

func TestPairsAcrossNewWeights(t *testing.T) {
	for name, tc := range map[string]struct{ cluster, steps string }{
		"the old prefill stays while the new decode finds no room": {"roles=a:1:1,b:1:0", surgeBoth + `gpus 4; set model y; run
			expect ready 1 b-0-0 llm:1 org/x; expect ready 1 b-1-0 llm:1 org/y; expect serving 1
			expect condition 1 CoordinatedRoleRolloutBlocked PartnerNotReady; gpus 0; run; expect ready 2 org/y`},
		"the old decode stays while the new prefill finds no room": {"roles=a:1:0,b:1:1", surgeBoth + `gpus 4; set model y; run
			expect requests 1 org/x; expect requests 0 org/y; expect serving 1`},
		"a lost prefill comes back with the weights of the decode that stays": {"roles=a:1:1,b:1:0", surgeBoth + `gpus 4; set model y; run
			fail m-0-b-0-0; run; expect ready 1 b-0-0 llm:1 org/x; expect serving 1`},
		"no outage begins before the surge of the other role has nodes": {"roles=a:1:0,b:1:1", `set roleMaxSurge b 1; set roleMaxUnavailable b 0
			gpus 3; set model y; run; expect ready 2 org/x; expect serving 1`},
		"a full cluster replaces both together": {"roles=a:1:0,b:1:0", "gpus 2; set model y; round; round; expect serving 0; run; expect ready 2 org/y"},
		"a partition of decode keeps a prefill": {"roles=a:4:0,b:2:0", `set rolePartition a 2; set model y; run; expect requests 2 org/x; expect requests 2 org/y
			expect condition 1 CoordinatedRoleRolloutBlocked LastPartnerKept; fail m-0-b-0-0; run; expect requests 2 org/x; expect requests 2 org/y`},
		"a partition of all prefill holds decode":   {"roles=a:3:0,b:1:0", "set rolePartition b 1; set model y; run; expect requests 3 org/x"},
		"a canary of decode needs a second prefill": {"roles=a:3:0,b:1:0", "set rolePartition a 2; set model y; run; expect requests 3 org/x"},
		"a wrong decode costs no prefill": {"roles=a:3:0,b:1:0", `set model y; set image a broken; run; expect requests 2 org/x; expect serving 1
			fail m-0-b-0-0; run; expect serving 1`},
		"a group that is added beside a wrong decode serves": {"roles=a:1:0,b:2:0", `set maxUnavailable 1; set model y; set image a broken; run
			set replicas 3; run; expect serving 2`},
		"third weights during a rollout": {"roles=a:4:0,b:2:0", `set rolePartition a 2; set model y; run; set rolePartition a 0; set model z; run; expect ready 6 org/z`},
		"new flags during a rollout":     {"roles=a:4:0,b:2:0", "set model y; rounds 6; set name other; run; expect ready 6 org/y"},
		"a rollback":                     {"roles=a:4:0,b:2:0", "set model y; rounds 9; set model x; run; expect ready 6 org/x"},
		"a scale-down keeps the prefill of most decode servers": {"roles=a:4:0,b:2:0", `set rolePartition a 3; set model y; run
			set roleReplicas b 1; run; expect requests 3 org/x`},
		"a scale-down of both roles keeps a pair": {"roles=a:2:0,b:2:0", `set rolePartition a 1; set model y; run; set paused true
			cost m-0-a-0-0 5; cost m-0-b-1-0 5; run; set roleReplicas a 1; set roleReplicas b 1; run; expect serving 1`},
		"a drain keeps the weights of the last old prefill": {"roles=a:2:0,b:2:0", `set rolePartition a 1; set model y; run; set roleMaxSurge b 1; set roleMaxSurge a 1; run
			drain node-0 roles; run; drain node-0 roles; run; drain node-0 roles; run; expect requests 1 org/x; expect requests 1 org/y`},
		"maxSkew does not wait for the last old prefill": {"roles=a:8:0,b:2:0", "set coordination 10%; set model y; run; expect ready 10 org/y"},
		"decode depends on the only prefill":             {"roles=a:3:0,b:1:0", "set coordination 50% a b; set model y; run; expect ready 4 org/y"},
		"prefill depends on the only decode":             {"roles=a:1:0,b:1:0", "set coordination 50% b a; set model y; run; expect ready 2 org/y"},
	} {
		t.Run(name, func(t *testing.T) { checkScript(t, splitScript(tc.cluster, tc.steps)) })
	}
}

// TestRolloutsOfPairsEnd tries all small sizes and budgets, with room for a surge and without. No partition holds a replica back.
func TestRolloutsOfPairsEnd(t *testing.T) {
	budgets := []string{"set roleMaxUnavailable %[1]s 1", "set roleMaxSurge %[1]s 1; set roleMaxUnavailable %[1]s 0"}
	for _, size := range [][2]int{{1, 1}, {3, 1}, {1, 3}, {2, 2}} {
		for i := range 4 {
			steps := fmt.Sprintf(budgets[i%2], "a") + ";" + fmt.Sprintf(budgets[i/2], "b")
			room := 2 * (size[0] + size[1] + i%2 + i/2)
			checkScript(t, splitScript(fmt.Sprintf("roles=a:%d:0,b:%d:0 replicas=2", size[0], size[1]),
				fmt.Sprintf("%s; gpus %d; set model y; run; expect ready %d org/y", steps, room, 2*(size[0]+size[1]))))
		}
	}
}

// splitByAnEarlierRelease returns a group whose only prefill has new weights, and whose only decode is held on the old ones.
func splitByAnEarlierRelease(t *testing.T) *simulation {
	t.Helper()
	return afterScript(t, `cluster type=role replicas=1 roles=a:1:0,b:1:0 route=30 prefill=b model=x; run
		set route 30; set rolePartition a 1; set model y; run; set prefill b; run`)
}

func answerOf(sim *simulation) string {
	return fmt.Sprintf("%+v", explain.ModelServing(sim.manager.snapshot(sim.modelServing()), explain.Observed{Now: sim.now}))
}

func TestGroupWithoutAPairDoesNotServe(t *testing.T) {
	sim := splitByAnEarlierRelease(t)
	sim.step("expect condition 1 Available NoPair")
	if st := sim.modelServing().Status; sim.violation != nil || st.ServingReplicas+st.AvailableReplicas > 0 || getsPrompts(sim.pod("m-0-b-0-0")) {
		t.Errorf("%v; the status is %+v", sim.violation, st)
	}
	if answer := answerOf(sim); !strings.Contains(answer, "has no matching pair") {
		t.Errorf("why says %s", answer)
	}
}

func TestWhyNamesWhatAReplicaWaitsFor(t *testing.T) {
	for script, want := range map[string]string{
		splitScript("roles=a:1:1,b:1:0", surgeBoth+"gpus 4; set model y; run"):                                                     "a Ready replica of role a with the new weights",
		splitScript("roles=a:2:0,b:2:0", "set rolePartition a 1; set model y; run"):                                                "the old replicas of role a to be replaced",
		"cluster replicas=2 roles=a:1:0 route=30 model=x port=8000 partition=1; listen example.com/other; run; set port 8001; run": "a different port than the Service",
	} {
		if answer := answerOf(afterScript(t, script)); !strings.Contains(answer, want) {
			t.Errorf("after %s\nwant %q in %s", script, want, answer)
		}
	}
}

func TestWhyDoesNotCompareARevisionWithItself(t *testing.T) {
	answer := answerOf(afterScript(t, splitScript("roles=a:1:1,b:1:0", surgeBoth+"gpus 4; set model y; run")))
	if want := "only some of its role replicas are at the desired revision"; !strings.Contains(answer, want) {
		t.Errorf("want %q in %s", want, answer)
	}
}

func TestEvictionCountsThePartnersThatItStrands(t *testing.T) {
	sim := afterScript(t, splitScript("roles=a:4:0,b:2:0", "set rolePartition a 3; set model y; run"))
	s := sim.manager.snapshot(sim.modelServing())
	for pod, isAllowed := range map[string]bool{"m-0-b-0-0": false, "m-0-b-1-0": true, "m-0-a-0-0": true} {
		if verdict := plan.CheckEviction(s, pod, plan.EvictionMinimum{Groups: 1, Roles: map[string]int{"a": 3}}, sim.now); verdict.Allowed != isAllowed {
			t.Errorf("the eviction of %s: %+v", pod, verdict)
		}
	}
}

// The revision between the two edits has no Pods any more, and only it shows that the new prefill pairs with the old decode.
func TestHistoryKeepsTheRevisionThatDescribedAPair(t *testing.T) {
	f := newRoutedFixture(t, disaggregate, func(s *workloadv1alpha1.ModelServingSpec) {
		s.RolloutStrategy, s.RevisionHistoryLimit = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}, new(int32(0))
		s.Template.Roles[1].Partition = new(intstr.FromInt32(1))
		serve(s, 0, "org/x")
		serve(s, 1, "org/x")
	})
	for role := range 2 {
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { serve(&ms.Spec, role, "org/y") })
		f.Snapshot, f.now = reconcileUntilStable(t, f.Snapshot)
	}
	// A prefill Pod that is created now has the label of the newest revision.
	for _, p := range slices.Clone(f.Pods) {
		if p.Labels[names.LabelRole] == "a" {
			f.pod(p.Name).Labels[names.LabelRevision] = strings.TrimPrefix(f.ModelServing.Status.UpdateRevision, "ms-")
		}
	}
	f.Snapshot, f.now = reconcileUntilStable(t, f.Snapshot)
	if serving := f.compute().Status.ServingReplicas; serving != 2 {
		t.Errorf("%d groups serve", serving)
	}
}

func serve(s *workloadv1alpha1.ModelServingSpec, role int, model string) {
	s.Template.Roles[role].EntryTemplate.Spec.Containers[0].Command = []string{"vllm", "serve", model}
}

func TestRouteKeepsTheNameOfOldPods(t *testing.T) {
	sim := afterScript(t, "cluster replicas=2 roles=a:1:0 route=30 model=x name=first partition=1; listen "+names.GatewayController+"; run; set name second; run")
	if !sim.isRouted("first") || !sim.isRouted("second") {
		t.Errorf("beside an old Pod, the HTTPRoute has %+v", sim.httpRoute.Spec.Rules)
	}
	sim.step("set partition 0")
	sim.step("run")
	if sim.isRouted("first") || !sim.isRouted("second") {
		t.Errorf("after the rollout, the HTTPRoute has %+v", sim.httpRoute.Spec.Rules)
	}
}
