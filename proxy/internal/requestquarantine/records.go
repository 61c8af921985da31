package requestquarantine

import (
	"context"
	"hash/maphash"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// maxRecords limits the number of tracked requests, to bound the memory that failing requests can occupy.
const maxRecords = 4096

// Records tracks the requests that this proxy Pod has seen fail on model servers.
type Records struct {
	seed              maphash.Seed
	quarantined       prometheus.Counter
	listIsolationTime time.Duration
	// expires is when the last record expires, or nil if there has never been one. It lets requests skip the mutex and
	// the hashing of their bodies while there are no records, which is the usual case.
	expires atomic.Pointer[time.Time]
	// disabled contains the backends without a quarantine. It is written under the mutex, and can be nil.
	disabled atomic.Pointer[map[string]bool]

	mu            sync.Mutex
	records       map[uint64]*record
	lastAttemptID uint64
	// quarantinedKeys maps the commonKey of a quarantined request to the key of the record that caused the quarantine,
	// so that other models reject the request too.
	quarantinedKeys map[uint64]uint64
	// harmless maps the hash of a list's parameters to the last time that a list of prompts with these parameters got
	// its first response without a failure. For Duration after that time, further lists with these parameters skip
	// isolation.
	harmless map[uint64]time.Time
}

// NewRecords returns empty Records, and registers their metric if registry is not nil. listIsolationTime should be
// IsolationTime, except in tests that use a real clock.
func NewRecords(registry prometheus.Registerer, listIsolationTime time.Duration) *Records {
	return &Records{
		seed: maphash.MakeSeed(), listIsolationTime: listIsolationTime, records: map[uint64]*record{}, harmless: map[uint64]time.Time{},
		quarantinedKeys: map[uint64]uint64{},
		quarantined: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_quarantined_requests_total",
			Help: "Number of distinct requests blocked for 5 minutes because two or three servers crashed while processing them.",
		}),
	}
}

// isEmpty reports, without locking, whether every record has expired or none was ever added. It is also true for nil
// Records.
func (all *Records) isEmpty() bool {
	if all == nil {
		return true
	}
	expires := all.expires.Load()
	return expires == nil || time.Now().After(*expires)
}

// add records the failures of one attempt to send the request. It checks a server's health at once if the response was
// cut off, because the server may have restarted before the request is retried. A single error response usually comes
// from a bad request, so on its own it is not worth a health check. The check makes SGLang generate a token.
func (all *Records) add(request *Request, failures []Failure) (added []*failure) {
	all.mu.Lock()
	defer all.mu.Unlock()
	backend := request.identity.Backend
	if all.isDisabled(backend) {
		return nil // The request arrived before the quarantine was disabled.
	}
	now, r := time.Now(), all.find(request.key)
	if r == nil {
		all.evict(now)
		r = &record{key: request.key, commonKey: request.commonKey}
		all.records[r.key] = r
	}
	if !slices.Contains(r.backends, backend) {
		r.backends = append(r.backends, backend)
	}
	r.expires = now.Add(Duration)
	all.expires.Store(new(r.expires))
	all.lastAttemptID++
	for _, reported := range failures {
		// The parts of a split list of prompts count as retries. They are not independent copies, but one request that
		// the proxy has sent to several servers.
		f := &failure{Failure: reported, record: r, at: now, attemptID: all.lastAttemptID, isRepeat: request.isRepeat || request.list != nil}
		r.addUnconfirmed(f)
		added = append(added, f)
		if f.ReportedCrash {
			all.confirmCrash(f, Unknown)
		} else if f.WasCut {
			all.checkHealth(f)
		}
	}
	for _, f := range r.unconfirmedThatMatter(now) {
		all.checkHealth(f)
	}
	if request.list != nil {
		delete(all.harmless, request.list.parameters)
	}
	return added
}

