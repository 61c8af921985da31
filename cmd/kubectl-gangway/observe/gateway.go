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

// assumeGateway fills in a Gateway that accepts the model's route if the user may not read the real Gateway, or if it
// is not among the files. A Gateway is often in a namespace that the model's users may not read.
func (o *Observer) assumeGateway(ctx context.Context, model client.Object, in *route.Input) {
	if in.Ref == nil || in.Gateway != nil || !o.isFiles && !o.missing.gateways[client.ObjectKey{Namespace: in.Ref.Namespace, Name: in.Ref.Name}] {
		return
	}
	in.Gateway = &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{
		Name: gatewayv1.SectionName(in.Ref.SectionName), Port: 80, Protocol: gatewayv1.HTTPProtocolType,
		AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}},
	}}}}

	// Other models with the same hostname are gathered only if the Gateway exists, so gather again. If they cannot be
	// read either, assume that there are none.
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

// withGateway is a reader that pretends that every Gateway exists, so that package gather goes on to read the other
// models with the same hostname.
type withGateway struct {
	client.Reader
	// namespace restricts List to one namespace if it is set. A user who may not read a Gateway is unlikely to be
	// allowed to list models in all namespaces.
	namespace string
}

func (g withGateway) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	switch into.(type) {
	case *gatewayv1.Gateway:
		return nil
	case *gatewayv1.GatewayClass:
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	return g.Reader.Get(ctx, key, into, opts...)
}

func (g withGateway) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return g.Reader.List(ctx, list, append(opts, client.InNamespace(g.namespace))...)
}
