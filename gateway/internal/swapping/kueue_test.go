package swapping

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// TestPropertiesWithKueue is TestProperties in a ClusterQueue whose quota can be smaller or larger than the nodes. With odd seeds,
// Jobs also compete for the quota.
func TestPropertiesWithKueue(t *testing.T) {
	count, turns := *seeds, 0
	if testing.Short() {
		count /= 4
	}
	for n := *seed; n < *seed+count; n++ {
		t.Run(fmt.Sprint("seed ", n), func(t *testing.T) {
			j := judge(t, drawWorld(n))
			k := j.useKueue(2 + j.random.IntN(6))
			k.isStrictFIFO, k.borrows = j.random.IntN(2) == 0, j.random.IntN(2) == 0
			if n%2 == 0 {
				j.answerAll()
			} else {
				for range 3 {
					k.addJob(1 + j.random.IntN(3)).endsAt = j.now.Add(time.Duration(20+j.random.IntN(60)) * time.Second)
					j.traffic(40, 30)
				}
				j.withTroubles()
			}
			j.checkRest()
			turns += j.turns
		})
	}
	if turns < int(count) {
		t.Errorf("%d swaps leave too little to test", turns)
	}
}

func forEachStrategy(t *testing.T, test func(t *testing.T, isStrictFIFO bool)) {
	t.Run("StrictFIFO", func(t *testing.T) { test(t, true) })
	t.Run("BestEffortFIFO", func(t *testing.T) { test(t, false) })
}

func (j *judged) expectNoSwap(running, waiting *simulated, cause swapstate.Cause) {
	j.t.Helper()
	j.run(60)
	if !j.serves(running) || slices.ContainsFunc(j.log, func(line string) bool { return strings.Contains(line, string(swapstate.Asked)) }) {
		j.fail("%s was asked to yield", running.Name)
	}
	if waiting.Swap.Cause != cause || len(j.staying(waiting)) != 1 {
		j.fail("%s has %d replicas and waits because %q, want one replica and %q", waiting.Name, len(j.staying(waiting)), waiting.why, cause.Text)
	}
}

func (j *judged) expectSwap(out, in *simulated) {
	j.t.Helper()
	j.run(30)
	if !out.IsAtZero || !j.serves(in) {
		j.fail("%s was not swapped out for %s", out.Name, in.Name)
	}
}

func TestABusyModelKeepsItsKueueQuota(t *testing.T) {
	j, first, second := runOneOfTwo(t, 8, func(w *world) { w.useKueue(1) })
	first.isAlwaysBusy = true
	j.expectNoSwap(first, second, swapstate.Cause{Text: "the GPUs that it needs are in use by a busy model: ms/first; ClusterQueue gpus is full"})
	first.isAlwaysBusy = false
	j.expectSwap(first, second)
}

func TestNoModelIsSwappedOutWhileAJobWaitsForTheQuota(t *testing.T) {
	forEachStrategy(t, func(t *testing.T, isStrictFIFO bool) {
		j, first, second := runOneOfTwo(t, 8, func(w *world) { w.useKueue(1).isStrictFIFO = isStrictFIFO })
		job := j.kueue.addJob(1)
		j.expectNoSwap(first, second, unrelatedWorkloads)
		job.isDeactivated, j.kueue.requeueAt = true, j.now
		j.expectSwap(first, second)
	})
}

func TestAJobThatArrivesDuringASwapDoesNotGetTheQuota(t *testing.T) {
	forEachStrategy(t, func(t *testing.T, isStrictFIFO bool) {
		j, first, second := runOneOfTwo(t, 8, func(w *world) { w.useKueue(1).isStrictFIFO = isStrictFIFO })
		for i := 0; i < 20 && first.Swap.Phase != swapstate.Yielded; i++ {
			j.run(1)
		}
		j.kueue.addJob(1)
		j.expectSwap(first, second)
	})
}

