package modelautoscalers

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// FindGrowing returns the kind and name of an autoscaler that can scale a model, or one of its roles, above one
// replica. It returns "" if there is none. pending lists further autoscalers that are not yet stored in the cluster.
func FindGrowing(ctx context.Context, from client.Reader, model modelinfo.ID, pending ...gangwayv1alpha1.ModelAutoscaler) (string, error) {
	all, err := readWithAdapters(ctx, from, model.Namespace, pending...)
	if err != nil {
		return "", err
	}
	for i := range all.Items {
		if a := &all.Items[i]; a.Spec.MaxReplicas > 1 && all.SubjectOf(a).Model == model {
			return fmt.Sprintf("ModelAutoscaler %q", a.Name), nil
		}
	}
	hpas, err := all.hpasOf(ctx, from, Subject{Model: model})
	for i := range hpas {
		if hpas[i].Spec.MaxReplicas > 1 {
			return fmt.Sprintf("HorizontalPodAutoscaler %q", hpas[i].Name), nil
		}
	}
	return "", err
}
