package ratelimit

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"
)

// backlog holds the changes to a counter that Valkey has missed during an outage. Without it, the estimates of requests
// that ended during the outage would stay in Valkey, and lock their client out.
type backlog struct {
	// sending is locked while the backlog is sent to Valkey. New changes wait for this lock, so that a correction
	// cannot reach Valkey before the estimate that it corrects.
	sending sync.Mutex

	// The Limiter's lock guards the following fields.

	// owed is the sum of the missed changes, so its memory does not grow with the length of an outage.
	owed   buckets
	limits Limits
	// unconfirmed lists the commands that got no reply. A paused Valkey server can still execute them after they have
	// timed out.
	unconfirmed []*noResponseError
}

func (b *backlog) empty() bool { return b.owed == buckets{} && len(b.unconfirmed) == 0 }

func (b *buckets) add(other buckets, factor float64) {
	for i := range b {
		b[i] = bucket{b[i].used + factor*other[i].used, b[i].settled + factor*other[i].settled}
	}
}

// addToBacklog records a change that was applied only locally. If the change's command was sent but got no reply, d is
// that command. Otherwise d is nil. The caller holds the lock.
func (l *Limiter) addToBacklog(c *counter, limits Limits, made buckets, d *noResponseError) {
	b := &c.backlog
	b.owed.add(made, 1)
	for i, rate := range limits.Rates {
		if rate > 0 { // A request that began before the limits changed may not know all current limits.
			b.limits.Rates[i] = rate
		}
	}
	if d != nil {
		b.unconfirmed = append(b.unconfirmed, d)
		c.keepUntil(time.Now().Add(d.add.lifetime(limits)))
	}
	l.hasBacklog = true
}

// catchUp sends a counter's backlog to Valkey, and reports whether all of it was delivered.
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
			resolved := l.resolve(c, d)
			if !resolved {
				return false
			}
		case owed == buckets{}:
			return true
		default:
			if _, _, err := l.store.apply(k, limits, change{add: owed}); err != nil {
				l.mu.Lock()
				l.addToBacklog(c, limits, owed, asNoResponse(err))
				l.mu.Unlock()
				return false
			}
		}
	}
}

// nextStep returns the counter's first unconfirmed command. If there is none, it takes the sum of the changes that
// Valkey has missed out of the backlog, and returns that sum. The sum omits usage that has since drained from the
// counter's buckets: after an hour without Valkey, a client must not pay for that hour out of its per-minute limit.
func (l *Limiter) nextStep(c *counter) (d *noResponseError, owed buckets, limits Limits) {
	l.mu.Lock()
	defer l.mu.Unlock()
	b := &c.backlog
	if len(b.unconfirmed) > 0 {
		return b.unconfirmed[0], owed, limits
	}
	owed, b.owed = b.owed, buckets{}
	left := c.buckets
	left.apply(b.limits, time.Since(c.changed), change{})
	for i := range owed {
		owed[i] = bucket{min(owed[i].used, left[i].used), min(owed[i].settled, left[i].settled)}
	}
	return nil, owed, b.limits
}

// resolve asks Valkey whether it executed the first unconfirmed command, and if so, subtracts that command's change
// from the backlog. It returns false if Valkey does not respond.
func (l *Limiter) resolve(c *counter, d *noResponseError) bool {
	executed, err := l.store.withdraw(d)
	if err != nil {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	c.backlog.unconfirmed = c.backlog.unconfirmed[1:]
	if executed {
		c.backlog.owed.add(d.add, -1)
	}
	return true
}

// catchUpAll sends the backlogs of all counters to Valkey, because a client's next request can go to another proxy Pod.
func (l *Limiter) catchUpAll(ctx context.Context) {
	for _, k := range l.takeBacklogKeys() {
		sent := ctx.Err() == nil && l.catchUp(k)
		if !sent {
			l.mu.Lock()
			l.hasBacklog = true
			l.mu.Unlock()
			return
		}
	}
}

func (l *Limiter) takeBacklogKeys() []Key {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.hasBacklog {
		return nil
	}
	l.hasBacklog = false
	return slices.DeleteFunc(slices.Collect(maps.Keys(l.counters)), func(k Key) bool { return l.counters[k].backlog.empty() })
}
