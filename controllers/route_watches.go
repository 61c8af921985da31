package controllers

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/kube/hostindex"
	"github.com/gangway-serving/gangway/plan/route"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gateways,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses,verbs=list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// routes gathers and watches the objects that the HTTPRoutes of ModelServings and VLLMServices depend on.
type routes struct {
	*gather.Routes
	mgr   ctrl.Manager
	cache cache.Cache
	caps  *Capabilities
}

// newRoutes also registers the cache indexes for routing, so call it only once, before the controllers are set up.
func newRoutes(ctx context.Context, mgr ctrl.Manager, opts Options, caps *Capabilities) (*routes, error) {
	if err := gather.IndexRoutes(ctx, mgr.GetFieldIndexer()); err != nil {
		return nil, err
	}
	return &routes{
		mgr: mgr, cache: mgr.GetCache(), caps: caps,
		Routes: &gather.Routes{
			Cache: mgr.GetCache(),
			Live:  mgr.GetAPIReader(),
			Watched: func(namespace string) bool {
				return len(opts.Namespaces) == 0 || slices.Contains(opts.Namespaces, namespace)
			},
			Installed: func(ctx context.Context) (bool, error) {
				if served, err := caps.Served(ctx, Gateways); !served || err != nil {
					return false, err
				}
				return caps.Served(ctx, HTTPRoutes)
			},
		},
	}, nil
}

// routedKind describes one of the two kinds that have a gatewayRef: ModelServing or VLLMService.
type routedKind struct {
	object client.Object
	list   func() client.ObjectList
}

var (
	routedModelServings = routedKind{
		&workloadv1alpha1.ModelServing{}, func() client.ObjectList { return &workloadv1alpha1.ModelServingList{} },
	}
	routedVLLMServices = routedKind{
		&aiinfrav1alpha1.VLLMService{}, func() client.ObjectList { return &aiinfrav1alpha1.VLLMServiceList{} },
	}
)

// watch adds watches to b, which builds the controller for kind. They cover Namespace labels, other models that claim
// the same hostnames, and the installation or removal of the Gateway API. Unlike the watches in watchLater, they work
// in every cluster.
func (r *routes) watch(b *builder.Builder, kind routedKind) *builder.Builder {
	b = b.WatchesMetadata(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(r.forNamespace(kind)),
		builder.WithPredicates(predicate.LabelChangedPredicate{})).
		WatchesRawSource(r.caps.Changes(r.enqueueRouted(kind), Gateways, HTTPRoutes))
	for _, claimant := range []routedKind{routedModelServings, routedVLLMServices} {
		b = b.Watches(claimant.object, r.enqueueClaimants(kind)) // Status updates matter too, because the status records part of a model's hostname claim.
	}
	return b
}

// watchLater arranges for c, the controller for kind, to watch Gateways, GatewayClasses and HTTPRoutes as soon as the
// cluster serves them.
func (r *routes) watchLater(c controller.Controller, kind routedKind) {
	r.caps.OnServed(Gateways, func(context.Context) error {
		if err := c.Watch(source.Kind[client.Object](r.cache, &gatewayv1.Gateway{},
			handler.EnqueueRequestsFromMapFunc(r.forGateway(kind)))); err != nil {
			return fmt.Errorf("watch Gateways: %w", err)
		}
		if err := c.Watch(source.Kind[client.Object](r.cache, &gatewayv1.GatewayClass{},
			handler.EnqueueRequestsFromMapFunc(r.forGatewayClass(kind)), predicate.GenerationChangedPredicate{})); err != nil {
			return fmt.Errorf("watch GatewayClasses: %w", err)
		}
		return nil
	})
	r.caps.OnServed(HTTPRoutes, func(context.Context) error {
		owner := handler.EnqueueRequestForOwner(r.mgr.GetScheme(), r.mgr.GetRESTMapper(), kind.object, handler.OnlyControllerOwner())
		if err := c.Watch(source.Kind[client.Object](r.cache, &gatewayv1.HTTPRoute{}, owner)); err != nil {
			return fmt.Errorf("watch HTTPRoutes: %w", err)
		}
		return nil
	})
}

// find lists the objects of kind that match opts and for which keep returns true.
func (r *routes) find(ctx context.Context, kind routedKind, keep func(client.Object) bool, opts ...client.ListOption) []client.Object {
	list := kind.list()
	if err := r.cache.List(ctx, list, append(opts, client.UnsafeDisableDeepCopy)...); err != nil {
		// Listing from the cache fails only if an index is not registered.
		ctrl.LoggerFrom(ctx).Error(err, "list the objects whose route depends on a changed object")
		return nil
	}
	var found []client.Object
	add := func(obj client.Object) {
		if keep == nil || keep(obj) {
			found = append(found, obj)
		}
	}
	switch l := list.(type) {
	case *workloadv1alpha1.ModelServingList:
		for i := range l.Items {
			add(&l.Items[i])
		}
	case *aiinfrav1alpha1.VLLMServiceList:
		for i := range l.Items {
			add(&l.Items[i])
		}
	}
	return found
}

