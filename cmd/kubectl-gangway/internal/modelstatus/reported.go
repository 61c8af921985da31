package modelstatus

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
)

// List returns the ModelServings and VLLMServices in a namespace, or in all namespaces if namespace is "", sorted by
// namespace. If the user may list only one of the two kinds, missing holds the API server's error message for the
// other.
func List(ctx context.Context, from client.Reader, namespace string) (models []client.Object, missing []string, _ error) {
	var modelServings workloadv1alpha1.ModelServingList
	var vllmServices aiinfrav1alpha1.VLLMServiceList
	for _, list := range []client.ObjectList{&modelServings, &vllmServices} {
		err := from.List(ctx, list, client.InNamespace(namespace))
		if apierrors.IsForbidden(err) && len(missing) == 0 {
			missing = append(missing, err.Error())
		} else if err != nil {
			return nil, nil, fmt.Errorf("list the models: %w", err)
		}
	}
	for i := range modelServings.Items {
		models = append(models, &modelServings.Items[i])
	}
	for i := range vllmServices.Items {
		models = append(models, &vllmServices.Items[i])
	}
	slices.SortStableFunc(models, func(a, b client.Object) int { return cmp.Compare(a.GetNamespace(), b.GetNamespace()) })
	return models, missing, nil
}

// Reported returns the state that Gangway last wrote to the status of a ModelServing or VLLMService. The result's Parts
// and Findings fields are empty.
func Reported(obj client.Object) Model {
	view := modelinfo.Of(obj)
	ready := meta.FindStatusCondition(view.Conditions, "Ready")
	m := newModel(view, explain.Answer{Healthy: ready != nil && ready.Status == metav1.ConditionTrue})
	m.Available, m.Replicas = view.Available, view.Replicas
	switch {
	case m.State == Deleting:
	case ready == nil:
		m.Summary = "Gangway has not processed it yet"
	case view.ObservedGeneration != obj.GetGeneration():
		m.Summary = "Gangway has not processed the last change yet; previous status: " + reason(ready)
	default:
		m.Summary = reason(ready)
	}
	return m
}

// reason formats a condition's reason and message as a single line.
func reason(c *metav1.Condition) string {
	return strings.Join(strings.Fields(cmp.Or(c.Reason, string(c.Status))+": "+c.Message), " ")
}
