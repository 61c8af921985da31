// Package hold tracks the demand for models that scale to zero. Their requests wait in package queue.
package hold

import (
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// loadTime is how long a model without servers stays awake without further requests. Its idle time begins when it serves.
const loadTime = 30 * time.Minute

// Backend is a cluster of a model.
type Backend struct {
	demand.Settings
	// Ready says that it has a server that is not terminating.
	Ready bool
}

// Models are the models of a data plane that can sleep.
type Models struct {
	changed chan struct{}

	mu       sync.Mutex
	backends map[string]Backend
	models   map[string]*model
}

type model struct {
	// Backend is Ready if one of the model's is.
	Backend
	state string
	open  int
	// since is when the idle time began, or without hasServed the loadTime.
	since     time.Time
	hasServed bool
	timer     *time.Timer
	// trusted is when its servers are known to stay.
	trusted time.Time
	// use is empty without yieldSeconds.
	use      demand.Use
	useSince time.Time
}

// New returns Models without backends.
func New() *Models { return &Models{changed: make(chan struct{}, 1)} }

// Changed has an element after Demand has changed.
func (all *Models) Changed() <-chan struct{} { return all.changed }

// Demand returns the state of each model.
func (all *Models) Demand() map[string]string {
	all.mu.Lock()
	defer all.mu.Unlock()
	states := make(map[string]string, len(all.models))
	for name, m := range all.models {
		states[name] = m.state
		if m.use != "" {
			states[demand.UseKey(name)] = m.use.Since(m.useSince)
		}
	}
	return states
}

// Configure replaces the backends, which have the names of their clusters.
func (all *Models) Configure(backends map[string]Backend) {
	all.mu.Lock()
	defer all.mu.Unlock()
	merged := map[string]Backend{}
	for _, b := range backends {
		b.Ready = b.Ready || merged[b.Model].Ready
		merged[b.Model] = b
	}
	models := make(map[string]*model, len(merged))
	for name, b := range merged {
		m := all.models[name]
		if m == nil {
			m = &model{state: demand.Unknown, since: time.Now()}
			m.timer = time.AfterFunc(0, func() { all.expire(m) })
		}
		if m.Ready != b.Ready {
			m.trusted = time.Time{}
		}
		if b.Ready && !m.hasServed {
			m.since, m.hasServed = time.Now(), true
		}
		models[name] = m
		if m.Backend != b {
			m.Backend = b
			all.reviewUse(m)
			m.setTimer()
		}
	}
	all.backends, all.models = backends, models
}

// timeLeft returns when the model will have been idle for some time.
func (m *model) timeLeft(idle time.Duration) time.Duration {
	if m.hasServed {
		return idle - time.Since(m.since)
	}
	return max(idle, loadTime) - time.Since(m.since)
}

// setTimer waits for the end of yieldSeconds, and then for the end of idleSeconds.
func (m *model) setTimer() {
	left := m.timeLeft(m.Idle)
	if m.Yield > 0 && m.use != demand.Spare && m.use != demand.Released {
		left = min(left, m.timeLeft(m.Yield))
	}
	m.timer.Reset(left)
}

func (all *Models) expire(m *model) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.reviewUse(m)
	switch {
	case m.open > 0:
	case m.timeLeft(m.Idle) <= 0:
		all.set(m, demand.Idle)
	default:
		m.setTimer()
	}
}

func (all *Models) set(m *model, state string) {
	if m.state == state {
		return
	}
	m.state = state
	all.notify()
}

func (all *Models) notify() {
	select {
	case all.changed <- struct{}{}:
	default:
	}
}
