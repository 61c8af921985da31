// Package input defines the objects that the control plane reads from the cluster and passes to the translator.
package input

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Resources are the cluster objects to translate, in any order. Neither the objects nor the lists may be modified after
// a translation, and an object that has changed in the cluster must be a new pointer. Results are cached by pointer, so
// pass the informers' pointers instead of copies.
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
	// BackendTLSPolicies configure TLS for connections to Services.
	BackendTLSPolicies []*gatewayv1.BackendTLSPolicy
	Namespaces         []*corev1.Namespace
	Services           []*corev1.Service
	EndpointSlices     []*discoveryv1.EndpointSlice
	Secrets            []*corev1.Secret
	// ConfigMaps contain CA certificates, among other data that objects refer to.
	ConfigMaps     []*corev1.ConfigMap
	ModelServings  []*workloadv1alpha1.ModelServing
	VLLMServices   []*aiinfrav1alpha1.VLLMService
	InferencePools []*inferencev1.InferencePool
	ServiceImports []*mcsv1alpha1.ServiceImport
	// Pods are the Pods of ModelServings, VLLMServices and InferencePools.
	Pods []*corev1.Pod
	// Revisions are the ControllerRevisions of ModelServings. They specify which roles and workers a ServingGroup
	// needs.
	Revisions []*appsv1.ControllerRevision
	// Policies contains pointers to the policies and AIServices of the API group gangway.dev.
	Policies []metav1.Object
	// Parameters contains each Gateway's parameters, including those inherited from its GatewayClass.
	Parameters map[types.NamespacedName]map[string]string
	// Plugins contains the loaded module of each WasmPlugin.
	Plugins map[types.NamespacedName]*policies.Plugin
	// FrontendValidations lists each Gateway's listeners that set tls.frontendValidation, a field of older CRDs that
	// the Go type lacks. Like its Gateway, an entry must not be modified.
	FrontendValidations map[*gatewayv1.Gateway][]gatewayv1.SectionName
	// AutoscaledModels are the targets of ModelAutoscalers, as KIND/NAMESPACE/NAME. The control plane counts these
	// models' requests, and the proxy Pods determine the capacity of their servers.
	AutoscaledModels sets.Set[string]
	// KeySets contains the signing keys of the TokenPolicies' OIDC issuers, by key set ID.
	KeySets map[string]policies.KeySet
	// HTTPProxy is the outbound HTTP proxy for requests to providers.
	HTTPProxy egress.Proxy
	// Nodes are used to determine which model Pods are about to stop or have lost a worker. A node that is missing from
	// the list counts as healthy.
	Nodes []*corev1.Node
	// CacheKey is the secret from which cache salts are derived. Without it, the routes of a TokenPolicy with
	// cacheIsolation fail closed.
	CacheKey []byte
}
