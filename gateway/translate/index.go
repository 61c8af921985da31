package translate

import (
	"cmp"
	"slices"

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
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// index finds Resources by name.
type index struct {
	namespaces     map[types.NamespacedName]*corev1.Namespace
	services       map[types.NamespacedName]*corev1.Service
	secrets        map[types.NamespacedName]*corev1.Secret
	configMaps     map[types.NamespacedName]*corev1.ConfigMap
	modelServings  map[types.NamespacedName]*workloadv1alpha1.ModelServing
	vllmServices   map[types.NamespacedName]*aiinfrav1alpha1.VLLMService
	inferencePools map[types.NamespacedName]*inferencev1.InferencePool
	serviceImports map[types.NamespacedName]*mcsv1alpha1.ServiceImport
	// endpointSlices have the name of their Service, and are sorted by their own name.
	endpointSlices map[types.NamespacedName][]*discoveryv1.EndpointSlice
	// listenerSets have the name of their Gateway, and are sorted by precedence.
	listenerSets map[types.NamespacedName][]*gatewayv1.ListenerSet
	// revisions have the name of their ModelServing, and are sorted by their own name.
	revisions map[types.NamespacedName][]*appsv1.ControllerRevision
	// pods have no order.
	pods map[podLabel][]*corev1.Pod
	// grants have the namespace of the objects that may be referred to.
	grants   map[string][]*gatewayv1.ReferenceGrant
	policies policyIndex
	// parameters have the name of their Gateway.
	parameters map[types.NamespacedName]map[string]string
	plugins    map[types.NamespacedName]*policies.Plugin
}

func newIndex(r *Resources) *index {
	i := &index{
		namespaces:     byName(r.Namespaces),
		services:       byName(r.Services),
		secrets:        byName(r.Secrets),
		configMaps:     byName(r.ConfigMaps),
		modelServings:  byName(r.ModelServings),
		vllmServices:   byName(r.VLLMServices),
		inferencePools: byName(r.InferencePools),
		serviceImports: byName(r.ServiceImports),
		endpointSlices: make(map[types.NamespacedName][]*discoveryv1.EndpointSlice, len(r.Services)),
		listenerSets:   map[types.NamespacedName][]*gatewayv1.ListenerSet{},
		pods:           map[podLabel][]*corev1.Pod{},
		revisions:      map[types.NamespacedName][]*appsv1.ControllerRevision{},
		parameters:     r.Parameters,
		grants:         map[string][]*gatewayv1.ReferenceGrant{},
	}
	for _, s := range r.ListenerSets {
		i.listenerSets[gatewayOf(s)] = append(i.listenerSets[gatewayOf(s)], s)
	}
	for _, sets := range i.listenerSets {
		sortListenerSets(sets)
	}
	for _, revision := range r.Revisions {
		name := modelServingOf(revision)
		i.revisions[name] = append(i.revisions[name], revision)
	}
	for _, revisions := range i.revisions {
		slices.SortFunc(revisions, func(a, b *appsv1.ControllerRevision) int { return cmp.Compare(a.Name, b.Name) })
	}
	i.changeEndpointSlices(nil, r.EndpointSlices)
	i.changePods(nil, r.Pods)
	i.setPolicies(r)
	for _, g := range r.ReferenceGrants {
		i.grants[g.Namespace] = append(i.grants[g.Namespace], g)
	}
	return i
}

// namespaceLabels returns nil if there is no such namespace.
func (i *index) namespaceLabels(name string) map[string]string {
	if namespace := i.namespaces[types.NamespacedName{Name: name}]; namespace != nil {
		return namespace.Labels
	}
	return nil
}

func byName[T metav1.Object](objects []T) map[types.NamespacedName]T {
	m := make(map[types.NamespacedName]T, len(objects))
	for _, o := range objects {
		m[nameOf(o)] = o
	}
	return m
}

// changeEndpointSlices returns the names of the Services that have other EndpointSlices now.
func (i *index) changeEndpointSlices(removed, added []*discoveryv1.EndpointSlice) sets.Set[types.NamespacedName] {
	changed := sets.New[types.NamespacedName]()
	for _, s := range removed {
		for _, service := range servicesOf(s) {
			i.endpointSlices[service] = slices.DeleteFunc(slices.Clone(i.endpointSlices[service]), func(other *discoveryv1.EndpointSlice) bool { return other == s })
			changed.Insert(service)
		}
	}
	for _, s := range added {
		for _, service := range servicesOf(s) {
			// Earlier results have the last list.
			list := append(slices.Clip(i.endpointSlices[service]), s)
			slices.SortFunc(list, func(a, b *discoveryv1.EndpointSlice) int { return cmp.Compare(a.Name, b.Name) })
			i.endpointSlices[service] = list
			changed.Insert(service)
		}
	}
	return changed
}

// servicesOf returns the Service of an EndpointSlice, which can have an empty name, and its ServiceImport if it has one.
func servicesOf(s *discoveryv1.EndpointSlice) []types.NamespacedName {
	services := []types.NamespacedName{{Namespace: s.Namespace, Name: s.Labels[discoveryv1.LabelServiceName]}}
	if name := s.Labels[mcsv1alpha1.LabelServiceName]; name != "" {
		services = append(services, importedService(s.Namespace, name))
	}
	return services
}

func nameOf(o metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetName()}
}

// object is one end of a reference. The referring end has no name.
type object struct {
	group, kind, namespace, name string
}

// granted reports whether from may refer to to: within a namespace always, otherwise with a ReferenceGrant.
func (i *index) granted(from, to object) bool {
	if from.namespace == to.namespace {
		return true
	}
	for _, g := range i.grants[to.namespace] {
		if slices.ContainsFunc(g.Spec.From, func(f gatewayv1.ReferenceGrantFrom) bool {
			return string(f.Group) == from.group && string(f.Kind) == from.kind && string(f.Namespace) == from.namespace
		}) && slices.ContainsFunc(g.Spec.To, func(t gatewayv1.ReferenceGrantTo) bool {
			return string(t.Group) == to.group && string(t.Kind) == to.kind && (t.Name == nil || string(*t.Name) == to.name)
		}) {
			return true
		}
	}
	return false
}
