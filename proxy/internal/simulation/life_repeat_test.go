//go:build !race

package simulation

import (
	"maps"
	"slices"
	"testing"
)

// TestASeedGivesOneRun checks that runs are deterministic. It runs each test case twice, and compares when each request
// is sent, which engines it reaches, how it ends, and the bill.
func TestASeedGivesOneRun(t *testing.T) {
	for seed := range seedsFor(1, 1, 0) {
		for _, l := range livesToRun(t, seed) {
			// With these features, one event wakes many goroutines in a proxy, and only the Go scheduler decides their
			// order.
			l = l.without("lists").without("scale-to-zero")
			first, second := l.run(t), l.run(t)
			// Sort the events, because the order of the lines within one step may differ.
			events, again := first.sortedEvents(), second.sortedEvents()
			for i := range min(len(events), len(again)) {
				if events[i] != again[i] {
					t.Errorf("%v: the first run has\n%sand the second run has\n%s", l, events[i], again[i])
					break
				}
			}
			if len(events) != len(again) || !maps.Equal(first.ledger, second.ledger) {
				t.Errorf("%v: the two runs differ in their length or their bill", l)
			}
		}
	}
}

func (r *record) sortedEvents() []string {
	return slices.Sorted(slices.Values(r.world.deployments[0].story.events))
}
