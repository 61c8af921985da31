package plan_test

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/plan/names"
)

func TestAPodThatServesAloneHasTheLabelBeforeItIsReady(t *testing.T) {
	for settings, want := range map[string]bool{
		"route=30 roles=a:1:0": true, "route=30 roles=a:2:0": true, "route=30 type=role method=InPlace roles=a:1:0": true,
		"roles=a:1:0": false, "route=30 roles=a:1:1": false, "route=30 roles=a:1:0,b:1:0": false,
	} {
		sim := newSimulation(makeModelServing("cluster " + settings))
		for _, steps := range [][]string{
			{"round"}, {"round"}, {"run", "sicken m-0-a-0-0", "round"}, {"set image a 2", "rounds 2", "tick 1m", "rounds 2", "round"},
		} {
			for _, step := range steps {
				sim.step(step)
			}
			pod := sim.pod("m-0-a-0-0")
			if _, has := pod.Labels[names.LabelServing]; has != want && (want || !isReady(pod)) || sim.violation != nil {
				t.Errorf("%s: after %q, the label is there: %t (%v)", settings, steps, has, sim.violation)
			}
		}
	}
}

func TestEvictionsWaitForMinReadySeconds(t *testing.T) {
	script := []string{
		"cluster replicas=1 maxSurge=1 minReady=60 roles=a:1:0", "run", "tick 2m", "drain node-0 groups", "drain node-1 groups", "run-now", "expect serving 2",
		"drain node-0 groups", "drain node-1 groups", "expect serving 2",
		"tick 61s", "drain node-0 groups", "drain node-1 groups", "expect serving 1",
	}
	if err := replay(script); err != nil {
		t.Errorf("%v\n%s", err, replayLog(script))
	}
}

// kubectl gangway serve sets minReadySeconds, and waits for Ready.
func TestAFirstStartDoesNotWaitForMinReadySeconds(t *testing.T) {
	script := []string{"cluster replicas=1 maxSurge=1 minReady=60 roles=a:1:0", "run-now", "expect condition 1 Ready AllGroupsAvailable"}
	if err := replay(script); err != nil {
		t.Errorf("%v\n%s", err, replayLog(script))
	}
}

// kubectl gangway serve omits minReadySeconds for a model that shares GPUs, because a model cannot yield them during a rollout.
func TestMinReadySecondsDelaysARolloutButNotAScaleUpFromZero(t *testing.T) {
	for _, c := range []struct{ minReady, steps string }{
		{"60", "set replicas 0;run;set replicas 2;run-now;expect serving 2;expect condition 1 Ready AllGroupsAvailable"},
		{"60", "set image a 2;run-now;expect condition 1 UpdateInProgress RollingUpdate"},
		{"0", "set image a 2;run-now;expect condition 1 UpdateInProgress UpToDate"},
	} {
		script := strings.Split("cluster replicas=2 minReady="+c.minReady+" roles=a:1:0;run;"+c.steps, ";")
		if err := replay(script); err != nil {
			t.Errorf("%v\n%s", err, replayLog(script))
		}
	}
}

func TestAnEditWithinMinReadySecondsKeepsTheOldReplica(t *testing.T) {
	script := []string{
		"cluster replicas=1 maxSurge=1 maxUnavailable=0 minReady=60 roles=a:1:0", "run-now", "set image a 2", "run-now", "expect serving 2",
		"tick 2m", "run", "expect serving 1",
	}
	if err := replay(script); err != nil {
		t.Errorf("%v\n%s", err, replayLog(script))
	}
}
