package modelautoscalers

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// groups maps each scalable kind to its API group, because other projects may have kinds with the same names.
var groups = map[string]string{
	workloadv1alpha1.ModelServingKind:      workloadv1alpha1.GroupVersion.Group,
	aiinfrav1alpha1.VLLMServiceKind:        aiinfrav1alpha1.GroupVersion.Group,
	gangwayv1alpha1.RoleScalingAdapterKind: gangwayv1alpha1.GroupName,
}

// Competitor describes an autoscaler with an overlapping target that takes precedence over a, or returns "" if there is
// none. An older ModelAutoscaler takes precedence, and so does any HPA, because an HPA ignores other autoscalers. This
// covers KEDA, which scales through an HPA.
func (s Set) Competitor(ctx context.Context, from client.Reader, a *gangwayv1alpha1.ModelAutoscaler) (string, error) {
	hpas, err := s.hpasOf(ctx, from, s.SubjectOf(a))
	if err != nil {
		return "", err
	}
	var competitors []string
	for i := range hpas {
		ref := hpas[i].Spec.ScaleTargetRef
		competitors = append(competitors, fmt.Sprintf("HorizontalPodAutoscaler %q scales %s %q", hpas[i].Name, ref.Kind, ref.Name))
	}
	for i := range s.Items {
		other, ref := &s.Items[i], s.Items[i].Spec.ScaleTargetRef
		if s.displaces(other, a) {
			competitors = append(competitors, fmt.Sprintf("the older ModelAutoscaler %q scales %s %q", other.Name, ref.Kind, ref.Name))
		}
	}
	if len(competitors) == 0 {
		return "", nil
	}
	// A cache lists objects in random order, so pick the minimum to keep the message stable.
	return slices.Min(competitors), nil
}

// hpasOf returns the HPAs that would react to the same load as an autoscaler of the subject.
func (s Set) hpasOf(ctx context.Context, from client.Reader, subject Subject) ([]autoscalingv2.HorizontalPodAutoscaler, error) {
	var list autoscalingv2.HorizontalPodAutoscalerList
	hpas, err := listByTarget(ctx, from, subject.Model.Namespace, s.targetsOf(subject.Model), &list, &list.Items)
	if err != nil {
		return nil, fmt.Errorf("list the HorizontalPodAutoscalers: %w", err)
	}
	return slices.DeleteFunc(hpas, func(hpa autoscalingv2.HorizontalPodAutoscaler) bool {
		ref := hpa.Spec.ScaleTargetRef
		group, isKnown := groups[ref.Kind]
		isOurKind := isKnown && schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group == group
		return !isOurKind || !s.Resolve(subject.Model.Namespace, ref.Kind, ref.Name).Overlaps(subject)
	}), nil
}

// DisplacedBy returns the ModelAutoscalers that are inactive because a is older and scales an overlapping target.
func (s Set) DisplacedBy(a *gangwayv1alpha1.ModelAutoscaler) (displaced []metav1.Object) {
	for i := range s.Items {
		if s.displaces(a, &s.Items[i]) {
			displaced = append(displaced, &s.Items[i])
		}
	}
	return displaced
}

func (s Set) displaces(a, b *gangwayv1alpha1.ModelAutoscaler) bool {
	isOlder := cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name)) < 0
	return isOlder && a.Name != b.Name && s.SubjectOf(a).Overlaps(s.SubjectOf(b))
}
