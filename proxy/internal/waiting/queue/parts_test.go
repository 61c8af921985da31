package queue

import (
	"errors"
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

func TestAPartShrinksInsteadOfKeepingSlotsIdle(t *testing.T) {
	part := of("list", 1, second)
	part.Sequences, part.CanShrink = 4, true
	for name, c := range map[string]struct {
		servers, chats int
		at             time.Duration
		want           error
	}{
		"it fits":                 {servers: 1},
		"a chat took one slot":    {servers: 1, chats: 1, want: ErrShrink},
		"it fits another server":  {servers: 2, chats: 1},
		"one slot is freed later": {servers: 1, chats: 4, at: time.Minute, want: ErrShrink},
	} {
		simulate(t, balancing.Queue{RequestsPerServer: 4}, c.servers, func(b *bed) {
			for i := range c.chats {
				b.send(of("chat", 0, time.Duration(i+1)*time.Minute))
			}
			got := b.send(part)
			b.wg.Wait()
			if got.decided != c.at || !errors.Is(got.err, c.want) {
				t.Errorf("%s: got %v at %s, want %v at %s", name, got.err, got.decided, c.want, c.at)
			}
		})
	}
}

func TestTheFreeSlotsAreKeptForThePartThatReplacesALargerOne(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 2}, 1, func(b *bed) {
		part := of("list", 1, second)
		part.Sequences, part.CanShrink = 2, true
		b.send(of("chat", 0, time.Minute))
		b.send(of("chat", 0, second))
		low := b.send(of("low", 0, second))
		b.send(part)
		const inGap = second + nextPartTime/2
		time.Sleep(inGap)
		replacement := b.send(of("list", 1, second))
		b.expect(replacement, inGap, nil)
		b.expect(low, inGap+second, nil)
	})
}
