package ratelimit

import (
	"time"
)

// Reservation is the rate limit capacity that an open request has reserved. It must be ended with Settle or Cancel.
type Reservation struct {
	limiter  *Limiter
	key      Key
	limits   Limits
	reserved [limitCount]float64
	// counted is true if the request has been counted against the requests-per-minute limit.
	counted bool
}

// open records the initial reservation for a request, and returns the change to apply to the counter.
func (r *Reservation) open(wanted Request) (c change) {
	if wanted.Step != Arrival {
		c = r.setEstimate(wanted.Tokens)
	}
	if wanted.Step != Start && r.limits.Rates[RequestsPerMinute] > 0 {
		c.add[RequestsPerMinute], r.counted = bucket{1, 1}, true
	}
	return c
}

// Raise replaces the token estimate after it has turned out to be too low.
func (r *Reservation) Raise(tokens int64) { r.correct(r.setEstimate(tokens)) }

// Settle ends the reservation, and replaces its estimate with the tokens that the request actually used.
func (r *Reservation) Settle(tokens int64) {
	c := r.setEstimate(0)
	for i := TokensPerMinute; i < limitCount; i++ {
		if r.limits.Rates[i] > 0 {
			c.add[i] = bucket{c.add[i].used + float64(tokens), float64(tokens)}
		}
	}
	r.correct(c)
	r.limiter.wakeFirst(r.key)
}

// Cancel releases the whole reservation, including the request count. It is used when another limit rejects the
// request.
func (r *Reservation) Cancel() {
	c := r.setEstimate(0)
	if r.counted {
		c.add[RequestsPerMinute] = bucket{-1, -1}
	}
	r.correct(c)
}

// setEstimate records a new token estimate, and returns the change to apply to the counter. A crashed process never
// releases its estimates, so an estimate is capped at the bucket's capacity plus one period's tokens. That amount
// blocks a previously empty bucket for one period.
func (r *Reservation) setEstimate(tokens int64) (c change) {
	for i := TokensPerMinute; i < limitCount; i++ {
		if rate := float64(r.limits.Rates[i]); rate > 0 {
			amount := min(float64(tokens), r.limits.capacity(i)+rate)
			c.add[i].used, r.reserved[i] = amount-r.reserved[i], amount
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
		l.addToBacklog(local, r.limits, c.add, asNoResponse(err))
	}
	local.changed = now
	// Only ever extend the expiry, because a request that began before the limits changed may not know all current
	// limits.
	local.keepUntil(now.Add(local.lifetime(r.limits)))
	return local.buckets, ok
}
