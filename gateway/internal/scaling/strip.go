package scaling

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// podLabels are the labels that Strip keeps on a Pod. They identify the Pod's replica and revision.
var podLabels = []string{
	names.LabelModelServing, names.LabelGroup, names.LabelRole, names.LabelRoleID, names.LabelRevision, names.LabelVLLMService,
}

// Strip is the transform function for the autoscaler's cache. It modifies an object in place, and removes the fields
// that the Reconciler does not read.
func Strip(o any) (any, error) {
	if object, ok := o.(metav1.Object); ok {
		object.SetManagedFields(nil)
		object.SetAnnotations(nil)
	}
	switch object := o.(type) {
	case *workloadv1alpha1.ModelServing:
		object.Spec.Template.Roles = nil
	case *aiinfrav1alpha1.VLLMService:
		object.Spec = aiinfrav1alpha1.VLLMServiceSpec{Replicas: object.Spec.Replicas}
	case *autoscalingv2.HorizontalPodAutoscaler:
		object.Spec = autoscalingv2.HorizontalPodAutoscalerSpec{ScaleTargetRef: object.Spec.ScaleTargetRef}
		object.Status = autoscalingv2.HorizontalPodAutoscalerStatus{}
	case *appsv1.Deployment:
		object.Labels, object.Spec, object.Status.Conditions = nil, appsv1.DeploymentSpec{}, nil
	case *corev1.Pod:
		maps.DeleteFunc(object.Labels, func(key, _ string) bool {
			return !slices.Contains(podLabels, key)
		})
		object.Spec, object.Status = corev1.PodSpec{}, corev1.PodStatus{Conditions: object.Status.Conditions}
	}
	return o, nil
}
