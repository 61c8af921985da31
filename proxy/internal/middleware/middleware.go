// Package middleware defines the steps that a request passes through between route matching and its server, and chains
// them together.
//
// Each middleware is a package in this folder, and shares data with other middleware only through the request. Start
// reading at proxy/chain.go, which lists the steps in order and gives the reason for each position. Package
// middlewaretest runs a single step without a server.
package middleware

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Handler handles a request and returns the response as soon as its headers are known. r is the HTTP request as the
// backend would receive it at this point, and the Handler may modify it. r.Body is a *body.Body or nil.
//
// A Handler must not wait for the response body, but it can wrap the body.
type Handler func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error)

// Middleware is one step of the chain that every routed request passes through. If it also has a Close method, that
// method is called when the proxy has stopped.
type Middleware interface {
	// Configure is called for each new configuration, in order. It returns the Func for the requests that are handled
	// under that configuration.
	Configure(c *request.Config) Func
}

// Func wraps next in a middleware's Handler for one target, or returns next itself if the target does not need the
// middleware. It is called for the first request to the target, so later requests do not pay for what it prepares.
type Func func(t Target, next Handler) Handler

// Configure returns f itself, so that a Func can be used as a stateless Middleware.
func (f Func) Configure(*request.Config) Func { return f }

// Kind classifies a request by where its response comes from. Kinds are bit flags, so they can be combined into a set.
type Kind uint8

const (
	// Balanced requests can go to any server of their backend. Most requests are of this kind.
	Balanced Kind = 1 << iota
	// Continued requests continue a stored response of the Responses API, so they must go to the server that stores it.
	Continued
	// Retrieved requests name a stored response in their path, so they must go to the server that stores it.
	Retrieved
	// Fallback requests go to an AIService because their own backend has failed.
	Fallback
	// Local requests are served by the proxy itself, with their route's redirect or fixed response.
	Local
	// ForHost requests get a response that covers all models of a host. Their route is only used to check the client's
	// access.
	ForHost

	// Forwarded is the set of kinds that go to their route's own backend.
	Forwarded = Balanced | Continued | Retrieved
	// All is the set of all kinds.
	All = Forwarded | Fallback | Local | ForHost
)

// Target describes the route and the backend for which a Handler is built.
type Target struct {
	Kind   Kind
	Config *request.Config
	Route  *routing.Route
	// Destination is the backend that the requests go to, or nil if the proxy responds itself.
	Destination *routing.Destination
	// Cluster holds the settings of the Destination's backend cluster. It is empty, but not nil, if there is no such
	// cluster.
	Cluster *routing.Cluster
	// Rest returns the remainder of the chain after the current middleware, built for another backend of the same
	// route.
	Rest func(kind Kind, to *routing.Destination) Handler
	// Restart passes a rerouted request through the whole chain of its new route.
	Restart Handler
}

// Filters returns the filters with the given name that policies attach to the target's route. The Gateway's filters
// come first.
func (t Target) Filters(name string) []*routing.Filter { return t.Config.Filters(t.Route, name) }

// Owner returns the owner that the target's requests are charged to when teams share a resource. It is the zero Owner
// if the target has no backend.
func (t Target) Owner() fairshare.Owner {
	if t.Destination == nil {
		return fairshare.Owner{}
	}
	return fairshare.OwnerOf(t.Destination.Cluster)
}

// IsQueued reports whether the target's requests pass through their backend's queue, where they wait for a slot or for
// a cold start.
func (t Target) IsQueued() bool {
	hasQueue := t.Cluster.Balancing.Queue.RequestsPerServer > 0 || t.Cluster.ScaleToZero.Model != ""
	// A request for a stored response is not queued if no server is ready. In that case, the server that stores the
	// response is terminating, and a new server would not have the response.
	return hasQueue && (t.Kind == Balanced || t.Config.HasReadyServer(t.Cluster.Name))
}

// Refuse returns a Handler that rejects every request with err.
func Refuse(err error) Handler {
	return func(*request.Request, *request.Attempt, *http.Request) (*http.Response, error) { return nil, err }
}
