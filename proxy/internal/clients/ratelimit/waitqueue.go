package ratelimit

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// pollInterval is how soon the first request of a line notices that a request has ended in another process.
const pollInterval = 100 * time.Millisecond

// minPollInterval keeps a request from spinning while a rounding error drains.
const minPollInterval = time.Millisecond

// Rank orders the requests that wait for a counter: by priority, and then by arrival. A request keeps its Rank for all its
// limits, so two requests never wait for each other.
type Rank struct {
	priority int
	arrival  uint64
}

// NewRank returns the Rank of a request that has just arrived. A greater priority goes first.
func (l *Limiter) NewRank(priority int) Rank { return Rank{priority, l.arrivals.Add(1)} }

func (r Rank) compare(other Rank) int {
	return cmp.Or(cmp.Compare(other.priority, r.priority), cmp.Compare(r.arrival, other.arrival))
}

// waitQueue has the requests that wait for one counter. It exists while it has any, and requires the lock of the Limiter.
// Only its first request looks at the counter, so that the load on a ValkeyStore does not grow with the queue.
type waitQueue struct {
	// places are sorted by Rank.
	places []*Waiter
	// refusal is the latest reason why the first request had no room.
	refusal Decision
}

// Waiter is a request's position in the waitQueue of a counter. It reserves nothing.
type Waiter struct {
	limiter *Limiter
	request Request
	line    *waitQueue
	// changed signals that the request should look at the line and the counter again.
	changed chan struct{}
	// left requires the lock of the Limiter.
	left bool
}

// Join puts a request that Reserve has refused into the line of its counter. If more than maxLength would then wait, the
// last one by Rank loses its place. Join returns nil if that is the new request.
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

// Await waits until the request is the first of its line and the counter has room. It then returns a Decision that is not
// Exceeded, and the caller can try Reserve again.
//
// It returns the latest refusal if the context ends, if the request loses its place, or if worthWaiting rejects a refusal.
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

// Leave lets the next request have its turn. It can be called again.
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

// checkCounter returns what Reserve would decide.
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

// remove requires the lock of the Limiter.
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
	default: // It has not seen the last signal yet.
	}
}

// wakeFirst tells the line of a counter that a request has ended.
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

// refusalAhead returns the refusal of an earlier request that waits for a limit which r needs too, if there is one.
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
