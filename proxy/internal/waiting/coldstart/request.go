package coldstart

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// settleTime is how long the first request waits after a model was reported idle. The request waits even if the model
// still has servers, because their deletion may have begun. After this time, either the deletion is visible or the new
// demand has prevented it.
const settleTime = time.Second

// Request is an open request that keeps its model from scaling to zero until End is called.
type Request struct {
	// ServersStableAt is when the request may be sent to the model's servers. Before that time, a scale-down might
	// still delete them.
	ServersStableAt time.Time

	all        *Models
	model      *model
	isDiverted bool
}

// Begin records an open request for a backend cluster's model, which activates the model if it is scaled to zero. It
// returns nil if the model cannot scale to zero.
func (all *Models) Begin(cluster string) *Request {
	all.mu.Lock()
	defer all.mu.Unlock()
	b, ok := all.backends[cluster]
	if !ok {
		return nil
	}
	m, now := all.models[b.Model], time.Now()
	m.begin(now)
	all.syncWithTracker(m, now)
	return &Request{ServersStableAt: m.serversStableAt, all: all, model: m}
}

// Activate records demand for a backend cluster's model on behalf of a request that another model serves immediately.
// Unlike with Begin, the request is never reported as open.
func (all *Models) Activate(cluster string) {
	all.mu.Lock()
	defer all.mu.Unlock()
	b, ok := all.backends[cluster]
	if !ok {
		return
	}
	m, now := all.models[b.Model], time.Now()
	m.begin(now)
	m.tracker.Divert(now)
	all.syncWithTracker(m, now)
}

func (m *model) begin(now time.Time) {
	// Delay this request even if the model still has servers. This also applies to a Released model, whose servers may
	// stop for a model swap. The queue must buffer such a model's requests, but it learns that slightly later than this
	// package does.
	if m.reported.State == demand.Idle || m.reported.Use == demand.Released {
		m.serversStableAt = now.Add(settleTime)
	}
	m.tracker.Begin(now)
}

// Divert records that another model serves the request. If the original model cannot serve requests when End is called,
// the request continues to count as demand for that model for a while, so that the model can be swapped in. Divert does
// nothing if r is nil.
func (r *Request) Divert() {
	if r != nil {
		r.isDiverted = true
	}
}

// End closes the request. If it was the last open request, the model's idle time begins. It does nothing if r is nil.
func (r *Request) End() {
	if r == nil {
		return
	}
	r.all.mu.Lock()
	defer r.all.mu.Unlock()
	now := time.Now()
	if r.isDiverted {
		r.model.tracker.Divert(now)
	} else {
		r.model.tracker.End(now)
	}
	r.all.syncWithTracker(r.model, now)
}
