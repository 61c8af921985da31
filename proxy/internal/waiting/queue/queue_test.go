package queue

import (
	"fmt"
	"math"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const second = time.Second

var oneSlot = balancing.Queue{RequestsPerServer: 1}

func TestOrderIsByPriorityAndThenByService(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.flood(3, of("a", 0, 3*second))
		b.flood(2, of("z", -1, second))
		b.flood(6, of("b", 0, second+1))
		b.flood(2, of("C", 1, second))
		b.expectOrder("aCCbbbabbbazz")
	})
}

func TestOpenRequestsCountAsService(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 2}, 1, func(b *bed) {
		for range 2 {
			b.send(of("a", 0, time.Minute))
			b.send(of("b", 0, second))
		}
		b.expectOrder("abba")
	})
}

func TestAClientCannotSaveUpService(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.flood(8, of("a", 0, second))
		time.Sleep(4*second + second/2)
		b.flood(4, of("b", 0, second+1))
		b.expectOrder("aaaaabababab")
	})
}

func TestNewClientsDoNotStarveAnOldOne(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		last := b.flood(3, of("old", 0, second))[2]
		for i := range 100 {
			b.send(of(fmt.Sprint(i), 0, second))
			time.Sleep(second * 9 / 10)
		}
		b.wg.Wait()
		if last.decided > 30*second {
			t.Errorf("its third request began at %s", last.decided)
		}
	})
}

// flooder keeps some connections busy with requests of a mean length.
type flooder struct {
	connections int
	runs        time.Duration
}

func TestFloodersGetEqualShares(t *testing.T) {
	for _, tc := range []struct {
		slots    int
		flooders []flooder
	}{
		{8, []flooder{{16, second}, {160, second}}},
		{8, []flooder{{16, second}, {160, 20 * second}}},
		{3, []flooder{{4, 10 * second}, {40, second}}},
		{1, []flooder{{1, 10 * second}, {10, second}}},
		{2, []flooder{{4, second}, {40, second}, {4, 5 * second}, {40, 5 * second}, {10, 2 * second}}},
	} {
		simulate(t, balancing.Queue{RequestsPerServer: tc.slots}, 1, func(b *bed) {
			const length = 2000 * second
			served := make([]atomic.Int64, len(tc.flooders))
			for i, f := range tc.flooders {
				for connection := range f.connections {
					b.wg.Go(func() {
						for random := rand.New(rand.NewPCG(uint64(i), uint64(connection))); time.Since(b.start) < length; {
							c := of(fmt.Sprint(i), 0, time.Duration(random.ExpFloat64()*float64(f.runs)))
							b.run(&c, b.Enter("llm", c.Request))
							if c.decided < length {
								served[i].Add(int64(min(c.runs, length-c.decided)))
							}
						}
					})
				}
			}
			b.wg.Wait()
			for i := range served {
				if share := float64(served[i].Load()) / float64(length) * float64(len(served)) / float64(tc.slots); math.Abs(share-1) > 0.05 {
					t.Errorf("%v: client %d has %.2f of an equal share", tc, i, share)
				}
			}
		})
	}
}

func TestReserve(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 4, ReservedPercent: 25, ReservedFor: 1}, 2, func(b *bed) {
		batch := b.flood(7, of("batch", 0, time.Minute))
		withPrompt := of("chat", 1, second)
		withPrompt.Prompt, withPrompt.size = &prefix.Prompt{}, 1000
		first, second, third := b.send(withPrompt), b.send(of("chat", 1, 2*second)), b.send(of("chat", 1, second))
		b.expect(batch[5], 0, nil)
		b.expect(batch[6], time.Minute, nil)
		b.expect(first, 0, nil)
		b.expect(second, 0, nil)
		b.expect(third, time.Second, nil)
	})
	simulate(t, balancing.Queue{RequestsPerServer: 1, ReservedPercent: 99, ReservedFor: 1}, 1, func(b *bed) {
		b.expect(b.send(of("batch", 0, second)), 0, nil)
	})
}

