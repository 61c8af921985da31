package modelhost

import (
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// listedModel is a model in OpenAI's API. Clients require all of these fields.
type listedModel struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// list answers with the models whose routes admit the request, or with the wanted one of them.
func (rt *Router) list(req *request.Request, r *http.Request, wanted string) (*http.Response, error) {
	admitted := slices.DeleteFunc(slices.Clone(req.Model.Offered), func(m *routing.Model) bool { return m.Name == "" || rt.refusal(m.Route, r) != nil })
	models, forPage := rt.modelsOfPage(req, r, admitted)
	names := make([]string, len(models))
	for i, m := range models {
		names[i] = m.Name
	}
	slices.Sort(names)
	names = slices.Compact(names)
	list := make([]listedModel, len(names))
	for i, name := range names {
		list[i] = listedModel{ID: name, Object: "model", OwnedBy: "gangway"}
	}
	var answer any = map[string]any{"object": "list", "data": list}
	if i := slices.Index(names, wanted); i >= 0 {
		answer = list[i]
	}
	outcome := bymodel.List(names, wanted, req.Route != nil)
	if outcome == bymodel.ToDefault {
		return rt.handlers.Handle(req, r)
	}
	maps.Copy(req.ResponseHeaders(), forPage)
	if outcome != bymodel.Listed {
		return rt.refuse(req, r, errorOf(outcome, wanted))
	}
	return rt.answer(req, r, func() (*http.Response, error) { return req.ReplyJSON(answer), nil })
}
