package autoscaler

import (
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=list;watch
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices,verbs=list;watch
// +kubebuilder:rbac:groups=gangway.dev,resources=rolescalingadapters,verbs=list;watch
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=list;watch
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch

// newCache returns a cache with the status of models, which that of the manager drops, and with the Pods that have no node.
// It watches a kind from its first use, so it costs nothing in a cluster without ModelAutoscalers.
func newCache(mgr ctrl.Manager) (cache.Cache, error) {
	c, err := cache.New(mgr.GetConfig(), cache.Options{
		HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
		DefaultTransform: strip, DefaultUnsafeDisableDeepCopy: new(true),
		ByObject: map[client.Object]cache.ByObject{&corev1.Pod{}: {Field: fields.OneTermEqualSelector("spec.nodeName", "")}},
	})
	if err != nil {
		return nil, fmt.Errorf("create the cache of the autoscaler: %w", err)
	}
	return c, mgr.Add(c)
}

// podLabels say to which replica and revision a Pod belongs.
var podLabels = []string{
	names.LabelModelServing, names.LabelGroup, names.LabelRole, names.LabelRoleID, names.LabelRevision, names.LabelVLLMService,
}

func strip(o any) (any, error) {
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
