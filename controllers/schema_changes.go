package controllers

import (
	"context"
	"fmt"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
)

// writtenKinds are the kinds of other projects' CRDs that Gangway writes.
var writtenKinds = map[Capability]string{PodGroups: "PodGroup", HTTPRoutes: "HTTPRoute", ServiceMonitors: "ServiceMonitor"}

// schemaChange has the generation, so that the queue gives each of two quick changes its whole delay.
type schemaChange struct {
	of         Capability
	generation int64
}

// setupSchemaChanges has objects written once more after an upgrade of their CRD. A field that the old CRD has dropped looks
// like one that an admission policy removes, so it would otherwise never be sent again.
func setupSchemaChanges(mgr ctrl.Manager, opts Options, capabilities *Capabilities, memory *foreignmutations.Tracker) error {
	enqueue := func(_ context.Context, e event.UpdateEvent, q workqueue.TypedRateLimitingInterface[schemaChange]) {
		change := schemaChange{Capability(e.ObjectNew.GetName()), e.ObjectNew.GetGeneration()}
		if writtenKinds[change.of] != "" && change.generation != e.ObjectOld.GetGeneration() {
			q.AddAfter(change, crdwatch.SchemaDelay) // Until then, API servers still drop the new fields.
		}
	}
	writeAgain := func(_ context.Context, change schemaChange) (ctrl.Result, error) {
		memory.Forget(writtenKinds[change.of])
		capabilities.notify(change.of)
		return ctrl.Result{}, nil
	}
	err := builder.TypedControllerManagedBy[schemaChange](mgr).
		Named("schema").
		WatchesMetadata(&apiextensionsv1.CustomResourceDefinition{}, handler.TypedFuncs[client.Object, schemaChange]{UpdateFunc: enqueue}).
		WithOptions(controller.TypedOptions[schemaChange]{SkipNameValidation: &opts.SkipNameValidation}).
		Complete(reconcile.TypedFunc[schemaChange](writeAgain))
	if err != nil {
		return fmt.Errorf("watch for upgrades of CRDs: %w", err)
	}
	return nil
}
