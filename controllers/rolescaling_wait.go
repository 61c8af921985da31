package controllers

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

// awaitsAdapter reports whether ms has a new spec with a number of role replicas that an adapter is about to replace.
// That happens where the API server does not call the webhook that keeps the number. Acting on such a spec would
// delete Pods that are wanted again a moment later.
func (r *ModelServingReconciler) awaitsAdapter(ctx context.Context, ms *workloadv1alpha1.ModelServing) bool {
	if ms.Generation == ms.Status.ObservedGeneration {
		return false
	}
	// Specs change rarely, and the cache of adapters may still be empty after a start.
	all, err := scalingadapters.Of(ctx, r.writer.Live, client.ObjectKeyFromObject(ms))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Roles are scaled without regard to RoleScalingAdapters")
	}
	return slices.ContainsFunc(rolescaling.Compute(ms, all), func(d rolescaling.Decision) bool {
		// The change succeeds, or the condition becomes False.
		return d.Change != nil && meta.IsStatusConditionTrue(d.Adapter.Status.Conditions, gangwayv1alpha1.ConditionReady)
	})
}
