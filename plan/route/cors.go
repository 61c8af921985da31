package route

import (
	"cmp"
	"slices"
	"strings"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// defaultMaxAge is the HTTPRoute CRD's default for a CORS filter's maxAge, in seconds.
const defaultMaxAge = 5

// maxExposeHeaders is the HTTPRoute CRD's limit on the length of a CORS filter's exposeHeaders.
const maxExposeHeaders = 64

// clientHeaders are the response headers that client SDKs read.
var clientHeaders = []string{
	"Retry-After", "Retry-After-Ms", "X-Should-Retry", "X-Request-Id",
	"X-Ratelimit-Limit-Requests", "X-Ratelimit-Remaining-Requests", "X-Ratelimit-Reset-Requests",
	"X-Ratelimit-Limit-Tokens", "X-Ratelimit-Remaining-Tokens", "X-Ratelimit-Reset-Tokens",
}

// corsFilters returns the HTTPRoute filters that implement gatewayRef.cors. It allows all methods and headers by
// default, because with the Gateway API's defaults a web page could send neither JSON nor an API key.
func corsFilters(in Input) []gatewayv1.HTTPRouteFilter {
	c := in.cors
	if c == nil {
		return nil
	}
	filter := &gatewayv1.HTTPCORSFilter{
		AllowOrigins:  listOr[gatewayv1.CORSOrigin](c.AllowOrigins),
		AllowMethods:  listOr[gatewayv1.HTTPMethodWithWildcard](c.AllowMethods, "*"),
		AllowHeaders:  listOr[gatewayv1.HTTPHeaderName](c.AllowHeaders, "*"),
		ExposeHeaders: listOr[gatewayv1.HTTPHeaderName](c.ExposeHeaders, "*"),
		MaxAge:        cmp.Or(c.MaxAge, defaultMaxAge),
	}
	if c.AllowCredentials {
		// With credentials, browsers take "*" literally, so the default has to name each header.
		filter.AllowCredentials = new(true)
		filter.ExposeHeaders = listOr[gatewayv1.HTTPHeaderName](c.ExposeHeaders, clientHeaders...)
	}
	if in.weight != nil || in.fallback != "" {
		filter.ExposeHeaders = withRespondingModelHeader(filter.ExposeHeaders)
	}
	return []gatewayv1.HTTPRouteFilter{{Type: gatewayv1.HTTPRouteFilterCORS, CORS: filter}}
}

// withRespondingModelHeader adds the header that names the responding model to the exposed headers, so that web pages
// can read it. It leaves the list unchanged if the list already covers that header or is full.
func withRespondingModelHeader(exposed []gatewayv1.HTTPHeaderName) []gatewayv1.HTTPHeaderName {
	coversIt := func(name gatewayv1.HTTPHeaderName) bool {
		return name == "*" || strings.EqualFold(string(name), modelrouting.RespondingModelHeader)
	}
	if slices.ContainsFunc(exposed, coversIt) || len(exposed) >= maxExposeHeaders {
		return exposed
	}
	return append(exposed, modelrouting.RespondingModelHeader)
}

// corsHint returns a hint to append to the RouteReady message until the stored HTTPRoute has its CORS filter. An older
// HTTPRoute CRD rejects the entire write if the route has that filter.
func corsHint(in Input) string {
	hasFilters := func(r gatewayv1.HTTPRouteRule) bool { return len(r.Filters) > 0 }
	isStored := in.HTTPRoute != nil && slices.ContainsFunc(in.HTTPRoute.Spec.Rules, hasFilters)
	if in.cors == nil || isStored {
		return ""
	}
	return "; if this persists, the HTTPRoute CRD rejects gatewayRef.cors: install Gateway API 1.5 or later, or remove the field"
}

// listOr converts the strings in list to type T. If list is empty, it converts the defaults instead.
func listOr[T ~string](list []string, defaults ...string) (converted []T) {
	if len(list) == 0 {
		list = defaults
	}
	for _, item := range list {
		converted = append(converted, T(item))
	}
	return converted
}
