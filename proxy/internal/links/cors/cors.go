// Package cors decides for a host with several routes, and so with the filters of several teams, what a web page may read.
//
// A preflight names no model, so it passes if any route would allow the request. That gives a page nothing yet: only the
// route of the model decides whether it can read the response.
package cors

import (
	"context"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	allowOrigin      = "Access-Control-Allow-Origin"
	allowCredentials = "Access-Control-Allow-Credentials"
	allowHeaders     = "Access-Control-Allow-Headers"
	requestHeaders   = "Access-Control-Request-Headers"
	requestMethod    = "Access-Control-Request-Method"

	// engineTimeout is how long the list of models waits for an engine.
	engineTimeout = 2 * time.Second
)

// Allow returns the headers of a route whose filter allows a request, or nil. It prefers one that allows credentials,
// because a request does not say whether its page needs that.
func Allow(r *http.Request, routes ...*routing.Route) (allowed http.Header) {
	for _, route := range routes {
		if route == nil || route.CORS == nil {
			continue
		}
		h := http.Header{"Vary": {"Origin"}}
		route.CORS.Apply(r, h)
		if h[allowOrigin] == nil || routing.IsPreflight(r) && !bymodel.PreflightPasses(r, h) {
			continue
		}
		if h[allowCredentials] != nil {
			return h
		}
		if allowed == nil {
			allowed = h
		}
	}
	return allowed
}

// AskEngine returns the headers with which an engine would let the page of a request read its response, or nil. The
// engine gets a preflight, and so no header of the client but the origin.
func AskEngine(r *http.Request, engine http.RoundTripper) http.Header {
	ctx, cancel := context.WithTimeout(r.Context(), engineTimeout)
	defer cancel()
	origin, question := r.Header.Get("Origin"), r.Clone(ctx)
	question.Method, question.Body, question.ContentLength, question.URL.RawQuery = http.MethodOptions, http.NoBody, 0, ""
	question.Header = http.Header{"Origin": {origin}, requestMethod: {http.MethodGet}}
	answer, err := engine.RoundTrip(question)
	if err != nil {
		return nil
	}
	defer answer.Body.Close()
	if allowed := answer.Header.Get(allowOrigin); allowed != origin && allowed != "*" {
		return nil
	}
	h := Open(r)
	if answer.Header.Get(allowCredentials) == "true" {
		h.Set(allowCredentials, "true")
	}
	return h
}

// Open returns the headers that let the page of a request read the response. A preflight gets the headers that it asks for.
func Open(r *http.Request) http.Header {
	return http.Header{allowOrigin: {r.Header.Get("Origin")}, allowHeaders: r.Header[requestHeaders], "Vary": {"Origin"}}
}
