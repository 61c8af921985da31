package modelrouter

import (
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/cors"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// AllowPage adds CORS headers to a response that is sent before a route has been chosen, if any route's CORS filter
// would let the requesting web page read it.
func AllowPage(req *request.Request, routes *routing.Routes, r *http.Request) {
	if allowed := AllowedByFilters(req, routes, r); allowed != nil {
		maps.Copy(req.ResponseHeaders(), allowed)
	}
}

// AllowedByFilters returns the most permissive CORS headers among the filters of all routes that the request could be
// routed to, or nil if none allows it. routes can be nil.
func AllowedByFilters(req *request.Request, routes *routing.Routes, r *http.Request) http.Header {
	if r.Header["Origin"] == nil {
		return nil
	}
	models := req.Model.Offered
	if !req.Model.SelectsRoute && req.Route == nil && routes != nil {
		models, _ = routes.Models(r, req.Path()) // No model of the host serves this path, so Offered is empty and the models must be looked up.
	}
	candidates := []*routing.Route{req.Route}
	for _, m := range models {
		candidates = append(candidates, m.Route)
	}
	return cors.Allow(r, candidates...)
}

// modelsOfPage returns the models that CORS allows the requesting web page to call, and the CORS headers that their
// engines grant. If the page could not read the model list anyway, it returns all models, because clients other than
// browsers can send an Origin header too.
func (rt *Router) modelsOfPage(req *request.Request, r *http.Request, models []*routing.Model) ([]*routing.Model, http.Header) {
	if r.Header["Origin"] == nil {
		return models, nil
	}
	routes := make([]*routing.Route, len(models))
	for i, m := range models {
		routes[i] = m.Route
	}
	byEngines, refusing := rt.poll(rt.corsBackendsOf(req, routes, r), r, req.Path())
	open := slices.DeleteFunc(slices.Clone(models), func(m *routing.Model) bool {
		if m.Route.CORS == nil {
			// The extra route that rejects a model's closed paths must not keep that model in the list.
			return byEngines == nil || rt.config.Rules(m.Route).Unlisted ||
				slices.ContainsFunc(backendsOf(m.Route), func(backend string) bool { return refusing[backend] })
		}
		return cors.Allow(r, m.Route) == nil
	})
	if readable := byEngines != nil || AllowedByFilters(req, nil, r) != nil; readable {
		return open, byEngines
	}
	return models, nil
}

// IsFinal reports whether the response of the CORS filters to a preflight can be sent without asking the host's
// engines. That is the case if no engine could allow more. byFilters holds the headers of that response.
func IsFinal(req *request.Request, byFilters http.Header) bool {
	return byFilters != nil && (!req.Model.SelectsRoute || cors.AllowsCredentials(byFilters))
}

// allowedByAny returns the most permissive CORS headers that any of the host's filters and engines gives a preflight,
// or nil if none of them allows the preflight. It also returns nil if the preflight can simply be forwarded to an
// engine. That is the case if this one engine alone decides, and the path is not the model list.
func (rt *Router) allowedByAny(req *request.Request, routes *routing.Routes, r *http.Request) http.Header {
	// The proxy serves the model list even if the models' routes do not match its path.
	isForList := modelrouting.InList(req.Path())
	candidates, named := []*routing.Route{req.Route}, r.Clone(r.Context())
	for _, m := range req.Model.Offered {
		named.Header.Set(routing.ModelHeader, m.Name)
		if m.Route.CORS == nil && (isForList || routes.Match(named, req.Path()) == m.Route) {
			candidates = append(candidates, m.Route)
		}
	}
	byFilters, corsBackends := AllowedByFilters(req, routes, r), rt.corsBackendsOf(req, candidates, r)
	if byFilters == nil && len(corsBackends) == 1 && !isForList {
		return nil
	}
	byEngines, _ := rt.poll(corsBackends, r, req.Path())
	return cors.MorePermissive(byFilters, byEngines)
}

// preflight forwards a CORS preflight request for which allowedByAny returned nil. It picks the route that is best
// suited to respond, as ranked by the obstacle type, so that the state of one model does not keep browsers from
// reaching the other models.
func (rt *Router) preflight(req *request.Request, routes *routing.Routes, r *http.Request) (*http.Response, error) {
	best, least, header := req.Route, rt.obstacle(req, req.Route, r), r.Header[routing.ModelHeader]
	for _, m := range req.Model.Offered {
		if o := rt.obstacle(req, m.Route, r); o < least && r.Body == nil {
			r.Header.Set(routing.ModelHeader, m.Name)
			if routes.Match(r, req.Path()) == m.Route {
				best, least, header = m.Route, o, []string{m.Name}
			}
		}
	}
	r.Header[routing.ModelHeader] = header
	if header == nil {
		delete(r.Header, routing.ModelHeader)
	}
	if best == nil {
		return rt.reject(req, r, request.ErrNoRoute)
	}
	req.SetRoute(best, r)
	return rt.handlers.Handle(req, r)
}

// obstacle ranks the reasons against sending a preflight to a route on behalf of its whole host. A greater value is
// worse.
type obstacle int

const (
	noObstacle obstacle = iota
	runsPlugins
	delaysScaleToZero
	causesColdStart
	// rejectsPage means that the route's CORS filter would respond to the preflight, so that the preflight would not
	// reach the route's engine.
	rejectsPage
	cannotRespond
	noRoute
)

func (rt *Router) obstacle(req *request.Request, route *routing.Route, r *http.Request) obstacle {
	switch {
	case route == nil:
		return noRoute
	case route.CORS != nil:
		return rejectsPage
	case route.Forward == nil || !rt.admits(req, route, r):
		return cannotRespond
	}
	name := route.Forward.Destination().Cluster
	c := rt.config.Table.Clusters[name]
	switch ready, scalesToZero := rt.config.HasReadyServer(name), c != nil && c.ScaleToZero.Model != ""; {
	case scalesToZero && ready:
		return delaysScaleToZero
	case scalesToZero:
		return causesColdStart
	case !ready:
		return cannotRespond
	case rt.pluginCount(route) > 0:
		return runsPlugins
	}
	return noObstacle
}
