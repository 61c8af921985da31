package wasm

import "sync"

// entryOverhead is the number of bytes counted for each map entry, in addition to its key and value.
const entryOverhead = 64

// sharedData is the key-value store that all instances of a Plugin share.
type sharedData struct {
	mu      sync.Mutex
	entries map[string]sharedValue
	size    int64
}

type sharedValue struct {
	data string
	// version is used for compare-and-swap. It is never 0, because a plugin passes 0 to match any version.
	version uint32
}

func (in *instance) getShared(a []uint64) status {
	key, ok := in.view(a[0], a[1])
	if !ok {
		return statusInvalidMemory
	}
	d := &in.plugin.shared
	d.mu.Lock()
	v, ok := d.entries[string(key)]
	d.mu.Unlock()
	if !ok {
		return statusNotFound
	}
	return max(give(in, v.data, a[2], a[3]), in.put32(a[4], v.version))
}

func (in *instance) setShared(a []uint64) status {
	key, value, ok := in.views(a)
	if !ok {
		return statusInvalidMemory
	}
	d := &in.plugin.shared
	d.mu.Lock()
	defer d.mu.Unlock()
	old, exists := d.entries[string(key)]
	size := d.size + int64(len(value)-len(old.data))
	if !exists {
		size += int64(len(key)) + entryOverhead
	}
	switch version := uint32(a[4]); {
	case exists && version != 0 && version != old.version:
		return statusCASMismatch
	case size > in.plugin.config.MaxMemory:
		// Entries are never removed, so failing the request would also fail all later requests. A CAS mismatch is the
		// only status that SDKs accept for "not stored".
		in.write(levelWarn, []byte("Shared data was not stored: its total size is limited to maxMemoryBytes"))
		return statusCASMismatch
	case d.entries == nil:
		d.entries = map[string]sharedValue{}
	}
	d.entries[string(key)], d.size = sharedValue{string(value), max(old.version+1, 1)}, size
	return statusOK
}
