package wasm

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"time"
)

const (
	errnoBadFile     status = 8
	errnoFault       status = 21
	errnoInvalid     status = 28
	errnoUnsupported status = 58

	maxRandomBytes, maxWriteParts = 64 << 10, 1024
)

// wasiFunctions are what the ABI has of WASI, and what the runtime of Go needs. Those of wazero would not count against the
// time limit.
var wasiFunctions = map[string]hostFunction{
	"fd_write":          {"iiii:i", (*instance).writeFile},
	"clock_time_get":    {"iIi:i", (*instance).getClock},
	"random_get":        {"ii:i", (*instance).getRandom},
	"args_sizes_get":    {"ii:i", (*instance).getEmptyList},
	"environ_sizes_get": {"ii:i", (*instance).getEmptyList},
	"poll_oneoff":       {"iiii:i", func(in *instance, a []uint64) status { return errno(in.put32(a[3], 0)) }},
	"proc_exit":         {"i:", (*instance).exit},
	"args_get":          always(statusOK),
	"environ_get":       always(statusOK),
	"sched_yield":       always(statusOK),
	"fd_prestat_get":    always(errnoBadFile),
}

func errno(s status) status {
	if s != statusOK {
		return errnoFault
	}
	return s
}

// writeFile logs stdout and stderr.
func (in *instance) writeFile(a []uint64) status {
	file := uint32(a[0])
	if file != 1 && file != 2 {
		return errnoBadFile
	}
	parts, ok := in.view(a[1], 8*uint64(min(uint32(a[2]), maxWriteParts)))
	if !ok {
		return errnoFault
	}
	var message []byte
	var size uint32
	for part := range slices.Chunk(parts, 8) {
		b, ok := in.view(uint64(binary.LittleEndian.Uint32(part)), uint64(binary.LittleEndian.Uint32(part[4:])))
		if !ok {
			return errnoFault
		}
		message = append(message, b[:min(len(b), maxLogSize-len(message))]...)
		size += uint32(len(b))
	}
	if message = bytes.TrimSpace(message); len(message) > 0 {
		in.write([...]uint32{1: levelInfo, 2: levelError}[file], message)
	}
	return errno(in.put32(a[3], size))
}

func (in *instance) getClock(a []uint64) status {
	const realtime, monotonic = 0, 1
	switch uint32(a[0]) {
	case realtime:
		return errno(in.getTime(a[2:]))
	case monotonic:
		return errno(in.put64(a[2], uint64(time.Since(epoch))))
	}
	return errnoUnsupported
}

func (in *instance) getRandom(a []uint64) status {
	if uint32(a[1]) > maxRandomBytes {
		return errnoInvalid
	}
	b := make([]byte, uint32(a[1]))
	_, _ = rand.Read(b) // It never fails.
	return errno(put(in, a[0], b))
}

func (in *instance) getEmptyList(a []uint64) status {
	return errno(max(in.put32(a[0], 0), in.put32(a[1], 0)))
}
