package wasm

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/tetratelabs/wazero/experimental"
)

// This file contains the accessors for a module's memory. Addresses and sizes arrive as host function arguments, whose
// upper 32 bits are undefined.

// linearMemory is an instance's WebAssembly memory. It enforces a per-instance limit, because a wazero runtime has only
// one limit for all instances.
type linearMemory struct {
	bytes []byte
	limit int64
	watch *stopwatch
}

// Allocate implements experimental.MemoryAllocator.
func (m *linearMemory) Allocate(_, _ uint64) experimental.LinearMemory {
	m.bytes = []byte{}
	return m
}

// Reallocate implements experimental.LinearMemory.
func (m *linearMemory) Reallocate(size uint64) []byte {
	if size > uint64(m.limit) {
		return nil
	}
	// The copy does not count against the time limit, because its duration depends on how much memory earlier requests
	// have used.
	m.watch.exempt(func() { m.bytes = slices.Grow(m.bytes, int(size)-len(m.bytes))[:size] })
	return m.bytes
}

// Free implements experimental.LinearMemory.
func (m *linearMemory) Free() { m.bytes = nil }

// view returns a range of the module's memory for reading, without copying it. The slice is valid until the module runs
// again. Calling the give function can run the module.
func (in *instance) view(address, size uint64) ([]byte, bool) {
	return in.module.Memory().Read(uint32(address), uint32(size))
}

// views returns the two memory ranges described by the first four arguments, which are two pairs of address and size.
func (in *instance) views(a []uint64) (first, second []byte, ok bool) {
	if first, ok = in.view(a[0], a[1]); ok {
		second, ok = in.view(a[2], a[3])
	}
	return first, second, ok
}

// put writes data to the module's memory. Host functions must write only through put, because the journal has to record
// every change.
func put[T string | []byte](in *instance, address uint64, data T) status {
	b, ok := in.view(address, uint64(len(data)))
	if !ok {
		return statusInvalidMemory
	}
	copy(b, data)
	in.journal.addWrite(uint32(address), b)
	return statusOK
}

func (in *instance) put32(address uint64, v uint32) status {
	return put(in, address, binary.LittleEndian.AppendUint32(make([]byte, 0, 4), v))
}

func (in *instance) put64(address, v uint64) status {
	return put(in, address, binary.LittleEndian.AppendUint64(make([]byte, 0, 8), v))
}

// give returns data to the module. It copies data into memory that the module allocates, and writes the address to
// addressAt and the size to sizeAt.
func give[T string | []byte](in *instance, data T, addressAt, sizeAt uint64) status {
	var address uint32
	// Most SDKs pass a null pointer, and accept a null result for empty data. The AssemblyScript SDK passes its
	// previous buffer, and needs a real buffer back even for an empty configuration.
	if last, _ := in.module.Memory().ReadUint32Le(uint32(addressAt)); len(data) > 0 || last != 0 && in.configuring {
		address = in.allocate(len(data))
		if result := put(in, uint64(address), data); result != statusOK {
			return result
		}
	}
	return max(in.put32(addressAt, address), in.put32(sizeAt, uint32(len(data))))
}

// allocate calls the module's allocator and returns the address. If allocation fails, it aborts the callback instead of
// returning an error, because SDKs treat an error as an empty value and would let a body pass unread.
func (in *instance) allocate(size int) uint32 {
	if in.allocating {
		// A nested allocation would use the same stack as the outer one.
		panic(errors.New("its allocator called a host function that allocates"))
	}
	in.journal.add(step{kind: stepAllocate, args: [3]uint32{uint32(size)}})
	stack := []uint64{uint64(size)}
	in.allocating = true
	err := in.functions[onAllocate].CallWithStack(in.ctx, stack)
	in.allocating = false
	if err == nil && uint32(stack[0]) == 0 && size > 0 {
		err = errors.New("it is out of memory")
	}
	if err != nil {
		panic(err)
	}
	return uint32(stack[0])
}
