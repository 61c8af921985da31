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

// turnstile puts the events of one moment into an order that the seed decides. It lets the next goroutine pass when all others
// have come to rest. Each event gets a nanosecond of its own, because Go fires timers with the same time in a random order.
type turnstile struct {
	seed uint64

	mu sync.Mutex
	// waiting is sorted by place. isTurning says that a goroutine runs turn.
	waiting   []waiter
	isTurning bool
}

type waiter struct {
	place  uint64
	passes chan struct{}
}

// placeOf returns the place of an event, from facts that are the same in each run.
func (t *turnstile) placeOf(facts ...any) uint64 {
	return xxhash.Sum64(fmt.Appendln(nil, t.seed, facts))
}

// settle returns when everybody else has done all that can be done now.
func (t *turnstile) settle() { t.await(math.MaxUint64) }

// pass returns when it is the turn of an event. The race detector finds no race between events that are in order, so with it
// all events happen at once.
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
