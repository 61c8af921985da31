package queue

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestOnlyTheHighestPriorityGetsTheTopSlots(t *testing.T) {
	const slots, topSlots = 2, 8
	for name, tc := range map[string]struct {
		before   func(*bed)
		headroom int
		want     int
	}{
		"alone":                           {before: func(*bed) {}, want: topSlots},
		"after a lower priority":          {before: func(b *bed) { b.send(of("other", -1, 0)) }, want: topSlots},
		"with a higher one in its policy": {before: func(*bed) {}, headroom: 1, want: slots},
		"after one of another route":      {before: func(b *bed) { b.send(of("other", 1, 0)) }, want: slots},
		"after one of another data plane": {before: func(b *bed) {
			b.advise(demand.Claim{Priority: 1, Slots: 1})
			b.Room("llm", 0)
			b.advise()
		}, want: slots},
		"long after a higher one": {before: func(b *bed) {
			b.send(of("other", 1, 0))
			time.Sleep(priorityMemory)
		}, want: topSlots},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, balancing.Queue{RequestsPerServer: topSlots, FollowsEngines: true}, 1, func(b *bed) {
				b.Load.SetSize(b.known[0], slots, topSlots, demand.Size{})
				tc.before(b)
				job := of("job", 0, time.Second)
				job.Headroom = tc.headroom
				b.flood(2*topSlots, job)
				if got := b.known[0].Slots(); got != tc.want {
					t.Errorf("the job holds %d slots, want %d", got, tc.want)
				}
			})
		})
	}
}
