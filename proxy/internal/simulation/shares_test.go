package simulation

import (
	"fmt"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// In these tests, the engines are limited by their slots, and not by prefill.

// flooder returns a batch job with short prompts, whose responses take 3 seconds on average.
func flooder(name string, workers int, planes ...int) *client {
	return &client{Name: name, Planes: planes, Workers: workers, Tokens: 2, ExtraTokens: 60}
}

func TestFloodersShareTheSlotsOfTwoDataPlanes(t *testing.T) {
	for name, planes := range map[string][2][]int{"on both": {bothPlanes, bothPlanes}, "on one each": {{0}, {1}}, "on the same": {{0}, {0}}} {
		t.Run(name, func(t *testing.T) {
			if name != "on one each" {
				gangwaytesting.Variant(t)
			}
			f := jobDay{from: time.Minute, until: 4 * time.Minute, model: func() *model {
				return &model{Engines: 2, Slots: 8, Clients: []*client{flooder("few", 24, planes[0]...), flooder("many", 240, planes[1]...)}}
			}}.run(t, 1, true)
			ratio := float64(max(f.tokens["few"], f.tokens["many"])) / float64(min(f.tokens["few"], f.tokens["many"]))
			t.Logf("The greater share is %.3f times the other.", ratio)
			if ratio > 1.1 {
				t.Error("want at most 1.1")
			}
		})
	}
}

func TestAFewRequestsOfOneDataPlaneLeaveTheOtherSlotsToAFlood(t *testing.T) {
	const engines, slots = 8, 8
	d := jobDay{from: 10 * time.Second, until: 30 * time.Second, drain: 10 * time.Second, model: func() *model {
		return &model{Engines: engines, Slots: slots, Clients: []*client{flooder("flood", 3*engines*slots, 0), flooder("few", slots, 1)}}
	}}
	busy := float64(d.run(t, 1, true).generated) / float64(engines*slots*(d.until+d.drain-d.from)/step)
	t.Logf("%.3f of the slots were busy.", busy)
	if busy < 0.95 {
		t.Error("want at least 0.95")
	}
}

// TestAChatPassesAFloodOnTwoDataPlanes compares a chat's wait with and without a queue. The job has three times as many
// requests as there are slots, so without a queue, a request waits for little more than two rounds of responses.
func TestAChatPassesAFloodOnTwoDataPlanes(t *testing.T) {
	for _, tc := range []struct {
		planes   []int
		priority int
		limit    float64
	}{
		{[]int{0}, 0, 0.12},
		{bothPlanes, 1, 0.12},
		// With the same priority as the flood, the chat waits for a slot of its own proxy Pod, which has only half of
		// the slots.
		{bothPlanes, 0, 0.18},
	} {
		t.Run(fmt.Sprintf("flood in %v, priority %d", tc.planes, tc.priority), func(t *testing.T) {
			gangwaytesting.Variant(t)
			d := jobDay{until: 50 * time.Minute, model: func() *model {
				chat := &client{Name: "chat", Priority: tc.priority, Planes: bothPlanes, PerSecond: 0.1, Tokens: 1}
				job := flooder("job", 12, tc.planes...)
				job.Tokens, job.ExtraTokens = 5, 150
				return &model{Engines: 1, Slots: 4, Clients: []*client{chat, job}}
			}}
			ratio := d.run(t, 1, true).median("chat").Seconds() / d.run(t, 1, false).median("chat").Seconds()
			t.Logf("A chat waits %.3f times as long as without a queue.", ratio)
			if ratio > tc.limit {
				t.Errorf("want at most %g", tc.limit)
			}
		})
	}
}

// TestTheQueueKeepsCachesAndServersBusy compares cache hits and throughput with and without a queue. With 6 slots the
// engines are overloaded, and with 12 they have spare capacity.
func TestTheQueueKeepsCachesAndServersBusy(t *testing.T) {
	for slots, conversations := range map[int]int{6: 72, 12: 36} {
		for _, planes := range [][]int{{0}, bothPlanes} {
			t.Run(fmt.Sprintf("%d slots in %v", slots, planes), func(t *testing.T) {
				if slots != 6 || len(planes) != 2 {
					gangwaytesting.Variant(t)
				}
				d := jobDay{until: 50 * time.Second, drain: 10 * time.Second, model: func() *model {
					talks := &client{Name: "talks", Planes: planes, Workers: conversations, PromptBytes: 5000, Turns: 8, Tokens: 10, ExtraTokens: 40, Stream: true}
					m := tenTimesFaster(onVLLM(4, slots, talks))
					m.StatedSlots = 0
					return m
				}}
				// The order of events alone changes one run's cache hits by up to 4%, so the test checks the mean of
				// several runs.
				const leastSeeds = 3
				var hits, tokens float64
				for seed := uint64(1); seed <= max(leastSeeds, *runsOfADay); seed++ {
					with, without := d.run(t, seed, true), d.run(t, seed, false)
					hits += (with.hitShare()/without.hitShare() - hits) / float64(seed)
					tokens += (float64(with.generated)/float64(without.generated) - tokens) / float64(seed)
				}
				t.Logf("Cache hits %.3f, tokens %.3f.", hits, tokens)
				if min(hits, tokens) < 0.95 {
					t.Error("want at least 0.95 of the hits and tokens without a queue")
				}
			})
		}
	}
}
