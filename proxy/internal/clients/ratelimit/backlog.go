package ratelimit

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"
)

// backlog has the changes of a counter that the store has missed. Without them, the estimates of the requests that ended
// during an outage would stay there, and lock their client out.
type backlog struct {
	// sending is held while the store gets them. New changes wait for that, so that none overtakes its own estimate.
	sending sync.Mutex

	// The other fields require the lock of the Limiter.

	// owed is their sum, so that an outage of any length needs no more memory.
	owed   buckets
	limits Limits
	// unanswered has the commands without an answer. A server that has paused executes them after their timeout.
	unanswered []*noResponseError
}

func (b *backlog) empty() bool { return b.owed == buckets{} && len(b.unanswered) == 0 }

func (b *buckets) add(other buckets, factor float64) {
	for i := range b {
		b[i] = bucket{b[i].used + factor*other[i].used, b[i].settled + factor*other[i].settled}
	}
}

// owe notes a change that was made only locally, and its command if that is unanswered. It requires the lock.
func (l *Limiter) owe(c *counter, limits Limits, made buckets, d *noResponseError) {
	b := &c.backlog
	b.owed.add(made, 1)
	for i, rate := range limits.Rates {
		if rate > 0 { // A request from before a change of the limits does not know all buckets.
			b.limits.Rates[i] = rate
		}
	}
	if d != nil {
		b.unanswered = append(b.unanswered, d)
		c.keepUntil(time.Now().Add(d.add.lifetime(limits)))
	}
	l.behind = true
}

// catchUp sends the backlog of a counter, and reports whether the store has all of it.
func (l *Limiter) catchUp(k Key) bool {
	l.mu.Lock()
	c := l.counter(k, time.Now())
	l.mu.Unlock()
	c.backlog.sending.Lock()
	defer c.backlog.sending.Unlock()
	for {
		d, owed, limits := l.nextStep(c)
		switch {
		case d != nil:
			answered := l.resolve(c, d)
			if !answered {
				return false
			}
		case owed == buckets{}:
			return true
		default:
			if _, _, err := l.store.apply(k, limits, change{add: owed}); err != nil {
				l.mu.Lock()
				l.owe(c, limits, owed, unansweredOf(err))
				l.mu.Unlock()
				return false
			}
		}
	}
}

// nextStep returns an unanswered command, or else takes what is owed. It leaves out what has drained since: after
// an hour without the store, a client must not pay that hour from its limit for a minute.
func (l *Limiter) nextStep(c *counter) (d *noResponseError, owed buckets, limits Limits) {
	l.mu.Lock()
	defer l.mu.Unlock()
	b := &c.backlog
	if len(b.unanswered) > 0 {
		return b.unanswered[0], owed, limits
	}
	owed, b.owed = b.owed, buckets{}
	left := c.buckets
	left.apply(b.limits, time.Since(c.changed), change{})
	for i := range owed {
		owed[i] = bucket{min(owed[i].used, left[i].used), min(owed[i].settled, left[i].settled)}
	}
	return nil, owed, b.limits
}

// resolve finds out what has become of the first unanswered command. It returns false if the store does not answer.
func (l *Limiter) resolve(c *counter, d *noResponseError) bool {
	executed, err := l.store.withdraw(d)
	if err != nil {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	c.backlog.unanswered = c.backlog.unanswered[1:]
	if executed {
		c.backlog.owed.add(d.add, -1)
	}
	return true
}

// catchUpAll sends all backlogs, since the next request of a client can go to another process.
func (l *Limiter) catchUpAll(ctx context.Context) {
	for _, k := range l.takeBehind() {
		sent := ctx.Err() == nil && l.catchUp(k)
		if !sent {
			l.mu.Lock()
			l.behind = true
			l.mu.Unlock()
			return
		}
	}
}

func (l *Limiter) takeBehind() []Key {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.behind {
		return nil
	}
	l.behind = false
	return slices.DeleteFunc(slices.Collect(maps.Keys(l.counters)), func(k Key) bool { return l.counters[k].backlog.empty() })
}
