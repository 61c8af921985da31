// Package wasmplugins is the middleware that passes a request through its route's WasmPlugins, and passes the response
// through them in reverse order.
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

// Middleware runs WasmPlugins. It keeps the plugins of the latest configuration, and exports metrics only for these
// plugins.
type Middleware struct {
	memory int64
	log    logr.Logger
	// current holds the plugins of the latest configuration, keyed by policy name.
	current atomic.Pointer[map[string]*plugin]
}

// New returns a Middleware without any plugins. memory is the memory budget for bodies, in bytes. The registry can be
// nil.
func New(memory int64, log logr.Logger, registry prometheus.Registerer) *Middleware {
	l := &Middleware{memory: memory, log: log}
	l.current.Store(&map[string]*plugin{})
	if registry != nil {
		registry.MustRegister(l)
	}
	return l
}

// Configure implements middleware.Middleware.
func (mw *Middleware) Configure(c *request.Config) middleware.Func {
	byPolicy := mw.update(c.Table)
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		for _, f := range slices.Backward(t.Filters(knownfilters.Wasm)) {
			next = byPolicy[f.Policy].wrap(f, next)
		}
		return next
	}
}

// Close shuts down all plugins.
func (mw *Middleware) Close() { mw.update(&routing.Table{}) }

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
		// Turn the proxy's own errors into responses, so that plugins see them too.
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

// responseOf converts a reply that a plugin generated itself into an HTTP response.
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
