package modelrouter

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/modelcatalog"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// list responds with the list of models that the client may use. If wanted is not empty, it responds with only the
// model of that name.
func (rt *Router) list(req *request.Request, r *http.Request, wanted string) (*http.Response, error) {
	admitted := slices.DeleteFunc(slices.Clone(req.Model.Offered), func(m *routing.Model) bool {
		accounts, err := rt.Accounts(req, m.Route, r)
		return m.Name == "" || err != nil || !accounts.MayUse(m.Name)
	})
	models, forPage := rt.modelsOfPage(req, r, admitted)
	routes := map[string][]*routing.Route{}
	for _, m := range models {
		switch known := routes[m.Name]; {
		case len(known) == 0, known[0].Forward == nil: // A model can have additional routes, which only reject its closed paths.
			routes[m.Name] = []*routing.Route{m.Route}
		case rt.shareName(known[0], m.Route):
			routes[m.Name] = append(known, m.Route)
		}
	}
	names := slices.Sorted(maps.Keys(routes))
	outcome := modelrouting.List(names, wanted, req.Route != nil)
	if outcome == modelrouting.ToDefault {
		return rt.handlers.Handle(req, r)
	}
	maps.Copy(req.ResponseHeaders(), forPage)
	if outcome != modelrouting.Listed {
		return rt.reject(req, r, errorOf(outcome, wanted))
	}
	return rt.respondForHost(req, r, func() (*http.Response, error) {
		if wanted != "" {
			return req.ReplyJSON(rt.entries([]string{wanted}, routes)[0]), nil
		}
		return req.ReplyJSON(map[string]any{"object": "list", "data": rt.entries(names, routes)}), nil
	})
}

// shareName reports whether two routes that match the same model name split that name's traffic between them.
func (rt *Router) shareName(a, b *routing.Route) bool {
	return rt.config.Rules(a).SharesAlias && rt.config.Rules(b).SharesAlias && xdsname.RouteNamespace(a.Name) == xdsname.RouteNamespace(b.Name)
}

// entries returns the model list entry for each name, built from the cards of its routes' backends. An alias gets the
// card of the model behind it.
func (rt *Router) entries(names []string, routes map[string][]*routing.Route) []json.RawMessage {
	var backends []string
	for _, name := range names {
		for _, route := range routes[name] {
			backends = append(backends, backendsOf(route)...)
		}
	}
	rt.catalog.Refresh(rt.config, backends)
	entries := make([]json.RawMessage, len(names))
	for i, name := range names {
		var cards []modelcatalog.Card
		for _, route := range routes[name] {
			cards = append(cards, rt.catalog.Card(backendsOf(route), cmp.Or(rt.config.Rules(route).Model, name)))
		}
		entries[i] = modelcatalog.WithSmallestContext(cards).Entry(name)
	}
	return entries
}

func backendsOf(route *routing.Route) (backends []string) {
	if route.Forward == nil {
		return nil
	}
	for _, to := range route.Forward.Destinations() {
		backends = append(backends, to.Cluster)
	}
	return backends
}
