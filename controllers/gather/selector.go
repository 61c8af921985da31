package gather

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/selection"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

var (
	hasModelServingLabel = HasLabel(names.LabelModelServing)
	managed              = labels.SelectorFromSet(labels.Set{names.LabelManagedBy: names.ManagedByGangway})
)

// Selector returns the label selector that the cache uses for obj's kind. For the kinds that Gangway creates, it
// selects objects with Gangway's labels. For kinds that other clients create, such as Gateways, it selects everything.
func Selector(obj runtime.Object) labels.Selector {
	// A gang that holds quota, such as a Kueue Workload, is created by its scheduler, without Gangway's labels.
	if schedulers.IsGang(obj) && !schedulers.HoldsQuota(obj) {
		return hasModelServingLabel
	}
	switch o := obj.(type) {
	case *corev1.Pod, *appsv1.ControllerRevision:
		return hasModelServingLabel
	case *corev1.Service, *appsv1.Deployment, *gatewayv1.HTTPRoute:
		return managed
	case *unstructured.Unstructured:
		if o.GroupVersionKind() == vllm.ServiceMonitorKind() {
			return managed
		}
	}
	return labels.Everything()
}

// HasLabel returns a selector for the objects that have the label, with any value.
func HasLabel(label string) labels.Selector {
	r, err := labels.NewRequirement(label, selection.Exists, nil)
	if err != nil {
		panic(err) // The label is a constant.
	}
	return labels.NewSelector().Add(*r)
}
