package plan_test

import (
	"runtime"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/state"
)

// allocatedBytes is how many bytes a call allocates. Nothing else may run meanwhile.
func allocatedBytes(call func()) float64 {
	const calls = 3
	var before, after runtime.MemStats
	call()
	runtime.ReadMemStats(&before)
	for range calls {
		call()
	}
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc-before.TotalAlloc) / calls
}

// A pass over ten times as many groups uses about ten times as much memory, with and without writes.
func TestMemoryIsProportionalToTheNumberOfGroups(t *testing.T) {
	cost := func(groups int32) (first, rest float64) {
		nothing := state.Snapshot{ModelServing: large(groups), Schedulers: gangtest.Volcano()}
		first = allocatedBytes(func() { plan.Compute(nothing, startTime) })
		s, now := newLargeSnapshot(t, groups)
		if p := plan.Compute(s, now); len(p.Sequences) > 0 || p.Status.AvailableReplicas != groups {
			t.Fatalf("%d groups have not converged: %d sequences, %d available", groups, len(p.Sequences), p.Status.AvailableReplicas)
		}
		return first, allocatedBytes(func() { plan.Compute(s, now) })
	}
	first, rest := cost(100)
	firstOfMany, restOfMany := cost(1000)
	const limit = 12 // Longer ordinals make longer names.
	if ratio := firstOfMany / first; ratio > limit {
		t.Errorf("a first pass over 1,000 groups allocates %.0f bytes, %.1f times as many as one over 100", firstOfMany, ratio)
	}
	if ratio := restOfMany / rest; ratio > limit {
		t.Errorf("a pass without writes over 1,000 groups allocates %.0f bytes, %.1f times as many as one over 100", restOfMany, ratio)
	}
	t.Logf("bytes for 100 and 1,000 groups: %.0f and %.0f in the first pass, %.0f and %.0f without writes", first, firstOfMany, rest, restOfMany)
}
