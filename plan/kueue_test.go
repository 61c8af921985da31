package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// playInQueue runs steps for a model that is in the queue "team" from the start.
func playInQueue(t *testing.T, spec, steps string) *simulation {
	t.Helper()
	return playSteps(t, "cluster volcano=none scheduler=default-scheduler "+spec+"; kueue queue team; kueue enable; "+steps)
}

func TestKueue(t *testing.T) {
	for name, tc := range map[string]struct{ spec, steps string }{
		"quota for one and a half groups starts one": {
			"replicas=2 roles=a:1:1",
			"kueue quota 3; run-now; expect ready 2; expect pods 4; expect condition 1 GangSchedulingReady WaitingForQuota",
		},
		"optional replicas start one at a time": {
			"roles=a:3:1", "set minimum a 1; kueue quota 5; run-now; expect ready 4",
		},
		"scale to zero releases the quota": {
			"roles=a:1:1", "kueue quota 2; run; kueue job; set replicas 0; run; set replicas 1; run-now; expect ready 0; kueue job-ends; run; expect ready 2",
		},
		"a new image keeps the quota": {
			"type=group replicas=2 roles=a:1:1", "run; kueue job; set image a 2; run; expect ready 4 llm:2",
		},
		"a group above the wanted ordinals keeps its quota": {
			"recovery=ServingGroupRecreate replicas=2 roles=a:1:0",
			"run; cost m-0-a-0-0 -1; set replicas 1; run; kueue job; fail m-1-a-0-0; run; expect ready 1 m-1",
		},
		"a role replica with another ordinal takes over the Workload": {
			"roles=a:1:0",
			"run; set roleReplicas a 2; run; cost m-0-a-0-0 -1; set roleReplicas a 1; run; kueue job; fail m-0-a-1-0; run; expect ready 1 m-0-a-0; " +
				"kueue job-ends; set roleReplicas a 2; run; expect ready 2",
		},
		"a lost group does not give up its quota for a replacement that has none": {
			"type=group maxSurge=1 replicas=2 roles=a:1:0",
			"run; kueue job; place m-0-a-0-0 spot; disconnect spot; tick 2m; rounds 3; expect pods 3; delete m-0-a-0-0; rounds 3; delete-node spot; run; expect ready 2",
		},
		"a waiting replica gets the place of a stuck Pod that finally stops": {
			"roles=a:2:0",
			"run; kueue job; stick m-0-a-0-0; delete m-0-a-0-0; rounds 2; tick 1m; rounds 4; expect ready 1; expect pods 2; repair; expect ready 2",
		},
		"a stuck Pod keeps only its own place": {
			"roles=a:1:1",
			"kueue quota 3; run; stick m-0-a-0-0; delete m-0-a-0-0; rounds 2; tick 2m; run-now; expect ready 2",
		},
		"no Pod joins a Workload that the cache does not show yet": {
			"roles=a:1:0", "round; kueue reconcile m-0; set roleReplicas a 2; sync modelservings; pass; do 0; do 0; do 0; do 0; kueue reconcile m-0",
		},
		"a corrected model does not wait for the backoff": {
			"roles=a:1:1", "set image a broken; run-now; tick 31m; run-now; expect pods 2; set image a fixed; run-now; expect ready 2",
		},
		"a corrected model starts although its Workload was deactivated": {
			"type=role roles=a:2:0",
			"kueue configure backoffLimitCount=0; set image a broken; run-now; tick 31m; run-now; set image a fixed; run-now; expect ready 2",
		},
		"a correction replaces deactivated replicas although another one is running": {
			"type=role roles=a:2:0",
			"kueue configure backoffLimitCount=0; run; set roleReplicas a 3; run; sicken m-0-a-0-0; run-now; tick 31m; run-now; expect ready 1; " +
				"set image a 2; run-now; expect ready 3 llm:2",
		},
		"so does a correction that must add a replica first": {
			"type=role roles=a:2:0",
			"kueue configure backoffLimitCount=0; set roleMaxSurge a 1; set roleMaxUnavailable a 0; run; set roleReplicas a 3; run; sicken m-0-a-0-0; " +
				"run-now; tick 31m; run-now; expect ready 1; set image a 2; run-now; expect ready 3 llm:2",
		},
		"or one whose role is down": {
			"type=role roles=a:2:0",
			"kueue configure backoffLimitCount=0; set roleMaxSurge a 1; set roleMaxUnavailable a 0; run; sicken m-0-a-0-0; " +
				"run-now; tick 31m; run-now; expect ready 0; set image a 2; run-now; expect ready 2 llm:2",
		},
		"a corrected model keeps its quota while the old timer runs": {
			"roles=a:1:1", "set image a broken; run-now; kueue job; tick 29m; set image a fixed; run-now; expect ready 2",
		},
		"a preempted model keeps its place in the queue through a rollout": {
			"roles=a:1:1",
			"kueue quota 2; run; kueue preempt m-0; run-now; kueue job 0; tick 1m; set image a 2; run-now; kueue quota 4; run-now; expect ready 2",
		},
		"a model that has timed out queues behind the Jobs that were waiting": {
			"roles=a:1:0",
			"kueue quota 1; rounds 2; sicken m-0-a-0-0; run-now; kueue job 0; tick 31m; kueue quota 0; run-now; " +
				"tick 2m; kueue quota 1; run-now; expect ready 0",
		},
		"a grown group does not escape its deactivation by queueing anew": {
			"roles=a:1:0",
			"run; set roleReplicas a 2; run; kueue deactivate m-0; kueue deactivate m-0.a-1; run-now; set image a 2; run-now; expect ready 0; expect pods 2",
		},
		"a group does not wait for an optional replica that is deactivated": {
			"type=role roles=a:2:0,b:1:0",
			"set minimum a 1; set minimum b 1; sync modelservings; run; kueue deactivate m-0.a-1; run-now; kueue preempt m-0; run-now; " +
				"set minimum b 2; set roleReplicas b 2; run-now; kueue job-ends; run-now; expect ready 3",
		},
		"preemption is not a failure": {
			"recovery=ServingGroupRecreate roles=a:1:1",
			"run; kueue preempt m-0; run; expect ready 0; expect pods 2; expect events 0 Recreating; kueue job-ends; run; expect ready 2",
		},
		"a preempted group releases its quota although its Pods are rejected": {
			"replicas=2 roles=a:1:0", "run; quota 1; kueue preempt m-0; kueue reconcile m-0; kueue reconcile m-0; kueue down; kubelets; kubelets; kubelets; kueue up",
		},
		"an unobserved preemption is not blamed on a group that is added": {
			"replicas=2 roles=a:1:1",
			"run; stick m-0-a-0-1; kueue preempt m-0; kubelets; kubelets; kubelets; tick 2m; set replicas 3; run-now; expect events 0 Recreating",
		},
	} {
		t.Run(name, func(t *testing.T) { playInQueue(t, tc.spec, tc.steps+"; converge") })
	}
}

