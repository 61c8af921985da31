package ratelimit

import (
	"time"

	"github.com/gangway-serving/gangway/internal/words"
)

// Limit identifies one of a counter's rate limits, each of which has its own bucket.
type Limit int

// These are the rate limits that a TokenPolicy can set.
const (
	RequestsPerMinute Limit = iota
	TokensPerMinute
	TokensPerHour
	limitCount
)

var periods = [limitCount]time.Duration{time.Minute, time.Minute, time.Hour}

// Describe returns a rate with the limit's unit, such as "5 requests per minute".
func (l Limit) Describe(rate int64) string {
	return words.Count(int(rate), [...]string{"request", "token", "token"}[l]) + " per " + [...]string{"minute", "minute", "hour"}[l]
}

// Limits holds the rates and the burst allowance that apply to one counter.
type Limits struct {
	// Rates holds the allowance per period, indexed by Limit. 0 means no limit.
	Rates [limitCount]int64
	// Burst is how many minutes' worth of a per-minute limit can be used at once. 0 means one minute.
	Burst float64
}

func (l Limits) perSecond(i Limit) float64 { return float64(l.Rates[i]) / periods[i].Seconds() }

func (l Limits) capacity(i Limit) float64 {
	if l.Burst == 0 || i == TokensPerHour {
		return float64(l.Rates[i])
	}
	return max(1, float64(l.Rates[i])*l.Burst)
}

// drainTime returns how long the bucket for limit i takes to drain by amount, up to a year.
func (l Limits) drainTime(i Limit, amount float64) time.Duration {
	if amount <= 0 || l.Rates[i] == 0 {
		return 0
	}
	const year = 365 * 24 * 3600
	return time.Duration(min(amount/l.perSecond(i), year) * float64(time.Second))
}

// bucket is a leaky bucket. It stores the usage that has not drained yet, rather than the remaining allowance, so it
// stays valid when its limit changes.
type bucket struct {
	// used includes the estimates of open requests, and settled does not.
	used, settled float64
}

type buckets [limitCount]bucket

// change is an update to a counter's buckets. It is applied either to all of them or to none.
type change struct {
	add buckets
	// The needs field marks the buckets that must have capacity for one more request or token. If one of them does not,
	// the change is not applied.
	needs [limitCount]bool
}

// apply drains the buckets for the elapsed time, and then applies c if they have capacity. It reports whether c was
// applied. apply.lua does the same in Valkey.
func (b *buckets) apply(l Limits, elapsed time.Duration, c change) bool {
	ok := true
	for i := range limitCount {
		drained := l.perSecond(i) * max(0, elapsed.Seconds())
		b[i] = bucket{max(0, b[i].used-drained), max(0, b[i].settled-drained)}
		ok = ok && !b.blocks(l, c, i)
	}
	for i := range limitCount {
		if ok && l.Rates[i] > 0 {
			// Releasing an estimate that has already drained must not erase what other requests have used since.
			settled := max(0, b[i].settled+c.add[i].settled)
			b[i] = bucket{max(settled, b[i].used+c.add[i].used), settled}
		}
	}
	return ok
}

func (b *buckets) blocks(l Limits, c change, i Limit) bool {
	return c.needs[i] && l.Rates[i] > 0 && b[i].used+1 > l.capacity(i)
}

// lifetime returns the time until all buckets have drained completely.
func (b *buckets) lifetime(l Limits) (d time.Duration) {
	for i := range limitCount {
		d = max(d, l.drainTime(i, b[i].used))
	}
	return d
}

// Balance describes how much of one rate limit is left.
type Balance struct {
	// Limit is the configured rate, or 0 if there is no limit. Remaining is the amount that is available now.
	Limit, Remaining int64
	// Reset is the time until the full allowance is available again.
	Reset time.Duration
}

// Tighter returns whichever Balance has less remaining. It ignores a Balance without a limit.
func (b Balance) Tighter(other Balance) Balance {
	if b.Limit == 0 || other.Limit > 0 && other.Remaining < b.Remaining {
		return other
	}
	return b
}

// Decision is the result of checking a Request against its rate limits.
type Decision struct {
	Requests, Tokens Balance
	// Exceeded is true if the limit that Limit names had no capacity for the request. It may have capacity after
	// RetryAfter.
	Exceeded   bool
	Limit      Limit
	RetryAfter time.Duration
	// UsedUp is true if Limit would have no capacity even without the reservations of open requests.
	UsedUp bool
	// Earliest is how long it takes until all exceeded limits have capacity again, if the reservations of open requests
	// are ignored.
	Earliest time.Duration
}

// retryWhileOpen is the longest that a client is told to wait because of the tokens that are estimated for open
// requests. These estimates are usually too high, and clients sleep for as long as they are told.
const retryWhileOpen = 5 * time.Second

// decision checks a request against the buckets. added is true if the request has already been added to them, which
// means that they had capacity for it.
func (b *buckets) decision(r Request, added bool) Decision {
	l := r.Limits
	balance := func(i Limit) Balance {
		return Balance{l.Rates[i], int64(max(0, l.capacity(i)-b[i].used)), l.drainTime(i, b[i].used)}
	}
	d := Decision{Requests: balance(RequestsPerMinute), Tokens: balance(TokensPerMinute).Tighter(balance(TokensPerHour))}
	for i := range limitCount {
		excess, debt := b[i].used+1-l.capacity(i), b[i].settled+1-l.capacity(i)
		usedUp := debt > 0
		hasCapacity := l.Rates[i] == 0 || excess <= 0 || added && r.takes(i)
		if hasCapacity || !r.isStoppedBy(i, usedUp) {
			continue
		}
		earliest := l.drainTime(i, debt)
		wait := min(l.drainTime(i, excess), max(earliest, retryWhileOpen))
		// Report a limit that is used up in preference to a limit that is only reserved. Among equals, report the limit
		// with the longest wait.
		mattersMost := usedUp
		if usedUp == d.UsedUp {
			mattersMost = wait >= d.RetryAfter
		}
		if mattersMost {
			d.Limit, d.UsedUp = i, usedUp
		}
		d.Exceeded, d.RetryAfter, d.Earliest = true, max(d.RetryAfter, wait), max(d.Earliest, earliest)
	}
	return d
}
