package source

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses;gateways;listenersets;referencegrants;backendtlspolicies,verbs=list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes;grpcroutes;tlsroutes;tcproutes;udproutes,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=namespaces;services,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=configmaps;secrets,verbs=get;list;watch
// +kubebuilder:rbac:groups=discovery.k8s.io,resources=endpointslices,verbs=list;watch
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=list;watch
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices,verbs=list;watch
// +kubebuilder:rbac:groups=multicluster.x-k8s.io,resources=serviceimports,verbs=list;watch

// objects contains a watcher for each kind of object that the translation reads.
type objects struct {
	gatewayClasses   *kind[*gatewayv1.GatewayClass]
	gateways         *kind[*gatewayv1.Gateway]
	listenerSets     *kind[*gatewayv1.ListenerSet]
	httpRoutes       *kind[*gatewayv1.HTTPRoute]
	grpcRoutes       *kind[*gatewayv1.GRPCRoute]
	tlsRoutes        *kind[*gatewayv1.TLSRoute]
	tcpRoutes        *kind[*gatewayv1.TCPRoute]
	udpRoutes        *kind[*gatewayv1.UDPRoute]
	referenceGrants  *kind[*gatewayv1.ReferenceGrant]
	policyKinds      []*kind[client.Object]
	namespaces       *kind[*corev1.Namespace]
	services         *kind[*corev1.Service]
	serviceCIDRs     *kind[*networkingv1.ServiceCIDR]
	nodes            *kind[*corev1.Node]
	serviceImports   *kind[*mcsv1alpha1.ServiceImport]
	endpointSlices   *kind[*discoveryv1.EndpointSlice]
	modelServings    *kind[*workloadv1alpha1.ModelServing]
	vllmServices     *kind[*aiinfrav1alpha1.VLLMService]
	inferencePools   *kind[*inferencev1.InferencePool]
	poolPods         *poolPods
	modelServingPods *kind[*corev1.Pod]
	revisions        *kind[*appsv1.ControllerRevision]
	vllmServicePods  *kind[*corev1.Pod]
	autoscalers      autoscalers
	secrets          *referenced[*corev1.Secret]
	configMaps       *referenced[*corev1.ConfigMap]
}

func newObjects(s *Source) objects {
	o := objects{
		gatewayClasses:  newKind(s, &gatewayv1.GatewayClass{}, "gatewayclasses.gateway.networking.k8s.io", specChanged),
		gateways:        newKind(s, &gatewayv1.Gateway{}, "gateways.gateway.networking.k8s.io", specChanged),
		listenerSets:    newKind(s, &gatewayv1.ListenerSet{}, "listenersets.gateway.networking.k8s.io", specChanged),
		httpRoutes:      newKind(s, &gatewayv1.HTTPRoute{}, "httproutes.gateway.networking.k8s.io", httpRouteChanged),
		grpcRoutes:      newKind(s, &gatewayv1.GRPCRoute{}, "grpcroutes.gateway.networking.k8s.io", specChanged),
		tlsRoutes:       newKind(s, &gatewayv1.TLSRoute{}, "tlsroutes.gateway.networking.k8s.io", specChanged),
		tcpRoutes:       newKind(s, &gatewayv1.TCPRoute{}, "tcproutes.gateway.networking.k8s.io", specChanged),
		udpRoutes:       newKind(s, &gatewayv1.UDPRoute{}, "udproutes.gateway.networking.k8s.io", specChanged),
		referenceGrants: newKind(s, &gatewayv1.ReferenceGrant{}, "referencegrants.gateway.networking.k8s.io", specChanged),
		policyKinds:     newPolicies(s),
		namespaces: newKind(s, &corev1.Namespace{}, "", func(before, now *corev1.Namespace) bool {
			return !maps.Equal(before.Labels, now.Labels)
		}),
		services:       newKind(s, &corev1.Service{}, "", serviceChanged),
		nodes:          newKind(s, &corev1.Node{}, "", nodeChanged),
		endpointSlices: newKind(s, &discoveryv1.EndpointSlice{}, "", endpointsChanged),
		modelServings: newKind(s, &workloadv1alpha1.ModelServing{}, "modelservings.workload.serving.volcano.sh", func(before, now *workloadv1alpha1.ModelServing) bool {
			return specChanged(before, now) || !equality.Semantic.DeepEqual(before.Status, now.Status)
		}),
		vllmServices: newKind(s, &aiinfrav1alpha1.VLLMService{}, "vllmservices.aiinfra.example.com", func(before, now *aiinfrav1alpha1.VLLMService) bool {
			return before.Spec.Port != now.Spec.Port || modelbackends.ScaleToZero(before) != modelbackends.ScaleToZero(now) || !before.DeletionTimestamp.Equal(now.DeletionTimestamp) ||
				!equality.Semantic.DeepEqual(modelbackends.ForNames(&before.Spec), modelbackends.ForNames(&now.Spec)) ||
				!equality.Semantic.DeepEqual(before.Status, now.Status)
		}),
		secrets:    newReferenced(s, "Secret", &corev1.Secret{}, sameSecret),
		configMaps: newReferenced(s, "ConfigMap", &corev1.ConfigMap{}, sameConfigMap),
	}
	o.inferencePools = newKind(s, &inferencev1.InferencePool{}, "inferencepools.inference.networking.k8s.io", specChanged)
	o.autoscalers = newAutoscalers(s)
	o.serviceImports = newKind(s, &mcsv1alpha1.ServiceImport{}, mcsv1alpha1.ServiceImportFullName, specChanged)
	o.serviceCIDRs = newServiceCIDRs(s)
	o.gateways.withdrawn = listenerRemoved
	o.listenerSets.withdrawn = entryRemoved
	o.referenceGrants.withdrawn = func(_, _ *gatewayv1.ReferenceGrant) bool { return true }
	o.nodes.withdrawn = func(_, now *corev1.Node) bool {
		return now != nil && modelbackends.NodeHealthOf(now) == modelbackends.NodeShutsDown
	}
	o.endpointSlices.withdrawn = endpointGone
	return o
}