func TestWhoIsRefused(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, MaxWaiting: 6}, 1, func(b *bed) {
		long, short, low := b.flood(4, of("a", 0, second)), b.flood(2, of("b", 0, second)), b.send(of("z", -1, second))
		time.Sleep(time.Nanosecond)
		b.send(of("c", 0, second))
		time.Sleep(time.Nanosecond)
		b.send(of("c", 0, second))
		time.Sleep(time.Nanosecond)
		own, lower := b.send(of("b", 0, second)), b.send(of("z", -1, second))
		full := &Refusal{Reason: Full}
		b.expect(low, 1, full)
		b.expect(long[3], 2, full)
		b.expect(own, 3, full)
		b.expect(lower, 3, full)
		b.expect(short[0], second, nil)
	})
}

func TestMemoryIsTakenFromTheQueueWithTheMost(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.Configure(map[string]Backend{"llm": b.Backend, "other": {Load: b.counts.Of("other"), ScaleToZero: demand.Settings{Model: "other", Hold: second, MaxHeld: 9}}})
		large := of("a", 5, second)
		large.size = b.maxBytes / 4
		flood, waking := b.flood(5, large), &call{size: b.maxBytes / 3}
		b.wg.Go(func() { b.run(waking, b.Enter("other", waking.Request)) })
		synctest.Wait()
		large.size, large.Priority = b.maxBytes+1, 9
		b.expect(b.send(large), 0, &Refusal{Reason: Full})
		b.expect(flood[2], 2*second, nil)
		b.expect(flood[3], 0, &Refusal{Reason: Full})
		b.expect(flood[4], 0, &Refusal{Reason: Full})
		b.expect(waking, second, &Refusal{Reason: TimedOut, ScaledToZero: true})
	})
}

func TestHugeRequestsPushOutNoSmallOnes(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		small, huge := of("a", 0, second), of("b", 0, second)
		small.size, huge.size = 100, b.maxBytes/2
		last, both := b.flood(10, small)[9], b.flood(2, huge)
		b.expect(last, 10*second, nil)
		b.expect(both[0], second, nil)
		b.expect(both[1], 0, &Refusal{Reason: Full})
	})
}

func TestAllQueuesTogetherHaveALimit(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		b.MaxWaiting = 2
		flood, other := b.flood(3, of("a", 0, second)), b.send(of("b", 0, second))
		b.expect(flood[2], 0, &Refusal{Reason: Full})
		b.expect(other, second, nil)
	})
}

func TestEndsOfAWait(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: time.Minute}, 1, func(b *bed) {
		b.send(of("a", 0, time.Hour))
		late, free := b.send(of("a", 0, second)), b.send(call{})
		time.Sleep(90 * second)
		stopped := b.send(of("a", 0, second))
		b.Stop()
		b.expect(b.send(of("a", 0, second)), 90*second, &Refusal{Reason: Stopped})
		b.expect(stopped, 90*second, &Refusal{Reason: Stopped})
		b.expect(late, time.Minute, &Refusal{Reason: TimedOut})
		b.expect(free, 0, nil)
	})
}

func TestChangesReachWaitingRequests(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*bed)
		after  time.Duration
	}{
		"a new server":    {func(b *bed) { b.set(1, 2); b.apply() }, 0},
		"more slots":      {func(b *bed) { b.Queue.RequestsPerServer = 4; b.apply() }, 0},
		"no queue":        {func(b *bed) { b.Configure(nil) }, 0},
		"no server":       {func(b *bed) { b.set(); b.apply() }, 0},
		"the server hung": {func(b *bed) { b.set(2) }, reviewInterval},
		"a greater share": {func(b *bed) { b.advise() }, reviewInterval},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, oneSlot, 1, func(b *bed) {
				b.Queue.RequestsPerServer = 2
				b.advise(demand.Claim{Slots: 100})
				b.apply()
				waiting := b.flood(2, of("a", 0, time.Minute))[1]
				tc.change(b)
				b.expect(waiting, tc.after, nil)
			})
		})
	}
}

func TestARetryTakesItsSlotAlong(t *testing.T) {
	simulate(t, oneSlot, 2, func(b *bed) {
		retried := b.Enter("llm", of("a", 0, 0).Request)
		b.send(of("a", 0, time.Minute))
		waiting := b.send(of("a", 0, second))
		// Otherwise a server that fails at once would move the whole queue to the other one.
		b.call(retried, 2)(false)
		time.AfterFunc(second, retried.Leave)
		b.expect(waiting, second, nil)
		if waiting.server != 1 {
			t.Errorf("it got the server %d", waiting.server)
		}
	})
}

