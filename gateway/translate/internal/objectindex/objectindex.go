// Package objectindex is the first translation step. It indexes the cluster's objects in memo tables, in which the
// other steps look them up.
package objectindex

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Cluster contains the indexed objects of a Kubernetes cluster. Its Tables return nil for an object that does not
// exist.
type Cluster struct {
	// Graph contains these Tables, and the later translation steps add their own Tables to it.
	Graph *memo.Graph

	GatewayClasses *memo.Table[types.NamespacedName, *gatewayv1.GatewayClass]
	Gateways       *memo.Table[types.NamespacedName, *gatewayv1.Gateway]
	ListenerSets   *memo.Table[types.NamespacedName, *gatewayv1.ListenerSet]
	Services       *memo.Table[types.NamespacedName, *corev1.Service]
	ServiceImports *memo.Table[types.NamespacedName, *mcsv1alpha1.ServiceImport]
	InferencePools *memo.Table[types.NamespacedName, *inferencev1.InferencePool]
	ModelServings  *memo.Table[types.NamespacedName, *workloadv1alpha1.ModelServing]
	VLLMServices   *memo.Table[types.NamespacedName, *aiinfrav1alpha1.VLLMService]
	Secrets        *memo.Table[types.NamespacedName, *corev1.Secret]
	ConfigMaps     *memo.Table[types.NamespacedName, *corev1.ConfigMap]
	// Routes and Policies contain the routes and policies of all kinds.
	Routes, Policies *memo.Table[Ref, metav1.Object]
	// EndpointSlices lists the EndpointSlices of each Service or ServiceImport, and Revisions lists the
	// ControllerRevisions of each ModelServing. Both lists are sorted by name.
	EndpointSlices *memo.Table[Ref, []*discoveryv1.EndpointSlice]
	Revisions      *memo.Table[types.NamespacedName, []*appsv1.ControllerRevision]
	// Plugins contains the loaded module of each WasmPlugin.
	Plugins *memo.Table[types.NamespacedName, *policies.Plugin]
	// KeySets contains each OIDC issuer's signing keys, by key set ID.
	KeySets *memo.Table[string, policies.KeySet]
	// FrontendValidations lists, for each Gateway, the listeners that set tls.frontendValidation.
	FrontendValidations *memo.Table[types.NamespacedName, []gatewayv1.SectionName]
	// NodeHealth contains the state of each unhealthy node, by node name.
	NodeHealth *memo.Table[string, modelbackends.NodeHealth]

	namespaces *memo.Table[types.NamespacedName, *corev1.Namespace]
	// grants contains the ReferenceGrants by their namespace, which is the namespace of the objects that they grant
	// access to.
	grants     *memo.Table[string, []*gatewayv1.ReferenceGrant]
	pods       *memo.Table[podLabel, []*corev1.Pod]
	parameters *memo.Table[parameter, string]
	autoscaled *memo.Table[string, bool]
	httpProxy  *memo.Table[struct{}, egress.Proxy]
	cacheKey   *memo.Table[struct{}, string]

	// loaders contains the functions that each copy one field of input.Resources into its Table.
	loaders []func(*input.Resources)
}

type parameter struct {
	gateway types.NamespacedName
	key     string
}

