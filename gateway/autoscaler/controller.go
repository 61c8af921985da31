// Package autoscaler sets up the controller of ModelAutoscalers. It runs in the leader of the control plane, which has the
// reports of the data planes. Its passes are in package scaling.
package autoscaler

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/scaling"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SetupWithManager adds the controller. It waits for the CRD, and the rest of the control plane works without it.
func SetupWithManager(mgr ctrl.Manager, loads demand.Source, registry prometheus.Registerer) error {
	cached, err := newCache(mgr)
	if err != nil {
		return err
	}
	r := scaling.NewReconciler(mgr.GetClient(), modelautoscalers.Indexed(cached), loads, clock.RealClock{}, mgr.GetEventRecorder("gangway-gateway"), registry)
	return ctrl.NewControllerManagedBy(mgr).Named("autoscaler").
		WithOptions(controller.Options{MaxConcurrentReconciles: 4}).
		WatchesRawSource(crdwatch.Kind(mgr, &gangwayv1alpha1.ModelAutoscaler{}, &handler.EnqueueRequestForObject{}, predicate.GenerationChangedPredicate{})).
		Complete(r)
}
