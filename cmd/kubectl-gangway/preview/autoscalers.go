package preview

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/autoscalers"
	"github.com/gangway-serving/gangway/internal/spec/schedule"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

// A plan does not know the load. So of all that a ModelAutoscaler does, it shows only what is certain: the replicas of the
// target move into the range from minReplicas to maxReplicas. A window counts if it holds at the time of the plan.

// planAutoscalers returns what kubectl apply does with the ModelAutoscalers of the input, and remembers the accepted ones.
func (p *planner) planAutoscalers(ctx context.Context, input []*unstructured.Unstructured) ([]Object, error) {
	var objects []Object
	for _, local := range input {
		if local.GroupVersionKind() != autoscalerKind {
			continue
		}
		result, err := p.applier.apply(ctx, local)
		if apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
			p.skipped = append(p.skipped, fmt.Sprintf("%v, so the plan ignores it", err))
			continue
		}
		if err != nil {
			return nil, err
		}
		objects = append(objects, describeApplied(local, result))
		if result.after == nil || result.isBeingDeleted() {
			continue
		}
		accepted, _, err := typed[gangwayv1alpha1.ModelAutoscaler](result)
		if err != nil {
			return nil, err
		}
		p.autoscalers = append(p.autoscalers, *accepted)
	}
	return objects, nil
}

// appendScaledModels adds the stored models that are not in the input, and that a ModelAutoscaler of the input changes or wakes.
func (p *planner) appendScaledModels(ctx context.Context, planned []Object) ([]Object, error) {
	for i := range p.autoscalers {
		stored, err := p.storedModelOf(ctx, &p.autoscalers[i])
		if autoscalers.IsAbsent(err) || apierrors.IsForbidden(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("get the target of ModelAutoscaler %q: %w", p.autoscalers[i].Name, err)
		}
		isStored := func(o Object) bool {
			return o.Kind == stored.GetKind() && o.Namespace == stored.GetNamespace() && o.Name == stored.GetName()
		}
		if slices.ContainsFunc(planned, isStored) {
			continue
		}
		model, err := p.planModel(ctx, stored, applied{before: stored, after: stored.DeepCopy(), unchecked: p.applier.cluster == nil})
		if err != nil {
			return nil, err
		}
		if model.Result != Unchanged || model.wakes {
			planned = append(planned, model)
		}
	}
	return planned, nil
}

// storedModelOf returns the model that an autoscaler scales, directly or through a RoleScalingAdapter.
func (p *planner) storedModelOf(ctx context.Context, a *gangwayv1alpha1.ModelAutoscaler) (*unstructured.Unstructured, error) {
	key := client.ObjectKey{Namespace: a.Namespace, Name: a.Spec.ScaleTargetRef.Name}
	model := &unstructured.Unstructured{}
	model.SetGroupVersionKind(modelServingKind)
	switch a.Spec.ScaleTargetRef.Kind {
	case vllmServiceKind.Kind:
		model.SetGroupVersionKind(vllmServiceKind)
	case gangwayv1alpha1.RoleScalingAdapterKind:
		adapter := &gangwayv1alpha1.RoleScalingAdapter{}
		if err := p.applier.reader.Get(ctx, key, adapter); err != nil {
			return nil, err
		}
		key.Name = adapter.Spec.ModelServing
	}
	return model, p.applier.reader.Get(ctx, key, model)
}

// followAutoscalers does with an accepted model what the webhook and the autoscaler do: the first keeps its replicas, and
// the second then applies its limits. It returns the ModelAutoscalers that exist once the input is applied.
func (p *planner) followAutoscalers(ctx context.Context, result *applied) (autoscalers.Set, error) {
	if result.after == nil {
		return autoscalers.Set{}, nil
	}
	// Without the permission, the forecast shows a change of replicas that may not happen, which is the safer error.
	all, err := autoscalers.Read(ctx, p.applier.reader, result.after.GetNamespace())
	if err != nil && !apierrors.IsForbidden(err) {
		return all, err
	}
	if result.unchecked && result.before != nil {
		if kept, warning := all.Keep(result.after, result.before); kept > 0 {
			result.warnings = append(result.warnings, warning)
			if err := unstructured.SetNestedField(result.after.Object, kept, "spec", "replicas"); err != nil {
				return all, err
			}
		}
	}
	for _, changed := range p.autoscalers {
		i := slices.IndexFunc(all.Items, func(a gangwayv1alpha1.ModelAutoscaler) bool {
			return a.Namespace == changed.Namespace && a.Name == changed.Name
		})
		if i >= 0 {
			all.Items[i] = changed
		} else {
			all.Items = append(all.Items, changed)
		}
	}
	warnings, err := autoscale(all, result.after, p.now)
	result.warnings = append(result.warnings, warnings...)
	return all, err
}

