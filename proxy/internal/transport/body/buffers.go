package body

import (
	"math/bits"
	"sync"
	"weak"
)

// Buffers of at least Small bytes are reused: new memory costs more than all else that is done with a long prompt. Those
// past maxKept are reused only until the next garbage collection, because the Budget does not count them.
const maxKept = 1 << 20

// Their sizes have steps of at least 1<<minStepBits bytes, and classesPerDoubling of them where that is coarser.
const minStepBits, classesPerDoubling = 14, 8

// buffers has a pool for each class.
var buffers [64 * classesPerDoubling]sync.Pool

// class returns the pool for a size, and the size of its buffers.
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

// reallocate moves the data to memory with a capacity of size.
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

// recycle gives the memory of the data to other requests, unless someone can still reach it.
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
