package webhooks

import (
	"context"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/managermemory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// checkMemory rejects a ModelServing if the manager does not have enough memory to track its Pods, either alone or
// together with the Pods of the other ModelServings. The other ModelServings are not counted for an update that adds no
// Pods and needs at most 1.5 times as much memory as before. old is nil on creation.
func (c *clusterReader) checkMemory(ctx context.Context, ms, old *workloadv1alpha1.ModelServing) field.ErrorList {
	replicas, limit := ptr.Deref(ms.Spec.Replicas, 1), managermemory.Limit(c.memoryLimit)
	pods := modelinfo.TotalPods(&ms.Spec, replicas)
	if errs := validating.Memory(ms, old, c.memoryLimit); len(errs) > 0 || limit == 0 || pods > names.MaxPods {
		return errs
	}
	if old != nil {
		had := min(modelinfo.TotalPods(&old.Spec, ptr.Deref(old.Spec.Replicas, 1)), names.MaxPods)
		if pods <= had && managermemory.Need(&ms.Spec, pods) <= managermemory.Need(&old.Spec, had)*3/2 {
			return nil
		}
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	var all workloadv1alpha1.ModelServingList
	if err := c.cached.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Memory of the other models not validated")
	}
	if err := limit.Check(&ms.Spec, pods, limit.Others(ms, all.Items)); err != nil {
		return field.ErrorList{field.Invalid(field.NewPath("spec", "replicas"), replicas, "the manager must have enough memory to track all Pods; "+err.Error())}
	}
	return nil
}
