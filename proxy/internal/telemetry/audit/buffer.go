package audit

import (
	"slices"
	"sync"
)

// entry is an encoded record that waits for its export.
type entry struct {
	data []byte
	// isUnserved marks the record of a request that was refused before it could reserve space.
	isUnserved bool
}

// entryOverhead covers an entry's place in the queue and the allocator's rounding.
const entryOverhead = 128

func (e entry) size() int { return len(e.data) + entryOverhead }

// buffer bounds the memory of open and unsent records together.
type buffer struct {
	limit int
	// changed wakes the exporter.
	changed chan struct{}

	mu    sync.Mutex
	queue []entry
	// used includes reservations, the queue, and the batches that are being exported. unserved is a part of it.
	used, unserved int
	// records counts those that hold any of the used space.
	records  int
	isClosed bool
}

func newBuffer(limit int) *buffer { return &buffer{limit: limit, changed: make(chan struct{}, 1)} }

// open reserves space for a new record. The last eighth of the buffer is left for responses that outgrow their reservation.
func (b *buffer) open(size int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.used+size > b.limit-b.limit/8 {
		return false
	}
	b.used += size
	b.records++
	return true
}

func (b *buffer) grow(size int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.used+size > b.limit {
		return false
	}
	b.used += size
	return true
}

// cancel frees the reservation of a record that will not be exported.
func (b *buffer) cancel(reserved int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.used -= reserved
	b.records--
	b.notify()
}

// commit replaces a reservation with a record, which must fit into it.
func (b *buffer) commit(reserved int, data []byte) {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := entry{data: data}
	b.used += e.size() - reserved
	b.queue = append(b.queue, e)
	b.notify()
}

// addUnserved adds a record without a reservation. Anyone can cause these, so together they get only a sixteenth of the buffer.
func (b *buffer) addUnserved(data []byte) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := entry{data: data, isUnserved: true}
	if b.unserved+e.size() > b.limit/16 || b.used+e.size() > b.limit {
		return false
	}
	b.used, b.unserved = b.used+e.size(), b.unserved+e.size()
	b.records++
	b.queue = append(b.queue, e)
	b.notify()
	return true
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
	batch := slices.Clone(b.queue[:n])
	clear(b.queue[:n])
	b.queue = b.queue[n:]
	return batch
}

// putBack returns a batch to the front of the queue.
func (b *buffer) putBack(batch []entry) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.queue = append(batch, b.queue...)
}

func (b *buffer) release(batch []entry) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range batch {
		b.used -= e.size()
		if e.isUnserved {
			b.unserved -= e.size()
		}
	}
	b.records -= len(batch)
}

// status reports whether records are queued, and whether the buffer is closed and empty.
func (b *buffer) status() (hasQueued, isDone bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.queue) > 0, b.isClosed && b.records == 0
}

func (b *buffer) size() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.used
}

// close lets the exporter stop once the buffer is empty.
func (b *buffer) close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.isClosed = true
	b.notify()
}

// abandon forgets the remaining records, and returns their number.
func (b *buffer) abandon() (records int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	records, b.records, b.queue = b.records, 0, nil
	return records
}

func (b *buffer) notify() {
	select {
	case b.changed <- struct{}{}:
	default:
	}
}
