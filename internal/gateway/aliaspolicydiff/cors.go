package aliaspolicydiff

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/corsorigins"
)

// corsOf returns the CORS filter of a model's HTTPRoute, or nil if it has none. All of the route's rules have the same
// filter.
func corsOf(r *gatewayv1.HTTPRoute) *gatewayv1.HTTPCORSFilter {
	for _, rule := range r.Spec.Rules {
		for _, filter := range rule.Filters {
			if filter.CORS != nil {
				return filter.CORS
			}
		}
	}
	return nil
}

// checkCORS returns a message if the open model's CORS settings are more permissive than the strict model's, and ""
// otherwise. A model without a CORS filter counts as more permissive, because its engine then decides, and vLLM allows
// every origin.
func (p pair) checkCORS() string {
	if p.strict.cors == nil {
		return ""
	}
	fix := fmt.Sprintf("copy gatewayRef.cors from %q to %q", p.strict.id.Name, p.open.id.Name)
	if p.open.cors == nil {
		return fmt.Sprintf("%s does not have the CORS settings of %s, so its engine decides which origins can read its responses: %s", p.open, p.strict, fix)
	}
	if field := widerField(p.open.cors, p.strict.cors); field != "" {
		return fmt.Sprintf("%s is more permissive in cors.%s than %s: %s", p.open, field, p.strict, fix)
	}
	return ""
}

// safeMethods are the HTTP methods that browsers allow regardless of allowMethods.
var safeMethods = []gatewayv1.HTTPMethodWithWildcard{http.MethodGet, http.MethodHead, http.MethodPost}

// widerField returns the name of the first field in which the first filter (open) allows more than the second filter
// (strict), or "" if there is none.
func widerField(open, strict *gatewayv1.HTTPCORSFilter) string {
	switch {
	case !coversAll(strict.AllowOrigins, open.AllowOrigins, corsorigins.Covers):
		return "allowOrigins"
	case ptr.Deref(open.AllowCredentials, false) && !ptr.Deref(strict.AllowCredentials, false):
		return "allowCredentials"
	case !coversAll(slices.Concat(strict.AllowMethods, safeMethods), open.AllowMethods, coversName):
		return "allowMethods"
	case !coversAll(strict.AllowHeaders, open.AllowHeaders, coversName):
		return "allowHeaders"
	// The default for exposeHeaders depends on allowCredentials. If allowCredentials differs, a message about
	// exposeHeaders would name a field that the user has not set.
	case ptr.Equal(open.AllowCredentials, strict.AllowCredentials) && !coversAll(strict.ExposeHeaders, open.ExposeHeaders, coversName):
		return "exposeHeaders"
	}
	return ""
}

func coversAll[T ~string](wide, narrow []T, covers func(wide, narrow string) bool) bool {
	for _, entry := range narrow {
		if !slices.ContainsFunc(wide, func(other T) bool { return covers(string(other), string(entry)) }) {
			return false
		}
	}
	return true
}

func coversName(wide, narrow string) bool { return wide == "*" || strings.EqualFold(wide, narrow) }
