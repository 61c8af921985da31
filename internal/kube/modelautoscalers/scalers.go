package modelautoscalers

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// ReadScalers returns the objects that override the replicas in a model's spec, keyed by role, or by "" for the whole
// model. An autoscaler takes precedence over a RoleScalingAdapter, and an HPA takes precedence over a ModelAutoscaler.
// On error, the result still contains what could be read.
func ReadScalers(ctx context.Context, from client.Reader, model modelinfo.ID) (map[string]capacity.Scaler, error) {
	all, err := readWithAdapters(ctx, from, model.Namespace)
	scalers := map[string]capacity.Scaler{}
	set := func(subject Subject, s capacity.Scaler) {
		if subject.Model == model {
			scalers[subject.Role] = s
		}
	}
	// The oldest adapter of a role takes precedence, so it is applied last.
	newestFirst := func(a, b gangwayv1alpha1.RoleScalingAdapter) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(b.Name, a.Name))
	}
	for _, a := range slices.SortedFunc(slices.Values(all.adapters), newestFirst) {
		if a.DeletionTimestamp == nil && a.Spec.Replicas != nil {
			set(all.Resolve(a.Namespace, gangwayv1alpha1.RoleScalingAdapterKind, a.Name), capacity.FixedScaler("rolescalingadapter/"+a.Name, *a.Spec.Replicas))
		}
	}
	for i := range all.Items {
		if a := &all.Items[i]; isActive(a) {
			set(all.SubjectOf(a), scalerOf(a))
		}
	}
	hpas, errOfHPAs := all.hpasOf(ctx, from, Subject{Model: model})
	for i := range hpas {
		ref := hpas[i].Spec.ScaleTargetRef
		set(all.Resolve(model.Namespace, ref.Kind, ref.Name), scalerOfHPA(&hpas[i]))
	}
	if IsAbsent(errOfHPAs) {
		return scalers, err
	}
	return scalers, cmp.Or(err, errOfHPAs)
}

func between(object string, least *int32, most int32) capacity.Scaler {
	return capacity.Scaler{Object: object, Bounds: []capacity.Bound{{Field: "minReplicas", Value: ptr.Deref(least, 1)}, {Field: "maxReplicas", Value: most}}}
}

// scalerOf returns the replica bounds of a ModelAutoscaler. It includes the minReplicas of every schedule, active or
// not, because the API server rejects a maxReplicas below any of them.
func scalerOf(a *gangwayv1alpha1.ModelAutoscaler) capacity.Scaler {
	s := between("modelautoscaler/"+a.Name, a.Spec.MinReplicas, a.Spec.MaxReplicas)
	for i, w := range ptr.Deref(a.Spec.Schedules, nil) {
		s.Bounds = slices.Insert(s.Bounds, i, capacity.Bound{Field: fmt.Sprintf("schedules[%d].minReplicas", i), Value: w.MinReplicas})
	}
	return s
}

// scalerOfHPA returns the replica bounds of an HPA. If KEDA manages the HPA, the result names the ScaledObject instead,
// because KEDA would undo an edit of the HPA.
func scalerOfHPA(hpa *autoscalingv2.HorizontalPodAutoscaler) capacity.Scaler {
	s := between("hpa/"+hpa.Name, hpa.Spec.MinReplicas, hpa.Spec.MaxReplicas)
	if owner := metav1.GetControllerOfNoCopy(hpa); owner != nil && owner.Kind == "ScaledObject" {
		s.Object, s.Bounds[0].Field, s.Bounds[1].Field = "scaledobject/"+owner.Name, "minReplicaCount", "maxReplicaCount"
	}
	return s
}
