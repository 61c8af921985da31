package audit

import (
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

const (
	// entryOverhead covers an entry's place in the queue and the allocator's rounding.
	entryOverhead = 192
	// holdingMemory smooths State.Holding, because each change of it is a write to the Pod's Lease.
	holdingMemory = 30 * time.Second
)

// entry is an encoded record that waits for its export.
type entry struct {
	data []byte
	*budgetReservation
}

// buffer bounds the memory of open and unsent records together. Its mutex guards the budgets and their claims.
type buffer struct {
	// changed wakes the exporter.
	changed chan struct{}
	// emptied is closed when the buffer is closed and no record holds any space.
	emptied     chan struct{}
	markEmptied func()

	mu    sync.Mutex
	queue []entry
	// unserved is for requests that ended without reaching a backend. Anyone can cause such records, so they have a separate
	// budget, and never take the space of served requests.
	served, unserved budget
	// lastHeld is when a served record was last released.
	lastHeld time.Time
	isClosed bool
}

func newBuffer(limit int) *buffer {
	b := &buffer{changed: make(chan struct{}, 1), emptied: make(chan struct{}), served: newBudget(limit - limit/16), unserved: newBudget(limit / 16)}
	b.markEmptied = sync.OnceFunc(func() { close(b.emptied) })
	return b
}

func (b *buffer) wouldFit(from *budget, owner fairshare.Owner, size int, r ratio) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return from.fits(owner, size, r)
}

// open reserves space for a new record, or returns nil.
func (b *buffer) open(from *budget, owner fairshare.Owner, size int, r ratio) *budgetReservation {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !from.fits(owner, size, r) {
		return nil
	}
	c := &budgetReservation{budget: from, owner: owner}
	c.resize(size)
	from.records++
	return c
}

// grow reports whether a claim has, or has been given, at least a size. Only the claim's record may call it.
func (b *buffer) grow(c *budgetReservation, size int) bool {
	if size <= c.size {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if !c.budget.fits(c.owner, size-c.size, forResponses) {
		return false
	}
	c.resize(size)
	return true
}

// commit queues a record, and gives back the part of its claim that it does not need.
func (b *buffer) commit(c *budgetReservation, data []byte) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c.resize(len(data) + entryOverhead)
	b.queue = append(b.queue, entry{data, c})
	b.notify()
}

// take removes the oldest records that fit into a size from the queue. They keep their space until they are released.
func (b *buffer) take(limit int) []entry {
	b.mu.Lock()
	defer b.mu.Unlock()
	n := 0
	for n < len(b.queue) && (n == 0 || len(b.queue[n].data) <= limit) {
		limit -= len(b.queue[n].data)
		n++
	}
	taken := slices.Clone(b.queue[:n])
	clear(b.queue[:n])
	b.queue = b.queue[n:]
	return taken
}

// release frees the space of a record that was exported or given up.
func (b *buffer) release(c *budgetReservation) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c.resize(0)
	c.budget.records--
	if c.budget == &b.served {
		b.lastHeld = time.Now()
	}
	b.checkEmptied()
}

func (b *buffer) hasQueued() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.queue) > 0
}

// isHolding reports whether there are records of served requests. Until the buffer is closed, recent ones count too.
func (b *buffer) isHolding() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.served.records > 0 || !b.isClosed && isRecent(b.lastHeld, holdingMemory)
}

func (b *buffer) size() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.served.used + b.unserved.used
}

func (b *buffer) limit() int { return b.served.limit + b.unserved.limit }

func (b *buffer) close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.isClosed = true
	b.notify()
	b.checkEmptied()
}

func (b *buffer) isClosing() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.isClosed
}

func (b *buffer) checkEmptied() {
	if b.isClosed && b.served.records+b.unserved.records == 0 {
		b.markEmptied()
	}
}

// awaitEmpty is called after close.
func (b *buffer) awaitEmpty(timeout time.Duration) {
	select {
	case <-b.emptied:
	case <-time.After(timeout):
	}
}

// abandon forgets the remaining records, and returns their numbers.
func (b *buffer) abandon() (served, unserved int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	served, unserved = b.served.records, b.unserved.records
	b.served.records, b.unserved.records, b.queue = 0, 0, nil
	b.markEmptied()
	return served, unserved
}

func (b *buffer) notify() {
	select {
	case b.changed <- struct{}{}:
	default:
	}
}
