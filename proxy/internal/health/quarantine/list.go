package quarantine

import (
	"context"
	"hash/maphash"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// maxRecords limits the memory that failing requests can occupy.
const maxRecords = 4096

// List has the requests that have failed at servers of this data plane.
type List struct {
	seed        maphash.Seed
	quarantined prometheus.Counter
	// expires is when the last record expires, or nil. Most of the time it spares requests the mutex and their hash.
	expires atomic.Pointer[time.Time]

	mu       sync.Mutex
	records  map[uint64]*record
	sendings uint64
}

// NewList registers its metric if registry is not nil.
func NewList(registry prometheus.Registerer) *List {
	return &List{
		seed: maphash.MakeSeed(), records: map[uint64]*record{},
		quarantined: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_quarantined_requests_total",
			Help: "Number of different requests that are refused for 5 minutes, because two or three servers have died with them open.",
		}),
	}
}

// isEmpty is also true for a nil List.
func (l *List) isEmpty() bool {
	if l == nil {
		return true
	}
	expires := l.expires.Load()
	return expires == nil || time.Now().After(*expires)
}

// add asks the servers at once, because they can be back before the request is. A single error mostly comes from a bad
// request, and is not worth a thorough question, which can make an engine work.
func (l *List) add(request *Request, failures []Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now, r := time.Now(), l.find(request.key)
	if r == nil {
		l.makeRoom(now)
		r = &record{key: request.key}
		l.records[r.key] = r
	}
	r.expires = now.Add(Duration)
	l.expires.Store(new(r.expires))
	l.sendings++
	for _, reported := range failures {
		f := &failure{Failure: reported, record: r, at: now, sending: l.sendings, isRepeat: request.isRepeat, onTrial: request.onTrial}
		r.addUnconfirmed(f)
		l.ask(f, f.WasCut && !f.SaysDead)
	}
	for _, f := range r.unconfirmedThatMatter(now) {
		if !f.SaysDead {
			l.ask(f, true)
		}
	}
}

// check returns whether a request has failed before, and its Trial.
func (l *List) check(ctx context.Context, request *Request) (hasFailed bool, _ Trial, _ error) {
	key := request.key
	for _, answered := range l.askAgain(request) {
		select {
		case <-answered:
		case <-ctx.Done():
			return false, Trial{}, ctx.Err()
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch r := l.find(key); {
	case r == nil, !r.isSuspect():
		return r != nil, Trial{}, nil
	case r.isQuarantined():
		return true, Trial{}, ErrRefused
	case r.cameLast():
		return true, Trial{Group: key, Copy: key}, nil
	}
	return true, Trial{Group: maphash.String(l.seed, request.identity.Client) | 1, Copy: key}, nil
}

// askAgain returns the questions that have to be answered before a request is sent again.
func (l *List) askAgain(request *Request) (answers []<-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.find(request.key)
	if r == nil || r.isQuarantined() {
		return nil
	}
	for _, f := range r.unconfirmedThatMatter(time.Now()) {
		answers = append(answers, l.ask(f, !f.SaysDead))
	}
	for _, f := range r.deaths {
		// By the time of a client's retry a dead server can be back, and die again.
		if f.death.lasts() && !request.wasChecked {
			answers = append(answers, l.ask(f, true))
		}
	}
	return answers
}

// ask returns a channel that is closed when the server of a failure has been asked. A server gets one question at a time, however
// many requests it fails. The caller holds the mutex.
func (l *List) ask(f *failure, thorough bool) <-chan struct{} {
	s := f.Server
	if s.next == nil {
		s.next = &question{answered: make(chan struct{})}
	}
	s.next.failures, s.next.thorough = append(s.next.failures, f), s.next.thorough || thorough
	if !s.asking {
		s.asking = true
		go l.askAll(s)
	}
	return s.next.answered
}

func (l *List) askAll(s *Server) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for s.next != nil {
		q := s.next
		s.next = nil
		l.mu.Unlock()
		health, lastCall := q.failures[0].Ask(q.thorough)
		l.mu.Lock()
		for _, f := range q.failures {
			f.wasAsked = f.wasAsked || q.thorough
			l.decide(f, health)
		}
		s.note(health, lastCall)
		close(q.answered)
	}
	s.asking = false
}

// decide holds a death against a request, if there was one. The caller holds the mutex.
func (l *List) decide(f *failure, health Health) {
	if f.death != nil {
		return
	}
	f.death = f.Server.deathOf(f, health)
	if f.death == nil {
		return
	}
	f.death.add(f)
	r := f.record
	if wasCleared := l.records[r.key] != r; wasCleared {
		return
	}
	r.addDeath(f)
	if r.isQuarantined() && !r.counted {
		r.counted = true
		l.quarantined.Inc()
	}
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
	var dropped *record
	for _, r := range l.records {
		if dropped == nil || len(r.deaths) < len(dropped.deaths) {
			dropped = r
		}
		if len(r.deaths) == 0 {
			break
		}
	}
	delete(l.records, dropped.key)
}

func (l *List) has(key uint64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.find(key) != nil
}

func (l *List) forget(key uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.records, key)
}
