package queue

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// partOfList frees its slot after a second. Its next part never arrives, so the slot then stays free for nextPartTime.
func partOfList() call {
	c := of("list", 2, second)
	c.LaterSequences = 1
	return c
}

func TestAFullQueueGivesAKeptSlotToTheHigherPriority(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, MaxWaiting: 1}, 1, func(b *bed) {
		const inGap = second + nextPartTime/2
		b.send(partOfList())
		high := b.send(of("high", 1, second))
		time.Sleep(inGap)
		low := b.send(of("low", 0, second))
		b.expect(high, inGap, nil)
		b.expect(low, inGap+second, nil)
	})
}

func TestATimeoutGivesAKeptSlotToTheHigherPriority(t *testing.T) {
	const inGap = second + nextPartTime/2
	simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: inGap}, 1, func(b *bed) {
		b.send(partOfList())
		low := b.send(of("low", 0, second))
		time.Sleep(second / 2)
		high := b.send(of("high", 1, second))
		b.expect(high, inGap, nil)
		b.expect(low, inGap, &Refusal{Reason: TimedOut})
	})
}
