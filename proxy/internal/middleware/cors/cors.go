// Package cors handles cross-origin requests. It applies a route's CORS filter, and decides what a web page may read
// from a host that has several routes, and therefore the filters of several teams.
//
// A preflight request does not name a model, so it passes if any route would allow the request. That alone grants the
// page nothing: only the route of the requested model decides whether the page can read the response.
package cors

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	allowOrigin      = "Access-Control-Allow-Origin"
	allowCredentials = "Access-Control-Allow-Credentials"
	allowHeaders     = "Access-Control-Allow-Headers"
	requestHeaders   = "Access-Control-Request-Headers"
	requestMethod    = "Access-Control-Request-Method"
	allowMethods     = "Access-Control-Allow-Methods"
	maxAge           = "Access-Control-Max-Age"

	allowPrivateNetwork   = "Access-Control-Allow-Private-Network"
	requestPrivateNetwork = "Access-Control-Request-Private-Network"
)

// Allow returns the CORS response headers of the most permissive route that allows the request, or nil if no route's
// CORS filter allows it.
func Allow(r *http.Request, routes ...*routing.Route) (allowed http.Header) {
	for _, route := range routes {
		if route == nil || route.CORS == nil {
			continue
		}
		h := http.Header{"Vary": {"Origin"}}
		route.CORS.Apply(r, h)
		if h[allowOrigin] == nil || routing.IsPreflight(r) && !modelrouting.PreflightPasses(r, h) {
			continue
		}
		allowed = MorePermissive(allowed, h)
	}
	return allowed
}

// MorePermissive picks one of two sets of CORS response headers, either of which can be nil. It returns second if first
// is nil, or if only second allows credentials. Otherwise it returns first. Headers that allow credentials are
// preferred, because a request does not say whether the web page that sent it needs credentials.
func MorePermissive(first, second http.Header) http.Header {
	if first == nil || !AllowsCredentials(first) && AllowsCredentials(second) {
		return second
	}
	return first
}

// AllowsCredentials reports whether the response headers let a web page send credentials, such as cookies.
func AllowsCredentials(response http.Header) bool { return response.Get(allowCredentials) == "true" }

// permissiveHeaders returns CORS headers that let the requesting page read the response. For a preflight, they allow
// the requested method and headers.
func permissiveHeaders(r *http.Request) http.Header {
	return http.Header{
		allowOrigin:  {r.Header.Get("Origin")},
		allowHeaders: r.Header[requestHeaders],
		allowMethods: r.Header[requestMethod],
		"Vary":       {"Origin"},
	}
}
