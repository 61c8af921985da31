package admin

import (
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const asksEngines = "the proxy queries the engines of all models that have neither a CORS filter nor API keys, and returns the most permissive response"

// explainPreflight sets the result and returns true if the request is a CORS preflight that a CORS filter handles, or
// that has no route of its own because several models share the host.
func (e *explanation) explainPreflight(routes *routing.Routes) bool {
	r := e.request
	if !routing.IsPreflight(r.Request) {
		return false
	}
	own := routes.Match(r.Request, r.path)
	models, isSharedHost := routes.Models(r.Request, r.path)
	asked := []*routing.Route{own}
	if isSharedHost || own == nil {
		for _, m := range models {
			asked = append(asked, m.Route)
		}
	}
	switch allowing, withCredentials := mostPermissive(r.Request, asked); {
	case allowing != nil && isSharedHost && !withCredentials:
		e.respond(http.StatusOK, "the CORS filter of %s allows this preflight request, but without credentials; %s", objectOf(allowing), asksEngines)
	case allowing != nil:
		e.respond(http.StatusOK, "the CORS filter of %s allows this preflight request, and the proxy responds to it", objectOf(allowing))
	case isSharedHost:
		e.respond(0, "no CORS filter allows this preflight request; %s", asksEngines)
	case own != nil && own.CORS != nil:
		e.respond(http.StatusOK, "the CORS filter of %s does not allow this preflight request, and the proxy responds to it", objectOf(own))
	default:
		return false
	}
	return true
}

// mostPermissive returns the first route whose CORS filter allows a preflight request with credentials, or else the
// first route that allows it without credentials.
func mostPermissive(r *http.Request, routes []*routing.Route) (allowing *routing.Route, withCredentials bool) {
	for _, route := range routes {
		if route == nil || route.CORS == nil {
			continue
		}
		header := http.Header{}
		route.CORS.Apply(r, header)
		switch {
		case !modelrouting.PreflightPasses(r, header):
		case header.Get("Access-Control-Allow-Credentials") == "true":
			return route, true
		case allowing == nil:
			allowing = route
		}
	}
	return allowing, false
}

// objectOf returns the NAMESPACE/NAME of the route object from which a compiled route was generated.
func objectOf(route *routing.Route) string {
	namespace, rest, _ := strings.Cut(route.Name, "/")
	name, _, _ := strings.Cut(rest, "/")
	return namespace + "/" + name
}
