package wasm

import (
	"slices"

	"github.com/tetratelabs/wazero/api"
)

const bufferVMConfiguration, bufferPluginConfiguration = 6, 7

// buffer is the part of a body that a plugin sees.
type buffer struct {
	// received is never changed, so that it can still be forwarded after a failure.
	received, edited []byte
	open, changed    bool
	// held says that received is a copy.
	held bool
	// charged is its account in the Budget.
	charged int64
}

func (b *buffer) content() []byte {
	if b.changed {
		return b.edited
	}
	return b.received
}

// charge accounts for the copies, and for what is about to be added to them.
func (b *buffer) charge(budget Budget, added int) error {
	size := int64(len(b.edited) + added)
	if b.held {
		size += int64(len(b.received))
	}
	err := budget.Resize(b.charged, size)
	if err == nil {
		b.charged = size
	}
	return err
}

// add borrows a part of the body until hold or free.
func (b *buffer) add(part []byte) {
	if b.open = true; !b.held {
		b.received = part
		return
	}
	if b.received = append(b.received, part...); b.changed {
		b.edited = append(b.edited, part...)
	}
}

func (b *buffer) hold(budget Budget) error {
	if !b.held {
		b.received, b.held = slices.Clone(b.received), true
	}
	return b.charge(budget, 0)
}

// take returns what is to be forwarded. It stays charged until free.
func (b *buffer) take(original bool) (data []byte, changed bool) {
	b.changed = b.changed && !original
	data, changed = b.content(), b.changed
	*b = buffer{charged: b.charged}
	return data, changed
}

func (b *buffer) free(budget Budget) {
	if b.charged > 0 {
		_ = budget.Resize(b.charged, 0) // It shrinks.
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

// span returns the bounds of a part, cut to the length of the data.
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
		// That is no fault of the plugin, so the request ends also with failOpen.
		in.stream.end(err)
		return statusOK
	}
	b.edited, b.changed = slices.Concat(data[:from], value, data[to:]), true
	return statusOK
}
