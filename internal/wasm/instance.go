package wasm

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
)

// rootContext is the ID of the context that belongs to no request.
const rootContext = 1

// ErrFailed is in all errors that are the fault of a running plugin.
var ErrFailed = errors.New("the plugin failed")

// instance is a running module. All methods require the lock of its slot.
type instance struct {
	plugin *Plugin
	slot   *slot
	// ctx leads host functions to the instance.
	ctx       context.Context
	module    api.Module
	memory    linearMemory
	functions [len(callbacks)]api.Function
	stack     [3]uint64
	watch     stopwatch
	warmUp    warmUp
	// err is why the instance has ended.
	err error
	// complaint is the last error that the current callback has logged. SDKs report their panics so.
	complaint string
	// refusal is why the host has last refused a call of the current callback. Most plugins panic then, and may log nothing.
	refusal error
	// stderr is logged after the callback, because Go prints a panic word by word.
	stderr []byte

	started, allocating, configuring bool

	journal journal
	// replay has the steps that are left during a replay. Otherwise it is nil.
	replay []step
	// restored says that a callback has failed. The cause can be in its memory, such as a leak, so it is replaced soon.
	restored bool

	streams map[uint32]*Stream
	lastID  uint32
	// stream is the effective context, or nil for the root context.
	stream     *Stream
	properties properties

	timer      *time.Timer
	tickPeriod time.Duration
}

type instanceKey struct{}

// start returns a new instance, which may have ended already.
func start(p *Plugin, s *slot) *instance {
	in := &instance{plugin: p, slot: s, streams: map[uint32]*Stream{}, lastID: rootContext}
	in.ctx = experimental.WithMemoryAllocator(context.WithValue(context.Background(), instanceKey{}, in), &in.memory)
	in.memory = linearMemory{limit: s.maxMemory, watch: &in.watch}
	if err := in.instantiate(); err != nil {
		in.end(in.report("start", err))
	}
	if in.functions[onInitialize] != nil {
		in.call(onInitialize, nil)
		in.call(onMain, nil, 0, 0)
	} else {
		in.call(onStart, nil)
	}
	in.call(onContextCreate, nil, rootContext, 0)
	switch {
	case !in.agrees(onVMStart, 0):
		in.err = fmt.Errorf("%w: %w", ErrStart, in.err)
	case !in.agrees(onConfigure, len(p.config.Configuration)):
		in.err = fmt.Errorf("%w: %w", ErrConfig, in.err)
	}
	in.started = true
	return in
}

func (in *instance) instantiate() error {
	m := in.plugin.module
	in.watch.start(startTime)
	module, err := m.runtime.InstantiateModule(in.ctx, m.compiled, wazero.NewModuleConfig().WithName("").WithStartFunctions())
	in.watch.stop()
	if err == nil {
		in.bind(module)
	}
	return err
}

func (in *instance) agrees(c callback, size int) bool {
	if in.functions[c] != nil && in.call(c, nil, rootContext, uint32(size)) == 0 && in.err == nil {
		in.end(in.report(callbacks[c].name, errors.New("it returned false")))
	}
	return in.err == nil
}

// bind is also called by host functions, because a module can use them while it is instantiated.
func (in *instance) bind(m api.Module) {
	if in.module != nil {
		return
	}
	in.module = m
	for i, c := range &callbacks {
		in.functions[i] = m.ExportedFunction(c.name)
	}
	if in.functions[onAllocate] == nil {
		in.functions[onAllocate] = in.functions[onMalloc]
	}
}

// call returns the result of a callback, or 0 if it fails, the module lacks it or the instance has ended.
func (in *instance) call(c callback, s *Stream, args ...uint32) uint32 {
	if in.functions[c] == nil {
		return 0
	}
	j, hasOthers := &in.journal, len(in.streams) > int(flag(s != nil))
	worthRestoring := hasOthers || in.warmUp.done
	if worthRestoring && j.full() {
		in.checkpoint()
	}
	before, this := len(j.steps), step{kind: stepCall, callback: c}
	copy(this.args[:], args)
	j.add(this)
	in.stream, in.complaint, in.refusal, in.configuring = s, "", nil, c == onConfigure
	var err error
	if in.started {
		err = in.runWithWarmUp(this, in.timeFor(s))
	} else {
		err = in.run(this, startTime)
	}
	in.print(levelError, in.stderr)
	if in.stream, in.stderr = nil, nil; err == nil {
		return uint32(in.stack[0])
	}
	if err = in.report(callbacks[c].name, err); !worthRestoring {
		in.end(err)
	} else if restoreErr := in.restore(before); restoreErr != nil {
		in.end(in.report("restore", restoreErr))
	} else {
		in.restored = true
		in.blame(c, s, err)
	}
	return 0
}

