package routing

import (
	"errors"
	"fmt"
	"net/http"

	corsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/cors/v3"
	"google.golang.org/protobuf/types/known/anypb"
)

// CORS is a Route's cross-origin policy. It determines which web pages from other origins may access the Route.
type CORS struct {
	origins []condition
	policy  *corsv3.CorsPolicy
}

const corsFilter = "envoy.filters.http.cors"

// compileCORS compiles the CORS policy in a route's per-filter configuration. It returns nil if there is no policy.
func compileCORS(filters map[string]*anypb.Any) (*CORS, error) {
	var c *CORS
	for name, config := range filters {
		if name != corsFilter {
			return nil, fmt.Errorf("typed_per_filter_config has %q; this proxy supports only %s", name, corsFilter)
		}
		c = &CORS{policy: &corsv3.CorsPolicy{}}
		if err := unpack("typed_per_filter_config", config, c.policy); err != nil {
			return nil, err
		}
		if p := c.policy.GetForwardNotMatchingPreflights(); p == nil || p.GetValue() {
			return nil, errors.New("typed_per_filter_config: forward_not_matching_preflights is not supported by this proxy; set it to false")
		}
		for i, m := range c.policy.GetAllowOriginStringMatch() {
			origin, err := compileString(m)
			if err != nil {
				return nil, fmt.Errorf("typed_per_filter_config: allow_origin_string_match[%d]: %w", i, err)
			}
			c.origins = append(c.origins, origin)
		}
	}
	return c, nil
}

// IsPreflight reports whether r is a CORS preflight, in which a browser asks for permission to send another request.
// The response to a preflight has no body.
func IsPreflight(r *http.Request) bool {
	return r.Method == http.MethodOptions && r.Header.Get("Origin") != "" && r.Header.Get("Access-Control-Request-Method") != ""
}

// Apply adds the CORS response headers to h if the request's origin is allowed. Without them, a browser does not show
// the response to a web page from another origin.
func (c *CORS) Apply(r *http.Request, h http.Header) {
	origin := r.Header.Get("Origin")
	if !c.allows(origin) {
		return
	}
	set := func(name, value string) {
		if value != "" {
			h.Set(name, value)
		}
	}
	set("Access-Control-Allow-Origin", origin)
	set("Access-Control-Expose-Headers", c.policy.GetExposeHeaders())
	if c.policy.GetAllowCredentials().GetValue() {
		set("Access-Control-Allow-Credentials", "true")
	}
	if !IsPreflight(r) {
		return
	}
	set("Access-Control-Allow-Methods", allowed(c.policy.GetAllowMethods(), r.Header.Get("Access-Control-Request-Method")))
	set("Access-Control-Allow-Headers", allowed(c.policy.GetAllowHeaders(), r.Header.Get("Access-Control-Request-Headers")))
	set("Access-Control-Max-Age", c.policy.GetMaxAge())
}

func (c *CORS) allows(origin string) bool {
	for _, matches := range c.origins {
		if origin != "" && matches(origin) {
			return true
		}
	}
	return false
}

// allowed returns the value for an Access-Control-Allow header. If list is "*", it echoes the requested values, because
// browsers do not treat "*" as a wildcard in requests with credentials.
func allowed(list, requested string) string {
	if list == "*" {
		return requested
	}
	return list
}
