package proxy

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/routing"
)

const modelsPath = "/v1/models"

// listedModel is a model in OpenAI's API. Clients require all of these fields.
type listedModel struct {
	ID      string `json:"id"`
	Object  string `json:"object"`
	Created int64  `json:"created"`
	OwnedBy string `json:"owned_by"`
}

// asksForList reports whether a request is for the list of models, or for one of its entries.
func (e *exchange) asksForList(r *http.Request) bool {
	return (r.Method == http.MethodGet || r.Method == http.MethodHead) && r.Header[routing.ModelHeader] == nil &&
		(e.path == modelsPath || strings.HasPrefix(e.path, modelsPath+"/"))
}

// listModels answers with the models whose routes admit the request.
func (e *exchange) listModels(r *http.Request) (*http.Response, error) {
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
	wanted, _ := url.PathUnescape(strings.TrimPrefix(e.path[len(modelsPath):], "/")) // The path is canonical.
	switch i := slices.Index(names, wanted); {
	case i >= 0:
		answer = list[i]
	case wanted != "" && e.route != nil, len(names) == 0 && e.route != nil:
		return e.config.handler(e.target)(e, r) // The default of the host knows its own names.
	case wanted != "":
		maps.Copy(e.responseHeaders(), forPage)
		return e.refuseForHost(r, modelNotFound(wanted))
	}
	maps.Copy(e.responseHeaders(), forPage)
	return e.answerForHost(r, func(e *exchange, _ *http.Request) (*http.Response, error) {
		text, _ := json.Marshal(answer) // It has only strings and numbers.
		return e.reply(http.StatusOK, http.Header{"Content-Type": {"application/json"}}, string(text)+"\n"), nil
	})
}
