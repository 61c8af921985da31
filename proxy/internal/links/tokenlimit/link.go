// Package tokenlimit is the link that enforces the limits of TokenPolicies on requests and tokens over time.
package tokenlimit

import (
	"fmt"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/storeurl"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/account"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/link"
	"github.com/gangway-serving/gangway/proxy/internal/quota"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Link admits a request if all its accounts have room.
type Link struct {
	limiter *quota.Limiter
	// store is nil if the counters are local.
	store *quota.Store
}

// New returns a Link whose counters are in the store at a URL, or local without one. credentials is a directory.
func New(storeURL, credentials string, log logr.Logger, registry prometheus.Registerer) *Link {
	l := &Link{}
	isShared := storeURL != ""
	if address, err := storeurl.Parse(storeURL); err == nil {
		l.store = quota.OpenStore(address, credentials, log)
	} else if isShared {
		log.Error(err, "The URL of the store of rate limits is invalid; limits hold for each data plane")
	}
	l.limiter = quota.NewLimiter(l.store)
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_rate_limit_store_down",
		Help: "1 while the data plane uses its own counters because the rateLimitStore is not available, else 0.",
	}, func() float64 {
		if isShared && !l.store.Up() {
			return 1
		}
		return 0
	})
	return l
}

// Configure implements link.Link.
func (l *Link) Configure(*request.Config) link.Func { return l.wrap }

// Close closes the store.
func (l *Link) Close() { l.store.Close() }

func (l *Link) wrap(t link.Target, next link.Handler) link.Handler {
	if len(t.Filters(filter.TokenPolicy)) == 0 {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		held, refusal := l.reserveAll(req, r)
		for _, room := range held {
			if refusal != nil {
				room.Cancel()
			} else if req.Usage != nil {
				req.Usage.Reservations = append(req.Usage.Reservations, room)
			}
		}
		if refusal != nil {
			return nil, refusal
		}
		return next(req, attempt, r)
	}
}

// reservation is the room that a request has under one policy. It implements request.Reservation.
type reservation struct {
	*quota.Reservation
	tokens int64
}

func (r *reservation) Cover(prompt, output int64) {
	if prompt+output > r.tokens {
		r.tokens = prompt + 2*output
		r.Raise(r.tokens)
	}
}

// reserveAll stops at the first refusal. It sets the headers that tell clients about the tightest limits.
func (l *Link) reserveAll(req *request.Request, r *http.Request) (held []*reservation, refusal error) {
	var requests, tokens quota.Balance
	for _, a := range req.Client.Accounts {
		if !a.Limits() || refusal != nil {
			continue
		}
		wanted := quotaRequest(req, a)
		room, decision := l.reserve(req, a, wanted, r)
		requests, tokens = requests.Tighter(decision.Requests), tokens.Tighter(decision.Tokens)
		if room != nil {
			held = append(held, &reservation{room, wanted.Tokens})
			continue
		}
		limit := fmt.Sprintf("%d %s", wanted.Limits.Rates[decision.Limit], decision.Limit)
		req.Log.Limit = a.Name + ": " + limit
		if a.OnLimit == tokenpolicy.Warn {
			a.Count(account.Warned)
		} else {
			a.Count(account.Rejected)
			refusal = usedUp(limit, decision.RetryAfter)
		}
	}
	reportBalance(req, "Requests", requests)
	reportBalance(req, "Tokens", tokens)
	return held, refusal
}

func quotaRequest(req *request.Request, a account.Account) quota.Request {
	wanted := quota.Request{
		Key: a.Counter(req.Attempt.Backend(), req.Attempt.ToModel(), req.Body.Scanned()),
		Limits: quota.Limits{
			Rates: [...]int64{quota.RequestsPerMinute: a.RequestsPerMinute, quota.TokensPerMinute: a.TokensPerMinute, quota.TokensPerHour: a.TokensPerHour},
			Burst: a.Burst,
		},
	}
	if req.Usage != nil && req.Operation().Work != inference.NoWork {
		wanted.Tokens = req.Usage.Estimate.Likely(int64(a.ReservedOutputTokens))
	}
	return wanted
}

func (l *Link) reserve(req *request.Request, a account.Account, wanted quota.Request, r *http.Request) (*quota.Reservation, quota.Decision) {
	if a.OnLimit != tokenpolicy.Queue {
		return l.limiter.Reserve(wanted)
	}
	var done func()
	defer func() {
		if done != nil {
			done()
			req.Attempt.UseLatestServers(req.Config)
		}
	}()
	queue := quota.Queue{Length: int(a.QueueLength), Timeout: time.Duration(a.QueueSeconds) * time.Second}
	return l.limiter.Await(r.Context(), wanted, queue, func() bool {
		// Only after the body does net/http notice that a client has left.
		if content := body.Of(r); content != nil && !req.Attempt.GRPC && content.Load() != nil {
			return false
		}
		// Clients past their limits must leave memory for the others.
		if bodies := req.Body.Budget; bodies.Used() > bodies.Total/2 {
			return false
		}
		a.Count(account.Queued)
		done = req.Waiting("rate_limit")
		return true
	})
}
