// Package ratelimit limits requests and tokens with leaky buckets.
//
// The tokens of a request are known only at its end. So a request is admitted while its buckets have any room, puts an
// estimate in, and corrects that at its end. If no estimate is too low, a limit is exceeded by at most the last request.
// What exceeds it is a debt that later requests wait for.
//
// Estimates are mostly far too high. So a Decision tells a limit that is used up from one that is only reserved, and which
// will have room when open requests end. Requests can wait for either in the line of their counter.
package ratelimit

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"sync"
	"sync/atomic"
	"time"
)

// Key names a counter.
type Key struct {
	// Owner comes from the configuration.
	Owner string
	// Part is PartOf a text in a request, so that a client can invent any number. It can be empty.
	Part string
}

// PartOf returns the Part for a text of any size. Stores have it in their keys, so it must stay the same in each release.
func PartOf(text string) string {
	if text == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:16])
}

const (
	// maxCounters is the number at which new parts use the counter of their owner. No counter is dropped before it has
	// drained, so that invented parts reset no limit.
	maxCounters = 100_000
	// maxParts keeps one owner from using them all.
	maxParts      = maxCounters / 5
	sweepInterval = 10 * time.Second
)

// Limiter has the counters of a process.
type Limiter struct {
	store *ValkeyStore
	// arrivals numbers the requests, and waiting counts those in all lines.
	arrivals atomic.Uint64
	waiting  atomic.Int64

	mu sync.Mutex
	// With a store, counters have its last answers, from which they continue if it fails.
	counters map[Key]*counter
	// parts is the number of counters by owner.
	parts map[string]int
	swept time.Time
	lines map[Key]*waitQueue
	// behind says that a counter may have a backlog.
	behind bool
}

type counter struct {
	buckets
	changed, expires time.Time
	backlog          backlog
}

func (c *counter) keepUntil(t time.Time) {
	if t.After(c.expires) {
		c.expires = t
	}
}

// NewLimiter returns a Limiter that shares its counters through a ValkeyStore, unless that is nil.
func NewLimiter(store *ValkeyStore) *Limiter {
	l := &Limiter{store: store, counters: map[Key]*counter{}, parts: map[string]int{}, lines: map[Key]*waitQueue{}}
	if store != nil {
		store.repeat(func(ctx context.Context) {
			if store.Up() {
				l.catchUpAll(ctx)
			}
		})
	}
	return l
}

// Step says which part of its limits a request asks for. A request that can have to wait for a server takes Arrival before
// that wait and Start after it, so that it has reserved no tokens in between.
type Step int

const (
	// ArrivalAndStart is both steps with one command to the ValkeyStore.
	ArrivalAndStart Step = iota
	// Arrival counts the request, and checks that its tokens are not used up.
	Arrival
	// Start reserves its tokens.
	Start
)

// Request asks for room for one request.
type Request struct {
	Key    Key
	Limits Limits
	// Tokens is the estimate. With 0, limits of tokens do not apply.
	Tokens int64
	Step   Step
	Rank   Rank
}

// takes reports whether the request adds to the bucket of a limit.
func (r Request) takes(i Limit) bool {
	if i == RequestsPerMinute {
		return r.Step != Start
	}
	return r.Tokens > 0 && r.Step != Arrival
}

// isStoppedBy reports whether it matters to the request that a limit has no room.
func (r Request) isStoppedBy(i Limit, usedUp bool) bool {
	willNeedTokens := i != RequestsPerMinute && r.Tokens > 0
	return r.takes(i) || willNeedTokens && usedUp
}

// Reserve returns a Reservation, or nil if a limit has no room or an earlier request waits for it.
func (l *Limiter) Reserve(r Request) (*Reservation, Decision) {
	r.Key = l.bounded(r.Key)
	if refusal, found := l.refusalAhead(r); found {
		return nil, refusal
	}
	res := l.newReservation(r)
	c := res.open(r)
	for i := range limitCount {
		c.needs[i] = r.takes(i)
	}
	state, added := res.apply(c)
	d := state.decision(r, added)
	if added && !d.Exceeded {
		return res, d
	}
	if added {
		res.Cancel() // The request was counted, but its tokens are used up.
	}
	return nil, d
}

