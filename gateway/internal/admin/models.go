package admin

import (
	"net/http"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// readModel does what the proxy does on a host whose routes match on the model name: it puts the model into the routing
// header, and sets the response for the case that no route matches. It returns true if the proxy itself responds with
// its list of models.
func (e *explanation) readModel(routes *routing.Routes) (listed bool) {
	r := e.request
	models, decides := routes.Models(r.Request, r.path)
	host := modelrouting.Host{HasModels: len(models) > 0, Decides: decides, Matches: routes.Match(r.Request, r.path) != nil}
	if !host.Applies(r.Request, r.path) {
		return false
	}
	set := sets.New[string]()
	for _, m := range models {
		set.Insert(m.Name)
	}
	names := sets.List(set.Delete(""))
	name, asksForList := modelrouting.ListEntry(r.Request, r.path)
	outcome := modelrouting.List(names, name, host.Matches)
	if !asksForList {
		name = modelrouting.Name(r.Request, r.body())
		modelrouting.Select(r.Request, name)
		outcome = modelrouting.Unmatched(r.Request, name)
	}
	switch outcome {
	case modelrouting.Listed:
		e.respond(http.StatusOK, "the proxy responds with those of the following models that the client can access: %s", enumerate(names))
	case modelrouting.UnknownModel:
		e.respond(http.StatusNotFound, "the model %q does not exist; the host serves %s", name, enumerate(names))
	case modelrouting.MissingModel:
		e.respond(http.StatusBadRequest, "the request does not specify a model; the host serves %s", enumerate(names))
	}
	return outcome == modelrouting.Listed
}

// body returns a minimal JSON body for a POST or a request that names a model, and nil for other requests.
func (r *request) body() *payload.Request {
	if r.model == "" && r.Method != http.MethodPost {
		return nil
	}
	p, _ := payload.Scan([]byte("{}"), "") // Scanning valid JSON cannot fail.
	if r.model != "" {
		p = p.With(p.ModelEdit(r.model))
	}
	return p
}