// New returns an empty Cluster, which Update fills.
func New() *Cluster {
	c := &Cluster{Graph: &memo.Graph{}}
	c.GatewayClasses = byName(c, func(o *input.Resources) []*gatewayv1.GatewayClass { return o.GatewayClasses })
	c.Gateways = byName(c, func(o *input.Resources) []*gatewayv1.Gateway { return o.Gateways })
	c.ListenerSets = byName(c, func(o *input.Resources) []*gatewayv1.ListenerSet { return o.ListenerSets })
	c.Services = byName(c, func(o *input.Resources) []*corev1.Service { return o.Services })
	c.ServiceImports = byName(c, func(o *input.Resources) []*mcsv1alpha1.ServiceImport { return o.ServiceImports })
	c.InferencePools = byName(c, func(o *input.Resources) []*inferencev1.InferencePool { return o.InferencePools })
	c.ModelServings = byName(c, func(o *input.Resources) []*workloadv1alpha1.ModelServing { return o.ModelServings })
	c.VLLMServices = byName(c, func(o *input.Resources) []*aiinfrav1alpha1.VLLMService { return o.VLLMServices })
	c.Secrets = byName(c, func(o *input.Resources) []*corev1.Secret { return o.Secrets })
	c.ConfigMaps = byName(c, func(o *input.Resources) []*corev1.ConfigMap { return o.ConfigMaps })
	c.namespaces = byName(c, func(o *input.Resources) []*corev1.Namespace { return o.Namespaces })

	c.Routes, c.Policies = memo.Input[Ref, metav1.Object](c.Graph), memo.Input[Ref, metav1.Object](c.Graph)
	addKind(c, c.Routes, HTTPRoute, func(o *input.Resources) []*gatewayv1.HTTPRoute { return o.HTTPRoutes })
	addKind(c, c.Routes, GRPCRoute, func(o *input.Resources) []*gatewayv1.GRPCRoute { return o.GRPCRoutes })
	addKind(c, c.Routes, TLSRoute, func(o *input.Resources) []*gatewayv1.TLSRoute { return o.TLSRoutes })
	addKind(c, c.Routes, TCPRoute, func(o *input.Resources) []*gatewayv1.TCPRoute { return o.TCPRoutes })
	addKind(c, c.Routes, UDPRoute, func(o *input.Resources) []*gatewayv1.UDPRoute { return o.UDPRoutes })
	addKind(c, c.Policies, policies.BackendTLSPolicy, func(o *input.Resources) []*gatewayv1.BackendTLSPolicy { return o.BackendTLSPolicies })
	addList(c, c.Policies, policyEntry, func(o *input.Resources) []metav1.Object { return o.Policies })

	c.EndpointSlices = grouped(c, servicesOf, func(o *input.Resources) []*discoveryv1.EndpointSlice { return o.EndpointSlices })
	c.Revisions = grouped(c, modelServingOf, func(o *input.Resources) []*appsv1.ControllerRevision { return o.Revisions })
	c.grants = grouped(c, namespaceOf, func(o *input.Resources) []*gatewayv1.ReferenceGrant { return o.ReferenceGrants })
	c.pods = grouped(c, labelsOf, func(o *input.Resources) []*corev1.Pod { return o.Pods })

	c.Plugins = fromMap(c, func(o *input.Resources) map[types.NamespacedName]*policies.Plugin { return o.Plugins })
	c.KeySets = fromMap(c, func(o *input.Resources) map[string]policies.KeySet { return o.KeySets })
	c.FrontendValidations = fromMap(c, frontendValidationsOf)
	c.NodeHealth = fromMap(c, unhealthyNodesOf)
	c.parameters = fromMap(c, parametersOf)
	c.autoscaled = fromMap(c, autoscaledOf)
	c.httpProxy = fromMap(c, func(o *input.Resources) map[struct{}]egress.Proxy { return map[struct{}]egress.Proxy{{}: o.HTTPProxy} })
	c.cacheKey = fromMap(c, func(o *input.Resources) map[struct{}]string { return map[struct{}]string{{}: string(o.CacheKey)} })
	return c
}

// Update replaces the objects, and brings the results of all steps up to date.
func (c *Cluster) Update(o *input.Resources) {
	for _, load := range c.loaders {
		load(o)
	}
	c.Graph.Refresh()
}

// NamespaceLabels returns the labels of a namespace, or nil if the namespace does not exist.
func (c *Cluster) NamespaceLabels(name string) map[string]string {
	if namespace := c.namespaces.Get(types.NamespacedName{Name: name}); namespace != nil {
		return namespace.Labels
	}
	return nil
}

// Parameter returns the value of a Gateway's parameter. The value is not validated, and is empty if the parameter is
// not set.
func (c *Cluster) Parameter(gateway types.NamespacedName, key string) string {
	return c.parameters.Get(parameter{gateway, key})
}

// HTTPProxy returns the settings for the outbound HTTP proxy, as a Gateway's proxy Pods receive them.
func (c *Cluster) HTTPProxy(gateway types.NamespacedName) egress.Proxy {
	return c.httpProxy.Get(struct{}{}).For(gateway.Namespace)
}

// CacheKey returns the secret from which cache salts are derived, or "".
func (c *Cluster) CacheKey() string { return c.cacheKey.Get(struct{}{}) }

// RunsEnvoy reports whether a Gateway's proxy Pods run Envoy instead of gangway-proxy.
func (c *Cluster) RunsEnvoy(gateway types.NamespacedName) bool {
	return c.Parameter(gateway, "proxy") == "envoy"
}

// IsAutoscaled reports whether a model is the target of a ModelAutoscaler.
func (c *Cluster) IsAutoscaled(model Ref) bool {
	return c.autoscaled.Get(modelinfo.NewID(model.Kind, model.Namespace, model.Name).Key())
}
