package queue

import (
	"fmt"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func (c call) weighing(sequences int) call {
	c.Sequences = sequences
	return c
}

// keepBusy sends one request after another on each of some connections, until a time from the start of the test. The
// connections begin at different times, so that their requests do not end together.
func (b *bed) keepBusy(connections int, c call, until time.Duration) {
	for i := range connections {
		b.wg.Go(func() {
			time.Sleep(c.runs * time.Duration(i) / time.Duration(connections))
			for time.Since(b.start) < until {
				b.run(new(c), b.Enter("llm", c.Request))
			}
		})
	}
}

func TestARequestTakesASlotForEachSequence(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4}, 1, func(b *bed) {
		b.send(of("a", 0, second).weighing(3))
		if got, want := b.Capacity("llm", 0), (Capacity{Most: 4, Free: 1}); got != want {
			t.Errorf("the room is %+v, want %+v", got, want)
		}
		light := b.flood(2, of("a", 0, time.Minute))
		b.expect(light[0], 0, nil)
		b.expect(light[1], second, nil)
	})
}

func TestATooHeavyRequestRunsAloneOutsideTheReserve(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4, ReservedPercent: 25, ReservedFor: 1}, 1, func(b *bed) {
		b.send(of("a", 0, second))
		heavy, behind := b.send(of("a", 0, time.Minute).weighing(100)), b.send(of("b", 0, second))
		whileItWaits := b.send(of("chat", 1, 2*second))
		time.Sleep(3 * second)
		whileItRuns := b.send(of("chat", 1, second))
		b.expect(heavy, second, nil)
		b.expect(behind, second+time.Minute, nil)
		b.expect(whileItWaits, 0, nil)
		b.expect(whileItRuns, 3*second, nil)
	})
}

func TestAHeavyRequestDoesNotStarve(t *testing.T) {
	for name, tc := range map[string]struct {
		servers, reserved, connections int
		light                          call
		within                         time.Duration
	}{
		"behind another client":        {1, 0, 20, of("b", 0, second), 2 * second},
		"behind its own client":        {2, 0, 20, of("a", 0, second), 4 * second},
		"with an uneven reserve":       {3, 10, 20, of("b", 0, second), 3 * second},
		"beside a few higher requests": {1, 0, 2, of("b", 1, second), maxWaitForHigher + second},
	} {
		simulate(t, balancing.Queue{RequestsPerServer: 4, ReservedPercent: tc.reserved, ReservedFor: 1}, tc.servers, func(b *bed) {
			b.keepBusy(tc.connections, tc.light, time.Minute)
			time.Sleep(5 * second)
			heavy := b.send(of("a", 0, second).weighing(4))
			b.wg.Wait()
			if waited := heavy.decided - 5*second; waited > tc.within {
				t.Errorf("%s: it waited for %s", name, waited)
			}
		})
	}
}

func TestAHeavyRequestHoldsBackOnlyOneServer(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 2}, 2, func(b *bed) {
		b.flood(2, of("a", 0, second))
		heavy, light := b.send(of("a", 0, second).weighing(2)), b.send(of("a", 0, time.Minute))
		b.expect(light, 0, nil)
		b.expect(heavy, second, nil)
	})
}

func TestAHeavyRequestDoesNotWaitForAStalledServer(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4}, 2, func(b *bed) {
		b.send(of("stuck", 0, time.Hour))
		light := of("b", 0, second)
		light.Session = idOf(2)
		b.keepBusy(10, light, time.Minute)
		time.Sleep(second)
		heavy := b.send(of("a", 0, second).weighing(4))
		b.wg.Wait()
		if heavy.decided > 10*second || heavy.server != 2 {
			t.Errorf("it began at %s on server %d", heavy.decided, heavy.server)
		}
	})
}

func TestServiceIsCountedInSequences(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4}, 1, func(b *bed) {
		b.keepBusy(10, of("a", 0, second).weighing(2), 5*time.Minute)
		b.keepBusy(20, of("b", 0, second), 5*time.Minute)
		b.wg.Wait()
		started := map[string]float64{}
		for _, client := range b.starts {
			started[client]++
		}
		if ratio := 2 * started["a"] / started["b"]; ratio < 0.9 || ratio > 1.1 {
			t.Errorf("the requests that have started: %v", started)
		}
	})
}

func TestALimitOfOpenRequestsIgnoresWeight(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		limit := Limit{Name: "a", RequestsPerServer: 2}
		var admitted []bool
		for range 3 {
			ticket := b.EnterLimit(limit, of("a", 0, 0).weighing(24).Request)
			b.wg.Go(func() { time.Sleep(second); ticket.Leave() })
			admitted = append(admitted, ticket.Admitted())
		}
		if fmt.Sprint(admitted) != "[true true false]" {
			t.Errorf("admitted: %v", admitted)
		}
	})
}
