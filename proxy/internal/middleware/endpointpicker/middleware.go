package endpointpicker

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Middleware asks an endpoint picker which servers should get a request, and forwards the request with the picker's
// changes.
type Middleware struct {
	clients  *Clients
	failures prometheus.Counter
}

// New returns a Middleware that waits up to timeout for a picker's selection (see NewClients). The registry can be nil.
func New(timeout time.Duration, registry prometheus.Registerer) *Middleware {
	return &Middleware{
		clients: NewClients(timeout),
		failures: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_picker_failures_total", Help: "Number of requests for which an endpoint picker did not select a server.",
		}),
	}
}

// Configure implements middleware.Middleware.
func (m *Middleware) Configure(c *request.Config) middleware.Func {
	m.clients.Configure(c.Table)
	return m.wrap
}

// Close closes the connections to all pickers.
func (m *Middleware) Close() { m.clients.Configure(&routing.Table{}) }

func (m *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	settings := t.Destination.Picker
	if settings == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if content := body.Of(r); content != nil {
			if err := content.Load(); err != nil {
				return nil, err
			}
		}
		call, err := m.clients.Pick(settings.Cluster, r)
		if errors.Is(err, ErrFailed) {
			m.failures.Inc()
			if settings.FailOpen {
				attempt.UseLatestServers(req.Config)
				return next(req, attempt, r)
			}
		}
		if err != nil {
			return nil, forClient(err)
		}
		if r.Body != nil {
			defer r.Body.Close() // The picker may have replaced the body.
		}
		awaitServer(r.Context(), req.Config, attempt.Backend())
		attempt.UseLatestServers(req.Config)
		attempt.Preferred = call.Addresses
		response, err := next(req, attempt, r)
		if err != nil {
			call.End()
			return nil, err
		}
		call.Report(r.Context(), attempt.Server(), response)
		return response, nil
	}
}

func forClient(err error) error {
	if r, rejected := errors.AsType[*Rejection](err); rejected {
		return &request.Error{Status: r.Status, Header: r.Header, Message: r.Body, Format: request.Verbatim, Cause: err}
	}
	if errors.Is(err, ErrFailed) {
		return &request.Error{Status: http.StatusServiceUnavailable, Code: "picker_unavailable", Message: "the backend's endpoint picker did not respond", Cause: err}
	}
	return err
}

// awaitServer waits up to five seconds for an empty pool to get its first server, because the picker can learn about
// that server before the proxy does.
func awaitServer(ctx context.Context, c *request.Config, pool string) {
	const lag, interval = 5 * time.Second, 50 * time.Millisecond
	for waited := time.Duration(0); waited < lag && ctx.Err() == nil; waited += interval {
		if len(c.Latest().Servers(pool)) > 0 {
			return
		}
		time.Sleep(interval)
	}
}
