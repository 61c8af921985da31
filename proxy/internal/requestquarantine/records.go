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

// maxRecords limits the memory that failing requests can occupy.
const maxRecords = 4096

// Records has the requests that have failed at servers of this data plane.
type Records struct {
	seed          maphash.Seed
	quarantined   prometheus.Counter
	listTrialTime time.Duration
	// expires is when the last record expires, or nil. Most of the time it spares requests the mutex and their hash.
	expires atomic.Pointer[time.Time]
	// disabled contains the backends without a quarantine. It is written under the mutex, and can be nil.
	disabled atomic.Pointer[map[string]bool]

	mu       sync.Mutex
	records  map[uint64]*record
	sendings uint64
	// refusers has, by its common key, the key of the record with which a request has gone into quarantine.
	refusers map[uint64]uint64
	// harmless says when a part of a list was last answered, by the hash of the list's parameters.
	harmless map[uint64]time.Time
}

// NewRecords registers its metric if registry is not nil. listTrialTime is IsolationTime, except in tests with a real clock.
func NewRecords(registry prometheus.Registerer, listTrialTime time.Duration) *Records {
	return &Records{
		seed: maphash.MakeSeed(), listTrialTime: listTrialTime, records: map[uint64]*record{}, harmless: map[uint64]time.Time{},
		refusers: map[uint64]uint64{},
		quarantined: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_quarantined_requests_total",
			Help: "Number of distinct requests blocked for 5 minutes because two or three servers crashed while processing them.",
		}),
	}
}

// isEmpty is also true for nil Records.
func (all *Records) isEmpty() bool {
	if all == nil {
		return true
	}
	expires := all.expires.Load()
	return expires == nil || time.Now().After(*expires)
}

// add asks a server at once if it has cut the request, because it can be back before the request is. A single error mostly comes
// from a bad request, and is not worth the question, which makes SGLang generate a token.
func (all *Records) add(request *Request, failures []Failure) (added []*failure) {
	all.mu.Lock()
	defer all.mu.Unlock()
	backend := request.identity.Backend
	if all.isDisabled(backend) {
		return nil // The request arrived before the quarantine was disabled.
	}
	now, r := time.Now(), all.find(request.key)
	if r == nil {
		all.makeRoom(now)
		r = &record{key: request.key, commonKey: request.commonKey}
		all.records[r.key] = r
	}
	if !slices.Contains(r.backends, backend) {
		r.backends = append(r.backends, backend)
	}
	r.expires = now.Add(Duration)
	all.expires.Store(new(r.expires))
	all.sendings++
	for _, reported := range failures {
		// The parts of a list are no copies, but one request that the data plane has sent to several servers.
		f := &failure{Failure: reported, record: r, at: now, sending: all.sendings, isRepeat: request.isRepeat || request.list != nil}
		r.addUnconfirmed(f)
		added = append(added, f)
		if f.ReportedCrash {
			all.decide(f, Unknown)
		} else if f.WasCut {
			all.ask(f)
		}
	}
	for _, f := range r.unconfirmedThatMatter(now) {
		all.ask(f)
	}
	if request.list != nil {
		delete(all.harmless, request.list.parameters)
	}
	return added
}

// check returns whether a request has failed before, and the number of its strikes.
func (all *Records) check(ctx context.Context, request *Request) (hasFailed bool, strikes int, _ error) {
	for _, answered := range all.askAgain(request) {
		select {
		case <-answered:
		case <-ctx.Done():
			return false, 0, ctx.Err()
		}
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	own := all.find(request.key)
	for _, r := range [...]*record{own, all.find(all.refusers[request.commonKey])} {
		if r != nil && r.isQuarantined() {
			r.hasRefused = true
			return true, len(r.strikes), ErrRefused
		}
	}
	if own == nil {
		return false, 0, nil
	}
	return true, len(own.strikes), nil
}

// askAgain returns the questions that have to be answered before a request is sent again.
func (all *Records) askAgain(request *Request) (answers []<-chan struct{}) {
	all.mu.Lock()
	defer all.mu.Unlock()
	r := all.find(request.key)
	if r == nil || r.isQuarantined() {
		return nil
	}
	for _, f := range r.unconfirmedThatMatter(time.Now()) {
		answers = append(answers, all.ask(f))
	}
	for _, f := range r.strikes {
		// By the time of a client's retry a dead server can be back, and die again.
		if f.death.lasts() && !request.wasChecked {
			answers = append(answers, all.ask(f))
		}
	}
	return answers
}

// ask returns a channel that is closed when the server of a failure has been asked. A server gets one question at a time, however
// many requests it fails. The caller holds the mutex.
func (all *Records) ask(f *failure) <-chan struct{} {
	s := f.Server
	if s.next == nil {
		s.next = &healthQuery{answered: make(chan struct{})}
	}
	s.next.failures = append(s.next.failures, f)
	if !s.asking {
		s.asking = true
		go all.askAll(s)
	}
	return s.next.answered
}

func (all *Records) askAll(s *Server) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for s.next != nil {
		q := s.next
		s.next = nil
		all.mu.Unlock()
		health, lastCall := q.failures[0].Ask()
		all.mu.Lock()
		for _, f := range q.failures {
			f.wasAsked = true
			all.decide(f, health)
		}
		s.note(health, lastCall)
		close(q.answered)
	}
	s.asking = false
}

// decide gives the request a strike if its server has died. The caller holds the mutex.
func (all *Records) decide(f *failure, health Health) {
	if f.death != nil {
		return
	}
	f.death = f.Server.deathOf(f, health)
	if f.death == nil {
		return
	}
	f.death.add(f)
	r := f.record
	if wasCleared := all.records[r.key] != r; wasCleared {
		return
	}
	r.addStrike(f)
	if !r.isQuarantined() {
		return
	}
	all.refusers[r.commonKey] = r.key
	if !r.counted {
		r.counted = true
		all.quarantined.Inc()
	}
}

// find returns nil unless a request has a record that has not expired. The caller holds the mutex.
func (all *Records) find(key uint64) *record {
	if r := all.records[key]; r != nil && time.Now().Before(r.expires) {
		return r
	}
	return nil
}

// makeRoom drops the records that have expired, and then the least important one if that is not enough. The caller holds the mutex.
func (all *Records) makeRoom(now time.Time) {
	maps.DeleteFunc(all.records, func(_ uint64, r *record) bool { return !now.Before(r.expires) })
	maps.DeleteFunc(all.refusers, func(_, key uint64) bool { return all.records[key] == nil })
	if len(all.records) < maxRecords {
		return
	}
	// A flood of bad requests must not free one that ends servers.
	var dropped *record
	for _, r := range all.records {
		if dropped == nil || len(r.strikes) < len(dropped.strikes) {
			dropped = r
		}
		if len(r.strikes) == 0 {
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