func TestWaitForOneServer(t *testing.T) {
	prompt, session := of("a", 0, second), of("a", 0, second)
	prompt.Prompt, prompt.size, session.Session = &prefix.Prompt{}, int64(2*second/patiencePerByte), idOf(1)
	for name, tc := range map[string]struct {
		call
		busyFor, begins time.Duration
		wantServer      int
	}{
		"a prompt waits briefly": {prompt, second, second, 1},
		"and then moves":         {prompt, time.Minute, maxPatienceBesideEmpty, 2},
		"a session stays":        {session, time.Minute, time.Minute, 1},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, oneSlot, 2, func(b *bed) {
				b.send(of("a", 0, tc.busyFor))
				tied, behind := b.send(tc.call), b.send(of("a", 0, second/2))
				b.expect(behind, 0, nil)
				b.expect(tied, tc.begins, nil)
				if tied.server != tc.wantServer {
					t.Errorf("it got the server %d", tied.server)
				}
			})
		})
	}
}

func TestAPromptWaitsLongerBesideAServerThatHasWork(t *testing.T) {
	const patience = 5 * second
	simulate(t, balancing.Queue{RequestsPerServer: 2}, 2, func(b *bed) {
		c := of("a", 0, second)
		c.Prompt, c.size = &prefix.Prompt{}, int64(patience/patiencePerByte)
		b.flood(3, of("a", 0, time.Minute))
		b.expect(b.send(c), patience, nil)
	})
}

func TestOnlyASessionIsRefusedBesideAnIdleSlot(t *testing.T) {
	short := balancing.Queue{RequestsPerServer: 1, MaxWaiting: 1, Timeout: second / 2}
	prompt, session, early := of("a", 0, time.Minute), of("a", 0, time.Minute), of("a", 0, time.Minute)
	prompt.Prompt, prompt.size, session.Session = &prefix.Prompt{}, int64(maxPatience/patiencePerByte), idOf(1)
	simulate(t, short, 3, func(b *bed) {
		all := b.flood(3, prompt)
		b.expect(all[1], short.Timeout, nil)
		b.expect(all[2], 0, nil)
	})
	simulate(t, short, 3, func(b *bed) {
		all := b.flood(3, session)
		b.expect(all[1], short.Timeout, &Refusal{Reason: TimedOut})
		b.expect(all[2], 0, &Refusal{Reason: Full})
	})
	simulate(t, short, 2, func(b *bed) {
		b.setReady(true)
		early.NotBefore = time.Now().Add(second)
		all := b.flood(2, early)
		b.expect(all[0], short.Timeout, nil)
		b.expect(all[1], 0, nil)
	})
}

func TestOnlyRequestsOfTheSamePriorityOvertakeAWaitingOne(t *testing.T) {
	for priority, begins := range []time.Duration{3*second + second/2, 2 * second} {
		simulate(t, oneSlot, 2, func(b *bed) {
			c := of("a", priority, second)
			c.Prompt, c.size = &prefix.Prompt{}, int64(5*second/patiencePerByte)
			b.flood(1, of("a", 0, time.Minute))
			b.flood(1, of("a", 0, second/2))
			tied := b.send(c)
			b.flood(2, of("a", 0, second*3/2))
			b.expect(tied, begins, nil)
		})
	}
}

func TestANewServerTakesRequestsFromTheLinesOfOthers(t *testing.T) {
	simulate(t, oneSlot, 2, func(b *bed) {
		c := of("a", 0, time.Minute)
		c.Prompt, c.size = &prefix.Prompt{}, b.maxBytes/4
		all := b.flood(3, c)
		b.set(3, 1, 2)
		b.apply()
		b.expect(all[1], 0, nil)
	})
}

func TestTheLineOfAServerIsFairToo(t *testing.T) {
	simulate(t, oneSlot, 2, func(b *bed) {
		for _, c := range []call{of("a", 0, second), of("a", 0, second), of("a", 0, second), of("b", 0, second), of("C", 1, second)} {
			c.Session = idOf(1)
			b.send(c)
		}
		b.expectOrder("aCbaa")
	})
}

