package tokenlimit

import (
	"fmt"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// admission takes one request through the limits of all its policies. It implements request.TokenLimits.
type admission struct {
	link     *Middleware
	req      *request.Request
	counters []counter
	// step is what the request asks for next, unless it has started.
	step    ratelimit.Step
	started bool
	// blocker is the counter that had no room at the last try.
	blocker *counter
	// refusal is final, so that a fallback is no way around a limit.
	refusal error
}

// counter is the state of a request under one policy.
type counter struct {
	account.Account
	wanted   ratelimit.Request
	decision ratelimit.Decision
	// arrival and tokens are what the two steps have taken, or nil. A request that takes both at once has only tokens.
	arrival, tokens *ratelimit.Reservation
	// place is set while the request is in the line of the counter, and waited is the sum of these times.
	place  *ratelimit.Waiter
	waited time.Duration
	// hasArrived says that the request was counted on the route of another model, so only its tokens are left to take.
	hasArrived bool
	// queued and warned say that the metrics have counted this action.
	queued, warned bool
}

// newAdmission returns nil if no policy limits the request.
func (l *Middleware) newAdmission(req *request.Request, backendHasQueue bool) *admission {
	needsTokens := req.Usage != nil && req.Operation().Work != inference.NoWork
	rank, step := l.limiter.NewRank(req.Client.Accounts.Priority()), ratelimit.ArrivalAndStart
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
	return &admission{link: l, req: req, counters: counters, step: step}
}

func limitsOf(a account.Account) ratelimit.Limits {
	return ratelimit.Limits{
		Rates: [...]int64{ratelimit.RequestsPerMinute: a.RequestsPerMinute, ratelimit.TokensPerMinute: a.TokensPerMinute, ratelimit.TokensPerHour: a.TokensPerHour},
		Burst: a.Burst,
	}
}

// Reserve takes the next step under all policies or under none, so that a request which waits for one limit holds nothing
// of another.
func (a *admission) Reserve() bool {
	if a.started || a.refusal != nil {
		return a.started
	}
	defer a.req.EarlyHeader.Edit(a.reportBalances)
	for i := range a.counters {
		if hasRoom := a.take(&a.counters[i]); !hasRoom {
			a.blocker = &a.counters[i]
			a.cancel(a.step)
			return false
		}
	}
	a.started = a.step != ratelimit.Arrival
	a.step = ratelimit.Start
	return true
}

// take asks one counter for the next step.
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
	return c.reserve(a.link.limiter, step)
}

// takeOrWarn warns only of a limit that is used up, because reject would have waited for reservations.
func (a *admission) takeOrWarn(c *counter, step ratelimit.Step) {
	if hasRoom := c.reserve(a.link.limiter, step); hasRoom {
		return
	}
	if !c.decision.UsedUp {
		c.tokens = a.link.limiter.Overdraw(c.wanted)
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

// cancel gives back what a step has taken of all counters.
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

// record shows in the metrics and the access log what a policy has done with a request that had no room.
func (a *admission) record(c *counter, action account.Action) {
	a.req.Log.Limit = c.Name + ": " + c.exceededLimit()
	c.Count(action)
}

func (c *counter) exceededLimit() string {
	return fmt.Sprintf("%d %s", c.wanted.Limits.Rates[c.decision.Limit], c.decision.Limit)
}

// Cover doubles the room for the output each time, so that a long stream needs few commands to the store.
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
