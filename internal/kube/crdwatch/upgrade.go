package crdwatch

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// SchemaDelay is how long API servers usually take to start using a changed CRD. No event signals when they do.
	SchemaDelay = 5 * time.Second
	// slowSchemaDelay is a longer wait for a changed CRD to take effect. It allows for an overloaded API server.
	slowSchemaDelay = time.Minute
)

// AfterUpgrade watches a CRD until the context ends, and calls readAgain twice after each change: once when the new
// schema is usually in use, and again after a safe margin.
//
// An API server drops unknown fields and adds defaults whenever it reads an object. A new schema therefore changes
// objects without an event or a new generation, and anything that a program has cached by generation becomes stale.
func AfterUpgrade(ctx context.Context, mgr ctrl.Manager, crd string, readAgain func()) error {
	return handleCRDs(ctx, mgr, toolscache.ResourceEventHandlerFuncs{UpdateFunc: func(o, n any) {
		before, now := o.(metav1.Object), n.(metav1.Object)
		if now.GetName() == crd && now.GetGeneration() != before.GetGeneration() {
			time.AfterFunc(SchemaDelay, readAgain)
			time.AfterFunc(slowSchemaDelay, readAgain)
		}
	}})
}

// RefreshAfterUpgrade is like AfterUpgrade, but first replaces the objects of the CRD's kind in the manager's cache. The
// cache must create its informers with NewInformer.
func RefreshAfterUpgrade(ctx context.Context, mgr ctrl.Manager, crd string, example client.Object, readAgain func()) error {
	return AfterUpgrade(ctx, mgr, crd, func() {
		if err := relist(ctx, mgr.GetCache(), example); err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot list objects after an upgrade of their CustomResourceDefinition", "name", crd)
		}
		readAgain()
	})
}
