package audit

import (
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

const (
	// entryOverhead is the number of bytes added to each record's size, to cover its queue entry and the allocator's
	// rounding.
	entryOverhead = 192
	// holdingMemory is how long State.Holding stays true after the last record was released. This keeps the value from
	// flapping, because each change is a write to the Pod's Lease.
	holdingMemory = 30 * time.Second
)

// entry is an encoded record that is waiting to be exported.
type entry struct {
	data []byte
	*budgetReservation
}

// buffer queues audit records for export, and bounds the combined memory of unfinished and unsent records. Its mutex
// guards the budgets and their reservations.
type buffer struct {
	// changed signals the exporter that a record was queued, the endpoint was switched, or the buffer was closed.
	changed chan struct{}
	// emptied is closed when the buffer is closed and no record holds any space.
	emptied     chan struct{}
	markEmptied func()

	mu    sync.Mutex
	queue []entry
	// served and unserved are the budgets for requests that did and did not reach a backend. Anyone can cause unserved
	// records, so they have a separate budget, and never take space from served requests.
	served, unserved budget
	// lastHeld is when the record of a served request was last released.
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

// open reserves size bytes for a new record. It returns nil if they do not fit into the budget.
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

// grow enlarges a reservation to at least size bytes, and reports whether it succeeded. Only the record that owns the
// reservation may call it.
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

// commit queues an encoded record for export, and frees the unused part of its reservation.
func (b *buffer) commit(c *budgetReservation, data []byte) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c.resize(len(data) + entryOverhead)
	b.queue = append(b.queue, entry{data, c})
	b.notify()
}

// take dequeues the oldest records, up to a total of limit bytes, but at least one if the queue is not empty. The
// records keep their reservations until they are released.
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

// release frees the reservation of a record that was exported or dropped.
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

// isHolding reports whether the buffer holds records of served requests. Until the buffer is closed, it also returns
// true if the buffer has held such records within the duration holdingMemory.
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

// awaitEmpty waits until all records have been released or the timeout expires. It must be called after close.
func (b *buffer) awaitEmpty(timeout time.Duration) {
	select {
	case <-b.emptied:
	case <-time.After(timeout):
	}
}

// abandon drops all remaining records, and returns how many there were in each budget.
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
