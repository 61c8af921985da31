package controllers

import (
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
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

// vllmPods returns a cache of the Pods of VLLMServices. The manager's cache holds
// the Pods of ModelServings, and a cache has one label selector for each kind.
func vllmPods(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	return addCache(mgr, namespaces, cache.Options{ByObject: map[client.Object]cache.ByObject{
		&corev1.Pod{}: {Label: gather.HasLabel(names.LabelVLLMService), Transform: keepSpecAndStatus},
	}})
}

// keepSpecAndStatus drops most of the metadata of a Pod. Only the spec shows the names, the port and the weights of an old Pod.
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
	if at, isSet := pod.Annotations[podmeta.AnnotationRestartedAt]; isSet { // A restart lets the Deployment change its queue.
		kept.Annotations = map[string]string{podmeta.AnnotationRestartedAt: at}
	}
	kept.CreationTimestamp, kept.DeletionTimestamp = pod.CreationTimestamp, pod.DeletionTimestamp
	kept.DeletionGracePeriodSeconds = pod.DeletionGracePeriodSeconds
	deletioncost.Copy(kept, pod)
	if pod.Spec.NodeName == "" { // Its gang says why it waits.
		kept.Annotations = pod.Annotations
	}
	return kept, nil
}

// namedByLabel maps an object to the model whose name it has in a label.
func namedByLabel(label string) handler.MapFunc {
	return func(_ context.Context, obj client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: obj.GetNamespace(), Name: obj.GetLabels()[label]}}}
	}
}