func TestAnAdditionalReplicaDoesNotBlockTheKueueQueue(t *testing.T) {
	forEachStrategy(t, func(t *testing.T, isStrictFIFO bool) {
		j, first, second := runOneOfTwo(t, 8, func(w *world) {
			w.useKueue(1).isStrictFIFO = isStrictFIFO
			w.models[0].Replicas, w.models[1].Replicas = 2, 2
		})
		j.expectSwap(first, second)
	})
}

func TestNoModelIsSwappedOutIfQuotaWouldNotHelp(t *testing.T) {
	for name, c := range map[string]struct {
		quota, gpus int
		prepare     func(*mockKueue)
		cause       swapstate.Cause
	}{
		"more than the whole quota": {2, 3, func(*mockKueue) {}, kueueRejects},
		"an admission check":        {3, 2, func(k *mockKueue) { k.hasPendingCheck = true }, kueueAwaitsChecks},
		"a Job holds the quota":     {3, 2, func(k *mockKueue) { k.addJob(2) }, quotaHeldByOthers},
		"the quota was lowered": {3, 1, func(k *mockKueue) {
			k.addJob(2).reservedAt, k.quota = k.now.Add(-time.Minute), 2
		}, quotaHeldByOthers},
		"the nodes are too small": {9, 9, func(*mockKueue) {}, flavorLacksNodes},
	} {
		t.Run(name, func(t *testing.T) {
			j := judge(t, newWorld(1, 8))
			first, second := j.add("first", 1, 1), j.add("second", 1, c.gpus)
			k := j.useKueue(c.quota)
			j.request(first)
			j.run(30)
			c.prepare(k)
			j.request(second)
			j.expectNoSwap(first, second, c.cause)

			second.held = nil
			j.checkRest()
			if len(j.staying(second)) > 0 || second.Swap.Cause != c.cause {
				j.fail("after the last request, the Pods should be gone and the cause should remain")
			}
		})
	}
}

// The large model lacks one GPU when Kueue evaluates it, and two after a Job has taken the last free one.
func TestAnOutdatedVerdictIsRenewedBeforeASwap(t *testing.T) {
	j := judge(t, newWorld(1, 8))
	a, b, large := j.add("a", 1, 1), j.add("b", 1, 1), j.add("large", 1, 2)
	k := j.useKueue(3)
	a.isAlwaysBusy, b.isAlwaysBusy = true, true
	j.run(30)
	j.request(large)
	j.run(10)
	k.addJob(1)
	j.run(10)
	a.isAlwaysBusy, b.isAlwaysBusy = false, false
	j.run(20)
	j.expectSwap(a, large)
}

func TestOneLargeModelIsSwappedOutInsteadOfTwoSmallOnes(t *testing.T) {
	j := judge(t, newWorld(1, 8))
	a, b, large, waiting := j.add("a", 1, 1), j.add("b", 1, 1), j.add("large", 1, 2), j.add("waiting", 1, 2)
	j.useKueue(4)
	for _, m := range []*simulated{a, b, large} {
		j.request(m)
		j.run(30)
	}
	j.request(waiting)
	j.expectSwap(large, waiting)
	if !j.serves(a) || !j.serves(b) {
		j.fail("a small model was swapped out too")
	}
}

// The three models have the same shape, so even a BestEffortFIFO queue evaluates only the first one that waits.
func TestAModelThatCannotStartDoesNotBlockTheKueueQueue(t *testing.T) {
	forEachStrategy(t, func(t *testing.T, isStrictFIFO bool) {
		j := judge(t, newWorld(1, 8))
		first, low, second := j.add("first", 1, 1), j.add("low", 1, 1), j.add("second", 1, 1)
		j.useKueue(1).isStrictFIFO, low.Priority = isStrictFIFO, -1
		for _, m := range []*simulated{first, low, second} {
			j.request(m)
			j.run(20)
		}
		j.expectSwap(first, second)
	})
}