// Kueue deletes a worker together with its entry Pod, whose open requests still need it.
func TestWorkersDrainOnlyIfKueueCanPreemptThem(t *testing.T) {
	const spec = "roles=a:1:1 route=30"
	for want, sim := range map[int]*simulation{
		2: playInQueue(t, spec, "run"),
		1: playSteps(t, "cluster volcano=none scheduler=default-scheduler "+spec+"; kueue queue team; run"),
	} {
		pods, draining := sim.ownedPods(), 0
		for _, pod := range pods {
			if pod.Spec.Containers[0].Lifecycle != nil {
				draining++
			}
		}
		if len(pods) != 2 || draining != want {
			t.Errorf("%d of %d Pods have a drain hook, want %d of 2", draining, len(pods), want)
		}
	}
}

func TestWhyUnderKueue(t *testing.T) {
	var out strings.Builder
	for _, tc := range []struct{ name, spec, steps string }{
		{"waiting for quota", "replicas=2 roles=a:1:1", "kueue quota 3; run-now"},
		{"a surge without quota", "type=group maxUnavailable=0 maxSurge=1 roles=a:1:1", "kueue quota 2; run; set image a 2; run-now"},
		{"a role's surge without quota", "type=role roles=a:2:0", "set roleMaxSurge a 1; set roleMaxUnavailable a 0; kueue quota 2; run; set image a 2; run-now"},
		{"preempted", "roles=a:1:1", "run; kueue preempt m-0; run-now"},
		{"evicted by waitForPodsReady", "roles=a:1:0", "rounds 2; sicken m-0-a-0-0; run-now; tick 31m; run-now"},
		{"Kueue does not respond", "roles=a:1:1", "kueue down; run-now; tick 1m; round"},
	} {
		sim := playInQueue(t, tc.spec, tc.steps)
		answer := explain.ModelServing(sim.manager.snapshot(sim.modelServing()), explain.Observed{Now: sim.now})
		fmt.Fprintf(&out, "# %s\n%s\n", tc.name, answer.Summary)
		for _, f := range answer.Findings {
			fmt.Fprintf(&out, "%s %v: %s\n", f.Subject, f.Names, f.State)
			for _, why := range f.Why {
				fmt.Fprintf(&out, "  why: %s\n", why)
			}
			if f.Advice != "" {
				fmt.Fprintf(&out, "  advice: %s\n", f.Advice)
			}
		}
		out.WriteString("\n")
	}
	gangwaytesting.Golden(t, "testdata/kueue-why.golden", []byte(out.String()))
}

