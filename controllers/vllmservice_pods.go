package controllers

import (
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/names"
)

// vllmPods returns a separate cache for the Pods of VLLMServices. The manager's main cache holds the Pods of
// ModelServings, and a cache can have only one label selector per kind.
func vllmPods(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	return addCache(mgr, namespaces, cache.Options{ByObject: map[client.Object]cache.ByObject{
		&corev1.Pod{}: {Label: gather.HasLabel(names.LabelVLLMService), Transform: keepSpecAndStatus},
	}})
}

// keepSpecAndStatus is a cache transform that drops most of a Pod's metadata. It keeps the spec, which is the only
// source for the model names, port and weights of an old Pod.
func keepSpecAndStatus(obj any) (any, error) {
	pod, ok := obj.(*corev1.Pod)
	if !ok {
		return obj, nil
	}
	kept := &corev1.Pod{TypeMeta: pod.TypeMeta, Spec: pod.Spec, Status: pod.Status}
	kept.Namespace, kept.Name, kept.UID, kept.ResourceVersion = pod.Namespace, pod.Name, pod.UID, pod.ResourceVersion
	kept.Labels, kept.OwnerReferences = map[string]string{}, pod.OwnerReferences
	for _, key := range []string{names.LabelVLLMService, appsv1.DefaultDeploymentUniqueLabelKey} {
		kept.Labels[key] = pod.Labels[key]
	}
	for key, value := range pod.Labels {
		if strings.HasPrefix(key, kueue.Prefix) {
			kept.Labels[key] = value
		}
	}
	if at, isSet := pod.Annotations[podmeta.AnnotationRestartedAt]; isSet { // The planner must see restarts, during which the Deployment may change its Kueue queue.
		kept.Annotations = map[string]string{podmeta.AnnotationRestartedAt: at}
	}
	kept.CreationTimestamp, kept.DeletionTimestamp = pod.CreationTimestamp, pod.DeletionTimestamp
	kept.DeletionGracePeriodSeconds = pod.DeletionGracePeriodSeconds
	deletioncost.Copy(kept, pod)
	if pod.Spec.NodeName == "" { // The annotations name the Pod's gang, which explains why the Pod is waiting.
		kept.Annotations = pod.Annotations
	}
	return kept, nil
}

// namedByLabel returns a function that maps an object to the model named in the given label.
func namedByLabel(label string) handler.MapFunc {
	return func(_ context.Context, obj client.Object) []reconcile.Request {
		return []reconcile.Request{{Namespace: obj.GetNamespace(), Name: obj.GetLabels()[label]}}
	}
}
