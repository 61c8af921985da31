package body

import (
	"math/bits"
	"sync"
	"weak"
)

// maxKept is the size of the largest buffer that is pooled with a strong reference. Buffers of at least Small bytes are
// reused, because allocating memory costs more than all other work on a long prompt. Buffers above maxKept are reused
// only until the next garbage collection, because the Budget does not count idle buffers.
const maxKept = 1 << 20

// Buffer sizes are rounded up to size classes. The classes are at least 1<<minStepBits bytes apart. For larger sizes,
// there are classesPerDoubling classes for each doubling of the size.
const minStepBits, classesPerDoubling = 14, 8

// buffers holds a pool of idle buffers for each size class.
var buffers [64 * classesPerDoubling]sync.Pool

// class returns the pool for the size class that fits size, and the size of that pool's buffers.
func class(size int64) (pool *sync.Pool, rounded int64) {
	shift := max(bits.Len64(uint64(size-1)/(2*classesPerDoubling)), minStepBits)
	steps := (size-1)>>shift + 1
	return &buffers[(shift-minStepBits)*classesPerDoubling+int(steps)], steps << shift
}

func takeBuffer(size int64) *[]byte {
	for pool, rounded := class(size); ; {
		switch idle := pool.Get().(type) {
		case *[]byte:
			return idle
		case weak.Pointer[[]byte]:
			if buffer := idle.Value(); buffer != nil {
				return buffer
			}
		default:
			return new(make([]byte, rounded))
		}
	}
}

// reallocate copies the data to a buffer with a capacity of size bytes, and recycles the old buffer.
func (c *content) reallocate(size int64) {
	var buffer *[]byte
	var data []byte
	if size < Small {
		data = make([]byte, 0, size)
	} else {
		buffer = takeBuffer(size)
		data = (*buffer)[:0:size]
	}
	data = append(data, c.data...)
	c.recycle()
	c.data, c.buffer = data, buffer
}

// recycle returns the data's buffer to its pool, unless a caller of Bytes or a read in progress may still be using it.
func (c *content) recycle() {
	if c.buffer != nil && !c.loading {
		if pool, size := class(int64(len(*c.buffer))); size <= maxKept {
			pool.Put(c.buffer)
		} else {
			pool.Put(weak.Make(c.buffer)) //nolint:staticcheck // It has the size of a pointer.
		}
	}
	c.buffer = nil
}
