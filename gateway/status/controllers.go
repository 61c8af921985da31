package status

import (
	"context"
	"errors"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
)

// addControllers adds the status controllers to the manager, with a separate controller for each kind.
func (w *Writer) addControllers(mgr ctrl.Manager) error {
	withoutKind := func(s workqueues.Group, kind string) *ctrl.Builder {
		options := s.Options()
		options.SkipNameValidation = &w.options.SkipNameValidation
		return ctrl.NewControllerManagedBy(mgr).Named(strings.ToLower(kind) + "-status").WithOptions(options)
	}
	newController := func(s workqueues.Group, kind string, example client.Object) *ctrl.Builder {
		return withoutKind(s, kind).WatchesRawSource(crdwatch.Kind(mgr, example, &handler.EnqueueRequestForObject{}))
	}
	ofDataPlane := workqueues.AtOnce(handler.EnqueueRequestsFromMapFunc(gatewayOf))
	ofScaleToZero := workqueues.AtOnce(handler.EnqueueRequestsFromMapFunc(w.scaleToZero.RoutesOfProxy))
	ofSwaps := workqueues.AtOnce(handler.EnqueueRequestsFromMapFunc(w.scaleToZero.SwapsOfProxy))
	ofSchedules := workqueues.AtOnce(handler.EnqueueRequestsFromMapFunc(w.scaleToZero.RoutesOfAutoscaler))
	errs := []error{
		newController(workqueues.GatewayStatus, "GatewayClass", &gatewayv1.GatewayClass{}).
			WatchesRawSource(source.Kind(w.dataPlanes, &corev1.ConfigMap{}, handler.TypedEnqueueRequestsFromMapFunc(w.classesWith))).
			WatchesMetadata(&apiextensionsv1.CustomResourceDefinition{}, handler.EnqueueRequestsFromMapFunc(w.classesOfCRD)).
			Complete(reconcile.Func(w.reconcileClass)),
		newController(workqueues.GatewayStatus, "Gateway", &gatewayv1.Gateway{}).WatchesRawSource(&w.gateways).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &coordinationv1.Lease{}, ofDataPlane, beyondLoad)).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &corev1.Service{}, ofDataPlane)).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &corev1.Pod{}, ofDataPlane)).
			Complete(reconcile.Func(w.reconcileGateway)),
		newController(workqueues.RouteStatus, "Idle", &gatewayv1.HTTPRoute{}).WatchesRawSource(&w.modelRoutes).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &coordinationv1.Lease{}, ofScaleToZero, beyondLoad)).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &corev1.Pod{}, ofScaleToZero)).
			WatchesRawSource(source.Kind(w.dataPlanes, &coordinationv1.Lease{}, handler.TypedEnqueueRequestsFromMapFunc(w.routesOfLease))).
			WatchesRawSource(crdwatch.Kind(mgr, &gangwayv1alpha1.ModelAutoscaler{}, ofSchedules, scaletozero.ScheduleChanges)).
			Complete(reconcile.Func(w.reconcileModel)),
		withoutKind(workqueues.RouteStatus, "Turn").WatchesRawSource(w.scaleToZero).
			WatchesRawSource(crdwatch.Kind(mgr, &gatewayv1.HTTPRoute{}, workqueues.AtOnce(handler.EnqueueRequestsFromMapFunc(w.scaleToZero.SwapsOfRoute)))).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &coordinationv1.Lease{}, ofSwaps, beyondLoad)).
			WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &corev1.Pod{}, ofSwaps)).
			Complete(w.scaleToZero),
	}
	for _, kind := range w.shared {
		s := workqueues.PolicyStatus
		if strings.HasSuffix(kind.name, "Route") {
			s = workqueues.RouteStatus
		}
		builder := newController(s, kind.name, kind.example).WatchesRawSource(&kind.Trigger)
		if kind.name == gangwayv1alpha1.TokenPolicyKind {
			ofValkey := handler.EnqueueRequestsFromMapFunc(w.policiesOfLease)
			builder = builder.WatchesRawSource(source.Kind[client.Object](w.dataPlanes, &coordinationv1.Lease{}, ofValkey, beyondLoad))
		}
		errs = append(errs, builder.Complete(w.reconcileEntries(kind)))
	}
	return errors.Join(errs...)
}

// gatewayOf maps an object of a Gateway's data plane, such as a proxy Pod or its Lease, to a reconcile request for that
// Gateway.
func gatewayOf(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: fleet.GatewayOf(o)}}
}
