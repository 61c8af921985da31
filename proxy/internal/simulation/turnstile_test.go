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
	waiting   []waiter
	isTurning bool
}

type waiter struct {
	place  uint64
	passes chan struct{}
}

// positionOf returns an event's position in the order. It hashes the seed and the facts, which must be the same in each
// run.
func (t *turnstile) placeOf(facts ...any) uint64 {
	return xxhash.Sum64(fmt.Appendln(nil, t.seed, facts))
}

// settle blocks until all other goroutines have done everything that they can do at the current simulated time.
func (t *turnstile) settle() { t.await(math.MaxUint64) }

// pass blocks until the turnstile releases the event at the given position. With the race detector, it returns
// immediately, because the detector cannot find races between events that are ordered.
func (t *turnstile) pass(place uint64) {
	if !hasRaceDetector {
		t.await(place)
	}
}

func (t *turnstile) await(place uint64) {
	passes := make(chan struct{})
	t.mu.Lock()
	i, _ := slices.BinarySearchFunc(t.waiting, place, func(w waiter, place uint64) int { return cmp.Or(cmp.Compare(w.place, place), -1) })
	t.waiting = slices.Insert(t.waiting, i, waiter{place, passes})
	if !t.isTurning {
		t.isTurning = true
		go t.turn()
	}
	t.mu.Unlock()
	<-passes
}

func (t *turnstile) turn() {
	for goesOn := true; goesOn; {
		time.Sleep(time.Nanosecond)
		synctest.Wait()
		t.mu.Lock()
		close(t.waiting[0].passes)
		t.waiting = t.waiting[1:]
		goesOn = len(t.waiting) > 0
		t.isTurning = goesOn
		t.mu.Unlock()
	}
}
