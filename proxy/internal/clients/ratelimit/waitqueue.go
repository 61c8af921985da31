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
	places []*Waiter
	// rejection is the latest Decision in which the first request found no capacity.
	refusal Decision
}

// Waiter is a request's position in a counter's wait queue. It does not reserve any capacity.
type Waiter struct {
	limiter *Limiter
	request Request
	line    *waitQueue
	// changed signals that the request should check the queue and the counter again.
	changed chan struct{}
	// left is true once the request has been removed from the queue. The Limiter's lock guards it.
	left bool
}

// Join adds a request that Reserve has rejected to its counter's wait queue. If more than maxLength requests would then
// be waiting, the last by Rank is removed. Join returns nil if that is the new request.
func (l *Limiter) Join(r Request, refusal Decision, maxLength int) *Waiter {
	r.Key = l.bounded(r.Key)
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.lines[r.Key]
	if waiting == nil {
		waiting = &waitQueue{refusal: refusal}
		l.lines[r.Key] = waiting
	}
	p := &Waiter{limiter: l, request: r, line: waiting, changed: make(chan struct{}, 1)}
	index, _ := slices.BinarySearchFunc(waiting.places, r.Rank, func(other *Waiter, rank Rank) int { return other.request.Rank.compare(rank) })
	waiting.places = slices.Insert(waiting.places, index, p)
	l.waiting.Add(1)
	if len(waiting.places) > maxLength {
		waiting.places[len(waiting.places)-1].remove()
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
func (p *Waiter) Await(ctx context.Context, worthWaiting func(Decision) bool) Decision {
	for {
		refusal, first, left := p.state()
		if left || ctx.Err() != nil {
			return refusal
		}
		var poll <-chan time.Time
		if first {
			d := p.checkCounter()
			if !d.Exceeded || !worthWaiting(d) {
				return d
			}
			poll = time.After(max(d.Earliest, min(d.RetryAfter, pollInterval), minPollInterval))
		}
		select {
		case <-poll:
		case <-p.changed:
		case <-ctx.Done():
		}
	}
}

// Leave removes the request from the queue, so that the next request can proceed. It is safe to call more than once.
func (p *Waiter) Leave() {
	p.limiter.mu.Lock()
	defer p.limiter.mu.Unlock()
	if !p.left {
		p.remove()
	}
}

func (p *Waiter) state() (refusal Decision, first, left bool) {
	p.limiter.mu.Lock()
	defer p.limiter.mu.Unlock()
	return p.line.refusal, !p.left && p.line.places[0] == p, p.left
}

// checkCounter checks the request against its counter as Reserve would, but without reserving anything.
func (p *Waiter) checkCounter() Decision {
	l := p.limiter
	state, _ := l.newReservation(p.request).apply(change{})
	d := state.decision(p.request, false)
	if d.Exceeded {
		l.mu.Lock()
		defer l.mu.Unlock()
		p.line.refusal = d
	}
	return d
}

// remove takes the request out of its queue, and wakes the next request if this request was first. The caller holds the
// Limiter's lock.
func (p *Waiter) remove() {
	index := slices.Index(p.line.places, p)
	p.line.places = slices.Delete(p.line.places, index, index+1)
	p.limiter.waiting.Add(-1)
	p.left = true
	p.wake()
	if len(p.line.places) == 0 {
		delete(p.limiter.lines, p.request.Key)
	} else if index == 0 {
		p.line.places[0].wake()
	}
}

func (p *Waiter) wake() {
	select {
	case p.changed <- struct{}{}:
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
	if waiting := l.lines[k]; waiting != nil {
		waiting.places[0].wake()
	}
}

// rejectionAhead returns the rejection of a queued request that is ahead of r, if that request is waiting for a limit
// that would also stop r.
func (l *Limiter) refusalAhead(r Request) (refusal Decision, found bool) {
	if l.waiting.Load() == 0 {
		return Decision{}, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.lines[r.Key]
	if waiting == nil || r.Rank.compare(waiting.places[0].request.Rank) <= 0 {
		return Decision{}, false
	}
	return waiting.refusal, r.isStoppedBy(waiting.refusal.Limit, waiting.refusal.UsedUp)
}
