package xds

import (
	"regexp"
	"strconv"
	"strings"

	corsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/cors/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/corsorigins"
)

// corsFilter is the name of the HTTP filter for CORS, which affects only routes with a CorsPolicy.
const corsFilter = "envoy.filters.http.cors"

// corsPolicy returns the CORS filter's configuration for a route. If the allowed methods or headers contain *, the
// filter responds with the methods or headers that the preflight request asks for.
func corsPolicy(c *ir.CORS) (map[string]*anypb.Any, error) {
	policy := &corsv3.CorsPolicy{
		AllowMethods:                 strings.Join(c.AllowMethods, ", "),
		AllowHeaders:                 strings.Join(c.AllowHeaders, ", "),
		ExposeHeaders:                strings.Join(c.ExposeHeaders, ", "),
		AllowCredentials:             wrapperspb.Bool(c.AllowCredentials),
		ForwardNotMatchingPreflights: wrapperspb.Bool(false),
	}
	if c.MaxAge > 0 {
		policy.MaxAge = strconv.Itoa(int(c.MaxAge.Seconds()))
	}
	for _, origin := range c.AllowOrigins {
		policy.AllowOriginStringMatch = append(policy.AllowOriginStringMatch, originMatch(corsorigins.Canonical(origin)))
	}
	packed, err := pack(policy)
	return map[string]*anypb.Any{corsFilter: packed}, err
}

// originMatch returns a matcher for the Origin header that accepts the given origin, which can contain a wildcard.
func originMatch(origin string) *matcherv3.StringMatcher {
	if origin == "*" {
		return stringMatch(ir.Value{Kind: ir.Regex, Value: ".*"})
	}
	if !strings.Contains(origin, "*") {
		return stringMatch(ir.Value{Kind: ir.Exact, Value: origin})
	}
	return stringMatch(ir.Value{Kind: ir.Regex, Value: strings.ReplaceAll(regexp.QuoteMeta(origin), `\*`, "[^:/]*")})
}
