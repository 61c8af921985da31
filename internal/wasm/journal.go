package wasm

import (
	"errors"
	"time"

	"github.com/tetratelabs/wazero/api"
)

// This file rolls an instance back after a failed callback. A module cannot continue after a trap: Go's runtime has
// exited, and Rust's cells stay borrowed. However, its memory holds the only copy of the other requests' state.
// WebAssembly is deterministic, so a new module can reach the state before the failed callback by starting from a
// checkpoint, while the host replays its calls and results since then.

const (
	// A journal is full when it reaches a quarter of the module's memory size, or after its callbacks have run for 4 ms
	// per MiB of that memory. This keeps checkpoints to a small fraction of the run time, and replays short.
	memoryPerJournalByte, timePerJournalByte = 4, 16 * time.Nanosecond
	stepSize                                 = 16
)

var errDiverged = errors.New("it behaved differently when its calls were replayed")

// journal is a checkpoint of a module's state, and a record of everything that the host has done to the module since.
type journal struct {
	memory  []byte
	globals []uint64
	steps   []step
	// data holds the bytes written by the stepWrite steps.
	data []byte
	// remaining is the journal's unused capacity in bytes. At 0, the journal stops recording steps and needs a new
	// checkpoint.
	remaining int
}

type stepKind uint8

const (
	stepCall     stepKind = iota // args holds the callback's arguments.
	stepAllocate                 // args holds the allocation size.
	stepWrite                    // args holds the address that was written to, and the bounds of the written bytes in journal.data.
	stepReturn                   // args holds the result of a host function.
)

type step struct {
	kind     stepKind
	callback callback
	args     [3]uint32
}

func (j *journal) full() bool { return j.remaining <= 0 }

func (j *journal) spend(size int) { j.remaining = max(j.remaining-size, 0) }

func (j *journal) add(s step) {
	if j.spend(stepSize); !j.full() {
		j.steps = append(j.steps, s)
	}
}

func (j *journal) addWrite(address uint32, data []byte) {
	if j.spend(len(data)); !j.full() {
		from := len(j.data)
		j.data = append(j.data, data...)
		j.add(step{kind: stepWrite, args: [3]uint32{address, uint32(from), uint32(len(j.data))}})
	}
}

// checkpoint copies the module's state and restarts the journal. Between callbacks, that state consists only of the
// memory and the globals, because compiled code does not change tables.
func (in *instance) checkpoint() {
	j := &in.journal
	j.memory = append(j.memory[:0], in.memory.bytes...)
	j.globals, j.steps, j.data, j.remaining = j.globals[:0], j.steps[:0], j.data[:0], len(j.memory)/memoryPerJournalByte
	for _, name := range in.plugin.module.globals {
		j.globals = append(j.globals, in.module.ExportedGlobal(name).Get())
	}
}

// restore replaces the module with a new one, loads the checkpoint into it, and replays the given number of journal
// steps.
func (in *instance) restore(steps int) error {
	j := &in.journal
	j.remaining = 0
	in.closeModule()
	if err := in.instantiate(); err != nil {
		return err
	}
	in.module.Memory().Grow(uint32((len(j.memory) - len(in.memory.bytes)) / pageSize))
	if len(in.memory.bytes) != len(j.memory) {
		return errDiverged
	}
	copy(in.memory.bytes, j.memory)
	for i, name := range in.plugin.module.globals {
		in.module.ExportedGlobal(name).(api.MutableGlobal).Set(j.globals[i])
	}
	in.replay = j.steps[:steps]
	defer func() { in.replay = nil }()
	for len(in.replay) > 0 {
		s := in.nextStep()
		if s.kind != stepCall {
			return errDiverged
		}
		if err := in.run(s, startTime); err != nil {
			return err
		}
	}
	return nil
}

func (in *instance) nextStep() (s step) {
	if len(in.replay) == 0 {
		panic(errDiverged)
	}
	s, in.replay = in.replay[0], in.replay[1:]
	return s
}

// repeatHostCall replays a host function's recorded effects and result instead of calling it, so that side effects
// outside the module do not happen twice.
func (in *instance) repeatHostCall() status {
	for {
		switch s := in.nextStep(); s.kind {
		case stepAllocate:
			in.allocate(int(s.args[0]))
		case stepWrite:
			put(in, uint64(s.args[0]), in.journal.data[s.args[1]:s.args[2]])
		case stepReturn:
			return s.args[0]
		case stepCall:
			panic(errDiverged)
		}
	}
}