func (in *instance) timeFor(s *Stream) time.Duration {
	limit := in.plugin.config.MaxTime + timePerMiB*time.Duration(len(in.memory.bytes)>>20)
	if s != nil {
		limit += timePerByte * time.Duration(len(s.request.body.content())+len(s.response.body.content()))
	}
	return limit
}

func (in *instance) run(call step, limit time.Duration) error {
	for i, arg := range call.args {
		in.stack[i] = uint64(arg)
	}
	in.watch.start(limit)
	err := in.functions[call.callback].CallWithStack(in.ctx, in.stack[:])
	in.journal.spend(int(in.watch.stop() / timePerRoom))
	return err
}

// blame fails the requests that depend on a callback that was undone.
func (in *instance) blame(c callback, s *Stream, err error) {
	if s != nil {
		if s.fail(err); c == onContextCreate {
			delete(in.streams, s.id)
		}
		return
	}
	// The timer would fail again, from the same state.
	in.setTickPeriod(0)
	for _, s := range in.streams {
		if s.request.waiting != nil || s.response.waiting != nil {
			s.fail(err)
		}
	}
}

// crash is why a plugin has failed.
type crash string

func (c crash) Error() string { return string(c) }

func (crash) Unwrap() error { return ErrFailed }

// report logs a failure, and returns it as a crash.
func (in *instance) report(during string, err error) error {
	text, _, _ := strings.Cut(err.Error(), "\n") // A stack trace follows.
	err = crash(during + ": " + strings.TrimSuffix(text, " (recovered by wazero)"))
	if in.refusal != nil {
		err = fmt.Errorf("%w, after %w", err, in.refusal)
	}
	if in.complaint != "" {
		err = fmt.Errorf("%w, after logging %.300q", err, in.complaint)
	}
	if in.plugin.logRate.Allow() {
		in.plugin.log.Error(err, "A plugin has failed", "memoryBytes", len(in.memory.bytes))
	}
	return err
}

// end frees the memory of the instance. Its requests fail at their next callback.
func (in *instance) end(err error) {
	for _, s := range in.streams {
		s.wake()
	}
	in.closeModule()
	in.err, in.streams, in.journal = err, nil, journal{}
	in.setTickPeriod(0)
}

func (in *instance) closeModule() {
	if in.module != nil {
		_ = in.module.Close(in.ctx) // It has no files.
	}
	in.module, in.allocating = nil, false
	clear(in.functions[:])
}

// grown reports whether large bodies have taken more memory than other instances can have. A module cannot return any.
func (in *instance) grown() bool { return int64(len(in.memory.bytes)) > in.plugin.config.MaxMemory }

// forget removes the context of a request.
func (in *instance) forget(s *Stream) {
	if in.streams[s.id] == s {
		for _, c := range [...]callback{onDone, onLog, onDelete} {
			in.call(c, s, s.id)
		}
		delete(in.streams, s.id)
	}
	in.endIfSpent()
}

// endIfSpent ends an instance without requests if a new one is better, or none is needed. Until then, its Module keeps it.
func (in *instance) endIfSpent() {
	if spent := in.needsReplacement() || in.grown() || in.plugin.retired.Load(); spent && len(in.streams) == 0 && in.err == nil {
		in.end(ErrClosed)
	}
}

func (in *instance) setTickPeriod(period time.Duration) {
	if in.tickPeriod = period; in.timer != nil {
		in.timer.Stop()
	}
	if period > 0 {
		in.timer = time.AfterFunc(period, in.tick)
	}
}

func (in *instance) tick() {
	in.slot.Lock()
	defer in.slot.Unlock()
	if in.tickPeriod == 0 {
		return
	}
	in.call(onTick, nil, rootContext)
	in.setTickPeriod(in.tickPeriod)
}
