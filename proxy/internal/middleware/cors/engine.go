package cors

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// PreflightHeaders returns the headers of a preflight request that asks an engine whether it would allow r. They
// contain no API key or cookie.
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

// Granted returns the CORS headers that an engine's preflight response grants, or nil if the browser would not go on to
// send its request. It builds new headers, so that one engine's malformed response cannot corrupt the response for the
// whole host.
func Granted(preflight *http.Request, status int, response http.Header) http.Header {
	origin := response.Get(allowOrigin)
	if status/100 != 2 || origin != "*" && origin != preflight.Header.Get("Origin") {
		return nil
	}
	h, explicit := permissiveHeaders(preflight), response.Clone()
	for _, name := range []string{allowHeaders, allowMethods} {
		if response.Get(name) == "*" {
			explicit[name] = h[name]
		}
	}
	if !modelrouting.PreflightPasses(preflight, explicit) {
		return nil
	}
	for _, name := range []string{allowOrigin, allowPrivateNetwork, maxAge} {
		if value := response.Get(name); value != "" {
			h.Set(name, value)
		}
	}
	// Browsers accept credentials only if the origin is named explicitly, not with "*".
	if origin != "*" && AllowsCredentials(response) {
		h.Set(allowCredentials, "true")
	}
	return h
}

// Presumed returns the CORS headers to assume for an engine that is scaled to zero and so cannot be asked. They let a
// preflight pass even with credentials, because the engine's response to the actual request still decides what the page
// can read.
func Presumed(r *http.Request) http.Header {
	h := permissiveHeaders(r)
	if r.Method == http.MethodOptions {
		h.Set(allowCredentials, "true")
	}
	return h
}
