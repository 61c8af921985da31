// Package wasmplugins is the link that passes a request through the WasmPlugins of its route, and its response through them in the
// opposite order.
package wasmplugins

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errPlugin         = &request.Error{Status: http.StatusServiceUnavailable, Code: "plugin_failed", Message: "a plugin on the route failed"}
	errPluginResponse = &request.Error{Status: http.StatusBadGateway, Code: "response_too_large", Message: "the response is too large for a plugin on the route"}
)

// Middleware has the plugins of the last configuration. Only they have metrics.
type Middleware struct {
	memory int64
	log    logr.Logger
	// current is by policy.
	current atomic.Pointer[map[string]*plugin]
}

// New returns a Middleware. memory is the budget for bodies. The registry can be nil.
func New(memory int64, log logr.Logger, registry prometheus.Registerer) *Middleware {
	l := &Middleware{memory: memory, log: log}
	l.current.Store(&map[string]*plugin{})
	if registry != nil {
		registry.MustRegister(l)
	}
	return l
}

// Configure implements middleware.Middleware.
func (l *Middleware) Configure(c *request.Config) middleware.Func {
	byPolicy := l.update(c.Table)
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		for _, f := range slices.Backward(t.Filters(knownfilters.Wasm)) {
			next = byPolicy[f.Policy].wrap(f, next)
		}
		return next
	}
}

// Close ends all plugins.
func (l *Middleware) Close() { l.update(&routing.Table{}) }

func (p *plugin) wrap(f *routing.Filter, next middleware.Handler) middleware.Handler {
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if req.HasPassed(f) {
			return next(req, attempt, r)
		}
		response, err := p.inForce().handle(req, attempt, r, next)
		if reply, ok := errors.AsType[*wasm.Reply](err); ok {
			return responseOf(req, reply), nil
		}
		if errors.Is(err, wasm.ErrClosed) {
			return nil, &request.Error{Cause: err} // The plugin wants the client to get no response.
		}
		return response, err
	}
}

func (p *plugin) handle(req *request.Request, attempt *request.Attempt, r *http.Request, next middleware.Handler) (*http.Response, error) {
	if !p.loaded() {
		select {
		case <-p.loading.Done():
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}
	if p.err != nil {
		if err := p.failed(p.err); err != nil {
			return nil, err
		}
		return next(req, attempt, r)
	}
	s := p.module.NewStream(wasm.Exchange{
		ID: req.Log.RequestID, Scheme: req.Client.Scheme, Path: req.Path(), Route: req.Route.Name, Cluster: attempt.Backend(),
		Start: req.Log.Time, Budget: req.Body.Budget, Failed: p.failed,
	})
	req.AtEnd(s.Close)
	if err := p.filterRequest(req, r, s); err != nil {
		return nil, err
	}
	response, err := next(req, attempt, r)
	if err != nil {
		// Plugins see the errors of the data plane too.
		if s.Err() == nil {
			response = req.Fail(err)
		}
		if response == nil {
			return nil, cmp.Or(s.Err(), err)
		}
	}
	return p.filterResponse(req, response, s)
}

func (p *plugin) filterResponse(req *request.Request, r *http.Response, s *wasm.Stream) (*http.Response, error) {
	withBody, status := p.OnResponse, r.StatusCode
	if sse.Announced(r.Header) {
		withBody = p.OnStreamChunk
	}
	err := s.Response(r, p.OnResponse, withBody && req.Log.Method != http.MethodHead)
	if r.StatusCode != status {
		req.Log.Status = r.StatusCode
	}
	if err == nil {
		return r, nil
	}
	r.Body.Close()
	if errors.Is(err, body.ErrTooLarge) {
		err = errPluginResponse
	}
	return nil, err
}

// responseOf returns the response that a plugin has made itself.
func responseOf(req *request.Request, reply *wasm.Reply) *http.Response {
	if reply.Header["Content-Type"] == nil {
		reply.Header.Set("Content-Type", "text/plain")
	}
	response := req.Reply(reply.Status, reply.Header, reply.Body)
	if req.Client.GRPC && reply.GRPCStatus >= 0 {
		response.Header.Set(request.GRPCStatusHeader, strconv.Itoa(reply.GRPCStatus))
	}
	return response
}
