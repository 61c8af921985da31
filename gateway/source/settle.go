package source

import (
	"cmp"
	"context"
	"sync"
	"time"
)

// changes debounces object changes, so that a burst of changes causes only one translation.
type changes struct {
	// delay is how long to wait after the latest change, and max limits the wait since the first change.
	delay, max time.Duration

	mu sync.Mutex
	batch
	last   time.Time
	urgent bool
	// taken is the time of the oldest change that next has returned but that is not yet published. It is zero if there
	// is none.
	taken time.Time
	// wake signals a new change to next. It buffers one event.
	wake chan struct{}
}

// batch summarizes the changes that are translated together.
type batch struct {
	count int
	first time.Time
}

func newChanges(delay, limit time.Duration) *changes {
	return &changes{delay: delay, max: limit, wake: make(chan struct{}, 1)}
}

// add records a change. An urgent change ends the debounce period immediately.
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

// next waits until a batch of changes is due for translation, and returns it.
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

// take returns the batch of changes if it is due, and otherwise the remaining time to wait. Both results are zero if
// there are no changes.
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

// done records that the changes returned by next have been published.
func (c *changes) done() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.taken = time.Time{}
}

// pendingSince returns the time of the oldest change that has not been published, or zero if there is none.
func (c *changes) pendingSince() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return cmp.Or(c.taken, c.first)
}
