// Package coldstart tracks the demand for models that scale to zero. Their requests wait in package queue.
package coldstart

import (
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Backend describes one backend cluster of a model that can scale to zero.
type Backend struct {
	demand.Settings
	// Ready is true if the backend has a server that is not terminating.
	Ready bool
}

// Models tracks one proxy Pod's demand for all models that can scale to zero.
type Models struct {
	changed chan struct{}

	mu       sync.Mutex
	backends map[string]Backend
	models   map[string]*model
}

type model struct {
	// Backend merges the model's backends. It is Ready if any of them is.
	Backend
	tracker *demand.Tracker
	// reported is the status that Demand returns. Changed signals each new value.
	reported demand.Status
	timer    *time.Timer
	// serversStableAt is the time after which it is certain that the model's servers are not being deleted.
	serversStableAt time.Time
}

// New returns a Models without any backends. Call Configure to add them.
func New() *Models { return &Models{changed: make(chan struct{}, 1)} }

// Changed returns a channel that receives a value when the result of Demand has changed.
func (all *Models) Changed() <-chan struct{} { return all.changed }

// Demand returns the demand state of each model, by name, for this proxy Pod's report. If a model has a demand.Use,
// which the control plane needs to decide on model swaps, the map also holds that value under demand.UseKey.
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

// Configure replaces the set of backends, which is keyed by backend cluster name.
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
			m.serversStableAt = time.Time{}
		}
		models[name] = m
		if m.Backend != b {
			m.Backend = b
			m.tracker.Configure(b.Settings, b.Ready, now)
			all.syncWithTracker(m, now)
		}
	}
	all.backends, all.models = backends, models
}

func (all *Models) expire(m *model) {
	all.mu.Lock()
	defer all.mu.Unlock()
	now := time.Now()
	m.tracker.Review(now)
	all.syncWithTracker(m, now)
}

// syncWithTracker reschedules a model's review timer, and signals Changed if the model's status has changed. It must be
// called after each change to the model's tracker.
func (all *Models) syncWithTracker(m *model, now time.Time) {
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
