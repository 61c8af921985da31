package source

import (
	"cmp"
	"context"
	"sync"
	"time"
)

// changes collects changes of objects until none came for a while, so that many at once are translated once.
type changes struct {
	// delay is the time without a change, and max that since the first one.
	delay, max time.Duration

	mu sync.Mutex
	batch
	last   time.Time
	urgent bool
	// taken is the time of the oldest change that next has returned and that is not done, or zero.
	taken time.Time
	// wake has room for one event.
	wake chan struct{}
}

// batch are changes that are translated together.
type batch struct {
	count int
	first time.Time
}

func newChanges(delay, limit time.Duration) *changes {
	return &changes{delay: delay, max: limit, wake: make(chan struct{}, 1)}
}

// add adds a change. An urgent one ends the collection.
func (c *changes) add(urgent bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last = time.Now()
	if c.count == 0 {
		c.first = c.last
	}
	c.count++
	c.urgent = c.urgent || urgent
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// next waits for changes and returns them.
func (c *changes) next(ctx context.Context) (batch, error) {
	for {
		settled, left := c.take()
		if settled.count > 0 {
			return settled, nil
		}
		var due <-chan time.Time
		if left > 0 {
			due = time.After(left)
		}
		select {
		case <-ctx.Done():
			return batch{}, ctx.Err()
		case <-c.wake:
		case <-due:
		}
	}
}

// take returns the changes if they have settled, or how long that takes. 0: there is none.
func (c *changes) take() (batch, time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.count == 0 {
		return batch{}, 0
	}
	left := min(time.Until(c.last.Add(c.delay)), time.Until(c.first.Add(c.max)))
	if left > 0 && !c.urgent {
		return batch{}, left
	}
	settled := c.batch
	c.taken = cmp.Or(c.taken, settled.first)
	c.batch, c.urgent = batch{}, false
	return settled, 0
}

// done records that the changes that next has returned are published.
func (c *changes) done() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.taken = time.Time{}
}

// pendingSince returns the time of the oldest change that is not done, or zero.
func (c *changes) pendingSince() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return cmp.Or(c.taken, c.first)
}
