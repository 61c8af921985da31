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

// rootContext is the ID of the proxy-wasm root context, which does not belong to any request.
const rootContext = 1

// ErrFailed is wrapped by every error that a running plugin causes.
var ErrFailed = errors.New("the plugin failed")

// instance is a running copy of a plugin's module. All of its methods require the lock of its slot.
type instance struct {
	plugin *Plugin
	slot   *slot
	// ctx carries the instance, so that host functions can find it.
	ctx       context.Context
	module    api.Module
	memory    linearMemory
	functions [len(callbacks)]api.Function
	stack     [3]uint64
	watch     stopwatch
	warmUp    warmUp
	// err is the reason why the instance has ended, or nil while it is running.
	err error
	// lastLoggedError is the last error that the current callback has logged. SDKs report panics this way.
	lastLoggedError string
	// rejection is why the host last rejected a call from the current callback. Most plugins panic after a rejection,
	// and may not log anything.
	rejection error
	// stderr buffers the module's standard error until the callback ends, because Go prints a panic word by word.
	stderr []byte

	started, allocating, configuring bool

	journal journal
	// replay holds the remaining journal steps during a replay, and is nil otherwise.
	replay []step
	// restored is true if a callback has failed and the instance was rolled back. The cause, such as a leak, may still
	// be in its memory, so the instance is replaced soon.
	restored bool

	streams map[uint32]*Stream
	lastID  uint32
	// stream is the request that host functions act on (the ABI's effective context), or nil for the root context.
	stream     *Stream
	properties properties

	timer      *time.Timer
	tickPeriod time.Duration
}

type instanceKey struct{}

// start creates and initializes an instance. If that fails, the returned instance has already ended, and its err is
// set.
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
	case !in.acceptsConfiguration(onVMStart, 0):
		in.err = fmt.Errorf("%w: %w", ErrStart, in.err)
	case !in.acceptsConfiguration(onConfigure, len(p.config.Configuration)):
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

func (in *instance) acceptsConfiguration(c callback, size int) bool {
	if in.functions[c] != nil && in.call(c, nil, rootContext, uint32(size)) == 0 && in.err == nil {
		in.end(in.report(callbacks[c].name, errors.New("it returned false")))
	}
	return in.err == nil
}

// bind attaches the instantiated module, and looks up its callbacks. Host functions call it too, because a module can
// call them while it is being instantiated.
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

// call runs a callback and returns its result. It returns 0 if the callback fails, the module does not export it, or
// the instance has ended. After a failure, the instance is either rolled back or ended.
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
	in.stream, in.lastLoggedError, in.rejection, in.configuring = s, "", nil, c == onConfigure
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
		in.failAffectedStreams(c, s, err)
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
	in.journal.spend(int(in.watch.stop() / timePerJournalByte))
	return err
}

// failAffectedStreams fails the requests that depend on a callback that was rolled back: the callback's own request or,
// if it has none, all paused requests.
func (in *instance) failAffectedStreams(c callback, s *Stream, err error) {
	if s != nil {
		if s.fail(err); c == onContextCreate {
			delete(in.streams, s.id)
		}
		return
	}
	// Stop the timer, because its callback would fail again from the same state.
	in.setTickPeriod(0)
	for _, s := range in.streams {
		if s.request.waiting != nil || s.response.waiting != nil {
			s.fail(err)
		}
	}
}

// crash is an error that describes a plugin's failure. It wraps ErrFailed.
type crash string

func (c crash) Error() string { return string(c) }

func (crash) Unwrap() error { return ErrFailed }

// report logs a plugin failure, subject to a rate limit, and returns it as an error that wraps ErrFailed.
func (in *instance) report(during string, err error) error {
	text, _, _ := strings.Cut(err.Error(), "\n") // Drop the stack trace that follows the first line.
	err = crash(during + ": " + strings.TrimSuffix(text, " (recovered by wazero)"))
	if in.rejection != nil {
		err = fmt.Errorf("%w, after %w", err, in.rejection)
	}
	if in.lastLoggedError != "" {
		err = fmt.Errorf("%w, after logging %.300q", err, in.lastLoggedError)
	}
	if in.plugin.logRate.Allow() {
		in.plugin.log.Error(err, "A plugin has failed", "memoryBytes", len(in.memory.bytes))
	}
	return err
}

// end stops the instance and frees its memory. Its requests fail at their next callback.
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
		_ = in.module.Close(in.ctx) // Closing cannot fail, because the module has no open files.
	}
	in.module, in.allocating = nil, false
	clear(in.functions[:])
}

// grown reports whether large bodies have made the instance's memory exceed the limit for ordinary instances. A
// WebAssembly module cannot release memory.
func (in *instance) grown() bool { return int64(len(in.memory.bytes)) > in.plugin.config.MaxMemory }

// forget runs a request's final callbacks, and removes its context from the instance.
func (in *instance) forget(s *Stream) {
	if in.streams[s.id] == s {
		for _, c := range [...]callback{onDone, onLog, onDelete} {
			in.call(c, s, s.id)
		}
		delete(in.streams, s.id)
	}
	in.endIfSpent()
}

// endIfSpent ends an instance that has no requests if it should be replaced, has grown too large, or belongs to a
// retired plugin. Until an instance ends, its Module keeps it in memory.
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
