package queue

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const documentSize = 8000

var manySlots = balancing.Queue{RequestsPerServer: 64}

// document is a request whose prompt fills a window of documentSize. Its output comes with its end.
func document(client string, priority int) call {
	c := of(client, priority, second)
	c.TextSize = documentSize
	return c
}

func shortChat(client string, priority int) call {
	c := of(client, priority, time.Minute)
	c.TextSize = 100
	return c
}

func (b *bed) setWindows(size int, servers ...*load.Server) {
	for _, s := range servers {
		b.Load.SetWindow(s, size, nil)
	}
}

func TestAServerGetsOnlyItsWindowOfPrompts(t *testing.T) {
	simulate(t, manySlots, 1, func(b *bed) {
		b.setWindows(2*documentSize, b.known[0])
		for i, c := range b.flood(6, document("a", 0)) {
			b.expect(c, time.Duration(i/2)*second, nil)
		}
	})
}

// The chat holds more slots than the job, so the order by slots would put it last.
func TestTheClientWithTheLeastReadGoesNext(t *testing.T) {
	simulate(t, manySlots, 1, func(b *bed) {
		b.flood(3, shortChat("c", 0))
		b.setWindows(documentSize, b.known[0])
		b.flood(3, document("j", 0))
		b.flood(2, shortChat("c", 0))
		time.Sleep(second + reviewInterval)
		if got := b.known[0].Slots(); got != 6 {
			t.Errorf("%d slots are held, want those of five chats and one document", got)
		}
	})
}

func TestTheOrderBySlotsReturnsWhenPromptsAreNotScarce(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 2}, 1, func(b *bed) {
		b.setWindows(documentSize, b.known[0])
		b.send(shortChat("c", 0))
		b.flood(2, document("j", 0))
		b.send(shortChat("c", 0))
		b.setWindows(0, b.known[0])
		b.expectOrder("cjjc")
	})
}

func TestPromptsOfALowerPriorityHoldNobodyBack(t *testing.T) {
	simulate(t, manySlots, 1, func(b *bed) {
		b.setWindows(documentSize, b.known[0])
		low, high := b.flood(2, document("low", 0)), b.flood(2, document("high", 1))
		b.expect(high[0], 0, nil)
		b.expect(high[1], second, nil)
		b.expect(low[1], 2*second, nil)
	})
}

func TestTheWindowsOfPrefillTakeThePlaceOfThoseOfDecode(t *testing.T) {
	simulate(t, manySlots, 1, func(b *bed) {
		b.prefill = []*load.Server{b.Load.Server(demand.Prefill, addressOf(11)), b.Load.Server(demand.Prefill, addressOf(12))}
		b.setWindows(documentSize, b.prefill[0], b.prefill[1], b.known[0])
		var tickets []*Ticket
		for range 3 {
			tickets = append(tickets, b.Enter("llm", document("a", 0).Request))
			defer tickets[len(tickets)-1].Leave() //nolint:gocritic // They are needed until the end.
		}
		if !tickets[1].Admitted() || tickets[2].Admitted() {
			t.Fatal("want one request for each prefill server")
		}
		// The first request picks the other prefill server after all, which leaves room on the first.
		call := b.Load.NewWork(load.Weight{})
		call.BeginCall(b.prefill[1])
		tickets[0].Work().HandPromptTo(&call)
		if b.prefill[0].FullUpTo() != load.NoPriority || b.prefill[1].FullUpTo() != 0 {
			t.Error("the prompt has not moved")
		}
		call.NoteOutput()
		call.EndCall(true)
		if b.prefill[1].FullUpTo() != load.NoPriority {
			t.Error("the output of prefill has made no room")
		}
	})
}

func TestAWindowFillsNoQueueWhileSlotsAreFree(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4, MaxWaiting: 1}, 1, func(b *bed) {
		b.setWindows(documentSize, b.known[0])
		all := b.flood(6, document("a", 0))
		b.expect(all[4], 0, nil)
		b.expect(all[5], 0, &Refusal{Reason: Full})
	})
}

func TestAFullQueueOverflowsToAnotherModelAndNotIntoAWindow(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4, MaxWaiting: 1}, 1, func(b *bed) {
		b.setWindows(documentSize, b.known[0])
		c := document("a", 0)
		c.Overflows = true
		b.expect(b.flood(3, c)[2], 0, &Refusal{Reason: Full})
	})
}

func TestABacklogKeepsLowerPrioritiesOfOtherDataPlanesOut(t *testing.T) {
	for priority, want := range map[int]string{1: "1+0 and 0+0", 0: "1+0 and 60+0"} {
		simulateTwo(t, manySlots, 1, func(p *twoPlanes) {
			p.planes[0].setWindows(documentSize, p.planes[0].known[0])
			p.planes[0].flood(50, document("job", priority))
			time.Sleep(5 * second)
			synctest.Wait()
			// In the same priority, the backlog takes none of the slots that it cannot fill.
			p.planes[1].flood(60, of("other", 0, second))
			p.expectHeld(second/2, want)
		})
	}
}
