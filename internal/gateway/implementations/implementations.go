// Package implementations records the behavior of other Gateway API implementations that Gangway has to account for.
package implementations

import gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

// KeepsEnvoyTimeout reports whether a Gateway controller leaves route timeouts at Envoy's default, which cuts off each
// response after 15 seconds.
func KeepsEnvoyTimeout(controller gatewayv1.GatewayController) bool {
	switch controller {
	case "gateway.envoyproxy.io/gatewayclass-controller", "kgateway.dev/kgateway", "projectcontour.io/gateway-controller":
		return true
	}
	return false
}
