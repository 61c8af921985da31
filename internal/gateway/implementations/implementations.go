// Package implementations has what Gangway knows of other implementations of the Gateway API.
package implementations

import gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

// KeepsEnvoyTimeout reports whether a controller leaves the timeout of a route at the default of Envoy, which ends each
// response after 15 seconds.
func KeepsEnvoyTimeout(controller gatewayv1.GatewayController) bool {
	switch controller {
	case "gateway.envoyproxy.io/gatewayclass-controller", "kgateway.dev/kgateway", "projectcontour.io/gateway-controller":
		return true
	}
	return false
}
