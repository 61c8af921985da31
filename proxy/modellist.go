package proxy

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// listedModel is a model in OpenAI's API. Clients require all of these fields.
type listedModel struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// listModels answers with the models whose routes admit the request, or with the wanted one of them.
func (e *exchange) listModels(r *http.Request, wanted string) (*http.Response, error) {
	admitted := slices.DeleteFunc(slices.Clone(e.host.models), func(m *routing.Model) bool { return m.Name == "" || e.refusal(m.Route, r) != nil })
	models, forPage := e.modelsOfPage(r, admitted)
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
	outcome := bymodel.List(names, wanted, e.route != nil)
	if outcome == bymodel.ToDefault {
		return e.config.handler(e.target)(e, r)
	}
	maps.Copy(e.responseHeaders(), forPage)
	if outcome != bymodel.Listed {
		return e.refuseForHost(r, refusalOf(outcome, wanted))
	}
	return e.answerForHost(r, func(e *exchange, _ *http.Request) (*http.Response, error) {
		text, _ := json.Marshal(answer) // It has only strings and numbers.
		return e.reply(http.StatusOK, http.Header{"Content-Type": {"application/json"}}, string(text)+"\n"), nil
	})
}
