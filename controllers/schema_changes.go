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

// writtenKinds maps each third-party CRD whose objects Gangway writes to its kind.
var writtenKinds = map[Capability]string{PodGroups: "PodGroup", HTTPRoutes: "HTTPRoute", ServiceMonitors: "ServiceMonitor"}

// schemaChange is a work queue item for an update of a CRD. It includes the generation, so that two changes in quick
// succession are not merged, and each gets its full delay.
type schemaChange struct {
	of         Capability
	generation int64
}

// setupSchemaChanges registers a controller that makes Gangway write its objects again after their CRD is upgraded. A
// field that the old CRD pruned looks like a field that an admission policy removes, so it would otherwise never be
// sent again.
func setupSchemaChanges(mgr ctrl.Manager, opts Options, capabilities *Capabilities, mutations *foreignmutations.Tracker) error {
	enqueue := func(_ context.Context, e event.UpdateEvent, q workqueue.TypedRateLimitingInterface[schemaChange]) {
		change := schemaChange{Capability(e.ObjectNew.GetName()), e.ObjectNew.GetGeneration()}
		if writtenKinds[change.of] != "" && change.generation != e.ObjectOld.GetGeneration() {
			q.AddAfter(change, crdwatch.SchemaDelay) // API servers keep pruning the new fields during this delay.
		}
	}
	writeAgain := func(_ context.Context, change schemaChange) (ctrl.Result, error) {
		mutations.Forget(writtenKinds[change.of])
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
