package ratelimit

import "time"

// Limit names one of the buckets of a counter.
type Limit int

// The limits are those of a TokenPolicy.
const (
	RequestsPerMinute Limit = iota
	TokensPerMinute
	TokensPerHour
	limitCount
)

var periods = [limitCount]time.Duration{time.Minute, time.Minute, time.Hour}

func (l Limit) String() string {
	return [...]string{"requests per minute", "tokens per minute", "tokens per hour"}[l]
}

// Limits are those of one counter.
type Limits struct {
	// Rates are indexed by Limit. 0: no limit.
	Rates [limitCount]int64
	// Burst is the number of minutes whose allowance can be used at once. 0: one.
	Burst float64
}

func (l Limits) perSecond(i Limit) float64 { return float64(l.Rates[i]) / periods[i].Seconds() }

func (l Limits) capacity(i Limit) float64 {
	if l.Burst == 0 || i == TokensPerHour {
		return float64(l.Rates[i])
	}
	return max(1, float64(l.Rates[i])*l.Burst)
}

// drainTime returns how long it takes until an amount is available again.
func (l Limits) drainTime(i Limit, amount float64) time.Duration {
	if amount <= 0 || l.Rates[i] == 0 {
		return 0
	}
	const year = 365 * 24 * 3600
	return time.Duration(min(amount/l.perSecond(i), year) * float64(time.Second))
}

// bucket has what was used and has not drained yet. So it keeps its meaning when its limit changes.
type bucket struct {
	// used includes the estimates of open requests, and settled does not.
	used, settled float64
}

type buckets [limitCount]bucket

// change is added to buckets, to all or none.
type change struct {
	add buckets
	// needs are the buckets that must have room for one more unit.
	needs [limitCount]bool
}

// apply drains the buckets, and makes a change if they have room. The script of the ValkeyStore does the same.
func (b *buckets) apply(l Limits, elapsed time.Duration, c change) bool {
	ok := true
	for i := range limitCount {
		drained := l.perSecond(i) * max(0, elapsed.Seconds())
		b[i] = bucket{max(0, b[i].used-drained), max(0, b[i].settled-drained)}
		ok = ok && !b.blocks(l, c, i)
	}
	for i := range limitCount {
		if ok && l.Rates[i] > 0 {
			// Taking back an estimate that has drained must not erase what others have used since.
			settled := max(0, b[i].settled+c.add[i].settled)
			b[i] = bucket{max(settled, b[i].used+c.add[i].used), settled}
		}
	}
	return ok
}

func (b *buckets) blocks(l Limits, c change, i Limit) bool {
	return c.needs[i] && l.Rates[i] > 0 && b[i].used+1 > l.capacity(i)
}

// lifetime returns the time until the buckets are like new ones.
func (b *buckets) lifetime(l Limits) (d time.Duration) {
	for i := range limitCount {
		d = max(d, l.drainTime(i, b[i].used))
	}
	return d
}

// Balance is the state of one limit.
type Balance struct {
	// Limit is 0 if there is none.
	Limit, Remaining int64
	// Reset is the time until all of it is available.
	Reset time.Duration
}

// Tighter returns the Balance of which less remains.
func (b Balance) Tighter(other Balance) Balance {
	if b.Limit == 0 || other.Limit > 0 && other.Remaining < b.Remaining {
		return other
	}
	return b
}

// Decision is the answer to a Request.
type Decision struct {
	Requests, Tokens Balance
	// Exceeded says that Limit had no room. It may have after RetryAfter.
	Exceeded   bool
	Limit      Limit
	RetryAfter time.Duration
	// UsedUp says that Limit would have no room even without the reservations of open requests.
	UsedUp bool
	// Earliest is the time until no limit is used up.
	Earliest time.Duration
}

// retryWhileOpen is the most that a client is told to wait for the estimates of open requests. They are mostly too high,
// and clients sleep for as long as they are told.
const retryWhileOpen = 5 * time.Second

// decision judges a request by the buckets. added says that they have taken the request in, so that they had room for it.
func (b *buckets) decision(r Request, added bool) Decision {
	l := r.Limits
	balance := func(i Limit) Balance {
		return Balance{l.Rates[i], int64(max(0, l.capacity(i)-b[i].used)), l.drainTime(i, b[i].used)}
	}
	d := Decision{Requests: balance(RequestsPerMinute), Tokens: balance(TokensPerMinute).Tighter(balance(TokensPerHour))}
	for i := range limitCount {
		excess, debt := b[i].used+1-l.capacity(i), b[i].settled+1-l.capacity(i)
		usedUp := debt > 0
		hasRoom := l.Rates[i] == 0 || excess <= 0 || added && r.takes(i)
		if hasRoom || !r.isStoppedBy(i, usedUp) {
			continue
		}
		earliest := l.drainTime(i, debt)
		wait := min(l.drainTime(i, excess), max(earliest, retryWhileOpen))
		// The client hears of a limit that is used up rather than of one that is reserved, and then of the longest wait.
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
