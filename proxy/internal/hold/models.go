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

// Models are those of a data plane.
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
			m.timer.Reset(m.timeLeft())
		}
	}
	all.backends, all.models = backends, models
}

func (m *model) timeLeft() time.Duration {
	if m.hasServed {
		return m.Idle - time.Since(m.since)
	}
	return max(m.Idle, loadTime) - time.Since(m.since)
}

func (all *Models) expire(m *model) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if m.open == 0 && m.timeLeft() <= 0 {
		all.set(m, demand.Idle)
	}
}

func (all *Models) set(m *model, state string) {
	if m.state == state {
		return
	}
	m.state = state
	select {
	case all.changed <- struct{}{}:
	default:
	}
}
