package authwarnings

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
)

// +kubebuilder:rbac:groups=cert-manager.io,resources=issuers;clusterissuers,verbs=list

// Reader reads the cluster objects that are needed to compute this package's warnings for an applied object.
type Reader struct {
	// Live reads from the API server. It is used for the objects of a single namespace, because one kubectl apply
	// creates them within milliseconds. Cached is used for lists across all namespaces.
	Live, Cached client.Reader
	// MayGet reports whether the requester may see a Gateway or a ListenerSet, and therefore its policies.
	MayGet func(resource string, name types.NamespacedName) bool
	// MayBeOurs returns false for a Gateway that is known to belong to another Gateway API implementation.
	MayBeOurs func(*gatewayv1.Gateway) bool
}

// Gateways returns the Gateways that the applied object affects.
func (r Reader) Gateways(ctx context.Context, applied metav1.Object) ([]*gatewayv1.Gateway, error) {
	switch o := applied.(type) {
	case *gatewayv1.Gateway:
		return []*gatewayv1.Gateway{o}, nil
	case *Issuer:
		return r.gatewaysOfIssuer(ctx, o)
	case client.Object:
		return getAll[gatewayv1.Gateway](ctx, r.Live, parentsNamedBy(o, "Gateway")...)
	}
	return nil, nil
}

// getAll reads the named objects, and skips any that do not exist.
func getAll[T any, P interface {
	*T
	client.Object
}](ctx context.Context, from client.Reader, names ...types.NamespacedName) (found []P, _ error) {
	for _, name := range names {
		if !namecheck.CanExist(name) {
			continue
		}
		o := P(new(T))
		err := from.Get(ctx, name, o)
		switch {
		case err == nil:
			found = append(found, o)
		case !modelautoscalers.IsAbsent(err):
			return found, fmt.Errorf("get %T %s: %w", o, name, err)
		}
	}
	return found, nil
}

func (r Reader) gatewaysOfIssuer(ctx context.Context, issuer *Issuer) (gateways []*gatewayv1.Gateway, _ error) {
	from := r.Live
	if issuer.Namespace == "" {
		from = r.Cached
	}
	var all gatewayv1.GatewayList
	if err := list(ctx, from, &all, client.InNamespace(issuer.Namespace)); err != nil {
		return nil, err
	}
	parents, createsRoutes := issuer.solverRoutes()
	for i := range all.Items {
		g := &all.Items[i]
		isNamed := slices.ContainsFunc(parents, func(ref gatewayv1.ParentReference) bool { return string(ref.Name) == g.Name })
		if isNamed || createsRoutes && issuer.isRequestedBy(g) {
			gateways = append(gateways, g)
		}
	}
	return gateways, nil
}

// State reads the policies, issuers and routes around a Gateway, with the applied object replacing its stored version.
// It skips the issuers and routes if none of the Gateway's listeners requires authentication.
func (r Reader) State(ctx context.Context, g *gatewayv1.Gateway, applied metav1.Object) (s State, err error) {
	s.Gateway, s.Class = g, &gatewayv1.GatewayClass{}
	if r.Cached.Get(ctx, client.ObjectKey{Name: string(g.Spec.GatewayClassName)}, s.Class) != nil {
		s.Class = nil // The class may be too new for the cache.
	}
	s.Policies, err = r.policies(ctx, g.Namespace, applied)
	if err != nil {
		return s, err
	}
	protected, open := s.listeners()
	if len(protected) == 0 {
		return s, nil
	}
	if o, isObject := applied.(client.Object); isObject {
		s.Routes = RoutesOf(o)
	}
	if isOfWholeGateway := len(s.Routes) == 0; isOfWholeGateway {
		s.Issuers, err = r.issuers(ctx, g.Namespace, applied)
		if err != nil || len(open) == 0 {
			return s, err
		}
		s.Routes, err = r.routes(ctx, g.Namespace)
		if err != nil {
			return s, err
		}
	}
	read := sets.New(g.Namespace)
	for _, route := range s.Routes {
		if _, isOpen := s.openListenerOf(route); !isOpen || read.Has(route.namespace) {
			continue
		}
		read.Insert(route.namespace)
		more, err := r.policies(ctx, route.namespace, applied)
		if err != nil {
			return s, err
		}
		s.Policies = append(s.Policies, more...)
	}
	return s, nil
}

func (r Reader) policies(ctx context.Context, namespace string, applied metav1.Object) ([]gangwayv1alpha1.TokenPolicy, error) {
	var stored gangwayv1alpha1.TokenPolicyList
	err := list(ctx, r.Live, &stored, client.InNamespace(namespace))
	return withApplied(stored.Items, applied), err
}

func (r Reader) issuers(ctx context.Context, namespace string, applied metav1.Object) ([]Issuer, error) {
	var issuers []Issuer
	for kind, in := range map[string]string{"IssuerList": namespace, "ClusterIssuerList": ""} {
		var stored unstructured.UnstructuredList
		stored.SetGroupVersionKind(schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: kind})
		if err := list(ctx, r.Live, &stored, client.InNamespace(in)); err != nil {
			return nil, err
		}
		for _, item := range stored.Items {
			var issuer Issuer
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &issuer); err != nil {
				return nil, fmt.Errorf("read the issuer %q: %w", item.GetName(), err)
			}
			issuers = append(issuers, issuer)
		}
	}
	return withApplied(issuers, applied), nil
}

// routes returns the Routes of the models in all namespaces, and of the user-written HTTPRoutes in the given namespace.
func (r Reader) routes(ctx context.Context, namespace string) (routes []Route, err error) {
	servings, services, own := &workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}, &gatewayv1.HTTPRouteList{}
	err = errors.Join(
		list(ctx, r.Cached, servings, client.UnsafeDisableDeepCopy),
		list(ctx, r.Cached, services, client.UnsafeDisableDeepCopy),
		list(ctx, r.Live, own, client.InNamespace(namespace)),
	)
	for _, all := range []client.ObjectList{servings, services, own} {
		err = errors.Join(err, meta.EachListItem(all, func(o runtime.Object) error {
			routes = append(routes, RoutesOf(o.(client.Object))...)
			return nil
		}))
	}
	return routes, err
}

// list lists objects. If the cluster does not serve their kind, it leaves the list empty and returns no error.
func list(ctx context.Context, from client.Reader, into client.ObjectList, option client.ListOption) error {
	if err := from.List(ctx, into, option); err != nil && !modelautoscalers.IsAbsent(err) {
		return fmt.Errorf("list %T: %w", into, err)
	}
	return nil
}

// withApplied adds the applied object to stored, replacing its stored version if there is one. It returns stored
// unchanged if the applied object has a different type.
func withApplied[T any, P interface {
	*T
	metav1.Object
}](stored []T, applied metav1.Object) []T {
	newer, isOfType := applied.(P)
	if !isOfType {
		return stored
	}
	return append(slices.DeleteFunc(stored, func(o T) bool {
		return P(&o).GetNamespace() == newer.GetNamespace() && P(&o).GetName() == newer.GetName()
	}), *newer)
}
