package ratelimit

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// pollInterval is how often the first request in a wait queue checks its counter, to notice requests that have ended in
// other proxy Pods.
const pollInterval = 100 * time.Millisecond

// minPollInterval keeps a waiting request from polling in a busy loop while a rounding error drains from its bucket.
const minPollInterval = time.Millisecond

// Rank orders the requests that wait for a counter: by priority, and then by arrival. A request uses the same Rank for
// all its limits, so two requests never wait for each other.
type Rank struct {
	priority int
	arrival  uint64
}

// NewRank returns the Rank of a request that has just arrived. A greater priority goes first.
func (l *Limiter) NewRank(priority int) Rank { return Rank{priority, l.arrivals.Add(1)} }

func (r Rank) compare(other Rank) int {
	return cmp.Or(cmp.Compare(other.priority, r.priority), cmp.Compare(r.arrival, other.arrival))
}

// waitQueue holds the requests that wait for one counter. It exists only while it is not empty, and the Limiter's lock
// guards it. Only the first request checks the counter, so that the load on Valkey does not grow with the queue.
type waitQueue struct {
	// waiters is sorted by Rank.
	waiters []*Waiter
	// rejection is the latest Decision in which the first request found no capacity.
	rejection Decision
}

// Waiter is a request's position in a counter's wait queue. It does not reserve any capacity.
type Waiter struct {
	limiter *Limiter
	request Request
	queue   *waitQueue
	// changed signals that the request should check the queue and the counter again.
	changed chan struct{}
	// left is true once the request has been removed from the queue. The Limiter's lock guards it.
	left bool
}

// Join adds a request that Reserve has rejected to its counter's wait queue. If more than maxLength requests would then
// be waiting, the last by Rank is removed. Join returns nil if that is the new request.
func (l *Limiter) Join(r Request, rejection Decision, maxLength int) *Waiter {
	r.Key = l.bounded(r.Key)
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.queues[r.Key]
	if waiting == nil {
		waiting = &waitQueue{rejection: rejection}
		l.queues[r.Key] = waiting
	}
	p := &Waiter{limiter: l, request: r, queue: waiting, changed: make(chan struct{}, 1)}
	index, _ := slices.BinarySearchFunc(waiting.waiters, r.Rank, func(other *Waiter, rank Rank) int { return other.request.Rank.compare(rank) })
	waiting.waiters = slices.Insert(waiting.waiters, index, p)
	l.waiting.Add(1)
	if len(waiting.waiters) > maxLength {
		waiting.waiters[len(waiting.waiters)-1].remove()
	}
	if p.left {
		return nil
	}
	return p
}

// Await waits until the request is first in its queue and the counter has capacity. It then returns a Decision that is
// not Exceeded, and the caller can try Reserve again.
//
// It returns the latest rejection if the context ends, if the request is pushed out of the queue, or if worthWaiting
// returns false for a rejection.
func (w *Waiter) Await(ctx context.Context, worthWaiting func(Decision) bool) Decision {
	for {
		rejection, first, left := w.state()
		if left || ctx.Err() != nil {
			return rejection
		}
		var poll <-chan time.Time
		if first {
			d := w.checkCounter()
			if !d.Exceeded || !worthWaiting(d) {
				return d
			}
			poll = time.After(max(d.Earliest, min(d.RetryAfter, pollInterval), minPollInterval))
		}
		select {
		case <-poll:
		case <-w.changed:
		case <-ctx.Done():
		}
	}
}

// Leave removes the request from the queue, so that the next request can proceed. It is safe to call more than once.
func (w *Waiter) Leave() {
	w.limiter.mu.Lock()
	defer w.limiter.mu.Unlock()
	if !w.left {
		w.remove()
	}
}

func (w *Waiter) state() (rejection Decision, first, left bool) {
	w.limiter.mu.Lock()
	defer w.limiter.mu.Unlock()
	return w.queue.rejection, !w.left && w.queue.waiters[0] == w, w.left
}

// checkCounter checks the request against its counter as Reserve would, but without reserving anything.
func (w *Waiter) checkCounter() Decision {
	l := w.limiter
	state, _ := l.newReservation(w.request).apply(change{})
	d := state.decision(w.request, false)
	if d.Exceeded {
		l.mu.Lock()
		defer l.mu.Unlock()
		w.queue.rejection = d
	}
	return d
}

// remove takes the request out of its queue, and wakes the next request if this request was first. The caller holds the
// Limiter's lock.
func (w *Waiter) remove() {
	index := slices.Index(w.queue.waiters, w)
	w.queue.waiters = slices.Delete(w.queue.waiters, index, index+1)
	w.limiter.waiting.Add(-1)
	w.left = true
	w.wake()
	if len(w.queue.waiters) == 0 {
		delete(w.limiter.queues, w.request.Key)
	} else if index == 0 {
		w.queue.waiters[0].wake()
	}
}

func (w *Waiter) wake() {
	select {
	case w.changed <- struct{}{}:
	default: // A signal is already pending.
	}
}

// wakeFirst wakes the first request in a counter's wait queue, after another request has ended.
func (l *Limiter) wakeFirst(k Key) {
	if l.waiting.Load() == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if waiting := l.queues[k]; waiting != nil {
		waiting.waiters[0].wake()
	}
}

// rejectionAhead returns the rejection of a queued request that is ahead of r, if that request is waiting for a limit
// that would also stop r.
func (l *Limiter) rejectionAhead(r Request) (rejection Decision, found bool) {
	if l.waiting.Load() == 0 {
		return Decision{}, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.queues[r.Key]
	if waiting == nil || r.Rank.compare(waiting.waiters[0].request.Rank) <= 0 {
		return Decision{}, false
	}
	return waiting.rejection, r.isStoppedBy(waiting.rejection.Limit, waiting.rejection.UsedUp)
}
