// Package quarantine keeps one request from ending all servers of a model.
//
// A request that crashes an engine would crash the next one too, to which the data plane or a retry of the client sends it.
// So the servers that died with a request open are counted. After the second, the same request of the same client is refused
// for some minutes. An innocent request that was open on two dying servers loses little by that.
package quarantine

import (
	"context"
	"errors"
	"hash/maphash"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

const (
	// Duration is how long the failures of a request are remembered after the last one.
	Duration = 5 * time.Minute
	// maxDeaths is the number of servers that one request may end.
	maxDeaths = 2
	// dyingTime is how long a server can seem alive, or go on failing requests, after its engine has died.
	dyingTime = 15 * time.Second
	// maxRecords limits the memory that failing requests can occupy.
	maxRecords = 4096
)

// ErrRefused says that a request is in quarantine.
var ErrRefused = errors.New("two servers have died with this request open")

// Failure is that of a request at one server.
type Failure struct {
	Address string
	// Died says that the server is known to have died. Otherwise HasDied asks it.
	Died    bool
	HasDied func(context.Context) bool

	at time.Time
}

// record has the failures of one request.
type record struct {
	failures []*Failure
	expires  time.Time
	// counted says that the metric has its quarantine.
	counted bool
}

func (r *record) isQuarantined() bool {
	deaths := 0
	for _, f := range r.failures {
		if f.Died {
			deaths++
		}
	}
	return deaths >= maxDeaths
}

// List has the requests that have failed at servers of this data plane.
type List struct {
	seed        maphash.Seed
	quarantined prometheus.Counter
	// expires is that of the last record, or nil. Most of the time it spares requests the mutex and their hash.
	expires atomic.Pointer[time.Time]

	mu      sync.Mutex
	records map[uint64]*record
}

// NewList registers its metric if registry is not nil.
func NewList(registry prometheus.Registerer) *List {
	return &List{
		seed: maphash.MakeSeed(), records: map[uint64]*record{},
		quarantined: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_quarantined_requests_total",
			Help: "Number of different requests that were open on two servers when these died, and are therefore refused for 5 minutes.",
		}),
	}
}

func (l *List) isEmpty() bool {
	expires := l.expires.Load()
	return expires == nil || time.Now().After(*expires)
}

func (l *List) add(key uint64, f Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f.at = time.Now()
	r := l.find(key)
	if r == nil {
		l.makeRoom(f.at)
		r = &record{}
		l.records[key] = r
	}
	r.expires = f.at.Add(Duration)
	l.expires.Store(new(r.expires))
	// A server dies once, however many copies of the request it fails meanwhile. After a restart it can die again.
	isSameDeath := func(earlier *Failure) bool { return earlier.Address == f.Address && f.at.Sub(earlier.at) < dyingTime }
	if i := slices.IndexFunc(r.failures, isSameDeath); i >= 0 {
		r.failures[i].Died, r.failures[i].at = r.failures[i].Died || f.Died, f.at
	} else {
		r.failures = append(r.failures, &f)
	}
	l.count(r)
}

// find returns nil unless a request has a record that has not expired. The caller holds the mutex.
func (l *List) find(key uint64) *record {
	if r := l.records[key]; r != nil && time.Now().Before(r.expires) {
		return r
	}
	return nil
}

// makeRoom drops the records that have expired, and then the least important one if that is not enough. The caller holds the mutex.
func (l *List) makeRoom(now time.Time) {
	maps.DeleteFunc(l.records, func(_ uint64, r *record) bool { return !now.Before(r.expires) })
	if len(l.records) < maxRecords {
		return
	}
	// A flood of bad requests must not free one that ends servers.
	var dropped uint64
	for key, r := range l.records {
		dropped = key
		if !slices.ContainsFunc(r.failures, func(f *Failure) bool { return f.Died }) {
			break
		}
	}
	delete(l.records, dropped)
}

// count counts a quarantine once. The caller holds the mutex.
func (l *List) count(r *record) {
	if r.isQuarantined() && !r.counted {
		r.counted = true
		l.quarantined.Inc()
	}
}

func (l *List) forget(key uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.records, key)
}

// isQuarantined asks the servers whose fate is unknown, if they make the difference. An engine that dies can answer with an
// ordinary error, which also a bad request gets.
func (l *List) isQuarantined(ctx context.Context, key uint64) bool {
	var asking sync.WaitGroup
	for _, f := range l.undecided(key) {
		asking.Go(func() { l.decide(key, f, f.HasDied(ctx)) })
	}
	asking.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.find(key)
	return r != nil && r.isQuarantined()
}

func (l *List) undecided(key uint64) []*Failure {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.find(key)
	if r == nil || len(r.failures) < maxDeaths || r.isQuarantined() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.failures), func(f *Failure) bool { return f.Died })
}

func (l *List) decide(key uint64, f *Failure, died bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.find(key)
	if r == nil {
		return
	}
	f.Died = f.Died || died
	if hasSurvived := !f.Died && time.Since(f.at) >= dyingTime; hasSurvived {
		r.failures = slices.DeleteFunc(r.failures, func(other *Failure) bool { return other == f })
	}
	l.count(r)
}
