package modelbackends

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// RouteOf returns the name of the HTTPRoute that is generated from a model's gatewayRef. key is the model's
// modelinfo.ID.Key.
func RouteOf(key string) types.NamespacedName {
	model := modelinfo.ParseKey(key)
	return types.NamespacedName{Namespace: model.Namespace, Name: names.HTTPRoute(model.Name)}
}

// OfRoute returns the modelinfo.ID.Key of the object that controls a route, or "" if the route has no controller.
func OfRoute(route metav1.Object) string {
	if owner := metav1.GetControllerOfNoCopy(route); owner != nil {
		return modelinfo.NewID(owner.Kind, route.GetNamespace(), owner.Name).Key()
	}
	return ""
}

// ScaleToZero returns the scale-to-zero settings of a ModelServing or VLLMService, with defaults applied. It returns
// the zero value if the model never scales to zero.
func ScaleToZero(object any) demand.Settings {
	model := modelinfo.Of(object)
	s := model.ScaleToZero()
	if s == nil {
		return demand.Settings{}
	}
	return demand.Settings{
		Model:   model.ID.Key(),
		Idle:    time.Duration(cmp.Or(s.IdleSeconds, demand.DefaultIdleSeconds)) * time.Second,
		Hold:    time.Duration(cmp.Or(s.HoldSeconds, 300)) * time.Second,
		MaxHeld: int(cmp.Or(s.MaxHeldRequests, 1000)),
		Yield:   time.Duration(s.YieldSeconds) * time.Second,
	}
}

// SaysUnschedulable reports whether a Pod condition says that the scheduler found the Pod unschedulable.
func SaysUnschedulable(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse && c.Reason == corev1.PodReasonUnschedulable
}

// AreUnschedulable reports whether a model with these Pods has replicas, and each replica has an unschedulable Pod, so
// that none can start.
func AreUnschedulable(pods []*corev1.Pod) bool {
	refused := map[string]bool{}
	for _, pod := range pods {
		if replica := cmp.Or(pod.Labels[names.LabelGroup], pod.Name); pod.DeletionTimestamp == nil {
			refused[replica] = refused[replica] || slices.ContainsFunc(pod.Status.Conditions, SaysUnschedulable)
		}
	}
	return len(refused) > 0 && !slices.Contains(slices.Collect(maps.Values(refused)), false)
}

// AwaitQuota reports whether Kueue has gated all of a model's Pods. It is false if Kueue has admitted some of them,
// because the model may then be loading without the gated Pods.
func AwaitQuota(pods []*corev1.Pod) bool {
	isAdmitted := func(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !kueue.IsGated(pod) }
	return slices.ContainsFunc(pods, kueue.IsGated) && !slices.ContainsFunc(pods, isAdmitted)
}
