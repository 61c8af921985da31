package proxy

import (
	"cmp"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/quota"
)

// reservation is the room that a request has under one policy.
type reservation struct {
	*quota.Reservation
	tokens int64
}

// withTokenLimits admits a request if all its accounts have room. Its inference settles the reservations.
func withTokenLimits(t target, next handler) handler {
	if len(t.filters(filter.TokenPolicy)) == 0 {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		held, refusal := e.reserveAll(r)
		if refusal == nil {
			if e.inference != nil {
				e.inference.reservations = held
			}
			return next(e, r)
		}
		for _, h := range held {
			h.Cancel()
		}
		return e.refuse(refusal, http.Header{}), nil
	}
}

// reserveAll stops at the first refusal. It sets the headers that tell clients about the tightest limits.
func (e *exchange) reserveAll(r *http.Request) (held []reservation, refusal *failure) {
	var requests, tokens quota.Balance
	for _, a := range e.accounts {
		if !a.Limits() || refusal != nil {
			continue
		}
		request := e.quotaRequest(a)
		room, d := e.reserve(a, request, r)
		requests, tokens = requests.Tighter(d.Requests), tokens.Tighter(d.Tokens)
		if room != nil {
			held = append(held, reservation{room, request.Tokens})
			continue
		}
		limit := fmt.Sprintf("%d %s", request.Limits.Rates[d.Limit], d.Limit)
		e.record.Limit = a.name + ": " + limit
		if a.OnLimit == tokenpolicy.Warn {
			e.countAction(a, "warned")
		} else {
			e.countAction(a, "rejected")
			refusal = rateLimited(limit, d.RetryAfter, e.responseHeaders())
		}
	}
	e.reportBalance("Requests", requests)
	e.reportBalance("Tokens", tokens)
	return held, refusal
}

func (e *exchange) quotaRequest(a account) quota.Request {
	r := quota.Request{Key: quota.Key{Owner: a.name + ":" + a.issuer + ":" + a.client}, Limits: quota.Limits{
		Rates: [...]int64{quota.RequestsPerMinute: a.RequestsPerMinute, quota.TokensPerMinute: a.TokensPerMinute, quota.TokensPerHour: a.TokensPerHour},
		Burst: a.Burst,
	}}
	if i := e.inference; i != nil && i.call.Work != inference.NoWork {
		r.Tokens = i.estimate.Likely(int64(a.ReservedOutputTokens))
	}
	switch p := e.scan.request; {
	case a.Scope == tokenpolicy.ScopeModel:
		r.Key.Owner = a.name + ":" + modelCounter(e.destination.Cluster)
		// The server of one model may answer to any name, so that a client could invent names.
		if p != nil && !e.toModel() {
			r.Key.Part = p.Model
		}
	case a.Scope == tokenpolicy.ScopeUser && p != nil:
		r.Key.Part = cmp.Or(p.Text(payload.SafetyIdentifier), p.Text(payload.User))
	}
	return r
}

// modelCounter is the same for a model and its Service, but not for an AIService of that name.
func modelCounter(cluster string) string {
	const provider = "AIService/"
	if strings.HasPrefix(cluster, provider) {
		return provider + modelOf(cluster)
	}
	return modelOf(cluster)
}

func (e *exchange) reserve(a account, request quota.Request, r *http.Request) (*quota.Reservation, quota.Decision) {
	limiter := e.server.tokenPolicies.limiter
	if a.OnLimit != tokenpolicy.Queue {
		return limiter.Reserve(request)
	}
	var done func()
	defer func() {
		if done != nil {
			done()
			e.useLatestServers()
		}
	}()
	queue := quota.Queue{Length: int(a.QueueLength), Timeout: time.Duration(a.QueueSeconds) * time.Second}
	return limiter.Await(r.Context(), request, queue, func() bool {
		// Only after the body does net/http notice that a client has left.
		if content := body.Of(r); content != nil && !e.toGRPC() && content.Load() != nil {
			return false
		}
		// Clients past their limits must leave memory for the others.
		if bodies := &e.server.limits.bodies; bodies.Used() > bodies.Total/2 {
			return false
		}
		e.countAction(a, "queued")
		done = e.waiting("rate_limit")
		return true
	})
}

func (e *exchange) countAction(a account, action string) {
	e.server.tokenPolicies.decisions.WithLabelValues(a.name, a.client, action).Inc()
}

// rateLimited sets the headers by which OpenAI's clients back off.
func rateLimited(limit string, wait time.Duration, h http.Header) *failure {
	seconds := strconv.FormatInt(int64(wait/time.Second)+1, 10)
	h.Set("Retry-After", seconds)
	h.Set("Retry-After-Ms", strconv.FormatInt(wait.Milliseconds()+1, 10))
	if wait > maxClientSleep {
		h.Set("X-Should-Retry", "false")
	}
	return &failure{
		status: http.StatusTooManyRequests, code: "rate_limit_exceeded",
		message: "the limit of " + limit + " is used up; try again in " + seconds + "s",
	}
}

// maxClientSleep is the wait from which a client should report an error. Some would sleep for an hour without a word.
const maxClientSleep = 2 * time.Minute

func (e *exchange) reportBalance(unit string, b quota.Balance) {
	if b.Limit == 0 {
		return
	}
	h := e.responseHeaders()
	h.Set("X-Ratelimit-Limit-"+unit, strconv.FormatInt(b.Limit, 10))
	h.Set("X-Ratelimit-Remaining-"+unit, strconv.FormatInt(b.Remaining, 10))
	h.Set("X-Ratelimit-Reset-"+unit, b.Reset.Round(time.Millisecond).String())
}
