package source

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=modelautoscalers;rolescalingadapters,verbs=list;watch

// autoscalers watches ModelAutoscalers and RoleScalingAdapters, so that each replica knows for which models the leader
// needs request counts.
type autoscalers struct {
	all      *kind[*gangwayv1alpha1.ModelAutoscaler]
	adapters *kind[*gangwayv1alpha1.RoleScalingAdapter]
}

func newAutoscalers(s *Source) autoscalers {
	return autoscalers{
		all: newKind(s, &gangwayv1alpha1.ModelAutoscaler{}, "modelautoscalers.gangway.dev", specChanged),
		adapters: newKind(s, &gangwayv1alpha1.RoleScalingAdapter{}, "rolescalingadapters.gangway.dev", func(before, now *gangwayv1alpha1.RoleScalingAdapter) bool {
			return before.Spec.ModelServing != now.Spec.ModelServing
		}),
	}
}

// models returns the key (modelinfo.ID.Key) of each model that a ModelAutoscaler scales, directly or through a
// RoleScalingAdapter.
func (a autoscalers) models() sets.Set[string] {
	keys := sets.New[string]()
	for _, scaler := range a.all.objects() {
		namespace, target := scaler.Namespace, scaler.Spec.ScaleTargetRef
		if target.Kind != gangwayv1alpha1.RoleScalingAdapterKind {
			keys.Insert(modelinfo.NewID(target.Kind, namespace, target.Name).Key())
		} else if adapter := a.adapters.get(types.NamespacedName{Namespace: namespace, Name: target.Name}); adapter != nil {
			keys.Insert(modelinfo.NewID(workloadv1alpha1.ModelServingKind, namespace, adapter.Spec.ModelServing).Key())
		}
	}
	return keys
}
