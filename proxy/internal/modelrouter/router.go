// Package modelrouter routes requests on a host that serves many models, where the model name in the request body
// selects the route.
//
// Some requests do not belong to any single model: the model list, a client's usage, CORS preflights, and requests with
// an unknown model name. A host's models can belong to different teams, so one model's keys, plugins or state must not
// determine these responses for the other models.
package modelrouter

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usageapi"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/responseaffinity"
	"github.com/gangway-serving/gangway/proxy/internal/modelcatalog"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Find returns the host's models if the request must be handled by a Router. It returns the zero Model if the route
// that matched the headers is final.
func Find(req *request.Request, routes *routing.Routes, r *http.Request) request.Model {
	// A gRPC body is not read, because its messages are not JSON, and a client can wait for a response before it ends
	// the body.
	if req.Attempt.GRPC || req.Client.GRPC && req.Route == nil {
		return request.Model{}
	}
	if models := modelsForUsage(req, routes, r); len(models) > 0 {
		return request.Model{SelectsRoute: true, AsksForUsage: true, Offered: models}
	}
	models, decides := routes.Models(r, req.Path())
	h := modelrouting.Host{HasModels: len(models) > 0, Decides: decides, Matches: req.Route != nil}
	if !h.Applies(r, req.Path()) {
		return request.Model{}
	}
	return request.Model{SelectsRoute: true, Offered: models}
}

// Router handles the requests for which Find has returned models. Each configuration has its own Router.
type Router struct {
	*modelchoice.Chooser
	config      *request.Config
	handlers    *middleware.Handlers
	catalog     *modelcatalog.Catalog
	usageReader *usageapi.Reader
}

// NewRouter returns a Router that passes requests to handlers once it has selected their route.
func NewRouter(c *request.Config, chooser *modelchoice.Chooser, handlers *middleware.Handlers, catalog *modelcatalog.Catalog, usageReader *usageapi.Reader) *Router {
	return &Router{Chooser: chooser, config: c, handlers: handlers, catalog: catalog, usageReader: usageReader}
}

// Handle matches a request against the routes again, using the model name in its body, and returns the response.
func (rt *Router) Handle(req *request.Request, routes *routing.Routes, r *http.Request) (*http.Response, error) {
	if req.Model.AsksForUsage {
		return rt.usage(req, r)
	}
	_ = rt.dropPrivateRoute(req, r) // Ignore why the route was dropped, because the body can still select another route.
	if wanted, asksForList := modelrouting.ListEntry(r, req.Path()); asksForList {
		return rt.list(req, r, wanted)
	}
	if routing.IsPreflight(r) {
		if allowed := rt.allowedByAny(req, routes, r); allowed != nil {
			return req.Reply(http.StatusOK, allowed, ""), nil
		}
	}
	// A client without a valid key must not be able to use up the memory for request bodies.
	if r.Body != nil && rt.isUnknownToAll(req, r) {
		return rt.reject(req, r, request.ErrNoRoute) // API key validation rejects the request first, with a more specific error.
	}
	name, err := modelchoice.ReadModel(req, r)
	if err != nil && !request.IsUnreadable(err) {
		return rt.reject(req, r, err)
	}
	req.SetRoute(nil, r) // Clear the route, so that a path rewrite on the host's default route does not change the operation.
	if id := req.StoredResponseID(r); id != nil && !continuesWithModel(req) {
		// The response ID also takes precedence over the model header, because a client must not choose which policies
		// apply to a stored response.
		name, err = rt.NameOfStored(req, r, id), responseaffinity.NoModelHas(req, id)
	}
	selected := modelrouting.Select(r, name)
	if selected {
		req.Model.Name = name
	}
	req.SetRoute(routes.Match(r, req.Path()), r)
	if req.Route != nil {
		rt.ChooseRoute(req, r)
	}
	whyHidden := rt.dropPrivateRoute(req, r)
	switch {
	case routing.IsPreflight(r):
		return rt.preflight(req, routes, r)
	case req.Route != nil && selected && len(modelsForUsage(req, routes, r)) > 0:
		return rt.usage(req, r) // The URL's query names a model, so the proxy itself serves the usage path, even if the path otherwise belongs to another application.
	case req.Route != nil:
		return rt.handlers.Handle(req, r)
	case err == nil:
		err = errorOf(modelrouting.Unmatched(r, name), name)
	}
	if whyHidden != nil {
		err = fmt.Errorf("%w: %w", err, whyHidden)
	}
	return rt.reject(req, r, err)
}

