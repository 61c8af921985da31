// Package body lets several readers share the body of one request. The body is held in memory at most once, and only on
// demand.
package body

import (
	"errors"
	"io"
	"math"
	"net/http"
	"sync"
)

var (
	// ErrTooLarge is returned for a body that is larger than Budget.Each, or than the whole budget.
	ErrTooLarge = errors.New("the request body is too large to be buffered")
	// ErrNoMemory is returned if other bodies have used up Budget.Total.
	ErrNoMemory = errors.New("the memory for request bodies is used up")

	errNotKept = errors.New("part of the request body was sent without being buffered")
)

// Small is the size of the largest body that fits into the buffers of any connection, so that sending it never blocks.
const Small = 32 << 10

// Body is a reader of a request body. Clone returns further readers of the same body, each of which begins at the
// start. The memory is freed when all readers are closed.
type Body struct {
	*content
	offset int64
	closed bool
}

// content is the state that a Body shares with its clones.
type content struct {
	budget *Budget
	// length is the body's total size in bytes, or negative if it is not known.
	length int64

	// reading is locked during each read from source, which can block for a long time.
	reading sync.Mutex
	source  io.Reader

	mu      sync.Mutex
	readers int
	keep    bool
	// data holds either all bytes received so far, or none if the body is only streamed. Its capacity is charged to the
	// budget.
	data     []byte
	received int64
	// buffer is the pooled memory behind data, or nil if that memory must not be reused. loading is true while a read
	// from the source is writing to data.
	buffer  *[]byte
	loading bool
	// err is the error from the latest read of the source, including io.EOF.
	err    error
	onKept func()
}

// New returns a Body that reads from source. length is the body's size, or negative if it is not known.
func New(source io.Reader, length int64, budget *Budget) *Body {
	return &Body{content: &content{source: source, length: length, budget: budget, readers: 1}}
}

// FromBytes returns a Body that takes ownership of data, and charges it to the budget. data must not come from Borrow.
func FromBytes(data []byte, budget *Budget) (*Body, error) {
	size := int64(len(data))
	if err := budget.take(size, required); err != nil {
		return nil, err
	}
	b := New(http.NoBody, size, budget)
	b.data, b.received, b.err = data[:size:size], size, io.EOF
	return b, nil
}

// Concat returns a Body that contains a copy of the concatenated parts, and charges it to the budget.
func Concat(budget *Budget, parts ...[]byte) (*Body, error) {
	var size int64
	for _, p := range parts {
		size += int64(len(p))
	}
	if err := budget.take(size, required); err != nil {
		return nil, err
	}
	b := New(http.NoBody, size, budget)
	b.reallocate(size)
	for _, p := range parts {
		b.data = append(b.data, p...)
	}
	b.received, b.err = size, io.EOF
	return b, nil
}

// Overdraft is an unlimited Budget for allocations that must not fail when the real budget is used up.
var Overdraft = Budget{Each: math.MaxInt64, Total: math.MaxInt64}

// ConcatAnyway is like Concat, but falls back to the Overdraft, which has no limit, if the budget is used up. It is
// meant for the copy of a body that one upstream call sends. A request therefore takes about as much memory from the
// Overdraft as the budget has granted for its body.
func ConcatAnyway(budget *Budget, parts ...[]byte) *Body {
	b, err := Concat(budget, parts...)
	if err != nil {
		b, _ = Concat(&Overdraft, parts...) // This cannot fail, because the Overdraft has no limit.
	}
	return b
}

// Same reports whether other, which can be nil, is b or a clone of it.
func (b *Body) Same(other *Body) bool { return other != nil && b.content == other.content }

// Of returns the request's Body, or nil if the request has no body. If r.Body is of another type, Of wraps it in a Body
// that can only be streamed and is never kept in memory.
func Of(r *http.Request) *Body {
	if b, ok := r.Body.(*Body); ok || r.Body == nil || r.Body == http.NoBody {
		return b
	}
	if r.ContentLength == 0 {
		return New(r.Body, -1, &Budget{})
	}
	return New(r.Body, r.ContentLength, &Budget{})
}

// Clone returns another reader of the same body, positioned at the start.
func (b *Body) Clone() *Body {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.readers++
	return &Body{content: b.content}
}

// Keep asks for the body to be kept in memory while it is read, as long as the Budget allows. It reports whether the
// whole body is expected to fit.
func (b *Body) Keep() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.keep = b.hasAllReceived() && b.fits(max(b.length, b.received)) == nil
	return b.keep
}

// WhenKept calls Keep, and arranges for f to be called once the complete body is in memory. That can be immediately, or
// never.
func (b *Body) WhenKept(f func()) {
	if _, ok := b.Borrow(); ok {
		f()
	} else if b.Keep() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.onKept = f
	}
}

// Load reads the complete body into memory. After ErrTooLarge or ErrNoMemory, a body of known length can still be
// streamed.
func (b *Body) Load() error { return b.load(required) }

// TryLoad loads the body into memory for a caller that can work without it, and reports whether it succeeded. A body
// that does not fit can always still be streamed.
func (b *Body) TryLoad() bool { return b.load(optional) == nil }

func (b *Body) load(need need) error {
	b.reading.Lock()
	defer b.reading.Unlock()
	for {
		space, err := b.nextReadBuffer(need)
		if space == nil {
			return err
		}
		n, err := b.source.Read(space)
		if err := b.add(space[:n], err, required); err != nil {
			return err
		}
	}
}

