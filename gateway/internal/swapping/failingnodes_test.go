package swapping

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

func TestWhichNodesCountAsFailing(t *testing.T) {
	type record = workloadv1alpha1.FailedStartsStatus
	left := func(nodes ...string) (moves []workloadv1alpha1.MoveStatus) {
		for _, node := range nodes {
			moves = append(moves, workloadv1alpha1.MoveStatus{Node: node})
		}
		return moves
	}
	twice := []workloadv1alpha1.NodeFailuresStatus{{Node: "worker", Count: 2}, {Node: "entry", Count: 2}}
	const unproven, crash = workloadv1alpha1.ReasonRevisionUnproven, "CUDA error: uncorrectable ECC error"
	for name, test := range map[string]struct {
		record  record
		failure string
		want    []string
	}{
		"the node that failed first":         {record{Nodes: twice}, crash, []string{"worker"}},
		"a single failure":                   {record{Nodes: []workloadv1alpha1.NodeFailuresStatus{{Node: "a", Count: 1}}}, crash, nil},
		"a startup that has not failed":      {record{Nodes: twice, Moves: left("a")}, "", []string{"a"}},
		"an error that every node would get": {record{Nodes: twice}, "error: unrecognized arguments: --typo", nil},
		"a fourth node":                      {record{Nodes: twice, Moves: left("a", "b", "c")}, crash, []string{"a", "b", "c"}},
		"a new model":                        {record{Moves: left("a"), State: unproven, Revision: "new"}, "", []string{"a"}},
		"a new model that was edited":        {record{Moves: left("a"), State: unproven, Revision: "old"}, "", nil},
		"a working model that was edited":    {record{Moves: left("a"), Revision: "old"}, "", []string{"a"}},
	} {
		ms := &workloadv1alpha1.ModelServing{Status: workloadv1alpha1.ModelServingStatus{UpdateRevision: "new", FailedStarts: []record{test.record}}}
		var got []string
		for _, move := range failingNodesOf(ms, test.failure) {
			got = append(got, move.Node)
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// requestBesideIdleModel returns a requested model that has just left node 1, and an idle model on node 0.
func requestBesideIdleModel() (w *world, idle, failed *simulated) {
	w = newWorld(1, 1, 1)
	idle, failed = w.add("idle", 1, 1), w.add("failed", 1, 1)
	w.request(idle)
	w.run(20)
	failed.FailingNodes = []workloadv1alpha1.MoveStatus{{Node: "1", Time: metav1.NewTime(w.now)}}
	failed.Use, failed.Since = demand.Wanted, w.now
	return w, idle, failed
}

func TestAnExclusionEndsAfterAnHour(t *testing.T) {
	w, idle, failed := requestBesideIdleModel()
	got := decide([]Model{idle.Model, failed.Model}, w.cluster(), w.now.Add(exclusionTime-time.Second))
	if got[0].Swap.Phase != swapstate.Asked || got[1].Swap.ExcludedNodes != "1" {
		t.Errorf("within the hour, the decisions are %+v", got)
	}
	got = decide([]Model{idle.Model, failed.Model}, w.cluster(), w.now.Add(exclusionTime))
	if got[0].Swap.Phase != swapstate.None || got[1].Swap.Phase != swapstate.Activated || got[1].Swap.ExcludedNodes != "" {
		t.Errorf("after the hour, the decisions are %+v", got)
	}
}

func TestAnExclusionEndsIfTheSchedulerRejectsTheOtherNodes(t *testing.T) {
	w, idle, failed := requestBesideIdleModel()
	w.replicas, idle.IsAtZero, idle.HasScaledToZero = nil, true, true
	failed.IsAtZero, failed.HasScaledToZero, failed.LacksCapacity = false, false, true
	failed.Swap = swapstate.State{Phase: swapstate.Activated, Began: w.now, WaitsSince: w.now, ExcludedNodes: "1"}
	for _, step := range []struct {
		after time.Duration
		want  string
	}{{time.Second, "1"}, {rejectionTimeout, "1"}, {schedulerTimeout, ""}, {2 * schedulerTimeout, ""}} {
		failed.Swap = decide([]Model{idle.Model, failed.Model}, w.cluster(), w.now.Add(step.after))[1].Swap
		if failed.Swap.Phase != swapstate.Activated || failed.Swap.ExcludedNodes != step.want {
			t.Errorf("after %s, the state is %+v, want Woken without the nodes %q", step.after, failed.Swap, step.want)
		}
	}
	if got := failed.Swap.Failure.Pause; got != minBackoff {
		t.Errorf("the backoff after one rejection is %s, want %s", got, minBackoff)
	}
}

func TestLeavingANodeAfterASwapCountsAsOneFailure(t *testing.T) {
	w, idle, failed := requestBesideIdleModel()
	earlierVictim := w.add("earlier-victim", 1, 1)
	earlierVictim.Swap = swapstate.State{Phase: swapstate.Yielded, Began: w.now.Add(-time.Second), For: failed.Since}
	w.replicas = append(w.replicas, &replica{of: failed, name: "crashing", nodes: []int{1}})
	failed.IsAtZero, failed.HasScaledToZero, failed.StartupFailure = false, false, "it crashes"
	got := decide([]Model{idle.Model, failed.Model, earlierVictim.Model}, w.cluster(), w.now)[1]
	if !got.IsAtZero || got.Swap.ExcludedNodes != "1" || got.Swap.Failure.Pause != minBackoff {
		t.Errorf("the decision is %+v", got)
	}
}
