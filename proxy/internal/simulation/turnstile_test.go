package simulation

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sync"
	"testing/synctest"
	"time"

	"github.com/cespare/xxhash/v2"
)

// turnstile puts simultaneous events into an order that the seed determines, which makes a run reproducible. It
// releases one waiting goroutine at a time, when all other goroutines are blocked. Each event gets its own nanosecond,
// because Go fires timers with the same time in a random order.
type turnstile struct {
	seed uint64

	mu sync.Mutex
	// waiting is sorted by position. isReleasing is true while a goroutine runs releaseWaiters.
	waiting     []waiter
	isReleasing bool
}

type waiter struct {
	position uint64
	passes   chan struct{}
}

// positionOf returns an event's position in the order. It hashes the seed and the facts, which must be the same in each
// run.
func (t *turnstile) positionOf(facts ...any) uint64 {
	return xxhash.Sum64(fmt.Appendln(nil, t.seed, facts))
}

// settle blocks until all other goroutines have done everything that they can do at the current simulated time.
func (t *turnstile) settle() { t.await(math.MaxUint64) }

// pass blocks until the turnstile releases the event at the given position. With the race detector, it returns
// immediately, because the detector cannot find races between events that are ordered.
func (t *turnstile) pass(position uint64) {
	if !hasRaceDetector {
		t.await(position)
	}
}

func (t *turnstile) await(position uint64) {
	passes := make(chan struct{})
	t.mu.Lock()
	i, _ := slices.BinarySearchFunc(t.waiting, position, func(w waiter, position uint64) int { return cmp.Or(cmp.Compare(w.position, position), -1) })
	t.waiting = slices.Insert(t.waiting, i, waiter{position, passes})
	if !t.isReleasing {
		t.isReleasing = true
		go t.releaseWaiters()
	}
	t.mu.Unlock()
	<-passes
}

func (t *turnstile) releaseWaiters() {
	for goesOn := true; goesOn; {
		time.Sleep(time.Nanosecond)
		synctest.Wait()
		t.mu.Lock()
		close(t.waiting[0].passes)
		t.waiting = t.waiting[1:]
		goesOn = len(t.waiting) > 0
		t.isReleasing = goesOn
		t.mu.Unlock()
	}
}