func requests(objects []client.Object) []reconcile.Request {
	out := make([]reconcile.Request, 0, len(objects))
	for _, obj := range objects {
		out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)})
	}
	return out
}

func hasRef(obj client.Object) bool { return gather.Ref(obj) != nil }

func (r *routes) forGateway(kind routedKind) handler.MapFunc {
	return func(ctx context.Context, obj client.Object) []reconcile.Request {
		key := gather.GatewayKey(obj.GetNamespace(), obj.GetName())
		return requests(r.find(ctx, kind, nil, client.MatchingFields{gather.IndexGateway: key}))
	}
}

func (r *routes) forGatewayClass(kind routedKind) handler.MapFunc {
	return func(ctx context.Context, obj client.Object) []reconcile.Request {
		var gateways gatewayv1.GatewayList
		if err := r.cache.List(ctx, &gateways, client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list the Gateways of a GatewayClass")
			return nil
		}
		var all []reconcile.Request
		for i := range gateways.Items {
			if string(gateways.Items[i].Spec.GatewayClassName) == obj.GetName() {
				all = append(all, r.forGateway(kind)(ctx, &gateways.Items[i])...)
			}
		}
		return all
	}
}

// forNamespace returns a function that maps a Namespace to its models that have a gatewayRef, and to the models
// elsewhere that claim the same hostnames. The Namespace's labels determine whether hostname claims from it count. Only
// models of the given kind are returned.
func (r *routes) forNamespace(kind routedKind) handler.MapFunc {
	return func(ctx context.Context, obj client.Object) []reconcile.Request {
		if !r.Watched(obj.GetName()) {
			return nil
		}
		var all []reconcile.Request
		for _, claimant := range []routedKind{routedModelServings, routedVLLMServices} {
			for _, inside := range r.find(ctx, claimant, hasRef, client.InNamespace(obj.GetName())) {
				all = append(all, r.claimants(ctx, kind, inside)...)
			}
		}
		return all
	}
}

// claimants returns requests for the models of the given kind whose hostnames overlap with obj's hostname on the same
// listener. That includes obj itself, if it is of that kind.
func (r *routes) claimants(ctx context.Context, kind routedKind, obj client.Object) []reconcile.Request {
	ref := gather.Ref(obj)
	if ref == nil {
		return nil
	}
	found, err := hostindex.List(ctx, r.cache, gather.IndexClaim, ref.ClaimKey())
	if err != nil {
		// Listing from the cache fails only if an index is not registered.
		ctrl.LoggerFrom(ctx).Error(err, "list the objects on the host of a changed object")
	}
	return requests(slices.DeleteFunc(found, func(o client.Object) bool { return reflect.TypeOf(o) != reflect.TypeOf(kind.object) }))
}

// enqueueClaimants returns a handler that enqueues the models of the given kind when another model adds, changes or
// drops a claim to their hostname.
func (r *routes) enqueueClaimants(kind routedKind) handler.EventHandler {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	enqueue := func(ctx context.Context, q queue, obj client.Object) {
		self := types.NamespacedName{}
		if reflect.TypeOf(obj) == reflect.TypeOf(kind.object) {
			self = client.ObjectKeyFromObject(obj) // obj is enqueued by its own watch.
		}
		for _, req := range r.claimants(ctx, kind, obj) {
			if req.NamespacedName != self {
				q.Add(req)
			}
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) { enqueue(ctx, q, e.Object) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) { enqueue(ctx, q, e.Object) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			// Ignore other updates, so that scaling one model does not reconcile all the other models on its hostname.
			if !reflect.DeepEqual(claimOf(e.ObjectOld), claimOf(e.ObjectNew)) {
				enqueue(ctx, q, e.ObjectOld)
				enqueue(ctx, q, e.ObjectNew)
			}
		},
	}
}

// claimOf returns a model's claim to a hostname on a Gateway, or nil if the model has no gatewayRef or is being
// deleted.
func claimOf(obj client.Object) *route.Claim {
	if in, _ := route.For(obj); in.Ref != nil && obj.GetDeletionTimestamp() == nil {
		return new(in.Claim())
	}
	return nil
}

// enqueueRouted returns a handler that enqueues all models of the given kind that have a gatewayRef.
func (r *routes) enqueueRouted(kind routedKind) handler.EventHandler {
	return handler.Funcs{
		GenericFunc: func(ctx context.Context, _ event.GenericEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			for _, req := range requests(r.find(ctx, kind, hasRef)) {
				q.Add(req)
			}
		},
	}
}