// Overdraw returns a Reservation whether or not there is room.
func (l *Limiter) Overdraw(r Request) *Reservation {
	r.Key = l.bounded(r.Key)
	res := l.newReservation(r)
	res.correct(res.open(r))
	return res
}

func (l *Limiter) newReservation(r Request) *Reservation {
	return &Reservation{limiter: l, key: r.Key, limits: r.Limits}
}

// bounded returns the key of an existing counter, which is that of the owner if there are too many.
func (l *Limiter) bounded(k Key) Key {
	if k.Part == "" {
		return k
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.counters[k] == nil && (len(l.counters) >= maxCounters || l.parts[k.Owner] >= maxParts) {
		k.Part = ""
	}
	l.counter(k, time.Now())
	return k
}

// counter requires the lock.
func (l *Limiter) counter(k Key, now time.Time) *counter {
	if now.Sub(l.swept) >= sweepInterval {
		l.sweep(now)
	}
	c := l.counters[k]
	if c == nil {
		c = &counter{changed: now}
		l.counters[k] = c
		l.parts[k.Owner]++
	}
	return c
}

func (l *Limiter) sweep(now time.Time) {
	l.swept = now
	for k, c := range l.counters {
		if now.Before(c.expires) {
			continue
		}
		delete(l.counters, k)
		l.parts[k.Owner]--
		if l.parts[k.Owner] == 0 {
			delete(l.parts, k.Owner)
		}
	}
}

// Reservation is the room of an open request. It ends with Settle or Cancel.
type Reservation struct {
	limiter *Limiter
	key     Key
	limits  Limits
	held    [limitCount]float64
	// counted says that it has taken one of the requests per minute.
	counted bool
}

// open returns the change with which the Reservation of a request begins.
func (r *Reservation) open(wanted Request) (c change) {
	if wanted.Step != Arrival {
		c = r.hold(wanted.Tokens)
	}
	if wanted.Step != Start && r.limits.Rates[RequestsPerMinute] > 0 {
		c.add[RequestsPerMinute], r.counted = bucket{1, 1}, true
	}
	return c
}

// Raise replaces an estimate that has turned out to be too low.
func (r *Reservation) Raise(tokens int64) { r.correct(r.hold(tokens)) }

// Settle replaces the estimate with what the request took.
func (r *Reservation) Settle(tokens int64) {
	c := r.hold(0)
	for i := TokensPerMinute; i < limitCount; i++ {
		if r.limits.Rates[i] > 0 {
			c.add[i] = bucket{c.add[i].used + float64(tokens), float64(tokens)}
		}
	}
	r.correct(c)
	r.limiter.wakeFirst(r.key)
}

// Cancel gives everything back, for a request that another limit has refused.
func (r *Reservation) Cancel() {
	c := r.hold(0)
	if r.counted {
		c.add[RequestsPerMinute] = bucket{-1, -1}
	}
	r.correct(c)
}

// hold returns the change to another estimate. The estimates of a process that dies stay, so it is cut to what closes
// an empty bucket for one period.
func (r *Reservation) hold(tokens int64) (c change) {
	for i := TokensPerMinute; i < limitCount; i++ {
		if rate := float64(r.limits.Rates[i]); rate > 0 {
			amount := min(float64(tokens), r.limits.capacity(i)+rate)
			c.add[i].used, r.held[i] = amount-r.held[i], amount
		}
	}
	return c
}

func (r *Reservation) correct(c change) {
	if c != (change{}) {
		r.apply(c)
	}
}

func (r *Reservation) apply(c change) (state buckets, ok bool) {
	l := r.limiter
	err := errDown
	if l.store.Up() && l.catchUp(r.key) {
		state, ok, err = l.store.apply(r.key, r.limits, c)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	local := l.counter(r.key, now)
	if err == nil {
		local.buckets = state
	} else {
		ok = local.apply(r.limits, now.Sub(local.changed), c)
	}
	if err != nil && l.store != nil {
		if !ok {
			c = change{}
		}
		l.owe(local, r.limits, c.add, unansweredOf(err))
	}
	local.changed = now
	// A request from before a change of the limits does not know all buckets.
	local.keepUntil(now.Add(local.lifetime(r.limits)))
	return local.buckets, ok
}