// specChanged reports whether a custom resource's spec has changed. It relies on the API server to increment the
// generation.
func specChanged[T client.Object](before, now T) bool {
	return before.GetGeneration() != now.GetGeneration()
}

func httpRouteChanged(before, now *gatewayv1.HTTPRoute) bool {
	differs := func(key string) bool { return before.Annotations[key] != now.Annotations[key] }
	return specChanged(before, now) || slices.ContainsFunc(routerules.Annotations, differs) ||
		!equality.Semantic.DeepEqual(before.OwnerReferences, now.OwnerReferences) || swapstate.Of(before) != swapstate.Of(now)
}

func nodeChanged(before, now *corev1.Node) bool {
	return !slices.Equal(before.Spec.PodCIDRs, now.Spec.PodCIDRs) || !slices.Equal(before.Status.Addresses, now.Status.Addresses) ||
		modelbackends.NodeHealthOf(before) != modelbackends.NodeHealthOf(now)
}

func serviceChanged(before, now *corev1.Service) bool {
	return before.Spec.Type != now.Spec.Type || !equality.Semantic.DeepEqual(before.Spec.Ports, now.Spec.Ports) ||
		!slices.Equal(before.Spec.ClusterIPs, now.Spec.ClusterIPs) ||
		modelbackends.IsModelService(before) != modelbackends.IsModelService(now) || !equality.Semantic.DeepEqual(before.OwnerReferences, now.OwnerReferences)
}

func endpointsChanged(before, now *discoveryv1.EndpointSlice) bool {
	return before.Labels[discoveryv1.LabelServiceName] != now.Labels[discoveryv1.LabelServiceName] ||
		before.Labels[mcsv1alpha1.LabelServiceName] != now.Labels[mcsv1alpha1.LabelServiceName] ||
		!equality.Semantic.DeepEqual(before.Endpoints, now.Endpoints) || !equality.Semantic.DeepEqual(before.Ports, now.Ports)
}

func listenerRemoved(before, now *gatewayv1.Gateway) bool {
	return now == nil || removed(before.Spec.Listeners, now.Spec.Listeners, func(l gatewayv1.Listener) gatewayv1.SectionName { return l.Name })
}

func entryRemoved(before, now *gatewayv1.ListenerSet) bool {
	return now == nil || removed(before.Spec.Listeners, now.Spec.Listeners, func(l gatewayv1.ListenerEntry) gatewayv1.SectionName { return l.Name })
}

// removed reports whether a listener name in before is missing from now.
func removed[L any](before, now []L, name func(L) gatewayv1.SectionName) bool {
	return slices.ContainsFunc(before, func(b L) bool {
		return !slices.ContainsFunc(now, func(n L) bool { return name(n) == name(b) })
	})
}

// endpointGone reports whether the EndpointSlice was deleted, or has lost a ready address that must no longer get new
// requests.
func endpointGone(before, now *discoveryv1.EndpointSlice) bool {
	return now == nil || !ready(now).IsSuperset(ready(before))
}

func ready(s *discoveryv1.EndpointSlice) sets.Set[string] {
	addresses := sets.New[string]()
	for _, e := range s.Endpoints {
		if ptr.Deref(e.Conditions.Ready, true) {
			addresses.Insert(e.Addresses...)
		}
	}
	return addresses
}
