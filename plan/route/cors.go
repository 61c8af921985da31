package route

import (
	"cmp"
	"slices"
	"strings"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// defaultMaxAge is the default of the HTTPRoute's CRD.
const defaultMaxAge = 5

// maxExposeHeaders is the limit of the HTTPRoute's CRD.
const maxExposeHeaders = 64

// clientHeaders are the headers of responses that SDKs read.
var clientHeaders = []string{
	"Retry-After", "Retry-After-Ms", "X-Should-Retry", "X-Request-Id",
	"X-Ratelimit-Limit-Requests", "X-Ratelimit-Remaining-Requests", "X-Ratelimit-Reset-Requests",
	"X-Ratelimit-Limit-Tokens", "X-Ratelimit-Remaining-Tokens", "X-Ratelimit-Reset-Tokens",
}

// corsFilters returns the filters of a rule for gatewayRef.cors. With the defaults of the Gateway API, a page could send
// neither JSON nor a key.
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
		filter.ExposeHeaders = withAnswerHeader(filter.ExposeHeaders)
	}
	return []gatewayv1.HTTPRouteFilter{{Type: gatewayv1.HTTPRouteFilterCORS, CORS: filter}}
}

// withAnswerHeader lets pages read which model has answered.
func withAnswerHeader(exposed []gatewayv1.HTTPHeaderName) []gatewayv1.HTTPHeaderName {
	coversIt := func(name gatewayv1.HTTPHeaderName) bool {
		return name == "*" || strings.EqualFold(string(name), modelrouting.RespondingModelHeader)
	}
	if slices.ContainsFunc(exposed, coversIt) || len(exposed) >= maxExposeHeaders {
		return exposed
	}
	return append(exposed, modelrouting.RespondingModelHeader)
}

// corsHint ends the message of RouteReady until the HTTPRoute has the filter. Older CRDs refuse the whole write.
func corsHint(in Input) string {
	hasFilters := func(r gatewayv1.HTTPRouteRule) bool { return len(r.Filters) > 0 }
	isStored := in.HTTPRoute != nil && slices.ContainsFunc(in.HTTPRoute.Spec.Rules, hasFilters)
	if in.cors == nil || isStored {
		return ""
	}
	return "; if this persists, the HTTPRoute CRD rejects gatewayRef.cors: install Gateway API 1.5 or later, or remove the field"
}

// listOr converts a list, or the defaults if it is empty.
func listOr[T ~string](list []string, defaults ...string) (converted []T) {
	if len(list) == 0 {
		list = defaults
	}
	for _, item := range list {
		converted = append(converted, T(item))
	}
	return converted
}
