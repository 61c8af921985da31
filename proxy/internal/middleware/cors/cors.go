// Package cors decides for a host with several routes, and so with the filters of several teams, what a web page may read.
//
// A preflight names no model, so it passes if any route would allow the request. That gives a page nothing yet: only the
// route of the model decides whether it can read the response.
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

// Allow returns the headers of the most permissive filter of the routes that allows a request, or nil.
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

// MorePermissive returns the first of two answers, which can be nil, unless the second allows more. One with credentials
// wins, because a request does not say whether its page needs them.
func MorePermissive(first, second http.Header) http.Header {
	if first == nil || !AllowsCredentials(first) && AllowsCredentials(second) {
		return second
	}
	return first
}

// AllowsCredentials reports whether an answer lets a page send cookies.
func AllowsCredentials(answer http.Header) bool { return answer.Get(allowCredentials) == "true" }

// open returns the headers that let the page of a request read the response. A preflight gets what it asks for.
func open(r *http.Request) http.Header {
	return http.Header{
		allowOrigin:  {r.Header.Get("Origin")},
		allowHeaders: r.Header[requestHeaders],
		allowMethods: r.Header[requestMethod],
		"Vary":       {"Origin"},
	}
}