// continuesWithModel reports whether a request with a sealed response ID continues that response through
// previous_response_id, and also names a model in its body.
func continuesWithModel(req *request.Request) bool {
	return req.Operation().Stores && req.Body.Scanned().Model != ""
}

func errorOf(outcome modelrouting.Outcome, name string) error {
	switch outcome {
	case modelrouting.UnknownModel:
		return modelchoice.UnknownModel(name)
	case modelrouting.MissingModel:
		return modelchoice.ErrNoModel
	}
	return request.ErrNoRoute
}

func (rt *Router) admits(req *request.Request, route *routing.Route, r *http.Request) bool {
	_, err := rt.Accounts(req, route, r)
	return err == nil
}

// isUnknownToAll reports whether the client fails authentication on every route that the request could be routed to.
func (rt *Router) isUnknownToAll(req *request.Request, r *http.Request) bool {
	for _, m := range req.Model.Offered {
		_, err := rt.Accounts(req, m.Route, r)
		if _, isRefusal := errors.AsType[*account.Refusal](err); !isRefusal {
			return false
		}
	}
	return req.Route == nil || !rt.admits(req, req.Route, r)
}

// respondForHost calls respond to produce a response on behalf of the whole host. The Gateway's keys and plugins apply
// to such a request too, but they are attached only to routes, so the request first passes through one route's
// middleware.
func (rt *Router) respondForHost(req *request.Request, r *http.Request, respond func() (*http.Response, error)) (*http.Response, error) {
	route := rt.mostOpenRoute(req, r)
	AllowPage(req, nil, r)
	req.SetRoute(nil, r) // The request is not attributed to any route in the access log and the metrics.
	req.Route, req.Attempt.RespondForHost = route, respond
	return rt.handlers.Handle(req, r)
}

// mostOpenRoute selects the route whose middleware handles a request for the whole host. It prefers a route that admits
// the client, then a private route that knows the client, and then the route with the most helpful rejection.
func (rt *Router) mostOpenRoute(req *request.Request, r *http.Request) *routing.Route {
	var admitting, private, refusing *routing.Route
	var reason *account.Refusal
	if req.Route != nil {
		_, err := rt.Accounts(req, req.Route, r)
		reason, _ = errors.AsType[*account.Refusal](err)
	}
	for _, m := range req.Model.Offered {
		if admitting != nil && rt.pluginCount(m.Route) >= rt.pluginCount(admitting) {
			continue // Prefer the route with the fewest plugins, because one model's plugins should neither see nor fail requests that concern the other models.
		}
		_, err := rt.Accounts(req, m.Route, r)
		switch refusal, isRefusal := errors.AsType[*account.Refusal](err); {
		case err == nil:
			admitting = m.Route
		case errors.Is(err, account.ErrNotAllowed):
			private = m.Route
		case isRefusal && refusal.SaysMoreThan(reason):
			refusing, reason = m.Route, refusal
		}
	}
	return cmp.Or(admitting, private, refusing, req.Route, req.Model.Offered[0].Route)
}

func (rt *Router) reject(req *request.Request, r *http.Request, err error) (*http.Response, error) {
	return rt.respondForHost(req, r, func() (*http.Response, error) { return nil, err })
}

func (rt *Router) pluginCount(route *routing.Route) int {
	return len(rt.config.Filters(route, knownfilters.Wasm))
}
