package translate

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Resources are the objects of a cluster, in any order. Neither objects nor lists may be changed after a translation: an
// object that changed in the cluster is another pointer. Results are kept by pointer, so use those of the informers, not
// copies.
type Resources struct {
	GatewayClasses  []*gatewayv1.GatewayClass
	Gateways        []*gatewayv1.Gateway
	ListenerSets    []*gatewayv1.ListenerSet
	HTTPRoutes      []*gatewayv1.HTTPRoute
	GRPCRoutes      []*gatewayv1.GRPCRoute
	TLSRoutes       []*gatewayv1.TLSRoute
	TCPRoutes       []*gatewayv1.TCPRoute
	UDPRoutes       []*gatewayv1.UDPRoute
	ReferenceGrants []*gatewayv1.ReferenceGrant
	// BackendTLSPolicies apply to Services.
	BackendTLSPolicies []*gatewayv1.BackendTLSPolicy
	Namespaces         []*corev1.Namespace
	Services           []*corev1.Service
	EndpointSlices     []*discoveryv1.EndpointSlice
	Secrets            []*corev1.Secret
	// ConfigMaps have certificate authorities.
	ConfigMaps     []*corev1.ConfigMap
	ModelServings  []*workloadv1alpha1.ModelServing
	VLLMServices   []*aiinfrav1alpha1.VLLMService
	InferencePools []*inferencev1.InferencePool
	ServiceImports []*mcsv1alpha1.ServiceImport
	// Pods are those of ModelServings, VLLMServices and InferencePools.
	Pods []*corev1.Pod
	// Revisions are those of ModelServings. They say which roles and workers a ServingGroup needs.
	Revisions []*appsv1.ControllerRevision
	// Policies are pointers to the policies and AIServices of the group gangway.dev.
	Policies []metav1.Object
	// Parameters have the parameters of each Gateway, including those of its GatewayClass.
	Parameters map[types.NamespacedName]map[string]string
	// Plugins have the modules of the WasmPlugins.
	Plugins map[types.NamespacedName]*policies.Plugin
	// FrontendValidations have the listeners with tls.frontendValidation, a field of older CRDs that the Go type lacks.
	// Like its Gateway, an entry must not change.
	FrontendValidations map[*gatewayv1.Gateway][]gatewayv1.SectionName
	// AutoscaledModels are the targets of ModelAutoscalers, as KIND/NAMESPACE/NAME. The control plane counts their requests,
	// and the data planes find the sizes of their servers.
	AutoscaledModels sets.Set[string]
	// KeySets have the keys of the issuers of TokenPolicies, by ID.
	KeySets map[string]policies.KeySet
	// HTTPProxy is the way out for the requests to providers.
	HTTPProxy egress.Proxy
	// Nodes say which Pods of models are about to stop, or have lost a worker. A node that is missing counts as healthy.
	Nodes []*corev1.Node
	// CacheKey is the secret from which cache salts are derived. Without it, a TokenPolicy with cacheIsolation closes its routes.
	CacheKey []byte
}

// Options configure the translation.
type Options struct {
	// ControllerName selects the GatewayClasses. Gateways of other classes are ignored.
	ControllerName gatewayv1.GatewayController
	Limits         Limits
}

// Limits protect the control plane and the data planes. 0 is no limit. Beyond a limit, the youngest routes are not
// accepted; the others do not change.
type Limits struct {
	// Listeners are those of a Gateway and its ListenerSets. Beyond it, those of the youngest ListenerSets are not accepted.
	Listeners int
	// Routes and RoutesPerListener are the routes of a Gateway and of one of its listeners.
	Routes, RoutesPerListener int
	RulesPerRoute             int
	BackendsPerRule           int
	// Endpoints are the addresses of all backends of a Gateway.
	Endpoints int
}

// ReasonLimitExceeded is the reason of the condition Accepted of routes beyond one of the Limits.
const ReasonLimitExceeded gatewayv1.RouteConditionReason = attachment.ReasonLimitExceeded

// ReasonHostnameConflict is the reason of the condition Accepted of an HTTPRoute or GRPCRoute if an older route of the other
// kind has one of its host names on the same listener. The specification allows one kind.
const ReasonHostnameConflict gatewayv1.RouteConditionReason = attachment.ReasonHostnameConflict

// Result has the Gateways of our GatewayClasses, and the routes that refer to them. It shares memory with other
// Results: do not change it.
//
// Conditions have no lastTransitionTime. Programmed is set only if it is False because of the spec: otherwise it
// depends on the data planes.
type Result struct {
	Snapshots map[types.NamespacedName]*ir.Snapshot
	Gateways  map[types.NamespacedName]*gatewayv1.GatewayStatus
	// Routes have one status for each parentRef to one of the Gateways.
	Routes map[RouteName][]gatewayv1.RouteParentStatus
	// ListenerSets are those of the Gateways.
	ListenerSets map[types.NamespacedName]*gatewayv1.ListenerSetStatus
	// BackendTLSPolicies have one status for each Gateway whose routes use the Service.
	BackendTLSPolicies map[types.NamespacedName][]gatewayv1.PolicyAncestorStatus
	// Policies are those of all kinds. They have one status for each Gateway, and for each target that none serves.
	Policies map[PolicyName][]gatewayv1.PolicyAncestorStatus
	// InferencePools have one status for each Gateway whose routes refer to them.
	InferencePools map[types.NamespacedName][]gatewayv1.RouteParentStatus
	// Issuers are those whose keys each Gateway needs for its TokenPolicies, sorted by the ID of their keys.
	Issuers map[types.NamespacedName][]policies.Issuer
}

// RouteName is the name of a route of any kind.
type RouteName struct {
	// Kind is HTTPRoute, GRPCRoute, TLSRoute, TCPRoute or UDPRoute.
	Kind string
	types.NamespacedName
}

// PolicyName is the name of a policy of any kind.
type PolicyName struct {
	Kind string
	types.NamespacedName
}

// PoolSelector returns the labels of the Pods of an InferencePool, in the form KEY=VALUE,KEY=VALUE. It returns "" if no
// Pod can have these labels.
func PoolSelector(pool *inferencev1.InferencePool) string {
	return labels.Set(backends.PoolLabels(pool)).String()
}
