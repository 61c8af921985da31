package autoscaler

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/autoscalers"
)

// groups are the API groups of the kinds that can be scaled. Other projects may have kinds of the same names.
var groups = map[string]string{
	workloadv1alpha1.ModelServingKind:      workloadv1alpha1.GroupVersion.Group,
	aiinfrav1alpha1.VLLMServiceKind:        aiinfrav1alpha1.GroupVersion.Group,
	gangwayv1alpha1.RoleScalingAdapterKind: gangwayv1alpha1.GroupName,
}

// findRival returns a state if another autoscaler has the say: any HPA, since it does not give way, or an older
// ModelAutoscaler. KEDA scales through an HPA.
func findRival(ctx context.Context, from client.Reader, all autoscalers.Set, a *gangwayv1alpha1.ModelAutoscaler) (*state, error) {
	var hpas autoscalingv2.HorizontalPodAutoscalerList
	if err := from.List(ctx, &hpas, client.InNamespace(a.Namespace)); err != nil {
		return nil, fmt.Errorf("list the HorizontalPodAutoscalers: %w", err)
	}
	own := all.SubjectOf(a)
	var rivals []string
	for i := range hpas.Items {
		hpa, ref := &hpas.Items[i], hpas.Items[i].Spec.ScaleTargetRef
		isOurKind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group == groups[ref.Kind]
		if isOurKind && all.Resolve(a.Namespace, ref.Kind, ref.Name).Overlaps(own) {
			rivals = append(rivals, fmt.Sprintf("HorizontalPodAutoscaler %q scales %s %q", hpa.Name, ref.Kind, ref.Name))
		}
	}
	for i := range all.Items {
		other, ref := &all.Items[i], all.Items[i].Spec.ScaleTargetRef
		isOlder := cmp.Or(other.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(other.Name, a.Name)) < 0
		if isOlder && other.Name != a.Name && all.SubjectOf(other).Overlaps(own) {
			rivals = append(rivals, fmt.Sprintf("the older ModelAutoscaler %q scales %s %q", other.Name, ref.Kind, ref.Name))
		}
	}
	if len(rivals) == 0 {
		return nil, nil
	}
	// A cache lists in random order, and the message must not change.
	return failing(gangwayv1alpha1.ReasonOtherAutoscaler, "%s, so this autoscaler does nothing: delete one of the two", slices.Min(rivals)), nil
}
