package webhooks

import (
	"context"
	"slices"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/internal/fallbacklookup"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// fallbackTimeout limits the lookup of a fallback model in HTTPRoutes. It is short enough that both it and sizeTimeout
// fit within responseTimeout.
const fallbackTimeout = 400 * time.Millisecond

// withoutKnownFallback removes the warning about an unknown fallback model if a user-written HTTPRoute serves that
// model name. The cache does not contain such routes, so they are read from the API server, and only when the warning
// is present.
func (c *clusterReader) withoutKnownFallback(ctx context.Context, model client.Object, warnings []validating.Warning) []validating.Warning {
	unknown := slices.IndexFunc(warnings, fallbacklookup.IsUnknownFallback)
	if unknown < 0 {
		return warnings
	}
	ctx, cancel := context.WithTimeout(ctx, fallbackTimeout)
	defer cancel()
	var routes gatewayv1.HTTPRouteList
	err := c.live.List(ctx, &routes, client.InNamespace(model.GetNamespace()))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Fallback not validated")
		warnings[unknown].Message += "; Gangway could not read the HTTPRoutes, so check the FallbackResolved condition"
		return warnings
	}
	in, _ := route.For(model)
	if slices.ContainsFunc(routes.Items, func(r gatewayv1.HTTPRoute) bool { return fallbacklookup.HasFallback(&r, in) }) {
		return slices.DeleteFunc(warnings, fallbacklookup.IsUnknownFallback)
	}
	return warnings
}
