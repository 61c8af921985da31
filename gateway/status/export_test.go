package status

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// ReconcileTokenPolicy reconciles a policy's status once, so that a test can see when the next check is due.
func (w *Writer) ReconcileTokenPolicy(ctx context.Context, p *gangwayv1alpha1.TokenPolicy) (reconcile.Result, error) {
	kind := &sharedStatusKind{name: gangwayv1alpha1.TokenPolicyKind, example: &gangwayv1alpha1.TokenPolicy{}, limit: 16}
	return w.reconcileEntries(kind)(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p)})
}
