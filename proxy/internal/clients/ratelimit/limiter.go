// Package ratelimit limits requests and tokens with leaky buckets.
//
// A request's token count is known only when it ends. A request is therefore admitted while its buckets have any
// capacity, reserves an estimate, and corrects the estimate at its end. If no estimate is too low, a limit is exceeded
// by at most the last request. The excess is a debt, and later requests wait until it has drained.
//
// Estimates are usually far too high. A Decision therefore distinguishes a limit that is used up from a limit that is
// only reserved, which will have capacity when open requests end. In either case, requests can wait in their counter's
// queue.
package ratelimit

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"sync"
	"sync/atomic"
	"time"
)

// Key identifies a rate limit counter.
type Key struct {
	// Owner identifies the policy and its client or model. It comes from the configuration.
	Owner string
	// Part optionally subdivides the owner's counter, for example by user. It is derived with PartOf from text in a
	// request, so a client can create any number of parts.
	Part string
}

// PartOf hashes a text of any length into a Key.Part. The result appears in Valkey keys, so it must be the same in
// every release.
func PartOf(text string) string {
	if text == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:16])
}

const (
	// maxCounters is the number of counters at which a key with a new Part (for example a user) shares its owner's
	// counter instead of getting its own. A counter is never dropped before it has drained, so a client cannot reset a
	// limit by inventing new Parts.
	maxCounters = 100_000
	// maxParts limits the number of counters with the same Key.Owner, so that one owner cannot use up maxCounters.
	maxParts      = maxCounters / 5
	sweepInterval = 10 * time.Second
)

// Limiter enforces rate limits. It holds a proxy Pod's counters, and can share them with other Pods through Valkey.
type Limiter struct {
	store *ValkeyStore
	// arrivals gives each request a sequence number. waiting is the number of requests in all wait queues.
	arrivals atomic.Uint64
	waiting  atomic.Int64

	mu sync.Mutex
	// counters holds the state of each counter. With Valkey, it holds Valkey's last replies, from which counting
	// continues locally if Valkey fails.
	counters map[Key]*counter
	// parts maps each owner to its number of counters.
	parts  map[string]int
	swept  time.Time
	queues map[Key]*waitQueue
	// hasBacklog is true if some counter may have changes that Valkey has missed.
	hasBacklog bool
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

// NewLimiter returns a Limiter that shares its counters through store. If store is nil, the counters are local.
func NewLimiter(store *ValkeyStore) *Limiter {
	l := &Limiter{store: store, counters: map[Key]*counter{}, parts: map[string]int{}, queues: map[Key]*waitQueue{}}
	if store != nil {
		store.repeat(func(ctx context.Context) {
			if store.Up() {
				l.catchUpAll(ctx)
			}
		})
	}
	return l
}

// Step selects which of a request's limits are applied. A request that may have to wait for a server uses Arrival
// before the wait and Start after it, so that it does not reserve tokens while waiting.
type Step int

const (
	// ArrivalAndStart performs both steps with a single Valkey command.
	ArrivalAndStart Step = iota
	// Arrival counts the request, and checks that its token limits are not used up.
	Arrival
	// Start reserves the request's estimated tokens.
	Start
)

// Request describes what one API request needs from a counter.
type Request struct {
	Key    Key
	Limits Limits
	// Tokens is the estimated number of tokens. If it is 0, token limits do not apply.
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

// isStoppedBy reports whether the request must be rejected when limit i has no capacity. That is the case if the
// request's current Step adds to that limit's bucket. It is also the case if i is a token limit that is used up, and
// the request will need tokens later.
func (r Request) isStoppedBy(i Limit, usedUp bool) bool {
	willNeedTokens := i != RequestsPerMinute && r.Tokens > 0
	return r.takes(i) || willNeedTokens && usedUp
}

// Reserve reserves capacity for a request. The Reservation is nil if a limit has no capacity, or if a request that is
// ahead in the queue is waiting for that limit.
func (l *Limiter) Reserve(r Request) (*Reservation, Decision) {
	r.Key = l.bounded(r.Key)
	if rejection, found := l.rejectionAhead(r); found {
		return nil, rejection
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
		res.Cancel() // Undo the count, because a token limit is used up.
	}
	return nil, d
}

// Overdraw returns a Reservation even if the request exceeds its limits.
func (l *Limiter) Overdraw(r Request) *Reservation {
	r.Key = l.bounded(r.Key)
	res := l.newReservation(r)
	res.correct(res.open(r))
	return res
}

func (l *Limiter) newReservation(r Request) *Reservation {
	return &Reservation{limiter: l, key: r.Key, limits: r.Limits}
}

// bounded limits the number of counters, and returns the key to use for k. If k has a Part, bounded creates its counter
// if needed. If there are too many counters to create another, it returns the key of the owner's shared counter
// instead.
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

// counter returns the counter for k, and creates it if needed. It also removes expired counters periodically. The
// caller holds the lock.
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
