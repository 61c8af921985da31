// Package wasm runs HTTP plugins that implement the proxy-wasm 0.2 ABI: https://github.com/proxy-wasm/spec.
//
// A Plugin has a few instances of its module. Each instance holds the contexts of many requests, and is locked only
// during a callback. A callback that traps or exceeds a limit is rolled back, so that only its own request fails: see
// journal.go.
package wasm

import (
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/tetratelabs/wazero"
	"golang.org/x/time/rate"

	"github.com/gangway-serving/gangway/internal/wasm/meter"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

const (
	pageSize = 64 << 10
	// maxInterpreted is the size in bytes of the largest module that Check runs in the interpreter. The interpreter
	// needs many times the module's size in memory.
	maxInterpreted = 4 << 20
	// startTime limits the CPU time of each callback during an instance's startup. It is generous because plugins
	// compile their rules at startup.
	startTime = 10 * time.Second
	// restartDelay is the time between attempts to start an instance.
	restartDelay = time.Second
	// timePerByte is the CPU time that a callback gets per byte of body, in addition to MaxTime. It is many times what
	// Go needs to decode JSON.
	timePerByte = time.Microsecond
	// timePerMiB is the extra CPU time that a callback gets per MiB of its instance's memory, because any callback may
	// have to collect the garbage of all requests.
	timePerMiB = 2 * time.Millisecond
	// largeBody is the body size above which a request uses a separate instance. Otherwise it would stall the other
	// requests of its instance, or fill the instance's memory.
	largeBody = 512 << 10
)

// Errors from Compile, Start and Check wrap one of these errors, which indicates what has to change.
var (
	ErrModule = errors.New("the module cannot be used")
	ErrMemory = errors.New("the module needs more memory")
	ErrStart  = errors.New("the plugin failed to start")
	ErrConfig = errors.New("the plugin rejected its configuration")
)

// Plugin is a compiled module with its configuration. The garbage collector frees it after Retire.
type Plugin struct {
	config settings.Plugin
	module *Module
	// readsRequestBodies and readsResponseBodies are true if the module exports the corresponding callbacks.
	readsRequestBodies, readsResponseBodies bool

	log     logr.Logger
	debug   bool
	logRate *rate.Limiter
	shared  sharedData
	metrics metrics
	// loggedRejections is the set of host function names for which a rejected call has already been logged.
	loggedRejections sync.Map

	slots []slot
	// large is the slot for requests whose body is larger than largeBody.
	large    slot
	nextSlot atomic.Uint32
	retired  atomic.Bool
}

// slot holds one running instance of a plugin. Its lock guards the instance, its predecessors and their Streams.
type slot struct {
	sync.Mutex
	// The instance field is the instance that accepts new requests. The draining field is its predecessor, which only
	// finishes the requests that it had when it was replaced.
	instance, draining *instance
	nextStart          time.Time
	maxMemory          int64
	failedWarmUps      failedWarmUps
}

// Start creates a Plugin from the module and starts its first instance. If s.MemoryGrows is set, the instance for large
// bodies may use bodyMemory additional bytes.
func (m *Module) Start(s settings.Plugin, bodyMemory int64, log logr.Logger) (*Plugin, error) {
	p := newPlugin(m, s, log)
	if s.MemoryGrows {
		p.large.maxMemory += bodyMemory
	}
	startErr := p.start()
	return p, startErr
}

// Check returns the error that Compile or Start would return. It starts the module in an interpreter, so that a
// plugin's machine code never runs in a process that can read Secrets. A module that is too large for the interpreter
// is only compiled.
func Check(binary []byte, s settings.Plugin) error {
	metered, err := meter.Rewrite(binary)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrModule, err)
	}
	engine, interpreted := wazero.NewRuntimeConfig(), len(metered.Binary) <= maxInterpreted
	if interpreted {
		engine = wazero.NewRuntimeConfigInterpreter()
	}
	m, err := compile(engine, metered)
	switch {
	case err != nil:
		return err
	case !interpreted:
		return m.fits(s.MaxMemory)
	}
	p := newPlugin(m, s, logr.Discard())
	defer p.Retire()
	return p.start()
}

func newPlugin(m *Module, s settings.Plugin, log logr.Logger) *Plugin {
	p := &Plugin{
		config: s, module: m, log: log.WithValues("plugin", s.Name), debug: log.V(1).Enabled(), logRate: rate.NewLimiter(logsPerSecond, logsPerSecond),
		slots: make([]slot, min(max(runtime.GOMAXPROCS(0), 2), 8)), large: slot{maxMemory: s.MaxMemory},
	}
	for i := range p.slots {
		p.slots[i].maxMemory = s.MaxMemory
	}
	return p
}

func (p *Plugin) start() error {
	if err := p.module.fits(p.config.MaxMemory); err != nil {
		return err
	}
	first := &p.slots[0]
	first.Lock()
	defer first.Unlock()
	in, err := p.instanceOf(first)
	p.readsRequestBodies = in.functions[onRequestBody] != nil
	p.readsResponseBodies = in.functions[onResponseBody] != nil || in.functions[onResponseTrailers] != nil
	return err
}

// Retire ends each instance as soon as it has no requests. Requests that arrive later are still served.
func (p *Plugin) Retire() {
	p.retired.Store(true)
	for i := range p.slots {
		p.slots[i].retire()
	}
	p.large.retire()
}

func (s *slot) retire() {
	s.Lock()
	defer s.Unlock()
	if s.instance != nil {
		s.instance.endIfSpent()
	}
}

// lockSlot picks a slot for a request and locks it, preferring a slot that is not locked. The search starts at each
// slot in round-robin order, which spreads the memory of in-flight requests across the instances.
func (p *Plugin) lockSlot(bodySize int64) *slot {
	if bodySize > largeBody {
		p.large.Lock()
		return &p.large
	}
	n := uint32(len(p.slots))
	first := p.nextSlot.Add(1) % n
	for i := range n {
		if s := &p.slots[(first+i)%n]; s.TryLock() {
			return s
		}
	}
	p.slots[first].Lock()
	return &p.slots[first]
}

// instanceOf returns the instance of a locked slot, and starts one if necessary.
func (p *Plugin) instanceOf(s *slot) (*instance, error) {
	// Only one instance per slot may drain at a time. Otherwise clients could fill the memory with draining instances.
	canDrain := s.draining == nil || s.draining.err != nil
	if in := s.instance; in != nil && in.needsReplacement() && !in.grown() && canDrain {
		s.instance, s.draining = nil, in
	}
	if s.instance == nil || s.instance.err != nil && !time.Now().Before(s.nextStart) {
		if s.instance = start(p, s); s.instance.err != nil {
			s.nextStart = time.Now().Add(restartDelay)
		}
	}
	return s.instance, s.instance.err
}
