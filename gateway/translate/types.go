package translate

import (
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Options configure the translation.
type Options struct {
	// ControllerName selects the GatewayClasses. Gateways of other classes are ignored.
	ControllerName gatewayv1.GatewayController
	Limits         Limits
}

// Limits protect the control plane and the data plane from oversized configurations. Zero means no limit. When a limit
// is exceeded, the newest routes are not accepted, and the other routes are unaffected.
type Limits struct {
	// Listeners limits the total number of listeners in a Gateway and its ListenerSets. Above the limit, the listeners
	// of the newest ListenerSets are not accepted.
	Listeners int
	// Routes limits the number of routes on a Gateway, and RoutesPerListener limits the number on each listener.
	Routes, RoutesPerListener int
	RulesPerRoute             int
	BackendsPerRule           int
	// Endpoints limits the total number of addresses across all backends of a Gateway.
	Endpoints int
}

// ReasonLimitExceeded is the reason in the Accepted condition of a route that exceeds one of the Limits.
const ReasonLimitExceeded gatewayv1.RouteConditionReason = attachment.ReasonLimitExceeded

// Result contains the configuration and status for the Gateways of this controller's GatewayClasses, and for the routes
// that refer to them. It shares memory with other Results, so it must not be modified.
//
// Conditions have no lastTransitionTime. Programmed is set only if the spec makes it False, because it otherwise
// depends on the proxy Pods.
type Result struct {
	Snapshots map[types.NamespacedName]*ir.Snapshot
	Gateways  map[types.NamespacedName]*gatewayv1.GatewayStatus
	// Routes contains, for each route, one status entry per parentRef that refers to one of the Gateways.
	Routes map[RouteName][]gatewayv1.RouteParentStatus
	// ListenerSets contains the status of the Gateways' ListenerSets.
	ListenerSets map[types.NamespacedName]*gatewayv1.ListenerSetStatus
	// BackendTLSPolicies contains, for each BackendTLSPolicy, one status entry per Gateway whose routes use the
	// targeted Service.
	BackendTLSPolicies map[types.NamespacedName][]gatewayv1.PolicyAncestorStatus
	// Policies contains the status of policies of all kinds. A policy has one entry for each Gateway, and one for each
	// target that no Gateway serves.
	Policies map[PolicyName][]gatewayv1.PolicyAncestorStatus
	// InferencePools contains, for each InferencePool, one status entry per Gateway whose routes refer to it.
	InferencePools map[types.NamespacedName][]gatewayv1.RouteParentStatus
	// Issuers lists the OIDC issuers whose keys each Gateway needs for its TokenPolicies, sorted by key set ID.
	Issuers map[types.NamespacedName][]policies.Issuer
}

// RouteName identifies a route by its kind, namespace and name.
type RouteName struct {
	// Kind is HTTPRoute, GRPCRoute, TLSRoute, TCPRoute or UDPRoute.
	Kind string
	types.NamespacedName
}

// PolicyName identifies a policy by its kind, namespace and name.
type PolicyName struct {
	Kind string
	types.NamespacedName
}

// PoolSelector returns the label selector for an InferencePool's Pods, in the form KEY=VALUE,KEY=VALUE. It returns ""
// if the labels are invalid, so that no Pod can have them.
func PoolSelector(pool *inferencev1.InferencePool) string {
	return labels.Set(backends.PoolLabels(pool)).String()
}
