package routing

import (
	"net/http"
	"slices"
	"strings"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// ModelHeader is the header that holds a request's model name, as in the Gateway API Inference Extension.
const ModelHeader = modelrouting.Header

// Model describes a Route that matches on the ModelHeader.
type Model struct {
	// Name is the model name that the Route matches. It is empty if the Route uses a regular expression.
	Name  string
	Route *Route

	// position is the Route's index among the routes of its host.
	position int
	// others holds all of the Route's conditions except for the model. headers holds only the conditions on the
	// client's headers.
	others, headers matcher
}

// Matches reports whether the Route would match a request that asked for this model. path is the canonical path.
func (m *Model) Matches(r *http.Request, path string) bool {
	return m.others.matches(&request{Request: r, path: path})
}

// addModel records the host's most recently added Route as a Model if it matches on the ModelHeader.
func (h *host) addModel(source *routev3.Route) {
	conditions := source.GetMatch().GetHeaders()
	i := slices.IndexFunc(conditions, func(c *routev3.HeaderMatcher) bool { return strings.EqualFold(c.GetName(), ModelHeader) })
	if i < 0 {
		return
	}
	last := len(h.routes) - 1
	m := &Model{Name: conditions[i].GetStringMatch().GetExact(), Route: h.routes[last], position: last, others: h.routes[last].matcher}
	m.others.headers = without(m.others.headers, ModelHeader)
	m.headers = matcher{path: func(string) bool { return true }, headers: without(m.others.headers, ":method")}
	h.models = append(h.models, m)
}

func without(conditions []namedCondition, name string) []namedCondition {
	return slices.DeleteFunc(slices.Clone(conditions), func(c namedCondition) bool { return c.name == name })
}

// Models returns the models that a request's client can call on the request's host, with any path and method. The
// second result, decides, is true if the choice of this request's Route depends on the requested model.
func (t *Routes) Models(r *http.Request, path string) (models []*Model, decides bool) {
	h := t.host(r.Host)
	if h == nil || len(h.models) == 0 {
		return nil, false
	}
	req := &request{Request: r, path: path}
	matched := h.position(req)
	models = make([]*Model, 0, len(h.models))
	for _, m := range h.models {
		if m.headers.matches(req) {
			models = append(models, m)
			decides = decides || m.position <= matched && m.others.matches(req)
		}
	}
	return models, decides
}
