package objectindex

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

// Objects mirrors translate.Resources, which documents the fields. That type is part of the released Go API, so it must
// stay in its package. A conversion between the two types makes the compiler check that they are identical.
type Objects struct {
	GatewayClasses      []*gatewayv1.GatewayClass
	Gateways            []*gatewayv1.Gateway
	ListenerSets        []*gatewayv1.ListenerSet
	HTTPRoutes          []*gatewayv1.HTTPRoute
	GRPCRoutes          []*gatewayv1.GRPCRoute
	TLSRoutes           []*gatewayv1.TLSRoute
	TCPRoutes           []*gatewayv1.TCPRoute
	UDPRoutes           []*gatewayv1.UDPRoute
	ReferenceGrants     []*gatewayv1.ReferenceGrant
	BackendTLSPolicies  []*gatewayv1.BackendTLSPolicy
	Namespaces          []*corev1.Namespace
	Services            []*corev1.Service
	EndpointSlices      []*discoveryv1.EndpointSlice
	Secrets             []*corev1.Secret
	ConfigMaps          []*corev1.ConfigMap
	ModelServings       []*workloadv1alpha1.ModelServing
	VLLMServices        []*aiinfrav1alpha1.VLLMService
	InferencePools      []*inferencev1.InferencePool
	ServiceImports      []*mcsv1alpha1.ServiceImport
	Pods                []*corev1.Pod
	Revisions           []*appsv1.ControllerRevision
	Policies            []metav1.Object
	Parameters          map[types.NamespacedName]map[string]string
	Plugins             map[types.NamespacedName]*policies.Plugin
	FrontendValidations map[*gatewayv1.Gateway][]gatewayv1.SectionName
	AutoscaledModels    sets.Set[string]
	KeySets             map[string]policies.KeySet
	HTTPProxy           egress.Proxy
	Nodes               []*corev1.Node
	CacheKey            []byte
}
