package models

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// RouteOf returns the HTTPRoute that the gatewayRef of a model makes.
func RouteOf(key string) types.NamespacedName {
	model := NameOf(key)
	return types.NamespacedName{Namespace: model.Namespace, Name: names.HTTPRoute(model.Name)}
}

// OfRoute returns the demand.Key of the object that controls a route, or nothing.
func OfRoute(route metav1.Object) string {
	if owner := metav1.GetControllerOfNoCopy(route); owner != nil {
		return demand.Key(owner.Kind, route.GetNamespace(), owner.Name)
	}
	return ""
}

// NameOf returns the model of a demand.Key.
func NameOf(key string) types.NamespacedName {
	parts := strings.Split(key, "/")
	return types.NamespacedName{Namespace: parts[1], Name: parts[2]}
}

// OwnerOf returns the model of a demand.Key as the owner of its Pods.
func OwnerOf(key string) capacity.Owner {
	model, kind := NameOf(key), capacity.KindVLLMService
	if strings.HasPrefix(key, workloadv1alpha1.ModelServingKind+"/") {
		kind = capacity.KindModelServing
	}
	return capacity.Owner{Namespace: model.Namespace, Kind: kind, Name: model.Name}
}

// ScaleToZero returns the settings of a ModelServing or VLLMService with their defaults, or zero if it never sleeps.
func ScaleToZero(object any) demand.Settings {
	model, _ := route.For(object)
	s, o := model.ScaleToZero, model.Owner
	if s == nil {
		return demand.Settings{}
	}
	return demand.Settings{
		Model:   demand.Key(o.Kind, o.Namespace, o.Name),
		Idle:    time.Duration(cmp.Or(s.IdleSeconds, demand.DefaultIdleSeconds)) * time.Second,
		Hold:    time.Duration(cmp.Or(s.HoldSeconds, 300)) * time.Second,
		MaxHeld: int(cmp.Or(s.MaxHeldRequests, 1000)),
		Yield:   time.Duration(s.YieldSeconds) * time.Second,
	}
}

// SaysUnschedulable reports whether a condition of a Pod is the refusal of a scheduler.
func SaysUnschedulable(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse && c.Reason == corev1.PodReasonUnschedulable
}

// AreUnschedulable reports whether none of the replicas of a model with these Pods can start.
func AreUnschedulable(pods []*corev1.Pod) bool {
	refused := map[string]bool{}
	for _, pod := range pods {
		if replica := cmp.Or(pod.Labels[names.LabelGroup], pod.Name); pod.DeletionTimestamp == nil {
			refused[replica] = refused[replica] || slices.ContainsFunc(pod.Status.Conditions, SaysUnschedulable)
		}
	}
	return len(refused) > 0 && !slices.Contains(slices.Collect(maps.Values(refused)), false)
}
