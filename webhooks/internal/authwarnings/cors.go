package authwarnings

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/corsorigins"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var warnRouteCredentials = validating.Rule{
	ID: "route-cors-credentials", Effect: validating.Warns, Field: "spec.rules[].filters[].cors (HTTPRoute)",
	Requirement: "credentials are allowed for all origins, so any website can call the route with a visitor's cookies and read the responses",
	Example:     `allowOrigins: ["*"] with allowCredentials: true`,
	Fix:         "list the origins, or remove allowCredentials, which API keys do not need",
}

// CORSWarnings reports the first filter of each rule that allows credentials for all origins. The Gateway API requires every
// implementation to accept such requests, so the warning does not depend on the route's Gateway.
func CORSWarnings(route *gatewayv1.HTTPRoute) (warnings []validating.Warning) {
	matchesEveryHost := func(origin gatewayv1.CORSOrigin) bool { return corsorigins.MatchesEveryHost(string(origin)) }
	for i := range route.Spec.Rules {
		at := slices.IndexFunc(route.Spec.Rules[i].Filters, func(f gatewayv1.HTTPRouteFilter) bool {
			return f.CORS != nil && ptr.Deref(f.CORS.AllowCredentials, false) && slices.ContainsFunc(f.CORS.AllowOrigins, matchesEveryHost)
		})
		if at >= 0 {
			field := fmt.Sprintf("spec.rules[%d].filters[%d].cors.allowCredentials", i, at)
			warnings = append(warnings, warn(warnRouteCredentials, field, "%s", warnRouteCredentials.Fix))
		}
	}
	return warnings
}