// check waits for any necessary health checks, and returns whether the request has failed before, and its crash count.
// It returns ErrRefused if the request is quarantined.
func (all *Records) check(ctx context.Context, request *Request) (hasFailed bool, crashCount int, _ error) {
	for _, done := range all.recheckServers(request) {
		select {
		case <-done:
		case <-ctx.Done():
			return false, 0, ctx.Err()
		}
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	own := all.find(request.key)
	for _, r := range [...]*record{own, all.find(all.quarantinedKeys[request.commonKey])} {
		if r != nil && r.isQuarantined() {
			r.wasRejected = true
			return true, len(r.confirmed), ErrRefused
		}
	}
	if own == nil {
		return false, 0, nil
	}
	return true, len(own.confirmed), nil
}

// recheckServers starts the health checks that must finish before a failed request is sent again. Each returned channel
// is closed when its check is done.
func (all *Records) recheckServers(request *Request) (pending []<-chan struct{}) {
	all.mu.Lock()
	defer all.mu.Unlock()
	r := all.find(request.key)
	if r == nil || r.isQuarantined() {
		return nil
	}
	for _, f := range r.unconfirmedThatMatter(time.Now()) {
		pending = append(pending, all.checkHealth(f))
	}
	for _, f := range r.confirmed {
		// By the time the client retries, a crashed server may have restarted, and can then crash again.
		if f.crash.isOngoing() && !request.wasChecked {
			pending = append(pending, all.checkHealth(f))
		}
	}
	return pending
}

// checkHealth schedules a health check of the server on which f occurred, and returns a channel that is closed when the
// check is done. A server gets only one check at a time, however many requests it fails. The caller must hold the
// mutex.
func (all *Records) checkHealth(f *failure) <-chan struct{} {
	s := f.Server
	if s.next == nil {
		s.next = &healthQuery{done: make(chan struct{})}
	}
	s.next.failures = append(s.next.failures, f)
	if !s.isChecking {
		s.isChecking = true
		go all.runHealthChecks(s)
	}
	return s.next.done
}

func (all *Records) runHealthChecks(s *Server) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for s.next != nil {
		q := s.next
		s.next = nil
		all.mu.Unlock()
		health, lastCall := q.failures[0].Ask()
		all.mu.Lock()
		for _, f := range q.failures {
			f.wasHealthChecked = true
			all.confirmCrash(f, health)
		}
		s.noteHealth(health, lastCall)
		close(q.done)
	}
	s.isChecking = false
}

// confirmCrash adds f to its request's crash count if the server turns out to have crashed during the call. The caller
// must hold the mutex.
func (all *Records) confirmCrash(f *failure, health Health) {
	if f.crash != nil {
		return
	}
	f.crash = f.Server.crashOf(f, health)
	if f.crash == nil {
		return
	}
	f.crash.add(f)
	r := f.record
	if wasCleared := all.records[r.key] != r; wasCleared {
		return
	}
	r.addConfirmed(f)
	if !r.isQuarantined() {
		return
	}
	all.quarantinedKeys[r.commonKey] = r.key
	if !r.counted {
		r.counted = true
		all.quarantined.Inc()
	}
}

// find returns the record with the given key, or nil if there is none or it has expired. The caller must hold the
// mutex.
func (all *Records) find(key uint64) *record {
	if r := all.records[key]; r != nil && time.Now().Before(r.expires) {
		return r
	}
	return nil
}

// evict frees space for a new record. It drops the expired records and, if that is not enough, a record with the lowest
// crash count. The caller must hold the mutex.
func (all *Records) evict(now time.Time) {
	maps.DeleteFunc(all.records, func(_ uint64, r *record) bool { return !now.Before(r.expires) })
	maps.DeleteFunc(all.quarantinedKeys, func(_, key uint64) bool { return all.records[key] == nil })
	if len(all.records) < maxRecords {
		return
	}
	// A flood of merely invalid requests must not evict the record of a request that crashes servers.
	var dropped *record
	for _, r := range all.records {
		if dropped == nil || len(r.confirmed) < len(dropped.confirmed) {
			dropped = r
		}
		if len(r.confirmed) == 0 {
			break
		}
	}
	delete(all.records, dropped.key)
}

func (all *Records) has(key uint64) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.find(key) != nil
}

func (all *Records) forget(key uint64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.records, key)
}