func (b *bed) setReady(ready bool) {
	b.ScaleToZero.Model, b.ScaleToZero.Hold, b.ScaleToZero.MaxHeld, b.Ready = "llm", 5*time.Minute, 3, ready
	b.apply()
}

func TestAModelWakesIntoItsQueue(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: 10 * second}, 1, func(b *bed) {
		b.setReady(false)
		batch, free, chat := b.flood(2, of("batch", 0, second)), b.send(call{}), b.send(of("chat", 1, time.Minute))
		time.Sleep(time.Minute)
		b.setReady(true)
		b.expect(batch[1], 0, &Refusal{Reason: Full, ScaledToZero: true})
		b.expect(chat, time.Minute, nil)
		b.expect(free, time.Minute, nil)
		b.expect(batch[0], time.Minute+10*second, &Refusal{Reason: TimedOut})
	})
}

func TestAModelThatCannotWake(t *testing.T) {
	simulate(t, balancing.Queue{}, 0, func(b *bed) {
		b.setReady(false)
		held := b.send(of("a", 0, 0))
		b.ScaleToZero.Unschedulable = true
		b.apply()
		b.expect(held, b.ScaleToZero.Hold, &Refusal{Reason: TimedOut, ScaledToZero: true, Unschedulable: true})
	})
}

func TestRequestsAsTheModelFallsAsleep(t *testing.T) {
	early := of("a", 0, 0)
	simulate(t, balancing.Queue{}, 1, func(b *bed) {
		b.setReady(true)
		early.NotBefore = time.Now().Add(second + 1)
		all := b.flood(4, early)
		b.expect(all[0], second+1, nil)
		b.expect(all[3], 0, nil) // It cannot wait, and the servers may well stay.
	})
	simulate(t, balancing.Queue{}, 1, func(b *bed) {
		b.setReady(true)
		early.NotBefore = time.Now().Add(second)
		held := b.send(early)
		b.setReady(false)
		time.Sleep(2 * time.Minute)
		b.setReady(true)
		b.expect(held, 2*time.Minute, nil)
	})
}

// TestRandomEvents finds what leaks, with the checks of simulate, and requests that are forgotten in a line.
func TestRandomEvents(t *testing.T) {
	for seed := range uint64(100) {
		simulate(t, balancing.Queue{RequestsPerServer: 2, MaxWaiting: 12, ReservedPercent: 30, ReservedFor: 1}, 3, func(b *bed) {
			random := rand.New(rand.NewPCG(seed, 1))
			some := func(limit time.Duration) time.Duration { return time.Duration(random.Int64N(int64(limit))) }
			var calls []*call
			for range 300 {
				c := of(fmt.Sprint(random.IntN(4)), random.IntN(3), some(10*second))
				c.size = random.Int64N(b.maxBytes / 4)
				c.Sequences = max(1, random.IntN(12)-7)
				switch random.IntN(16) {
				case 0:
					b.set([]int{1, 2, 3, 4}[random.IntN(3):][:random.IntN(3)]...)
				case 1:
					b.advise(demand.Claim{Priority: random.IntN(3), Slots: random.IntN(8)})
					b.Queue.RequestsPerServer = random.IntN(4)
					b.setReady(random.IntN(4) > 0)
				case 2:
					c.Slot = false
				case 3, 4:
					c.leaves = some(5 * second)
				case 5, 6, 7:
					c.Prompt = &prefix.Prompt{}
				case 8, 9:
					c.Session = idOf(1 + random.IntN(4))
				case 10:
					limited, limit := c, balancing.Queue{RequestsPerServer: 1 + random.IntN(2), MaxWaiting: 2, Timeout: second}
					b.wg.Go(func() { b.run(&limited, b.EnterLimit(Limit{Name: limited.Client, Queue: limit}, limited.Request)) })
				case 11:
					retried := b.Enter("llm", c.Request)
					b.call(retried, 1+random.IntN(5))(false)
					b.wg.Go(func() { time.Sleep(second); retried.Leave(); retried.Leave() })
				}
				calls = append(calls, b.send(c))
				time.Sleep(some(second))
			}
			b.setReady(true)
			b.wg.Wait()
			for _, c := range calls {
				if c.decided > 10*time.Minute {
					t.Fatalf("seed %d: %+v was forgotten", seed, *c)
				}
			}
		})
	}
}
