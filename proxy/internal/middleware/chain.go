package middleware

import (
	"cmp"
	"net/http"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Step is the place of a Middleware in a Chain.
type Step struct {
	Middleware Middleware
	// For has the kinds of requests that pass it.
	For Kind
	// Filter is the name by which the data plane announces the link to the control plane, if older releases lack it.
	Filter string
}

// Chain has the links in the order in which a request passes them.
type Chain []Step

// Configure returns the Handlers for a configuration. last comes after all links.
func (chain Chain) Configure(c *request.Config, last Handler) *Handlers {
	h := &Handlers{chain: chain, config: c, last: last}
	for _, step := range chain {
		h.funcs = append(h.funcs, step.Middleware.Configure(c))
	}
	return h
}

// Close ends the background work of the links.
func (chain Chain) Close() {
	for _, step := range chain {
		if closer, ok := step.Middleware.(interface{ Close() }); ok {
			closer.Close()
		}
	}
}

// Handlers is a Chain under one configuration. The Handler of a target is built for its first request, so that a change of the
// configuration costs nothing for each route.
type Handlers struct {
	chain  Chain
	funcs  []Func
	config *request.Config
	last   Handler
	// built has the Handler of each start.
	built sync.Map
}

// start is a target, and the first step that its requests pass.
type start struct {
	step        int
	kind        Kind
	route       *routing.Route
	destination *routing.Destination
}

// Handle passes a request that has a route through all links.
func (h *Handlers) Handle(req *request.Request, r *http.Request) (*http.Response, error) {
	attempt, kind := req.Attempt, Balanced
	switch {
	case attempt.RespondForHost != nil:
		kind = ForHost
	case attempt.Destination == nil:
		kind = Local
	}
	return h.from(start{kind: kind, route: req.Route, destination: attempt.Destination})(req, attempt, r)
}

func (h *Handlers) from(s start) Handler {
	handler, ok := h.built.Load(s)
	if !ok {
		handler, _ = h.built.LoadOrStore(s, h.build(s))
	}
	return handler.(Handler)
}

func (h *Handlers) build(s start) Handler {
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
		t.Rest = func(kind Kind, to *routing.Destination) Handler { return h.from(start{following, kind, s.route, to}) }
		handler = h.funcs[i](t, handler)
	}
	return handler
}
