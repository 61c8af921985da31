package wasm

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"fmt"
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

// wasiFunctions implements the WASI functions that the proxy-wasm ABI includes, and those that Go's runtime needs.
// wazero's own implementations would not count against the time limit.
var wasiFunctions = map[string]hostFunction{
	"fd_write":          {"iiii:i", (*instance).writeFile},
	"clock_time_get":    {"iIi:i", (*instance).getClock},
	"random_get":        {"ii:i", (*instance).getRandom},
	"args_sizes_get":    {"ii:i", (*instance).getEmptyList},
	"environ_sizes_get": {"ii:i", (*instance).getEnvironmentSize},
	"environ_get":       {"ii:i", (*instance).getEnvironment},
	"poll_oneoff":       {"iiii:i", func(in *instance, a []uint64) status { return errno(in.put32(a[3], 0)) }},
	"proc_exit":         {"i:", (*instance).exit},
	"args_get":          always(statusOK),
	"sched_yield":       always(statusOK),
	"fd_prestat_get":    always(errnoBadFile),
}

func errno(s status) status {
	if s != statusOK {
		return errnoFault
	}
	return s
}

// writeFile implements fd_write by sending the module's stdout and stderr to the log.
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
	if file == 2 {
		in.stderr = append(in.stderr, message[:min(len(message), maxLogSize-len(in.stderr))]...)
	} else {
		in.print(levelInfo, message)
	}
	return errno(in.put32(a[3], size))
}

func (in *instance) print(level uint32, message []byte) {
	if message = bytes.TrimSpace(message); len(message) > 0 {
		in.write(level, message)
	}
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
	if size := uint32(a[1]); size > maxRandomBytes {
		return errnoInvalid
	}
	b := make([]byte, uint32(a[1]))
	_, _ = rand.Read(b) // rand.Read never fails.
	return errno(put(in, a[0], b))
}

func (in *instance) getEmptyList(a []uint64) status {
	return errno(max(in.put32(a[0], 0), in.put32(a[1], 0)))
}

// environment returns the module's environment variables, which make a Go plugin collect its garbage before its memory
// is full. Otherwise one request could leave behind a heap that may double, or a collection that no thread finishes,
// and later callbacks for other requests would fail.
func (in *instance) environment() (limit, debug string) {
	return fmt.Sprintf("GOMEMLIMIT=%d\x00", (in.slot.maxMemory-in.plugin.module.memory)/4*3), "GODEBUG=gcstoptheworld=1\x00"
}

func (in *instance) getEnvironmentSize(a []uint64) status {
	limit, debug := in.environment()
	return errno(max(in.put32(a[0], 2), in.put32(a[1], uint32(len(limit+debug)))))
}

func (in *instance) getEnvironment(a []uint64) status {
	limit, debug := in.environment()
	return errno(max(put(in, a[1], limit+debug), in.put32(a[0], uint32(a[1])), in.put32(a[0]+4, uint32(a[1])+uint32(len(limit)))))
}
