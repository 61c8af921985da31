package wasm

import (
	"slices"

	"github.com/tetratelabs/wazero/api"
)

const bufferVMConfiguration, bufferPluginConfiguration = 6, 7

// buffer holds the part of a request or response body that a plugin can currently read and edit.
type buffer struct {
	// received is the original data, and edited is the plugin's version. received is never modified, so that it can
	// still be forwarded if the plugin fails.
	received, edited []byte
	open, changed    bool
	// retained is true if received is the buffer's own copy, rather than borrowed from the caller.
	retained bool
	// charged is the number of bytes that the buffer has charged to the Budget.
	charged int64
}

func (b *buffer) content() []byte {
	if b.changed {
		return b.edited
	}
	return b.received
}

// charge updates the Budget to cover the data that the buffer owns, plus the number of bytes about to be added.
func (b *buffer) charge(budget Budget, added int) error {
	size := int64(len(b.edited) + added)
	if b.retained {
		size += int64(len(b.received))
	}
	err := budget.Resize(b.charged, size)
	if err == nil {
		b.charged = size
	}
	return err
}

// add adds a chunk of the body to the buffer. If the buffer is retained, add appends a copy of the chunk. Otherwise it
// borrows the chunk without copying, until retain or free is called.
func (b *buffer) add(part []byte) {
	if b.open = true; !b.retained {
		b.received = part
		return
	}
	if b.received = append(b.received, part...); b.changed {
		b.edited = append(b.edited, part...)
	}
}

func (b *buffer) retain(budget Budget) error {
	if !b.retained {
		b.received, b.retained = slices.Clone(b.received), true
	}
	return b.charge(budget, 0)
}

// take empties the buffer and returns the data to forward, ignoring the plugin's edits if original is true. The memory
// stays charged to the Budget until free is called.
func (b *buffer) take(original bool) (data []byte, changed bool) {
	b.changed = b.changed && !original
	data, changed = b.content(), b.changed
	*b = buffer{charged: b.charged}
	return data, changed
}

func (b *buffer) free(budget Budget) {
	if b.charged > 0 {
		_ = budget.Resize(b.charged, 0) // Shrinking cannot fail.
	}
	*b = buffer{}
}

func (in *instance) buffer(kind uint64) ([]byte, status) {
	switch m := in.message(kind); {
	case m != nil && m.body.open:
		return m.body.content(), statusOK
	case api.DecodeU32(kind) == bufferPluginConfiguration:
		return []byte(in.plugin.config.Configuration), statusOK
	case api.DecodeU32(kind) == bufferVMConfiguration:
		return nil, statusOK
	}
	return nil, statusNotFound
}

// span converts a start and size from a plugin into slice bounds, clamped to the length of data.
func span(data []byte, start, size uint64) (from, to int) {
	start, size = uint64(uint32(start)), uint64(uint32(size))
	return int(min(start, uint64(len(data)))), int(min(start+size, uint64(len(data))))
}

func (in *instance) getBuffer(a []uint64) status {
	data, result := in.buffer(a[0])
	if result != statusOK {
		return result
	}
	from, to := span(data, a[1], a[2])
	return give(in, data[from:to], a[3], a[4])
}

func (in *instance) getBufferStatus(a []uint64) status {
	data, result := in.buffer(a[0])
	if result != statusOK {
		return result
	}
	return max(in.put32(a[1], uint32(len(data))), in.put32(a[2], 0))
}

func (in *instance) setBuffer(a []uint64) status {
	m := in.message(a[0])
	value, ok := in.view(a[3], a[4])
	switch {
	case m == nil || !m.body.open:
		return statusNotFound
	case !ok:
		return statusInvalidMemory
	}
	b, data := &m.body, m.body.content()
	from, to := span(data, a[1], a[2])
	if err := b.charge(in.stream.Budget, len(data)-(to-from)+len(value)-len(b.edited)); err != nil {
		// Exceeding the Budget is not a plugin failure, so the request ends even with failOpen.
		in.stream.end(err)
		return statusOK
	}
	b.edited, b.changed = slices.Concat(data[:from], value, data[to:]), true
	return statusOK
}
