package gather

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/hostindex"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// Routes gathers the objects that determine the route of a ModelServing or VLLMService.
type Routes struct {
	// Cache is the manager's cache. It must have the indexes that IndexRoutes registers.
	Cache client.Reader
	// Live reads from the API server. It is used when a desired object is not in the cache, because the cache holds
	// only objects with Gangway's label, and an unlabelled object may already have the name.
	Live client.Reader
	// Watched reports whether the cache holds the objects of a namespace.
	Watched func(namespace string) bool
	// Installed reports whether Gateways and HTTPRoutes are served.
	Installed func(context.Context) (bool, error)
}

// ForModelServing gathers the objects needed to plan the HTTPRoute of ms.
func (g *Routes) ForModelServing(ctx context.Context, ms *workloadv1alpha1.ModelServing) (route.Input, error) {
	return g.observe(ctx, route.ForModelServing(ms))
}

// ForVLLMService gathers the objects needed to plan the HTTPRoute of v.
func (g *Routes) ForVLLMService(ctx context.Context, v *aiinfrav1alpha1.VLLMService) (route.Input, error) {
	return g.observe(ctx, route.ForVLLMService(v))
}

func (g *Routes) observe(ctx context.Context, in route.Input) (route.Input, error) {
	fail := func(err error) (route.Input, error) {
		return in, fmt.Errorf("gather the route of %s %q: %w", in.Owner.Kind, in.Owner.Name, err)
	}
	var err error
	key := client.ObjectKey{Namespace: in.Owner.Namespace, Name: names.Service(in.Owner.Name)}
	if in.Service, err = observed(ctx, g.Cache, g.liveIf(in.Ref != nil || !in.Backend.Managed), key, &corev1.Service{}); err != nil {
		return fail(err)
	}
	if in.Installed, err = g.Installed(ctx); err != nil {
		return fail(err)
	}
	if in.Installed {
		key.Name = names.HTTPRoute(in.Owner.Name)
		if in.HTTPRoute, err = observed(ctx, g.Cache, g.liveIf(in.Ref != nil), key, &gatewayv1.HTTPRoute{}); err != nil {
			return fail(err)
		}
	}
	if in.Ref == nil || !in.Installed {
		return in, nil
	}
	key = client.ObjectKey{Namespace: in.Ref.Namespace, Name: in.Ref.Name}
	gateways := g.Cache
	if in.Unwatched = !g.Watched(in.Ref.Namespace); in.Unwatched {
		gateways = g.Live
	}
	if in.Gateway, err = observed(ctx, gateways, nil, key, &gatewayv1.Gateway{}); err != nil {
		return fail(err)
	}
	if in.NamespaceLabels, err = g.namespaceLabels(ctx, in.Owner.Namespace); err != nil {
		return fail(err)
	}
	if in.Gateway == nil {
		return in, nil
	}
	if in.ControllerName, err = g.controllerName(ctx, in.Gateway); err != nil {
		return fail(err)
	}
	if in.Claims, err = g.claims(ctx, in); err != nil {
		return fail(err)
	}
	return in, nil
}

// liveIf returns the live reader if an object should exist, and nil otherwise. The cache is enough for an object that
// would only be deleted, because its later arrival in the cache triggers another reconcile.
func (g *Routes) liveIf(wanted bool) client.Reader {
	if wanted {
		return g.Live
	}
	return nil
}

// observed reads an object from the cache, and falls back to live, unless live is nil. It returns nil if the object is
// not found.
func observed[T client.Object](ctx context.Context, cache, live client.Reader, key client.ObjectKey, into T) (T, error) {
	var none T
	if !namecheck.CanExist(key) {
		return none, nil
	}
	err := cache.Get(ctx, key, into)
	if apierrors.IsNotFound(err) && live != nil {
		err = live.Get(ctx, key, into)
	}
	switch {
	case apierrors.IsNotFound(err):
		return none, nil
	case err != nil:
		return none, fmt.Errorf("get %T %q: %w", into, key.Name, err)
	}
	return into, nil
}

func (g *Routes) namespaceLabels(ctx context.Context, name string) (map[string]string, error) {
	ns, err := Namespace(ctx, g.Cache, name)
	if err != nil {
		return nil, err
	}
	return ns.Labels, nil
}

// controllerName returns the controller name in the Gateway's GatewayClass, or "" if the class does not exist.
func (g *Routes) controllerName(ctx context.Context, gateway *gatewayv1.Gateway) (gatewayv1.GatewayController, error) {
	class := &gatewayv1.GatewayClass{}
	name := string(gateway.Spec.GatewayClassName)
	err := g.Cache.Get(ctx, client.ObjectKey{Name: name}, class)
	if err != nil && !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		return "", fmt.Errorf("get GatewayClass %q: %w", name, err)
	}
	return class.Spec.ControllerName, nil
}

// claims returns the hostname claims of other models that overlap with this model's hostname on the same listener.
// Terminating models are excluded.
func (g *Routes) claims(ctx context.Context, in route.Input) ([]route.Claim, error) {
	objects, err := hostindex.List(ctx, g.Cache, IndexClaim, in.Ref.ClaimKey())
	if err != nil {
		return nil, err
	}
	var claims []route.Claim
	for _, obj := range objects {
		other, _ := route.For(obj)
		if other.Owner.UID == in.Owner.UID {
			continue
		}
		if other.NamespaceLabels, err = g.namespaceLabels(ctx, other.Owner.Namespace); err != nil {
			return nil, err
		}
		key := client.ObjectKey{Namespace: other.Owner.Namespace, Name: names.HTTPRoute(other.Owner.Name)}
		other.HTTPRoute = &gatewayv1.HTTPRoute{}
		if err := g.Cache.Get(ctx, key, other.HTTPRoute, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("get HTTPRoute %s: %w", key, err)
		}
		claims = append(claims, other.Claim())
	}
	return claims, nil
}
