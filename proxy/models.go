package proxy

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNoModel = &failure{status: http.StatusBadRequest, code: "missing_model", message: `the body of the request must have "model" as a string; GET /v1/models lists the names`}

func modelNotFound(name string) error {
	return &failure{status: http.StatusNotFound, code: "model_not_found", message: fmt.Sprintf("the model %.256q does not exist; GET /v1/models lists the names", name)}
}

// modelHost is what a request knows of a host on which its model selects its route.
type modelHost struct {
	routes *routing.Routes
	models []*routing.Model
	// name is the model of the request.
	name string
	// answer ends the chain of a request that the data plane answers for the whole host.
	answer handler
}

// findModels sets e.host if the route that the headers have matched is not final.
func (e *exchange) findModels(routes *routing.Routes, r *http.Request) {
	// The messages of gRPC are no JSON, and its clients can wait for a response before they end them.
	if e.grpc && (e.route == nil || e.cluster != nil && e.cluster.HTTP2()) {
		return
	}
	models, decides := routes.Models(r, e.path)
	if (bymodel.Host{HasModels: len(models) > 0, Decides: decides, Matches: e.route != nil}).Applies(r, e.path) {
		e.host = &modelHost{routes: routes, models: models}
	}
}

// routeByModel matches a request again with the model of its body, and handles it.
func (e *exchange) routeByModel(r *http.Request) (*http.Response, error) {
	if entry, asks := bymodel.ListEntry(r, e.path); asks {
		return e.listModels(r, entry)
	}
	// A stranger must not occupy the memory for bodies.
	if err := e.stranger(r); err != nil && r.Body != nil {
		return e.refuseForHost(r, err)
	}
	name, err := e.readModel(r)
	if err != nil && !unreadable(err) {
		return e.refuseForHost(r, err)
	}
	if claim := e.config.responseKey.Claim(r.Method, e.path, e.scan.request); claim != nil {
		// The id also has precedence over the header: a client must not choose the policies that apply to a response.
		name, err = claim.Model(e.host.models), notFound(claim.NotFound())
	}
	if bymodel.Select(r, name) {
		e.host.name = name
	}
	switch e.setRoute(e.host.routes.Match(r, e.path), r); {
	case routing.IsPreflight(r):
		return e.preflight(r)
	case e.route != nil:
		return e.config.handler(e.target)(e, r)
	case err == nil:
		err = refusalOf(bymodel.Unmatched(r, name), name)
	}
	return e.refuseForHost(r, err)
}

func refusalOf(outcome bymodel.Outcome, name string) error {
	switch outcome {
	case bymodel.UnknownModel:
		return modelNotFound(name)
	case bymodel.MissingModel:
		return errNoModel
	}
	return errNoRoute
}

// readModel returns the model of a request.
func (e *exchange) readModel(r *http.Request) (string, error) {
	if r.Body == nil {
		return bymodel.Name(r, nil), nil
	}
	p, err := e.payload(r)
	if err != nil {
		return "", err
	}
	if kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); !p.Form && !strings.HasSuffix(kind, "json") {
		// With curl's default, a server would read the body as a form.
		r.Header.Set("Content-Type", "application/json")
	}
	return bymodel.Name(r, p), nil
}

// preflight handles the question of a browser that no CORS filter has allowed. Engines answer it themselves. The state
// of one model must not keep browsers from the others.
func (e *exchange) preflight(r *http.Request) (*http.Response, error) {
	best, least, header := e.route, e.obstacle(e.route, r), r.Header[routing.ModelHeader]
	for _, m := range e.host.models {
		if o := e.obstacle(m.Route, r); o < least && r.Body == nil {
			if r.Header.Set(routing.ModelHeader, m.Name); e.host.routes.Match(r, e.path) == m.Route {
				best, least, header = m.Route, o, []string{m.Name}
			}
		}
	}
	if r.Header[routing.ModelHeader] = header; header == nil {
		delete(r.Header, routing.ModelHeader)
	}
	// The data plane serves the list of models also where their paths leave it out.
	if least >= refusesPage && bymodel.InList(e.path) {
		if allowed := e.askEngine(r, e.host.models); allowed != nil {
			return e.reply(http.StatusOK, allowed, ""), nil
		}
	}
	if best == nil {
		return e.refuseForHost(r, errNoRoute)
	}
	e.setRoute(best, r)
	return e.config.handler(e.target)(e, r)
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

func (e *exchange) obstacle(route *routing.Route, r *http.Request) obstacle {
	if route == nil {
		return noRoute
	}
	if route.CORS != nil {
		return refusesPage
	}
	if route.Forward == nil || e.refusal(route, r) != nil {
		return cannotAnswer
	}
	c := e.config.table.Clusters[route.Forward.Destination().Cluster]
	switch ready, sleeps := c != nil && hasReadyServer(e.config.table, c), c != nil && c.ScaleToZero.Model != ""; {
	case sleeps && ready:
		return keepsAwake
	case sleeps:
		return wakes
	case !ready:
		return cannotAnswer
	case e.pluginCount(route) > 0:
		return runsPlugins
	}
	return noObstacle
}

func (e *exchange) pluginCount(route *routing.Route) int {
	return len(target{route: route, table: e.config.table}.filters(filter.Wasm))
}

// stranger returns an error if no route that a request can end up with accepts its API key.
func (e *exchange) stranger(r *http.Request) (err error) {
	for _, m := range e.host.models {
		if err = e.refusal(m.Route, r); err == nil || errors.Is(err, errClosed) {
			return nil
		}
	}
	if e.route != nil && e.refusal(e.route, r) == nil {
		return nil
	}
	return err
}

// refusal returns why a route does not admit a request, or nil. It has no effect on the request.
func (e *exchange) refusal(route *routing.Route, r *http.Request) error {
	if unenforced(route, e.config.table) != nil {
		return errClosed
	}
	return e.keyRefusal(route, r)
}

// answerForHost passes a request through the access rules of a route, if possible one that admits it, and then to answer.
func (e *exchange) answerForHost(r *http.Request, answer handler) (*http.Response, error) {
	gate, admits := cmp.Or(e.route, e.host.models[0].Route), false
	for _, m := range e.host.models {
		// The plugins of one model should neither see nor fail the requests for the others.
		if (!admits || e.pluginCount(m.Route) < e.pluginCount(gate)) && e.refusal(m.Route, r) == nil {
			gate, admits = m.Route, true
		}
	}
	e.allowPage(r)
	// The request does not count for that route.
	e.setRoute(nil, r)
	e.target, e.host.answer = target{route: gate}, answer
	return e.config.handler(e.target)(e, r)
}

func (e *exchange) refuseForHost(r *http.Request, err error) (*http.Response, error) {
	return e.answerForHost(r, func(*exchange, *http.Request) (*http.Response, error) { return nil, err })
}