func TestForecastStartsNoPodWhileKueueIsMissing(t *testing.T) {
	sim := playInQueue(t, "roles=a:1:1", "sync modelservings")
	s := sim.manager.snapshot(sim.modelServing())
	s.Schedulers.Kueue = kueue.Scheduler{Enabled: true}
	f, err := forecast.Run(forecast.Input{Snapshot: s, Now: sim.now})
	if err != nil || len(f.NotReady) != 2 || f.Final.AvailableReplicas != 0 {
		t.Errorf("got %d available groups, the problems %v and the error %v, want two Pods that are not Ready", f.Final.AvailableReplicas, f.NotReady, err)
	}
}

// The forecast assumes that there is enough quota, so it must predict the same Pods as a cluster that has it.
func TestForecastUnderKueue(t *testing.T) {
	var out strings.Builder
	for _, tc := range []struct{ spec, change string }{
		{"type=group replicas=2 roles=a:1:1", "set image a 2"},
		{"type=group replicas=2 roles=a:1:1", "set workers a 2"},
		{"type=role roles=a:2:0", "set workers a 1"},
		{"roles=a:2:0", "set roleReplicas a 3"},
		{"roles=a:2:0", "set roleReplicas a 1"},
		{"roles=a:1:1", "set replicas 0"},
		{"replicas=0 roles=a:3:0", "set minimum a 1; set replicas 1"},
	} {
		sim := playInQueue(t, tc.spec, "run; "+tc.change+"; sync modelservings")
		f, err := forecast.Run(forecast.Input{Snapshot: sim.manager.snapshot(sim.modelServing()), Now: sim.now})
		if err != nil {
			t.Fatalf("%s: %v", tc.change, err)
		}
		sim.step("converge")
		var got []string
		for _, p := range sim.ownedPods() {
			got = append(got, p.Name)
		}
		predicted := slices.Sorted(slices.Values(slices.Concat(f.Created, f.Recreated, f.Kept)))
		if sim.violation != nil || len(f.NotReady) > 0 || !slices.Equal(predicted, got) {
			t.Errorf("%s: the forecast has the Pods %v and the problems %v, and the cluster has %v (%v)", tc.change, predicted, f.NotReady, got, sim.violation)
		}
		fmt.Fprintf(&out, "# %s: %s\n", tc.spec, tc.change)
		for _, step := range f.Steps {
			fmt.Fprintln(&out, step.String())
		}
		out.WriteString("\n")
	}
	gangwaytesting.Golden(t, "testdata/kueue-forecast.golden", []byte(out.String()))
}
