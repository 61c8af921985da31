// Package tokenlimit is the link that enforces the limits of TokenPolicies on requests and tokens over time.
//
// The order of a request is: key, queue, token reservation, server. This link stands before the queue, where it counts the
// request and refuses it if a limit is used up. The tokens are reserved through request.TokenLimits when the request has its slot,
// so a backlog takes nothing from requests that could run. Without a queue, both steps happen here.
//
// Reservations are mostly far larger than what requests use. So if only they fill a limit, a request waits for them.
package tokenlimit

import (
	"cmp"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Middleware admits a request if all its accounts have room.
type Middleware struct {
	limiter *ratelimit.Limiter
	// waiting is in bytes. Each request counts as at least minWaitingSize, which limits their number too.
	waiting         *fairshare.Pool
	minWaitingSize  int64
	reservationWait time.Duration
	// store is nil if the counters are local.
	store *ratelimit.ValkeyStore
}

// New returns a Middleware whose counters are in the store at a URL, or local without one. credentials is a directory.
func New(storeURL, credentials string, waiting Capacity, log logr.Logger, registry prometheus.Registerer) *Middleware {
	l := &Middleware{
		waiting:         fairshare.New(waiting.Bytes, fairshare.NoHeadroom),
		minWaitingSize:  max(1, waiting.Bytes/int64(max(1, waiting.Requests))),
		reservationWait: cmp.Or(waiting.ReservationWait, defaultReservationWait),
	}
	isShared := storeURL != ""
	if address, err := valkeyurl.Parse(storeURL); err == nil {
		l.store = ratelimit.OpenValkeyStore(address, credentials, log)
	} else if isShared {
		log.Error(err, "The URL of the store of rate limits is invalid; limits hold for each data plane")
	}
	l.limiter = ratelimit.NewLimiter(l.store)
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_rate_limit_store_down",
		Help: "Equals 1 while the proxy Pod uses local counters because Valkey (`rateLimitStore`) is unavailable, and 0 otherwise.",
	}, func() float64 {
		if isShared && !l.store.Up() {
			return 1
		}
		return 0
	})
	return l
}

// Configure implements middleware.Middleware.
func (l *Middleware) Configure(*request.Config) middleware.Func { return l.wrap }

// ValkeyFailure returns why the store cannot be used, or nothing.
func (l *Middleware) ValkeyFailure() valkeyerror.Reason { return l.store.Failure() }

// Close closes the store.
func (l *Middleware) Close() { l.store.Close() }

func (l *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	if len(t.Filters(knownfilters.TokenPolicy)) == 0 {
		return next
	}
	backendHasQueue := t.IsQueued()
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		a := l.newAdmission(req, backendHasQueue)
		if a == nil {
			return next(req, attempt, r)
		}
		defer a.reportBalances(req.ResponseHeaders())
		if err := a.arrive(r); err != nil {
			return nil, err
		}
		if req.Usage != nil {
			req.Usage.Limits = a
		}
		return next(req, attempt, r)
	}
}
