// Package mirror is the link that sends copies of a request to other backends.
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

// maxCopies limits the memory that a slow backend can use.
const maxCopies = 256

// Middleware sends the copies when the request is complete, unless its body cannot be kept.
type Middleware struct {
	metrics *modelmetrics.Metrics
	// copies has an item for each open copy.
	copies chan struct{}
}

// New returns a Middleware.
func New(metrics *modelmetrics.Metrics) *Middleware {
	return &Middleware{metrics, make(chan struct{}, maxCopies)}
}

// Configure implements middleware.Middleware.
func (l *Middleware) Configure(*request.Config) middleware.Func { return l.wrap }

func (l *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	mirrors := t.Route.Forward.Mirrors
	if len(mirrors) == 0 {
		return next
	}
	rules := t.Config.Rules(t.Route)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// The transport can be the one that completes the body, so send must read nothing of the request that can change.
		operation := *req.Operation()
		send := func() {
			for i := range mirrors {
				m := &mirrors[i]
				// The path can be open for the backend itself, which may be no engine.
				isClosed := t.Config.IsEngine(m.Cluster) && rules.Refusal(r.Method, r.URL.EscapedPath()) != ""
				if !isClosed && t.Config.Clusters[m.Cluster] != nil && m.Applies() {
					l.start(req, &operation, m, r)
				}
			}
		}
		switch content := body.Of(r); {
		case r.Header["Upgrade"] != nil:
			// The copy would be a WebSocket without a client, which can stay open forever.
		case content == nil:
			send()
		default:
			content.WhenKept(send)
		}
		return next(req, attempt, r)
	}
}

// start sends a copy in the background, and reads its response to the end, so that the server does the same work.
func (l *Middleware) start(req *request.Request, operation *inference.Operation, m *routing.Mirror, r *http.Request) {
	select {
	case l.copies <- struct{}{}:
	default:
		return
	}
	if req.Audit != nil {
		req.Audit.AddMirror(m.Cluster)
	}
	// The copy continues after the response to the client, until the listener is removed or its own time-out.
	ctx, cancel := context.WithTimeout(req.Listener.Context(), cmp.Or(req.Route.Forward.Timeout, math.MaxInt64))
	c := r.Clone(ctx)
	c.Host, c.Body = m.Host(r.Host), http.NoBody
	if content := body.Of(r); content != nil {
		c.Body = content.Clone()
	}
	go func() {
		defer func() { <-l.copies }()
		defer cancel()
		response, err := l.send(req, operation, m.Cluster, c)
		_ = c.Body.Close()
		if err == nil {
			_, _ = io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
		}
	}()
}

func (l *Middleware) send(req *request.Request, operation *inference.Operation, cluster string, r *http.Request) (*http.Response, error) {
	to, delivery := req.Config.Clusters[cluster], &upstream.Delivery{}
	settings := req.Config.Table.Clusters[cluster].Balancing.PrefillDecode
	if settings == nil {
		return delivery.Send(to, upstream.Request{Operation: operation}, r)
	}
	series := l.metrics.Open(cluster, req.Route.Name)
	defer series.Close()
	call := &responsewatch.Call{Operation: *operation}
	model := prefilldecode.Model{Settings: settings, Budget: req.Body.Budget, Series: series.Roles(), Go: req.Listener.Go}
	return model.Mirror(call, r, func(paired *prefilldecode.Request, r *http.Request) (*http.Response, error) {
		return delivery.Send(to, upstream.Request{Operation: operation, Call: call, Pair: paired}, r)
	})
}