// nextReadBuffer returns the buffer for load's next read from the source. It returns nil at the end of the body, and on
// an error.
func (c *content) nextReadBuffer(need need) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case !c.hasAllReceived():
		return nil, errNotKept
	case c.err != nil:
		return nil, c.failure()
	case need == required && c.length < 0 && len(c.data) == cap(c.data):
		// Read one byte first, because only another read shows whether more memory is needed.
		return make([]byte, 1), nil
	}
	if err := c.grow(1, need); err != nil {
		return nil, err
	}
	c.loading = true
	return c.data[len(c.data):cap(c.data)], nil
}

// Bytes returns the body, and whether all of it is in memory. The data stays valid after Close, and the caller must not
// modify it.
func (b *Body) Bytes() (data []byte, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.buffer = nil
	return b.data, b.complete()
}

// Borrow is like Bytes, but the data is valid only until b is closed. The memory can then be reused for another
// request.
func (b *Body) Borrow() (data []byte, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.data, b.complete()
}

// Budget returns the Budget of the body, from which its copies should take their memory too.
func (b *Body) Budget() *Budget { return b.budget }

// Memory returns the number of bytes that the body and its clones are charged in the Budget.
func (b *Body) Memory() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return int64(cap(b.data))
}

// Repeatable reports whether a new clone would be able to read the complete body. It is true for a nil Body.
func (b *Body) Repeatable() bool {
	if b == nil {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.keep && b.err == nil {
		// If a clone is blocked on the source, it will consume the next bytes, and they will not be kept.
		if !b.reading.TryLock() {
			return false
		}
		defer b.reading.Unlock()
	}
	return b.hasAllReceived() && b.failure() == nil
}

// Err returns the error that occurred while reading the source, or nil. io.EOF is not an error, and b can be nil.
func (b *Body) Err() error {
	if b == nil {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.failure()
}

func (b *Body) Read(p []byte) (int, error) {
	if n, err := b.readKept(p); n > 0 || err != nil || len(p) == 0 {
		return n, err
	}
	b.reading.Lock()
	defer b.reading.Unlock()
	// A clone may have read in the meantime.
	if n, err := b.readKept(p); n > 0 || err != nil {
		return n, err
	}
	n, err := b.source.Read(p)
	b.offset += int64(n)
	_ = b.add(p[:n], err, optional) // If the data cannot be kept, the remainder of the body is only streamed.
	return n, err
}

// Next reads up to n bytes without a copy, if the complete body is in memory. They are valid until b is closed.
func (b *Body) Next(n int64) (data []byte, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed || !b.complete() {
		return nil, false
	}
	data = b.data[b.offset:][:min(n, b.received-b.offset)]
	b.offset += int64(len(data))
	return data, true
}

// readKept reads from the data in memory. It returns 0 and no error if the next bytes must come from the source.
func (b *Body) readKept(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case b.closed:
		return 0, http.ErrBodyReadAfterClose
	case b.offset == b.received:
		return 0, b.err
	case !b.hasAllReceived():
		return 0, errNotKept
	}
	n := copy(p, b.data[b.offset:])
	b.offset += int64(n)
	return n, nil
}

// Close closes this reader, and frees the memory if it was the last one. It does not close the source.
func (b *Body) Close() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.closed {
		b.closed = true
		b.readers--
		if b.readers == 0 {
			b.free()
		}
	}
	return nil
}

// add records the data and the error of one read from the source. It returns an error if the data should be kept but
// the Budget does not allow that.
func (c *content) add(p []byte, result error, need need) (err error) {
	c.mu.Lock()
	c.loading = false
	hasLaterUse := c.readers > 1 || c.onKept != nil
	wanted := need == required || c.keep && hasLaterUse
	if wanted {
		err = c.grow(len(p), need)
	}
	if wanted && err == nil {
		c.data = append(c.data, p...)
	} else {
		c.free()
	}
	c.received, c.err = c.received+int64(len(p)), result
	if c.received == c.length {
		// Do not read the source again, because http.Server can close it after its last byte.
		c.err = io.EOF
	}
	notify, complete := c.onKept, c.complete()
	c.mu.Unlock()
	if complete && notify != nil {
		notify()
	}
	return err
}

// grow ensures that data has capacity for n more bytes. The memory grows with the data that has arrived, so a client
// cannot occupy memory just by announcing a large body.
func (c *content) grow(n int, need need) error {
	needed, have := int64(len(c.data)+n), int64(cap(c.data))
	if needed <= have {
		return nil
	}
	if err := c.fits(max(needed, c.length)); err != nil {
		return err
	}
	size := min(max(2*have, 4<<10), c.budget.Each, c.budget.Total)
	if c.length >= 0 {
		// Grow in factors of four that end exactly at the body's length, so that only about a third of the body is
		// copied.
		size = c.length
		for size/4 >= max(needed, Small) {
			size /= 4
		}
		if needed <= Small {
			size = min(size, Small)
		}
	}
	size = max(size, needed)
	if err := c.budget.take(size-have, need); err != nil {
		return err
	}
	c.reallocate(size)
	return nil
}

func (c *content) fits(size int64) error {
	missing := size - int64(cap(c.data))
	switch b := c.budget; {
	case size > min(b.Each, b.Total), b.Total == 0:
		return ErrTooLarge
	case missing > 0 && !b.Pool().HasCapacity(missing) && !b.Reservation().CanGrow(missing):
		return ErrNoMemory
	}
	return nil
}

func (c *content) free() {
	c.budget.release(int64(cap(c.data)))
	c.recycle()
	c.data, c.keep, c.onKept = nil, false, nil
}

func (c *content) hasAllReceived() bool { return int64(len(c.data)) == c.received }

func (c *content) complete() bool { return c.hasAllReceived() && errors.Is(c.err, io.EOF) }

func (c *content) failure() error {
	if errors.Is(c.err, io.EOF) {
		return nil
	}
	return c.err
}
