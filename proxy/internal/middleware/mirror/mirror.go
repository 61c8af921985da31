// Package mirror is the middleware that sends copies of a request to the mirror backends of its route, and discards
// their responses.
package mirror

import (
	"cmp"
	"context"
	"io"
	"math"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// maxCopies is the maximum number of mirrored requests in flight. It limits the memory that a slow mirror backend can
// tie up.
const maxCopies = 256

// Middleware mirrors a request once its body has been received completely. A request whose body cannot be buffered is
// not mirrored.
type Middleware struct {
	metrics *modelmetrics.Metrics
	// copies is a semaphore with one item for each mirrored request in flight.
	copies chan struct{}
}

// New returns a Middleware that allows up to maxCopies mirrored requests in flight.
func New(metrics *modelmetrics.Metrics) *Middleware {
	return &Middleware{metrics, make(chan struct{}, maxCopies)}
}

// Configure implements middleware.Middleware.
func (mw *Middleware) Configure(*request.Config) middleware.Func { return mw.wrap }

func (mw *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	mirrors := t.Route.Forward.Mirrors
	if len(mirrors) == 0 {
		return next
	}
	rules := t.Config.Rules(t.Route)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// The transport can call the send function below when it finishes reading the body, so that function must not
		// read any part of the request that can change. The operation is therefore copied here.
		operation := *req.Operation()
		send := func() {
			for i := range mirrors {
				m := &mirrors[i]
				// Check the path for each mirror. A path that is blocked for engines can still be allowed for the
				// route's own backend, which need not be an engine.
				isClosed := t.Config.IsEngine(m.Cluster) && rules.Refusal(r.Method, r.URL.EscapedPath()) != ""
				if !isClosed && t.Config.Clusters[m.Cluster] != nil && m.Applies() {
					mw.start(req, &operation, m, r)
				}
			}
		}
		switch content := body.Of(r); {
		case r.Header["Upgrade"] != nil:
			// Upgrade requests are not mirrored. The copy would be a WebSocket without a client, which could stay open
			// forever.
		case content == nil:
			send()
		default:
			content.WhenKept(send)
		}
		return next(req, attempt, r)
	}
}

// start sends a copy of the request to a mirror in the background, unless too many copies are in flight. It reads the
// response to the end, so that the mirror does the same work as the real backend.
func (mw *Middleware) start(req *request.Request, operation *inference.Operation, m *routing.Mirror, r *http.Request) {
	select {
	case mw.copies <- struct{}{}:
	default:
		return
	}
	if req.Audit != nil {
		req.Audit.AddMirror(m.Cluster)
	}
	// The copy outlives the response to the client. It is canceled only when the listener is removed or its own timeout
	// expires.
	ctx, cancel := context.WithTimeout(req.Listener.Context(), cmp.Or(req.Route.Forward.Timeout, math.MaxInt64))
	c := r.Clone(ctx)
	c.Host, c.Body = m.Host(r.Host), http.NoBody
	if content := body.Of(r); content != nil {
		c.Body = content.Clone()
	}
	go func() {
		defer func() { <-mw.copies }()
		defer cancel()
		response, err := mw.send(req, operation, m.Cluster, c)
		_ = c.Body.Close()
		if err == nil {
			_, _ = io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
		}
	}()
}

func (mw *Middleware) send(req *request.Request, operation *inference.Operation, cluster string, r *http.Request) (*http.Response, error) {
	to, delivery := req.Config.Clusters[cluster], &upstream.Delivery{}
	settings := req.Config.Table.Clusters[cluster].Balancing.PrefillDecode
	if settings == nil {
		return delivery.Send(to, upstream.Request{Operation: operation}, r)
	}
	series := mw.metrics.Open(cluster, req.Route.Name)
	defer series.Close()
	call := &responsewatch.Call{Operation: *operation}
	model := prefilldecode.Model{Settings: settings, Budget: req.Body.Budget, Series: series.Roles(), Go: req.Listener.Go}
	return model.Mirror(call, r, func(paired *prefilldecode.Request, r *http.Request) (*http.Response, error) {
		return delivery.Send(to, upstream.Request{Operation: operation, Call: call, Pair: paired}, r)
	})
}
