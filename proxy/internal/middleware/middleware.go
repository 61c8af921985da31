// Package middleware defines the steps that a request passes between route matching and its server, and chains them.
//
// Each middleware is a package in this folder. It shares data with other middleware only through the request. Begin with
// proxy/chain.go, which lists the steps in order, with the reason for each position. Package middlewaretest runs one step without a server.
package middleware

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Handler returns the response to a request as soon as its headers are known. r is the message as the backend would get it
// now, and the Handler may change it. Its body is a *body.Body or nil.
//
// A Handler must not wait for the body of the response, but it can wrap it.
type Handler func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error)

// Middleware is a step of the chain. If it also has a method Close, that is called when the data plane has stopped.
type Middleware interface {
	// Configure is called for each configuration, in their order, and returns the step for the requests under it.
	Configure(c *request.Config) Func
}

// Func returns the Handler of a link for a target, or next itself if the target does not need the link. It is called for the
// first request to the target, so what it prepares costs later requests nothing.
type Func func(t Target, next Handler) Handler

// Configure makes a Func a Middleware without state.
func (f Func) Configure(*request.Config) Func { return f }

// Kind says how a request gets its answer. Kinds can be combined to a set.
type Kind uint8

const (
	// Balanced requests go to any server of a backend. Most do.
	Balanced Kind = 1 << iota
	// Continued requests continue a stored response, so they need its server.
	Continued
	// Retrieved requests name a stored response in their path, and need its server too.
	Retrieved
	// Fallback requests go to an AIService, because their own backend has failed.
	Fallback
	// Local requests get the redirect or the fixed response of their route.
	Local
	// ForHost requests are answered for all models of a host. Their route only checks who may ask.
	ForHost

	// Forwarded are the requests to the backend of their route.
	Forwarded = Balanced | Continued | Retrieved
	// All are the requests of any kind.
	All = Forwarded | Fallback | Local | ForHost
)

// Target is where the requests of a Handler go.
type Target struct {
	Kind   Kind
	Config *request.Config
	Route  *routing.Route
	// Destination is nil if the data plane answers itself.
	Destination *routing.Destination
	// Cluster has the settings of the Destination. They are empty, but not nil, if there is no such cluster.
	Cluster *routing.Cluster
	// Rest returns the links after this one for another backend of the route.
	Rest func(kind Kind, to *routing.Destination) Handler
	// Restart passes a request that was rerouted through all links of its new route.
	Restart Handler
}

// Filters returns what the policies of the route configure in the filter with a name, those of the Gateway first.
func (t Target) Filters(name string) []*routing.Filter { return t.Config.Filters(t.Route, name) }

// Owner returns whom the requests of the target count for when teams share a resource.
func (t Target) Owner() fairshare.Owner {
	if t.Destination == nil {
		return fairshare.Owner{}
	}
	return fairshare.OwnerOf(t.Destination.Cluster)
}

// IsQueued reports whether the requests of the target pass the queue of their backend: for a slot, or for a model that wakes.
func (t Target) IsQueued() bool {
	hasQueue := t.Cluster.Balancing.Queue.RequestsPerServer > 0 || t.Cluster.ScaleToZero.Model != ""
	// Without a ready server, that of a stored response is terminating, and a new server would not have the response.
	return hasQueue && (t.Kind == Balanced || t.Config.HasReadyServer(t.Cluster.Name))
}

// Refuse returns a Handler that refuses all requests.
func Refuse(err error) Handler {
	return func(*request.Request, *request.Attempt, *http.Request) (*http.Response, error) { return nil, err }
}
