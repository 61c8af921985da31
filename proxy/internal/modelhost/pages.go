package modelhost

import (
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/proxy/internal/links/cors"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// AllowPage lets a web page read a response that precedes the choice of a route, if the CORS filter of any route would.
func AllowPage(req *request.Request, routes *routing.Routes, r *http.Request) {
	if allowed := AllowedByFilters(req, routes, r); allowed != nil {
		maps.Copy(req.ResponseHeaders(), allowed)
	}
}

// AllowedByFilters asks the CORS filters of all routes that a request can end up with. routes can be nil.
func AllowedByFilters(req *request.Request, routes *routing.Routes, r *http.Request) http.Header {
	if r.Header["Origin"] == nil {
		return nil
	}
	models := req.Model.Offered
	if !req.Model.SelectsRoute && req.Route == nil && routes != nil {
		models, _ = routes.Models(r, req.Path()) // The path is not one of theirs.
	}
	candidates := []*routing.Route{req.Route}
	for _, m := range models {
		candidates = append(candidates, m.Route)
	}
	return cors.Allow(r, candidates...)
}

// modelsOfPage returns those of the models that the page of a request may call, and what their engines allow
// it. If the page cannot read the list anyway, it returns all: other clients than browsers can send Origin too.
func (rt *Router) modelsOfPage(req *request.Request, r *http.Request, models []*routing.Model) ([]*routing.Model, http.Header) {
	if r.Header["Origin"] == nil {
		return models, nil
	}
	byEngines := rt.askEngine(r, models)
	open := slices.DeleteFunc(slices.Clone(models), func(m *routing.Model) bool {
		if m.Route.CORS == nil {
			return byEngines == nil
		}
		return cors.Allow(r, m.Route) == nil
	})
	if readable := byEngines != nil || AllowedByFilters(req, nil, r) != nil; readable {
		return open, byEngines
	}
	return models, nil
}

// askEngine returns what the models without a filter allow a page. As for a preflight, one engine speaks for all.
func (rt *Router) askEngine(r *http.Request, models []*routing.Model) http.Header {
	best, least := (*routing.Route)(nil), refusesPage
	for _, m := range models {
		if o := rt.obstacle(m.Route, r); o < least {
			best, least = m.Route, o
		}
	}
	switch least {
	case refusesPage:
		return nil
	case wakes:
		return cors.Open(r) // A list wakes no model, and this is the default of engines.
	}
	if engine := rt.config.Clusters[best.Forward.Destination().Cluster]; engine != nil {
		return cors.AskEngine(r, engine.Attempts())
	}
	return nil
}

// preflight handles the question of a browser that no CORS filter has allowed. Engines answer it themselves. The state
// of one model must not keep browsers from the others.
func (rt *Router) preflight(req *request.Request, routes *routing.Routes, r *http.Request) (*http.Response, error) {
	best, least, header := req.Route, rt.obstacle(req.Route, r), r.Header[routing.ModelHeader]
	for _, m := range req.Model.Offered {
		if o := rt.obstacle(m.Route, r); o < least && r.Body == nil {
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
	// The data plane serves the list of models also where their paths leave it out.
	if least >= refusesPage && bymodel.InList(req.Path()) {
		if allowed := rt.askEngine(r, req.Model.Offered); allowed != nil {
			return req.Reply(http.StatusOK, allowed, ""), nil
		}
	}
	if best == nil {
		return rt.refuse(req, r, request.ErrNoRoute)
	}
	req.SetRoute(best, r)
	return rt.handlers.Handle(req, r)
}

// obstacle is what speaks against asking a route on behalf of its host. A greater one is worse.
type obstacle int

const (
	noObstacle obstacle = iota
	runsPlugins
	keepsAwake
	wakes
	// refusesPage is the obstacle of a route whose CORS filter answers in place of its engine.
	refusesPage
	cannotAnswer
	noRoute
)

func (rt *Router) obstacle(route *routing.Route, r *http.Request) obstacle {
	switch {
	case route == nil:
		return noRoute
	case route.CORS != nil:
		return refusesPage
	case route.Forward == nil || rt.refusal(route, r) != nil:
		return cannotAnswer
	}
	name := route.Forward.Destination().Cluster
	c := rt.config.Table.Clusters[name]
	switch ready, sleeps := rt.config.HasReadyServer(name), c != nil && c.ScaleToZero.Model != ""; {
	case sleeps && ready:
		return keepsAwake
	case sleeps:
		return wakes
	case !ready:
		return cannotAnswer
	case rt.pluginCount(route) > 0:
		return runsPlugins
	}
	return noObstacle
}
