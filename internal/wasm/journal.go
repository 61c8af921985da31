package wasm

import (
	"errors"
	"time"

	"github.com/tetratelabs/wazero/api"
)

// A module cannot go on after a trap: Go's runtime has ended, and Rust's cells stay borrowed. But its memory is the only
// place with the state of the other requests. WebAssembly is deterministic, so a new module gets to the state before the
// failed callback from an earlier copy, if the host repeats its own answers since then.

const (
	// A journal is full at a quarter of the size of the memory, or after callbacks of 4 ms for each MiB of it. So copies take a
	// small part of the time, and a replay is short.
	memoryPerRoom, timePerRoom = 4, 16 * time.Nanosecond
	stepSize                   = 16
)

var errDiverged = errors.New("it behaved differently when its calls were replayed")

// journal is a checkpoint of a module, and all that the host has done to it since.
type journal struct {
	memory  []byte
	globals []uint64
	steps   []step
	// data has the bytes of the steps that write.
	data []byte
	// room is what is left of its size. Without any, it has no later steps, and needs a new checkpoint.
	room int
}

type stepKind uint8

const (
	stepCall     stepKind = iota // The arguments of the callback.
	stepAllocate                 // The size.
	stepWrite                    // The address, and the bounds in data.
	stepReturn                   // The result of a host function.
)

type step struct {
	kind     stepKind
	callback callback
	args     [3]uint32
}

func (j *journal) full() bool { return j.room <= 0 }

func (j *journal) spend(size int) { j.room = max(j.room-size, 0) }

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

// checkpoint begins the journal again. Between callbacks, a module has no state but its memory and its globals: compilers
// do not change tables.
func (in *instance) checkpoint() {
	j := &in.journal
	j.memory = append(j.memory[:0], in.memory.bytes...)
	j.globals, j.steps, j.data, j.room = j.globals[:0], j.steps[:0], j.data[:0], len(j.memory)/memoryPerRoom
	for _, name := range in.plugin.module.globals {
		j.globals = append(j.globals, in.module.ExportedGlobal(name).Get())
	}
}

// restore replaces the module by one that has taken the first steps of the journal.
func (in *instance) restore(steps int) error {
	j := &in.journal
	j.room = 0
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

// repeatHostCall stands in for a host function during a replay, so that nothing outside of the module happens twice.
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
