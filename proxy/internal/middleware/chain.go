package middleware

import (
	"cmp"
	"net/http"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Step is one entry of a Chain: a Middleware and the requests that it applies to.
type Step struct {
	Middleware Middleware
	// For is the set of request kinds that pass through the middleware.
	For Kind
	// Filter is the name under which the proxy announces this middleware to the control plane. It is set if older
	// releases lack the middleware.
	Filter string
}

// Chain lists the middleware in the order in which a request passes through it.
type Chain []Step

// Configure configures every middleware for c, and returns the resulting Handlers. last handles a request after all
// middleware.
func (chain Chain) Configure(c *request.Config, last Handler) *Handlers {
	h := &Handlers{chain: chain, config: c, last: last}
	for _, step := range chain {
		h.funcs = append(h.funcs, step.Middleware.Configure(c))
	}
	return h
}

// Close stops background work by closing each middleware that has a Close method.
func (chain Chain) Close() {
	for _, step := range chain {
		if closer, ok := step.Middleware.(interface{ Close() }); ok {
			closer.Close()
		}
	}
}

// Handlers is a Chain that is bound to one configuration. It builds a target's Handler on the first request to that
// target, so that the cost of a configuration change does not grow with the number of routes.
type Handlers struct {
	chain  Chain
	funcs  []Func
	config *request.Config
	last   Handler
	// built caches the Handler for each handlerKey.
	built sync.Map
}

// handlerKey identifies a cached Handler by its target and by the index of the first step that its requests pass
// through.
type handlerKey struct {
	step        int
	kind        Kind
	route       *routing.Route
	destination *routing.Destination
}

// Handle passes a request that has been matched to a route through the whole chain.
func (h *Handlers) Handle(req *request.Request, r *http.Request) (*http.Response, error) {
	attempt, kind := req.Attempt, Balanced
	switch {
	case attempt.RespondForHost != nil:
		kind = ForHost
	case attempt.Destination == nil:
		kind = Local
	}
	return h.from(handlerKey{kind: kind, route: req.Route, destination: attempt.Destination})(req, attempt, r)
}

func (h *Handlers) from(s handlerKey) Handler {
	handler, ok := h.built.Load(s)
	if !ok {
		handler, _ = h.built.LoadOrStore(s, h.build(s))
	}
	return handler.(Handler)
}

func (h *Handlers) build(s handlerKey) Handler {
	t := Target{Kind: s.kind, Config: h.config, Route: s.route, Destination: s.destination, Cluster: &routing.Cluster{}}
	t.Restart = func(req *request.Request, _ *request.Attempt, r *http.Request) (*http.Response, error) {
		return h.Handle(req, r)
	}
	if s.destination != nil {
		t.Cluster = cmp.Or(h.config.Table.Clusters[s.destination.Cluster], t.Cluster)
	}
	handler := h.last
	for i := len(h.chain) - 1; i >= s.step; i-- {
		if h.chain[i].For&s.kind == 0 {
			continue
		}
		following := i + 1
		t.Rest = func(kind Kind, to *routing.Destination) Handler {
			return h.from(handlerKey{following, kind, s.route, to})
		}
		handler = h.funcs[i](t, handler)
	}
	return handler
}