// autoscaleManifests gives earlier manifests the replicas that their autoscalers must have set since they were applied.
func autoscaleManifests(ctx context.Context, source client.Reader, objects []*unstructured.Unstructured, now time.Time) error {
	all, err := autoscalers.Read(ctx, source, "")
	if err != nil {
		return err
	}
	for _, obj := range objects {
		if obj.GetUID() != manifestUID {
			continue
		}
		if _, err := autoscale(all, obj, now); err != nil {
			return err
		}
	}
	return nil
}

// autoscale moves spec.replicas of an object into the limits of its autoscaler, and describes the change.
func autoscale(all autoscalers.Set, obj *unstructured.Unstructured, now time.Time) (warnings []string, err error) {
	replicas, _, _ := unstructured.NestedInt64(obj.Object, "spec", "replicas")
	limited, warnings := limitReplicas(all, obj.GetKind(), obj, int32(replicas), now)
	if len(warnings) == 0 {
		return nil, nil
	}
	return warnings, unstructured.SetNestedField(obj.Object, int64(limited), "spec", "replicas")
}

// autoscaleAdapter is autoscale for an adapter of ms. An adapter without replicas starts with the number that its role has.
func autoscaleAdapter(all autoscalers.Set, adapter *gangwayv1alpha1.RoleScalingAdapter, ms *workloadv1alpha1.ModelServing, now time.Time) []string {
	replicas := ptr.Deref(adapter.Spec.Replicas, 0)
	for _, d := range rolescaling.Compute(ms, []gangwayv1alpha1.RoleScalingAdapter{*adapter}) {
		replicas = ptr.Deref(d.Initial, replicas)
	}
	limited, warnings := limitReplicas(all, gangwayv1alpha1.RoleScalingAdapterKind, adapter, replicas, now)
	if limited != replicas {
		adapter.Spec.Replicas = &limited
	}
	return warnings
}

// limitReplicas returns the replicas that a target gets from its autoscaler, and a warning if they differ.
func limitReplicas(all autoscalers.Set, kind string, target client.Object, replicas int32, now time.Time) (int32, []string) {
	i := slices.IndexFunc(all.Items, func(a gangwayv1alpha1.ModelAutoscaler) bool {
		ref := a.Spec.ScaleTargetRef
		isTarget := a.Namespace == target.GetNamespace() && ref.Kind == kind && ref.Name == target.GetName()
		return isTarget && isInForce(all, &a)
	})
	if i < 0 || replicas == 0 { // 0 replicas turn autoscaling off.
		return replicas, nil
	}
	a := &all.Items[i]
	windows, _ := schedule.At(&a.Spec, now) // The autoscaler also ignores a window that it cannot read.
	least, most := max(ptr.Deref(a.Spec.MinReplicas, 1), windows.MinReplicas), a.Spec.MaxReplicas
	limited := min(max(replicas, least), most)
	if limited == replicas {
		return replicas, nil
	}
	warning := fmt.Sprintf("ModelAutoscaler %q scales %s %q from %d to %d replicas to stay between %d and %d",
		a.Name, kind, target.GetName(), replicas, limited, least, most)
	if limited == windows.MinReplicas {
		warning += "; " + windows.Message
	}
	return limited, []string{warning}
}

// isInForce reports whether an autoscaler controls its target. It does not if an earlier one scales the same model or an overlapping
// role. The stored autoscalers come first in the Set, so a new one yields to them even before its status reports that.
func isInForce(all autoscalers.Set, a *gangwayv1alpha1.ModelAutoscaler) bool {
	first := slices.IndexFunc(all.Items, func(other gangwayv1alpha1.ModelAutoscaler) bool {
		return all.SubjectOf(&other).Overlaps(all.SubjectOf(a)) && !givesWay(&other)
	})
	if first < 0 {
		return !givesWay(a) // The Set is empty for a user who may not list autoscalers.
	}
	return all.Items[first].Name == a.Name
}

// givesWay reports whether an autoscaler leaves its target to another autoscaler.
func givesWay(a *gangwayv1alpha1.ModelAutoscaler) bool {
	ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == gangwayv1alpha1.ReasonOtherAutoscaler
}
