package queue

import (
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// sendNamed sends one request of a client for each letter.
func (b *bed) sendNamed(client, names string, runs time.Duration) {
	for _, name := range names {
		c := of(client, 0, runs)
		c.name = string(name)
		b.send(c)
	}
}

func (b *bed) sendAndGiveUp(client string) {
	c := of(client, 0, second)
	c.leaves = second / 2
	b.send(c)
}

func TestAClientThatGivesUpItsOnlyRequestStepsBackOnce(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.sendNamed("first", "1", 10*second)
		b.sendNamed("second", "2", second)
		for _, client := range []string{"often", "often", "often", "once"} {
			b.sendAndGiveUp(client)
			time.Sleep(second)
		}
		b.sendNamed("often", "a", second)
		b.sendNamed("once", "b", second)
		b.sendNamed("new", "3", second)
		b.expectOrder("123ab")
	})
}

// offbeat keeps two events from having the same time, at which their order would differ from run to run.
const offbeat = 7 * time.Nanosecond

// callWithRetries does what the SDKs do.
func (b *bed) callWithRetries(client string, timeout time.Duration) (succeeded bool) {
	for attempt := range 3 {
		c := of(client, 0, second+1000*offbeat)
		c.leaves = timeout
		b.run(&c, b.Enter("llm", c.Request))
		if c.err == nil {
			return true
		}
		time.Sleep(second / 2 << attempt)
	}
	return false
}

// The model can answer 8 calls a second. It gets 6, and 16 during a burst.
func TestOverloadEndsWithItsCause(t *testing.T) {
	for _, tc := range []struct {
		planes, clients int
		timeout         time.Duration
		// within is the number of timeouts after the burst from which calls succeed again.
		within int
	}{
		{1, 1, 3 * second, 1},
		{2, 1, 3 * second, 1},
		{1, 3, 3 * second, 1},
		{2, 3, 3 * second, 1},
		{1, 10, 3 * second, 1},
		{1, 1, 2 * second, 1},
		{1, 1, 6 * second, 1},
		// Each call has a client of its own.
		{1, 1000, 3 * second, 1},
		{2, 1000, 3 * second, 1},
		{1, 1000, 2 * second, 1},
		{1, 1000, 6 * second, 1},
		// All of these clients give up a request, so that their next calls look like retries.
		{1, 20, 3 * second, 7},
		{2, 30, 3 * second, 7},
		{1, 100, 3 * second, 7},
	} {
		simulateTwo(t, balancing.Queue{RequestsPerServer: 8}, 1, func(p *twoPlanes) {
			sent := 0
			send := func(rate int, length time.Duration) (succeeded *atomic.Int64) {
				succeeded = new(atomic.Int64)
				for range rate * int(length/second) {
					sent++
					b, client := p.planes[sent%tc.planes], fmt.Sprint(sent%tc.clients)
					b.wg.Go(func() {
						if b.callWithRetries(client, tc.timeout) {
							succeeded.Add(1)
						}
					})
					time.Sleep(second/time.Duration(rate) + offbeat)
				}
				return succeeded
			}
			send(6, 10*second)
			send(16, 8*second)
			send(6, time.Duration(tc.within)*tc.timeout)
			after := send(6, 10*second)
			later := send(6, 30*second)
			p.wait()
			t.Logf("%+v: %d of the next 60 calls succeed, and then %d of 180", tc, after.Load(), later.Load())
			if after.Load() < 57 || later.Load() < 171 {
				t.Error("that is less than 0.95")
			}
		})
	}
}

func TestARequestThatYieldsKeepsItsPlace(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		c := of("a", 0, second)
		ticket := b.Enter("llm", c.Request)
		b.sendNamed("a", "123", second)
		ticket.Yield()
		synctest.Wait()
		b.run(&c, ticket)
		b.expectOrder("1a23")
	})
}

func TestTheNamespaceWithTheMostWaitingRequestsIsRefused(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.MaxWaiting, b.Owner = 6, fairshare.Owner{Namespace: "a", Model: "llm"}
		backends := map[string]Backend{"llm": b.Backend}
		for _, name := range []string{"x", "y", "z"} {
			backends[name] = Backend{
				Load: b.counts.Of(name), Owner: fairshare.Owner{Namespace: "b", Model: name},
				ScaleToZero: demand.Settings{Model: name, Hold: time.Minute, MaxHeld: 100},
			}
		}
		b.Configure(backends)
		var held []*call
		for _, name := range []string{"x", "x", "y", "z"} {
			c := &call{}
			held = append(held, c)
			b.wg.Go(func() { b.run(c, b.Enter(name, c.Request)) })
			synctest.Wait()
		}
		// This queue becomes the longest, but the sleeping models of the other namespace have more together.
		own := b.flood(5, of("a", 0, second))
		b.expect(own[3], 3*second, nil)
		b.expect(held[1], 0, &Refusal{Reason: Full, ScaledToZero: true})
		b.expect(own[4], 0, &Refusal{Reason: Full})
	})
}
