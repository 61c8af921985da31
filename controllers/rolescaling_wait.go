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

// awaitsAdapter reports whether ms has a new spec with a role replica count that a RoleScalingAdapter is about to
// overwrite. That happens if the API server does not call the webhook that preserves the adapter's count. Acting on
// such a spec would delete Pods that are needed again a moment later.
func (r *ModelServingReconciler) awaitsAdapter(ctx context.Context, ms *workloadv1alpha1.ModelServing) bool {
	if ms.Generation == ms.Status.ObservedGeneration {
		return false
	}
	// Read the adapters from the API server, because their cache may still be empty after startup. Specs change rarely,
	// so this is cheap.
	all, err := scalingadapters.Of(ctx, r.writer.Live, client.ObjectKeyFromObject(ms))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Roles are scaled without regard to RoleScalingAdapters")
	}
	return slices.ContainsFunc(rolescaling.Compute(ms, all), func(d rolescaling.Decision) bool {
		// The wait is bounded, because either the change succeeds or the adapter's Ready condition becomes False.
		return d.Change != nil && meta.IsStatusConditionTrue(d.Adapter.Status.Conditions, gangwayv1alpha1.ConditionReady)
	})
}
