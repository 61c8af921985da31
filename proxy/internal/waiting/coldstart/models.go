// Package coldstart tracks the demand for models that scale to zero. Their requests wait in package queue.
package coldstart

import (
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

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
	tracker *demand.Tracker
	// reported is the status that Demand returns. Changed signals each new value.
	reported demand.Status
	timer    *time.Timer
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
		states[name] = m.reported.State
		if m.reported.Use != "" {
			states[demand.UseKey(name)] = m.reported.Use.Since(m.reported.Since)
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
	models, now := make(map[string]*model, len(merged)), time.Now()
	for name, b := range merged {
		m := all.models[name]
		if m == nil {
			m = &model{tracker: demand.NewTracker(now), reported: demand.Status{State: demand.Unknown}}
			m.timer = time.AfterFunc(0, func() { all.expire(m) })
		}
		if m.Ready != b.Ready {
			m.trusted = time.Time{}
		}
		models[name] = m
		if m.Backend != b {
			m.Backend = b
			m.tracker.Configure(b.Settings, b.Ready, now)
			all.follow(m, now)
		}
	}
	all.backends, all.models = backends, models
}

func (all *Models) expire(m *model) {
	all.mu.Lock()
	defer all.mu.Unlock()
	now := time.Now()
	m.tracker.Review(now)
	all.follow(m, now)
}

// follow must come after each call that changes the tracker of a model.
func (all *Models) follow(m *model, now time.Time) {
	if wait := m.tracker.NextReview(now); wait > 0 {
		m.timer.Reset(wait)
	}
	if m.reported == m.tracker.Status() {
		return
	}
	m.reported = m.tracker.Status()
	select {
	case all.changed <- struct{}{}:
	default:
	}
}
