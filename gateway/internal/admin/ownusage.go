package admin

import (
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// explainOwnUsage sets the result and returns true if the proxy itself responds to the request, because it is for the
// client's own usage endpoint.
func (e *explanation) explainOwnUsage(routes *routing.Routes) bool {
	r := e.request
	matched, backendPath := routes.Match(r.Request, r.path), r.path
	if matched != nil && matched.Forward != nil {
		backendPath = matched.Forward.Path.Apply(r.path)
	}
	if e.gateway.envoy || !modelrouting.AsksForUsage(r.Request, r.path, backendPath) {
		return false
	}
	named, _ := routes.Models(r.Request, r.path)
	hasModels := len(named) > 0
	routes.Trace(r.Request, r.path, func(route *routing.Route, _ string) { hasModels = hasModels || e.gateway.isOfModel(route) })
	switch {
	case !hasModels, matched != nil && matched.Closed == "" && !e.gateway.isOfModel(matched):
		return false
	case routing.IsPreflight(r.Request):
		e.respond(http.StatusOK, "the proxy responds to this preflight request and allows it if any model's CORS filter does")
	default:
		e.respond(http.StatusOK, "the proxy responds with the client's own usage if any model's TokenPolicy accepts the API key or token")
	}
	return true
}

func (g *gateway) isOfModel(route *routing.Route) bool {
	if route.Forward == nil {
		return slices.ContainsFunc(route.Filters, func(ref routing.FilterRef) bool {
			rules, _ := routerules.Decode(ref.ID)
			return rules.Unlisted
		})
	}
	return slices.ContainsFunc(route.Forward.Destinations(), func(to routing.Destination) bool { return g.isModel(ir.WeightedBackend{Backend: to.Cluster}) })
}
