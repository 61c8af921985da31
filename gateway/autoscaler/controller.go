// Package autoscaler sets up the ModelAutoscaler controller. The controller runs in the control plane's leader, which
// has the proxy Pods' load reports. The reconciliation logic is in package scaling.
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

// SetupWithManager adds the ModelAutoscaler controller to the manager. The controller waits for its CRD to be
// installed, and the rest of the control plane works without the CRD.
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
