package observe

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/route"
)

// assumeGateway adds a Gateway that accepts the route if it could not be read. It is often in a namespace that the users
// of a model may not read.
func (o *Observer) assumeGateway(ctx context.Context, model client.Object, in *route.Input) {
	if in.Ref == nil || in.Gateway != nil || !o.isFiles && !o.missing.gateways[client.ObjectKey{Namespace: in.Ref.Namespace, Name: in.Ref.Name}] {
		return
	}
	in.Gateway = &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{
		Name: gatewayv1.SectionName(in.Ref.SectionName), Port: 80, Protocol: gatewayv1.HTTPProtocolType,
		AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}},
	}}}}

	// The other models on the host are gathered only if there is a Gateway. If they cannot be read either, none are assumed.
	routes, cache := *o.vllmServices.Routes, withGateway{Reader: o.vllmServices.Cache}
	if !o.isFiles {
		cache.namespace = model.GetNamespace()
	}
	routes.Cache = cache
	var again route.Input
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		again, _ = routes.ForModelServing(ctx, m)
	case *aiinfrav1alpha1.VLLMService:
		again, _ = routes.ForVLLMService(ctx, m)
	}
	in.Claims = again.Claims
}

// withGateway pretends that every Gateway exists, so that package gather goes on to read the other models on the host.
type withGateway struct {
	client.Reader
	// namespace limits the lists. A user who may not read a Gateway can hardly list the models of all namespaces.
	namespace string
}

func (r withGateway) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	switch into.(type) {
	case *gatewayv1.Gateway:
		return nil
	case *gatewayv1.GatewayClass:
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	return r.Reader.Get(ctx, key, into, opts...)
}

func (r withGateway) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return r.Reader.List(ctx, list, append(opts, client.InNamespace(r.namespace))...)
}
