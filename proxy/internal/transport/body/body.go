// Package body shares the body of a request among all who read it. It is in memory at most once, and only on demand.
package body

import (
	"errors"
	"io"
	"math"
	"net/http"
	"sync"
)

var (
	// ErrTooLarge says that a body is larger than Budget.Each.
	ErrTooLarge = errors.New("the request body is too large to be buffered")
	// ErrNoMemory says that other bodies have used up Budget.Total.
	ErrNoMemory = errors.New("the memory for request bodies is used up")

	errNotKept = errors.New("part of the request body was sent without being buffered")
)

// Small is the size of the largest body that fits into the buffers of any connection, so that sending it never blocks.
const Small = 32 << 10

// Body reads the body of a request from its start. Its memory is freed when it and all its clones are closed.
type Body struct {
	*content
	offset int64
	closed bool
}

// content is what clones have in common.
type content struct {
	budget *Budget
	// length is negative if it is not known.
	length int64

	// reading is held while source is read, which can take long.
	reading sync.Mutex
	source  io.Reader

	mu      sync.Mutex
	readers int
	keep    bool
	// data has all bytes that were received, or none. Its capacity is taken from the budget.
	data     []byte
	received int64
	// buffer is the memory of data if that can be reused. loading says that the source is writing to it.
	buffer  *[]byte
	loading bool
	// err is the last result of the source.
	err    error
	onKept func()
}

// New returns the Body of a source with a length, which is negative if it is not known.
func New(source io.Reader, length int64, budget *Budget) *Body {
	return &Body{content: &content{source: source, length: length, budget: budget, readers: 1}}
}

// FromBytes returns a Body that takes over data, which must not be borrowed.
func FromBytes(data []byte, budget *Budget) (*Body, error) {
	size := int64(len(data))
	if err := budget.take(size, required); err != nil {
		return nil, err
	}
	b := New(http.NoBody, size, budget)
	b.data, b.received, b.err = data[:size:size], size, io.EOF
	return b, nil
}

// Concat returns a Body with a copy of the parts.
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

// Overdraft is a Budget without a limit, for what must not fail because the real one is used up.
var Overdraft = Budget{Each: math.MaxInt64, Total: math.MaxInt64}

// ConcatAnyway is Concat with the Overdraft as a reserve. It is for the copy that one call sends, so a request takes about as much
// of the Overdraft as the budget has granted for its body.
func ConcatAnyway(budget *Budget, parts ...[]byte) *Body {
	b, err := Concat(budget, parts...)
	if err != nil {
		b, _ = Concat(&Overdraft, parts...) // It has no limit.
	}
	return b
}

// Same reports whether other, which can be nil, is b or a clone of it.
func (b *Body) Same(other *Body) bool { return other != nil && b.content == other.content }

// Of returns the Body of a request, or nil if it has none. A body of another type is never kept.
func Of(r *http.Request) *Body {
	if b, ok := r.Body.(*Body); ok || r.Body == nil || r.Body == http.NoBody {
		return b
	}
	if r.ContentLength == 0 {
		return New(r.Body, -1, &Budget{})
	}
	return New(r.Body, r.ContentLength, &Budget{})
}

// Clone returns another reader, which begins at the start.
func (b *Body) Clone() *Body {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.readers++
	return &Body{content: b.content}
}

// Keep keeps the body while it is read, as long as the Budget allows, and reports whether it is expected to fit.
func (b *Body) Keep() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.keep = b.whole() && b.fits(max(b.length, b.received)) == nil
	return b.keep
}

// WhenKept is Keep, and calls f when the complete body is in memory, if ever.
func (b *Body) WhenKept(f func()) {
	if _, ok := b.Borrow(); ok {
		f()
	} else if b.Keep() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.onKept = f
	}
}

// Load reads the complete body into memory. After ErrTooLarge and ErrNoMemory, one with a length can still be streamed.
func (b *Body) Load() error { return b.load(required) }

// TryLoad is Load for those who can do without the body. If it does not fit, it can always be streamed.
func (b *Body) TryLoad() bool { return b.load(optional) == nil }

func (b *Body) load(need need) error {
	b.reading.Lock()
	defer b.reading.Unlock()
	for {
		space, err := b.space(need)
		if space == nil {
			return err
		}
		n, err := b.source.Read(space)
		if err := b.add(space[:n], err, required); err != nil {
			return err
		}
	}
}

// space returns where Load reads to, or nil at the end.
func (c *content) space(need need) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case !c.whole():
		return nil, errNotKept
	case c.err != nil:
		return nil, c.failure()
	case need == required && c.length < 0 && len(c.data) == cap(c.data):
		// Only another read shows whether more memory is needed.
		return make([]byte, 1), nil
	}
	if err := c.grow(1, need); err != nil {
		return nil, err
	}
	c.loading = true
	return c.data[len(c.data):cap(c.data)], nil
}

// Bytes returns the body if all of it is in memory. The caller must not change it.
func (b *Body) Bytes() (data []byte, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.buffer = nil
	return b.data, b.complete()
}

// Borrow is Bytes for a caller that is done before it closes b. Another request then gets the memory.
func (b *Body) Borrow() (data []byte, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.data, b.complete()
}

// Budget returns the Budget of the body, from which its copies should take their memory too.
func (b *Body) Budget() *Budget { return b.budget }

// Memory returns what the body and its clones take from the Budget.
func (b *Body) Memory() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return int64(cap(b.data))
}

// Repeatable reports whether a clone would get the complete body. That is also so for a nil Body.
func (b *Body) Repeatable() bool {
	if b == nil {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.keep && b.err == nil {
		// A clone that waits for the source takes the next bytes away.
		if !b.reading.TryLock() {
			return false
		}
		defer b.reading.Unlock()
	}
	return b.whole() && b.failure() == nil
}

// Err returns why the source could not be read, or nil. The Body can be nil.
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
	_ = b.add(p[:n], err, optional) // Then the rest is streamed.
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

// readKept returns nothing if the source is next.
func (b *Body) readKept(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case b.closed:
		return 0, http.ErrBodyReadAfterClose
	case b.offset == b.received:
		return 0, b.err
	case !b.whole():
		return 0, errNotKept
	}
	n := copy(p, b.data[b.offset:])
	b.offset += int64(n)
	return n, nil
}

// Close ends this reader. It does not close the source.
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

// add records a result of the source. It returns an error if the Budget does not allow keeping it.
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
		// http.Server can close the source after its last byte.
		c.err = io.EOF
	}
	notify, complete := c.onKept, c.complete()
	c.mu.Unlock()
	if complete && notify != nil {
		notify()
	}
	return err
}

// grow makes room for n more bytes. Memory follows what has arrived, so that announcing a large body occupies none.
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
		// With steps that end at the length, only about a third of the body is moved.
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

func (c *content) whole() bool { return int64(len(c.data)) == c.received }

func (c *content) complete() bool { return c.whole() && errors.Is(c.err, io.EOF) }

func (c *content) failure() error {
	if errors.Is(c.err, io.EOF) {
		return nil
	}
	return c.err
}
