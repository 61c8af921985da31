package crdwatch

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
)

const (
	// SchemaDelay is the time that API servers usually need to use a changed CRD. No event tells when they do.
	SchemaDelay = 5 * time.Second
	// slowSchemaDelay is enough for an overloaded API server, and for an informer that waits before it lists again.
	slowSchemaDelay = time.Minute
)

// AfterUpgrade watches a CRD until the context ends, and calls readAgain twice after each change: when the new schema is
// usually in use, and when it surely is.
//
// An API server drops unknown fields and adds defaults whenever it reads an object. So a new schema changes objects without
// an event and without a new generation, and whatever a program remembers of a generation is out of date.
func AfterUpgrade(ctx context.Context, mgr ctrl.Manager, crd string, readAgain func()) error {
	return handleCRDs(ctx, mgr, toolscache.ResourceEventHandlerFuncs{UpdateFunc: func(o, n any) {
		before, now := o.(metav1.Object), n.(metav1.Object)
		if now.GetName() == crd && now.GetGeneration() != before.GetGeneration() {
			time.AfterFunc(SchemaDelay, readAgain)
			time.AfterFunc(slowSchemaDelay, readAgain)
		}
	}})
}
