package queue

import (
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// giveUp lets requests of a client wait, and returns when it has given them up.
func (b *bed) giveUp(requests int, client string, priority int, after time.Duration) {
	c := of(client, priority, second)
	c.leaves = after
	b.flood(requests, c)
	time.Sleep(after + 1)
}

func TestNewestFirst(t *testing.T) {
	const many, long = giveUpsToReverse, 6 * second
	for name, tc := range map[string]struct {
		requests int
		client   string
		priority int
		after    time.Duration
		want     string
	}{
		"many are given up after a long wait": {many, "app", 0, long, "0CBA"},
		"only a few are":                      {many - 1, "app", 0, long, "0ABC"},
		"others have waited far longer":       {100, "app", 0, second, "0ABC"},
		"they are of another client":          {100, "other", 0, long, "0ABC"},
		"they have another priority":          {100, "app", 1, long, "0ABC"},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, oneSlot, 1, func(b *bed) {
				b.sendNamed("first", "0", 9*second)
				b.sendNamed("app", "ABC", second/2)
				time.Sleep(2 * second)
				b.giveUp(tc.requests, tc.client, tc.priority, tc.after)
				b.expectOrder(tc.want)
			})
		})
	}
}

func TestTheUsualOrderReturns(t *testing.T) {
	many := strings.Repeat("-", successesToRestore)
	for name, tc := range map[string]struct {
		backlog string
		runs    time.Duration
		want    string
	}{
		"when the backlog is gone":                 {"ABC", second, "0CBAxyz"},
		"when no more requests are given up":       {"ABC" + many + many, second / 10, "0" + many + "ABC" + many + "xyz"},
		"when as many were answered as still wait": {"ABC" + many, second / 10, "0" + many[:18] + "ABC" + many[18:] + "xyz"},
		"when a request has proved its patience":   {"ABCDE", 6 * second, "0EDABCxyz"},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, oneSlot, 1, func(b *bed) {
				b.sendNamed("first", "0", 11*second)
				b.sendNamed("app", tc.backlog, tc.runs)
				b.giveUp(giveUpsToReverse, "app", 0, 10*second)
				time.Sleep(second + time.Duration(len(tc.backlog))*tc.runs - tc.runs/2)
				b.sendNamed("app", "xyz", second)
				b.expectOrder(tc.want)
			})
		})
	}
}

func TestTheTimeoutOfTheQueueChangesNoOrder(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: 10 * second}, 1, func(b *bed) {
		b.sendNamed("first", "0", 11*second)
		b.flood(100, of("app", 0, second))
		time.Sleep(5 * second)
		b.sendNamed("app", "ABC", second)
		b.expectOrder("0ABC")
	})
}

// longestWaitOfPeople lets 16 people share a key on 4 slots for two minutes, so that each waits for about 3 seconds. Others have
// the same key. It returns the longest wait that has begun after some time.
func longestWaitOfPeople(t *testing.T, from time.Duration, others func(*bed, *rand.Rand)) (longest time.Duration) {
	simulate(t, balancing.Queue{RequestsPerServer: 4, Timeout: 35 * second}, 1, func(b *bed) {
		var mu sync.Mutex
		for person := range uint64(16) {
			b.wg.Go(func() {
				time.Sleep(time.Duration(person)) // Otherwise the scheduler would decide their order.
				random := rand.New(rand.NewPCG(person, 1))
				for began := time.Duration(0); began < 2*time.Minute; began = time.Since(b.start) {
					c := of("ui", 0, between(random, 900*time.Millisecond, 1100*time.Millisecond))
					b.run(&c, b.Enter("llm", c.Request))
					if c.err != nil {
						t.Errorf("a request at %v has failed: %v", began, c.err)
					}
					mu.Lock()
					if began >= from {
						longest = max(longest, c.decided-began)
					}
					mu.Unlock()
				}
			})
		}
		time.Sleep(5 * second)
		others(b, rand.New(rand.NewPCG(2, 3)))
	})
	return longest
}

func between(random *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(random.Int64N(int64(most-least)))
}

// leaving returns people who send a request at each interval, and give it up after a time in a range.
func leaving(requests int, interval, least, most time.Duration) func(*bed, *rand.Rand) {
	return func(b *bed, random *rand.Rand) {
		for range requests {
			c := of("ui", 0, second)
			c.leaves = between(random, least, most)
			b.send(c)
			time.Sleep(interval)
		}
	}
}

func TestPeopleWhoShareAKeyDoNotSufferForOthers(t *testing.T) {
	const ms = time.Millisecond
	for name, tc := range map[string]struct {
		others func(*bed, *rand.Rand)
		from   time.Duration
	}{
		"two press Stop at once":         {others: leaving(2, 20*second, 300*ms, 301*ms)},
		"some press Stop after a wait":   {others: leaving(50, 2*second, 2*second, 2500*ms)},
		"a fifth press Stop":             {others: leaving(100, second, 2*second, 2700*ms)},
		"an editor cancels all the time": {others: leaving(1000, 100*ms, 100*ms, second)},
		"a storm has ended":              {others: leaving(400, 50*ms, 2*second, 2500*ms), from: 35 * second},
	} {
		alone := longestWaitOfPeople(t, tc.from, func(*bed, *rand.Rand) {})
		if got := longestWaitOfPeople(t, tc.from, tc.others); got > alone*105/100 {
			t.Errorf("%s: the longest wait is %v, and %v without that", name, got, alone)
		}
	}
}

// Those who get a slot before they press Stop add work, so the others wait longer in any order.
func TestStopAtAboutOnesTurnChangesNoOrder(t *testing.T) {
	others := leaving(100, second, 2*second, 3500*time.Millisecond)
	got := longestWaitOfPeople(t, 0, others)
	withoutReversal := func(b *bed, random *rand.Rand) {
		b.Queues.mu.Lock()
		b.OldestFirst = true
		b.Queues.mu.Unlock()
		others(b, random)
	}
	if inOrder := longestWaitOfPeople(t, 0, withoutReversal); got > inOrder*105/100 {
		t.Errorf("the longest wait is %v, and %v in the order of arrival", got, inOrder)
	}
}
