package objectindex

import (
	"cmp"
	"reflect"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/names"
)

// object is a pointer to a Kubernetes object. A changed object is always a different pointer, so == detects changes.
type object interface {
	comparable
	metav1.Object
}

func addList[T, K comparable, V any](c *Cluster, to *memo.Table[K, V], entryOf func(T) (K, V), list func(*input.Resources) []T) {
	replace := memo.FromList(to, entryOf)
	c.loaders = append(c.loaders, func(o *input.Resources) { replace(list(o)) })
}

func byName[T object](c *Cluster, list func(*input.Resources) []T) *memo.Table[types.NamespacedName, T] {
	t := memo.Input[types.NamespacedName, T](c.Graph)
	addList(c, t, func(o T) (types.NamespacedName, T) { return NameOf(o), o }, list)
	return t
}

func addKind[T object](c *Cluster, to *memo.Table[Ref, metav1.Object], kind string, list func(*input.Resources) []T) {
	addList(c, to, func(o T) (Ref, metav1.Object) { return Ref{kind, NameOf(o)}, o }, list)
}

// grouped returns a Table that lists each object under every key that keysOf emits for it.
func grouped[K comparable, T object](c *Cluster, keysOf func(T, func(K)), list func(*input.Resources) []T) *memo.Table[K, []T] {
	all := memo.Input[T, T](c.Graph)
	addList(c, all, func(o T) (T, T) { return o, o }, list)
	return memo.Group(all, compareVersions[T], func(_, o T, put func(K, T)) {
		keysOf(o, func(key K) { put(key, o) })
	})
}

// compareVersions orders objects by name, and then by resource version and pointer. Two watches can deliver the same
// Pod, and the two copies must not be treated as equal.
func compareVersions[T object](a, b T) int {
	if order := strings.Compare(a.GetName(), b.GetName()); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.GetResourceVersion(), b.GetResourceVersion()), cmp.Compare(reflect.ValueOf(a).Pointer(), reflect.ValueOf(b).Pointer()))
}

func fromMap[K comparable, V any](c *Cluster, entries func(*input.Resources) map[K]V) *memo.Table[K, V] {
	t := memo.Input[K, V](c.Graph)
	c.loaders = append(c.loaders, func(o *input.Resources) { memo.FromMap(t, entries(o)) })
	return t
}

func policyEntry(o metav1.Object) (Ref, metav1.Object) {
	kind, _ := policies.Read(o)
	return Ref{kind.Name, NameOf(o)}, o
}

func servicesOf(s *discoveryv1.EndpointSlice, put func(Ref)) {
	if name := s.Labels[discoveryv1.LabelServiceName]; name != "" {
		put(NewRef(Service, s.Namespace, name))
	}
	if name := s.Labels[mcsv1alpha1.LabelServiceName]; name != "" {
		put(NewRef(ServiceImport, s.Namespace, name))
	}
}

func modelServingOf(r *appsv1.ControllerRevision, put func(types.NamespacedName)) {
	put(types.NamespacedName{Namespace: r.Namespace, Name: r.Labels[names.LabelModelServing]})
}

func namespaceOf(g *gatewayv1.ReferenceGrant, put func(string)) { put(g.Namespace) }

func frontendValidationsOf(o *input.Resources) map[types.NamespacedName][]gatewayv1.SectionName {
	all := map[types.NamespacedName][]gatewayv1.SectionName{}
	for _, g := range o.Gateways {
		if listeners := o.FrontendValidations[g]; len(listeners) > 0 {
			all[NameOf(g)] = listeners
		}
	}
	return all
}

// parametersOf returns a separate entry for each parameter of each Gateway. The cluster's address ranges change with
// its nodes, and that must invalidate only the few results that read this parameter.
func parametersOf(o *input.Resources) map[parameter]string {
	all := map[parameter]string{}
	for gateway, values := range o.Parameters {
		for key, value := range values {
			all[parameter{gateway, key}] = value
		}
	}
	return all
}

func unhealthyNodesOf(o *input.Resources) map[string]modelbackends.NodeHealth {
	all := map[string]modelbackends.NodeHealth{}
	for _, node := range o.Nodes {
		if trouble := modelbackends.NodeHealthOf(node); trouble != modelbackends.NodeIsHealthy {
			all[node.Name] = trouble
		}
	}
	return all
}

func autoscaledOf(o *input.Resources) map[string]bool {
	all := make(map[string]bool, len(o.AutoscaledModels))
	for model := range o.AutoscaledModels {
		all[model] = true
	}
	return all
}
