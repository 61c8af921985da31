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

// fallbackTimeout fits into responseTimeout beside sizeTimeout.
const fallbackTimeout = 400 * time.Millisecond

// withoutKnownFallback drops the warning that no model has the name of a fallback, if the HTTPRoute of a user has the name.
// The cache has no such routes, so they are read only for this warning.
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
