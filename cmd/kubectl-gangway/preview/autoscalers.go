package preview

import (
	"cmp"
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
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/spec/scalingschedule"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

// A plan cannot know the load, so it shows only the certain effect of a ModelAutoscaler: the target's replicas are
// clamped to the range from minReplicas to maxReplicas. A schedule is taken into account if it is active when the plan
// is made.

// planAutoscalers describes what kubectl apply would do with the ModelAutoscalers in the input, and records the
// accepted ones in p.autoscalers.
func (p *planner) planAutoscalers(results []applied) ([]Object, error) {
	var objects []Object
	for _, result := range results {
		if isModel(result.local) {
			continue
		}
		objects = append(objects, describeApplied(result))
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

// appendScaledModels appends plans for existing models that are not in the input, but that a ModelAutoscaler in the
// input would rescale or scale up from zero.
func (p *planner) appendScaledModels(ctx context.Context, planned []Object) ([]Object, error) {
	for i := range p.autoscalers {
		stored, err := p.storedModelOf(ctx, &p.autoscalers[i])
		if modelautoscalers.IsAbsent(err) || apierrors.IsForbidden(err) {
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
		model, err := p.planModel(ctx, applied{local: stored, before: stored, after: stored.DeepCopy()})
		if err != nil {
			return nil, err
		}
		if model.Result != Unchanged || model.scalesUpFromZero {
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
		if err := p.after.store.Get(ctx, key, adapter); err != nil {
			return nil, err
		}
		key.Name = adapter.Spec.ModelServing
	}
	return model, p.applier.reader.Get(ctx, key, model)
}

// scalers holds the ModelAutoscalers of one namespace.
type scalers struct {
	modelautoscalers.Set
	// inForce lists the autoscalers that actually control their targets, because no competing autoscaler takes
	// precedence.
	inForce []gangwayv1alpha1.ModelAutoscaler
}

// readScalers reads a namespace's ModelAutoscalers, and determines which of them control their targets. If the user may
// not list them, it uses only the autoscalers in input. The forecast may then show a replica change that does not
// happen, which is the safer mistake.
func readScalers(ctx context.Context, from client.Reader, namespace string, input []gangwayv1alpha1.ModelAutoscaler) (s scalers, err error) {
	s.Set, err = modelautoscalers.Read(ctx, from, namespace)
	if apierrors.IsForbidden(err) {
		s.Items = slices.DeleteFunc(slices.Clone(input), func(a gangwayv1alpha1.ModelAutoscaler) bool { return a.Namespace != namespace })
	} else if err != nil {
		return s, err
	}
	isComplete := err == nil
	for _, a := range s.Items {
		competitor, err := s.Competitor(ctx, from, &a)
		knowsCompetitors := isComplete && err == nil
		if apierrors.IsForbidden(err) { // The user may not list HorizontalPodAutoscalers.
			competitor, err = s.Competitor(ctx, memoryclient.New(nil), &a)
		}
		if err != nil {
			return s, err
		}
		if competitor == "" && (knowsCompetitors || !defersToOther(&a)) {
			s.inForce = append(s.inForce, a)
		}
	}
	return s, nil
}

// followAutoscalers clamps an accepted model's replicas to the limits of its autoscaler. It returns the namespace's
// ModelAutoscalers as they will be once the input is applied.
func (p *planner) followAutoscalers(ctx context.Context, result *applied) (scalers, error) {
	if result.after == nil {
		return scalers{}, nil
	}
	all, err := readScalers(ctx, p.after.store, result.after.GetNamespace(), p.autoscalers)
	if err != nil {
		return all, err
	}
	warnings, err := autoscale(all, result.after, p.now)
	result.warnings = append(result.warnings, warnings...)
	return all, err
}

// scaleManifests updates the replica counts in previously applied manifests to the values that their autoscalers and
// RoleScalingAdapters must have set since then.
func scaleManifests(ctx context.Context, store *memoryclient.Store, manifests []*unstructured.Unstructured, now time.Time) error {
	byNamespace := map[string]scalers{}
	for _, obj := range manifests {
		all, isRead := byNamespace[obj.GetNamespace()]
		if !isRead {
			var err error
			if all, err = readScalers(ctx, store, obj.GetNamespace(), nil); err != nil {
				return err
			}
			byNamespace[obj.GetNamespace()] = all
		}
		if err := scaleManifest(ctx, store, obj, all, now); err != nil {
			return err
		}
	}
	return nil
}

func scaleManifest(ctx context.Context, store *memoryclient.Store, obj *unstructured.Unstructured, all scalers, now time.Time) (err error) {
	isSame := func(a gangwayv1alpha1.ModelAutoscaler) bool { return a.Name == obj.GetName() }
	switch {
	case isModel(obj):
		_, err = autoscale(all, obj, now)
		if err == nil && obj.GroupVersionKind() == modelServingKind {
			err = scaleManifestRoles(ctx, store, obj, all, now)
		}
	case obj.GroupVersionKind() == autoscalerKind && !slices.ContainsFunc(all.inForce, isSame):
		// Without this status, the webhook would preserve the target's replicas for an autoscaler that does not control
		// them.
		condition := map[string]any{"type": gangwayv1alpha1.ConditionReady, "status": "False", "reason": gangwayv1alpha1.ReasonOtherAutoscaler}
		obj.Object["status"] = map[string]any{"conditions": []any{condition}}
	default:
		return nil
	}
	return cmp.Or(err, store.Put(obj))
}

// autoscale clamps an object's spec.replicas to the limits of its autoscaler, and returns a warning if that changes the
// value.
func autoscale(all scalers, obj *unstructured.Unstructured, now time.Time) (warnings []string, err error) {
	replicas, _, _ := unstructured.NestedInt64(obj.Object, "spec", "replicas")
	limited, warnings := limitReplicas(all, obj.GetKind(), obj, int32(replicas), now)
	if len(warnings) == 0 {
		return nil, nil
	}
	return warnings, unstructured.SetNestedField(obj.Object, int64(limited), "spec", "replicas")
}

// autoscaleAdapter clamps the replicas of one of ms's RoleScalingAdapters to the limits of its autoscaler, and returns
// a warning if that changes the value. An adapter without replicas starts from its role's replica count.
func autoscaleAdapter(all scalers, adapter *gangwayv1alpha1.RoleScalingAdapter, ms *workloadv1alpha1.ModelServing, now time.Time) []string {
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

// limitReplicas returns a target's replicas clamped to the limits of its autoscaler, if it has one, and a warning if
// that changes the value.
func limitReplicas(all scalers, kind string, target client.Object, replicas int32, now time.Time) (int32, []string) {
	i := slices.IndexFunc(all.inForce, func(a gangwayv1alpha1.ModelAutoscaler) bool {
		return a.Spec.ScaleTargetRef.Kind == kind && a.Spec.ScaleTargetRef.Name == target.GetName()
	})
	if i < 0 || replicas == 0 { // Zero replicas turn autoscaling off.
		return replicas, nil
	}
	a := &all.inForce[i]
	windows, _ := scalingschedule.At(&a.Spec, now) // The autoscaler also ignores a schedule that it cannot parse.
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

// defersToOther reports whether an autoscaler's status says that it leaves its target to another autoscaler.
func defersToOther(a *gangwayv1alpha1.ModelAutoscaler) bool {
	ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == gangwayv1alpha1.ReasonOtherAutoscaler
}
