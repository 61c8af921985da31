package cors

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// PreflightHeaders returns the headers of the preflight with which to ask an engine about a request. They have no key or cookie.
func PreflightHeaders(r *http.Request) http.Header {
	h := http.Header{"Origin": {r.Header.Get("Origin")}, requestMethod: {r.Method}}
	if r.Method != http.MethodOptions {
		return h
	}
	for _, name := range []string{requestMethod, requestHeaders, requestPrivateNetwork} {
		if value := r.Header.Get(name); value != "" {
			h.Set(name, value)
		}
	}
	return h
}

// Granted returns what an engine's answer to a preflight allows, or nil if the browser would not send its request. The
// headers are written anew, so that a malformed answer of one engine cannot spoil the answer of its host.
func Granted(preflight *http.Request, status int, answer http.Header) http.Header {
	origin := answer.Get(allowOrigin)
	if status/100 != 2 || origin != "*" && origin != preflight.Header.Get("Origin") {
		return nil
	}
	h, explicit := open(preflight), answer.Clone()
	for _, name := range []string{allowHeaders, allowMethods} {
		if answer.Get(name) == "*" {
			explicit[name] = h[name]
		}
	}
	if !modelrouting.PreflightPasses(preflight, explicit) {
		return nil
	}
	for _, name := range []string{allowOrigin, allowPrivateNetwork, maxAge} {
		if value := answer.Get(name); value != "" {
			h.Set(name, value)
		}
	}
	// Browsers accept credentials only for an origin that is named.
	if origin != "*" && AllowsCredentials(answer) {
		h.Set(allowCredentials, "true")
	}
	return h
}

// Presumed stands in for the answer of an engine that sleeps. A preflight passes even with credentials, because the engine's
// response to the request itself still decides what the page can read.
func Presumed(r *http.Request) http.Header {
	h := open(r)
	if r.Method == http.MethodOptions {
		h.Set(allowCredentials, "true")
	}
	return h
}
