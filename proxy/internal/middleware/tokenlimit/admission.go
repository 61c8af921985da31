package tokenlimit

import (
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// admission takes one request through the rate limits of all its policies, in two steps: arrival counts the request,
// and start reserves its tokens. It implements request.TokenLimits.
type admission struct {
	owner    *Middleware
	req      *request.Request
	counters []counter
	// step is the rate limiting step that the request takes next. It is irrelevant once the started field is true.
	step    ratelimit.Step
	started bool
	// blocker is the counter that had no capacity at the last attempt.
	blocker *counter
	// rejection is the error with which the request was rejected. It is final, so that a fallback cannot bypass a
	// limit.
	rejection error
}

// counter is a request's rate limit state under one policy.
type counter struct {
	account.Account
	wanted   ratelimit.Request
	decision ratelimit.Decision
	// arrival and tokens are the reservations made by the arrival step and the start step, or nil. A request that takes
	// both steps at once has only tokens.
	arrival, tokens *ratelimit.Reservation
	// waiter is set while the request is in this counter's queue. waited is the total time that it has waited there.
	waiter *ratelimit.Waiter
	waited time.Duration
	// hasArrived is true if the request was already counted on another model's route, so that only its tokens remain to
	// be reserved.
	hasArrived bool
	// queued and warned are true once the metrics have counted the request as queued or warned.
	queued, warned bool
}

// newAdmission returns the admission for a request, or nil if no policy sets a rate limit for it.
func (m *Middleware) newAdmission(req *request.Request, backendHasQueue bool) *admission {
	needsTokens := req.Usage != nil && req.Operation().Work != inference.NoWork
	rank, step := m.limiter.NewRank(req.Client.Accounts.Priority()), ratelimit.ArrivalAndStart
	var counters []counter
	for _, a := range req.Client.Accounts {
		if !a.Limits() {
			continue
		}
		wanted := ratelimit.Request{Key: a.Counter(req.Attempt.Backend(), req.Attempt.ToModel(), req.Body.Scanned()), Limits: limitsOf(a), Rank: rank}
		if needsTokens && a.LimitsTokens() {
			wanted.Tokens = req.Usage.Estimate.Likely(int64(a.ReservedOutputTokens))
		}
		hasArrived := req.WasCountedBy(a) || req.IsBack() && req.WasCheckedBy(a)
		counters = append(counters, counter{Account: a, wanted: wanted, hasArrived: hasArrived})
	}
	if len(counters) == 0 {
		return nil
	}
	if needsTokens && backendHasQueue {
		step = ratelimit.Arrival
	}
	return &admission{owner: m, req: req, counters: counters, step: step}
}

func limitsOf(a account.Account) ratelimit.Limits {
	return ratelimit.Limits{
		Rates: [...]int64{ratelimit.RequestsPerMinute: a.RequestsPerMinute, ratelimit.TokensPerMinute: a.TokensPerMinute, ratelimit.TokensPerHour: a.TokensPerHour},
		Burst: a.Burst,
	}
}

// Reserve tries to take the request's next step, and reports whether it succeeded. It reserves under all policies or
// under none, so that a request that waits for one limit does not tie up capacity of another.
func (a *admission) Reserve() bool {
	if a.started || a.rejection != nil {
		return a.started
	}
	defer a.req.EarlyHeader.Edit(a.reportBalances)
	for i := range a.counters {
		if hasCapacity := a.take(&a.counters[i]); !hasCapacity {
			a.blocker = &a.counters[i]
			a.cancel(a.step)
			return false
		}
	}
	a.started = a.step != ratelimit.Arrival
	a.step = ratelimit.Start
	return true
}

// take tries to take the next step under one counter, and reports whether the request may proceed.
func (a *admission) take(c *counter) bool {
	step := a.step
	if c.hasArrived && step == ratelimit.ArrivalAndStart {
		step = ratelimit.Start
	}
	switch {
	case c.warned, step == ratelimit.Arrival && c.hasArrived, step == ratelimit.Start && c.wanted.Tokens == 0:
		return true
	case c.OnLimit == tokenpolicy.Warn:
		a.takeOrWarn(c, step)
		return true
	}
	return c.reserve(a.owner.limiter, step)
}

// takeOrWarn applies a ratelimit.Step under "onLimit: warn", which never blocks the request. It warns only if the limit
// is really used up. If the limit is merely reserved, it does not warn, because "onLimit: reject" would have waited for
// the reservations.
func (a *admission) takeOrWarn(c *counter, step ratelimit.Step) {
	if hasCapacity := c.reserve(a.owner.limiter, step); hasCapacity {
		return
	}
	if !c.decision.UsedUp {
		c.tokens = a.owner.limiter.Overdraw(c.wanted)
		return
	}
	c.warned = true
	a.record(c, account.Warned)
}

func (c *counter) reserve(limiter *ratelimit.Limiter, step ratelimit.Step) bool {
	c.wanted.Step = step
	if step == ratelimit.Arrival {
		c.arrival, c.decision = limiter.Reserve(c.wanted)
	} else {
		c.tokens, c.decision = limiter.Reserve(c.wanted)
	}
	return !c.decision.Exceeded
}

// cancel releases what the given step has reserved from all counters.
func (a *admission) cancel(step ratelimit.Step) {
	for i := range a.counters {
		c := &a.counters[i]
		if c.tokens != nil {
			c.tokens.Cancel()
			c.tokens = nil
		}
		if c.arrival != nil && step != ratelimit.Start {
			c.arrival.Cancel()
			c.arrival = nil
		}
	}
}

// record notes in the metrics and the access log which action a policy took on a request that exceeded its limit.
func (a *admission) record(c *counter, action account.Action) {
	a.req.Log.Limit = c.Name + ": " + c.exceededLimit()
	c.Count(action)
}

func (c *counter) exceededLimit() string {
	return c.decision.Limit.Describe(c.wanted.Limits.Rates[c.decision.Limit])
}

// Cover raises the request's token reservations if the prompt and the output so far exceed them. It reserves twice the
// output each time, so that a long stream needs few Valkey commands.
func (a *admission) Cover(prompt, output int64) {
	for i := range a.counters {
		if c := &a.counters[i]; c.tokens != nil && prompt+output > c.wanted.Tokens {
			c.wanted.Tokens = prompt + 2*output
			c.tokens.Raise(c.wanted.Tokens)
		}
	}
}

// Settle implements request.TokenLimits.
func (a *admission) Settle(tokens int64) {
	for i := range a.counters {
		if c := &a.counters[i]; c.tokens != nil {
			c.tokens.Settle(tokens)
		}
	}
}
