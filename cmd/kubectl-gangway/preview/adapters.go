package preview

import (
	"cmp"
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/plan/rolescaling"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// followAdapters updates the role replica counts of an accepted ModelServing to the values that its RoleScalingAdapters
// request, as the controller would.
func (p *planner) followAdapters(ctx context.Context, result *applied, scalers scalers) error {
	if result.after == nil || result.after.GroupVersionKind() != modelServingKind {
		return nil
	}
	all, err := scalingadapters.Of(ctx, p.after.store, client.ObjectKeyFromObject(result.after))
	if apierrors.IsForbidden(err) {
		if result.unchecked && result.before != nil && len(changedFields(result.before, result.after, "spec")) > 0 {
			result.warnings = append(result.warnings, "you do not have permission to list RoleScalingAdapters, so the plan assumes that there are none")
		}
		return nil
	}
	if err != nil || len(all) == 0 {
		return err
	}
	ms, _, err := typed[workloadv1alpha1.ModelServing](*result)
	if err != nil {
		return err
	}
	for i := range all {
		result.warnings = append(result.warnings, autoscaleAdapter(scalers, &all[i], ms, p.now)...)
	}
	later, err := scaleRoles(result.after, ms.Status.ServingReplicas, all)
	result.warnings = append(result.warnings, later...)
	return err
}

// scaleManifestRoles updates the role replica counts in a previously applied manifest, and in its RoleScalingAdapters,
// to the values that the controllers must have set since then.
func scaleManifestRoles(ctx context.Context, store *memoryclient.Store, manifest *unstructured.Unstructured, scalers scalers, now time.Time) error {
	all, err := scalingadapters.Of(ctx, store, client.ObjectKeyFromObject(manifest))
	if err != nil || len(all) == 0 {
		return err
	}
	ms, _, err := typed[workloadv1alpha1.ModelServing](applied{after: manifest})
	if err != nil {
		return err
	}
	for i := range all {
		autoscaleAdapter(scalers, &all[i], ms, now)
	}
	for _, d := range rolescaling.Compute(ms, all) {
		d.Adapter.Spec.Replicas = cmp.Or(d.Adapter.Spec.Replicas, d.Initial)
		if err := store.Put(d.Adapter); err != nil {
			return err
		}
	}
	_, err = scaleRoles(manifest, 0, all)
	return err
}

// scaleRoles sets the role replica counts that the RoleScalingAdapters request, except for counts that the validating
// webhook would reject. It returns a description of each scale-down that is deferred until all ServingGroups are
// serving.
func scaleRoles(obj *unstructured.Unstructured, serving int32, all []gangwayv1alpha1.RoleScalingAdapter) (later []string, err error) {
	ms, _, err := typed[workloadv1alpha1.ModelServing](applied{after: obj})
	if err != nil {
		return nil, err
	}
	ms.Status.ServingReplicas = serving
	var accepted []rolescaling.Change
	for _, d := range rolescaling.Compute(ms, all) {
		if d.Change == nil {
			continue
		}
		scaled := ms.DeepCopy()
		scaled.Spec.Template.Roles[d.Change.Index].Replicas = new(d.Change.To)
		if errs, _ := validating.ModelServingUpdate(scaled, ms, validating.ClusterState{}); len(errs) == 0 {
			ms, accepted = scaled, append(accepted, *d.Change)
		}
	}
	ms.Status.ServingReplicas = ptr.Deref(ms.Spec.Replicas, 1)
	for _, d := range rolescaling.Compute(ms, all) {
		if c := d.Change; c != nil && serving > 0 && serving < ms.Status.ServingReplicas && c.To < c.From {
			later = append(later, fmt.Sprintf("when all ServingGroups are serving, RoleScalingAdapter %q lowers the replicas of role %q in each group from %d to %d",
				d.Adapter.Name, c.Role, c.From, c.To))
		}
	}
	return later, setReplicas(obj, accepted)
}

// setReplicas writes role replica counts into obj, which must be the ModelServing that the changes were computed for.
func setReplicas(obj *unstructured.Unstructured, changes []rolescaling.Change) error {
	roles, _, err := unstructured.NestedFieldNoCopy(obj.Object, "spec", "template", "roles")
	if err != nil {
		return fmt.Errorf("read the roles of ModelServing %q: %w", obj.GetName(), err)
	}
	for _, c := range changes {
		roles.([]any)[c.Index].(map[string]any)["replicas"] = int64(c.To)
	}
	return nil
}
