// Package tokenlimit is the middleware that enforces the request and token rate limits of TokenPolicies.
//
// A request passes authentication, the queue and the token reservation, in that order, before it reaches a server. This
// middleware runs before the queue, where it counts the request and rejects it if a limit is used up. The tokens are
// reserved through request.TokenLimits once the request has its slot, so that a backlog does not take tokens from
// requests that could run. If the backend has no queue, both steps happen here.
//
// Reservations are usually much larger than what requests end up using. So if a limit is exceeded only because of
// reservations, a request waits for them to be settled.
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

// Middleware admits a request if the rate limits of all its accounts allow it.
type Middleware struct {
	limiter *ratelimit.Limiter
	// The waiting pool limits the memory of waiting requests, in bytes. Each request counts as at least minWaitingSize,
	// which also limits their number.
	waiting         *fairshare.Pool
	minWaitingSize  int64
	reservationWait time.Duration
	// store is the Valkey store for the counters, or nil if they are local to this proxy Pod.
	store *ratelimit.ValkeyStore
}

// New returns a Middleware that keeps its counters in Valkey at storeURL, or locally if storeURL is empty or invalid.
// credentials is the directory that contains the credentials for Valkey.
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
func (m *Middleware) Configure(*request.Config) middleware.Func { return m.wrap }

// ValkeyFailure returns the reason why Valkey cannot be used, or the zero value if there is no failure.
func (m *Middleware) ValkeyFailure() valkeyerror.Reason { return m.store.Failure() }

// Close closes the connection to Valkey.
func (m *Middleware) Close() { m.store.Close() }

func (m *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	if len(t.Filters(knownfilters.TokenPolicy)) == 0 {
		return next
	}
	backendHasQueue := t.IsQueued()
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		a := m.newAdmission(req, backendHasQueue)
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
