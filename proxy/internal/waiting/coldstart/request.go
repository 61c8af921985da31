package coldstart

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// settleTime is how long the first request after an idle report waits although there are servers. Their deletion may have
// begun. After this time, either that is known, or the new demand has prevented it.
const settleTime = time.Second

// Request keeps a model awake until End.
type Request struct {
	// ServersStableAt is when the servers of the model are known to stay.
	ServersStableAt time.Time

	all        *Models
	model      *model
	isDiverted bool
}

// Begin wakes the model of a cluster. It returns nil for other clusters.
func (all *Models) Begin(cluster string) *Request {
	all.mu.Lock()
	defer all.mu.Unlock()
	b, ok := all.backends[cluster]
	if !ok {
		return nil
	}
	m, now := all.models[b.Model], time.Now()
	m.begin(now)
	all.follow(m, now)
	return &Request{ServersStableAt: m.trusted, all: all, model: m}
}

// Activate wakes the model of a cluster for a request that another model answers at once. That request is never reported as open.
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
	all.follow(m, now)
}

func (m *model) begin(now time.Time) {
	// The queue learns a moment after this package that it has to hold the requests of a Released model.
	if m.reported.State == demand.Idle || m.reported.Use == demand.Released {
		m.trusted = now.Add(settleTime)
	}
	m.tracker.Begin(now)
}

// Divert notes that another model gets the request, which therefore goes on asking for a turn after End. The Request can be nil.
func (r *Request) Divert() {
	if r != nil {
		r.isDiverted = true
	}
}

// End begins the idle time, unless other requests are open. The Request can be nil.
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
	r.all.follow(r.model, now)
}
