package proxy

import (
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/cors"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// withCORS answers preflight requests, and lets web pages read all other responses, also errors.
func withCORS(t target, next handler) handler {
	filter := t.route.CORS
	if filter == nil {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		filter.Apply(r, e.responseHeaders())
		if routing.IsPreflight(r) {
			return e.reply(http.StatusOK, http.Header{}, ""), nil
		}
		response, err := next(e, r)
		if err == nil && e.toModel() {
			cors.Withdraw(response.Header)
		}
		return response, err
	}
}

// allowPage is for a response that precedes the choice of a route. It reports whether it lets a page read it.
func (e *exchange) allowPage(r *http.Request) bool {
	allowed := e.allowedByAny(r)
	if allowed != nil {
		maps.Copy(e.responseHeaders(), allowed)
	}
	return allowed != nil
}

// allowedByAny asks the filters of all routes that a request can end up with.
func (e *exchange) allowedByAny(r *http.Request) http.Header {
	if r.Header["Origin"] == nil {
		return nil
	}
	var models []*routing.Model
	if e.host != nil {
		models = e.host.models
	} else if chain := e.config.chain(r); e.route == nil && chain != nil && chain.Routes != nil {
		models, _ = chain.Routes.Models(r, e.path) // The path is not one of theirs.
	}
	routes := []*routing.Route{e.route}
	for _, m := range models {
		routes = append(routes, m.Route)
	}
	return cors.Allow(r, routes...)
}

// modelsOfPage returns those of the models that the page of a request may call, and what their engines allow
// it. If the page cannot read the list anyway, it returns all: other clients than browsers can send Origin too.
func (e *exchange) modelsOfPage(r *http.Request, models []*routing.Model) ([]*routing.Model, http.Header) {
	if r.Header["Origin"] == nil {
		return models, nil
	}
	byEngines := e.askEngine(r, models)
	open := slices.DeleteFunc(slices.Clone(models), func(m *routing.Model) bool {
		if m.Route.CORS == nil {
			return byEngines == nil
		}
		return cors.Allow(r, m.Route) == nil
	})
	if readable := byEngines != nil || e.allowedByAny(r) != nil; readable {
		return open, byEngines
	}
	return models, nil
}

// askEngine returns what the models without a filter allow a page. As for a preflight, one engine speaks for all.
func (e *exchange) askEngine(r *http.Request, models []*routing.Model) http.Header {
	best, least := (*routing.Route)(nil), refusesPage
	for _, m := range models {
		if o := e.obstacle(m.Route, r); o < least {
			best, least = m.Route, o
		}
	}
	switch least {
	case refusesPage:
		return nil
	case wakes:
		return cors.Open(r) // A list wakes no model, and this is the default of engines.
	}
	if engine := e.config.clusters[best.Forward.Destination().Cluster]; engine != nil {
		return cors.AskEngine(r, engine)
	}
	return nil
}
