package admin

import (
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// readModel does what a data plane does on a host whose routes match the model: it puts the model into the header, and sets
// the response for the case that no route matches. It returns true if the data plane answers with its list of models.
func (e *explanation) readModel(routes *routing.Routes) (listed bool) {
	r := e.request
	models, decides := routes.Models(r.Request, r.path)
	host := bymodel.Host{HasModels: len(models) > 0, Decides: decides, Matches: routes.Match(r.Request, r.path) != nil}
	if !host.Applies(r.Request, r.path) {
		return false
	}
	set := sets.New[string]()
	for _, m := range models {
		set.Insert(m.Name)
	}
	names := sets.List(set.Delete(""))
	name, asksForList := bymodel.ListEntry(r.Request, r.path)
	outcome := bymodel.List(names, name, host.Matches)
	if !asksForList {
		name = bymodel.Name(r.Request, r.body())
		bymodel.Select(r.Request, name)
		outcome = bymodel.Unmatched(r.Request, name)
	}
	switch outcome {
	case bymodel.Listed:
		e.respond(http.StatusOK, "the data plane answers from the models that the client may use, of these: %s", enumerate(names))
	case bymodel.UnknownModel:
		e.respond(http.StatusNotFound, "the model %q does not exist; the host has %s", name, enumerate(names))
	case bymodel.MissingModel:
		e.respond(http.StatusBadRequest, "the request names no model; the host has %s", enumerate(names))
	}
	return outcome == bymodel.Listed
}

// answerPreflight returns true if the request is a preflight that a CORS filter answers, or that has no route of its own.
func (e *explanation) answerPreflight(routes *routing.Routes) bool {
	r := e.request
	if !routing.IsPreflight(r.Request) {
		return false
	}
	own := routes.Match(r.Request, r.path)
	models, decides := routes.Models(r.Request, r.path)
	asked := []*routing.Route{own}
	for _, m := range models {
		if decides || own == nil {
			asked = append(asked, m.Route)
		}
	}
	byFilter := func(route *routing.Route, verdict string) {
		namespace, rest, _ := strings.Cut(route.Name, "/")
		name, _, _ := strings.Cut(rest, "/")
		e.respond(http.StatusOK, "the CORS filter of %s/%s %s this preflight request, and the data plane answers it", namespace, name, verdict)
	}
	for _, route := range asked {
		if answer := (http.Header{}); route != nil && route.CORS != nil {
			if route.CORS.Apply(r.Request, answer); bymodel.PreflightPasses(r.Request, answer) {
				byFilter(route, "allows")
				return true
			}
		}
	}
	switch {
	case decides:
		e.respond(0, "no CORS filter allows this preflight request; if the host has a model without one and without API keys, its server answers")
	case own != nil && own.CORS != nil:
		byFilter(own, "does not allow")
	default:
		return false
	}
	return true
}

// body returns that of a POST or of a request with a model, and nil for others.
func (r *request) body() *payload.Request {
	if r.model == "" && r.Method != http.MethodPost {
		return nil
	}
	p, _ := payload.Scan([]byte("{}"), "") // It is JSON.
	if r.model != "" {
		p = p.With(p.ModelEdit(r.model))
	}
	return p
}
