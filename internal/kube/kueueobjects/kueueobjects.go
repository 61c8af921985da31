// Package kueueobjects reads Kueue's objects for the webhooks, the controllers and the kubectl plugin.
package kueueobjects

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// HasQueue reports whether a LocalQueue exists. Pass a reader without a cache, because a queue and its models are often applied together.
func HasQueue(ctx context.Context, from client.Reader, namespace, name string) (bool, error) {
	return exists(ctx, from, "LocalQueue", client.ObjectKey{Namespace: namespace, Name: name})
}

// HasPriorityClass reports whether a WorkloadPriorityClass exists.
func HasPriorityClass(ctx context.Context, from client.Reader, name string) (bool, error) {
	return exists(ctx, from, "WorkloadPriorityClass", client.ObjectKey{Name: name})
}

func exists(ctx context.Context, from client.Reader, kind string, key client.ObjectKey) (bool, error) {
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(kueue.GroupVersion.WithKind(kind))
	err := from.Get(ctx, key, object)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("get %s %q: %w", kind, key.Name, err)
	}
	return err == nil, nil
}

// workloadSample limits how many Workloads are listed. A sample is enough, because a model's ServingGroups are alike.
const workloadSample = 50

// AdmittedWorkloads returns a sample of a ModelServing's admitted Workloads.
func AdmittedWorkloads(ctx context.Context, from client.Reader, ms metav1.Object) ([]kueue.Workload, error) {
	var list kueue.WorkloadList
	ofModel := client.MatchingLabels{podmeta.LabelModelServing: ms.GetName()}
	if err := from.List(ctx, &list, client.InNamespace(ms.GetNamespace()), ofModel, client.Limit(workloadSample)); err != nil {
		return nil, fmt.Errorf("list the Workloads of ModelServing %q: %w", ms.GetName(), err)
	}
	list.Items = slices.DeleteFunc(list.Items, func(w kueue.Workload) bool { return !kueue.API.State(&w).Running })
	return list.Items, nil
}

// ForDeployment reads the Kueue state that the planner needs for a model's Deployment. d can be nil.
func ForDeployment(
	ctx context.Context, cache, live client.Reader, s kueue.Scheduler, model metav1.Object, d *appsv1.Deployment, pods []*corev1.Pod,
) (o kueue.ForDeployment, err error) {
	o.Scheduler = s
	if !s.Enabled || !s.Served {
		return o, nil
	}
	canGetLabel := d == nil || kueue.QueueOf(d) == "" && d.Status.ReadyReplicas == 0
	if kueue.QueueOf(model) != "" && canGetLabel {
		// The model must still scale and recover if the manager's role lacks this permission.
		o.HasDefaultQueue, err = HasQueue(ctx, live, model.GetNamespace(), kueue.DefaultQueue)
		if err != nil && !apierrors.IsForbidden(err) {
			return o, err
		}
	}
	o.Workloads, err = workloadsOfGatedPods(ctx, cache, model.GetNamespace(), pods)
	return o, err
}

func workloadsOfGatedPods(ctx context.Context, from client.Reader, namespace string, pods []*corev1.Pod) (map[types.UID]*kueue.Workload, error) {
	var uids []string
	for _, pod := range pods {
		if kueue.IsGated(pod) {
			uids = append(uids, string(pod.UID))
		}
	}
	if len(uids) == 0 {
		return nil, nil
	}
	ofPods, err := labels.NewRequirement(kueuepod.LabelOwnerUID, selection.In, uids)
	if err != nil {
		return nil, fmt.Errorf("select the Workloads of gated Pods: %w", err)
	}
	var list kueue.WorkloadList
	if err := from.List(ctx, &list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*ofPods)}); err != nil {
		return nil, fmt.Errorf("list the Workloads of gated Pods: %w", err)
	}
	workloads := make(map[types.UID]*kueue.Workload, len(list.Items))
	for i := range list.Items {
		workloads[types.UID(list.Items[i].Labels[kueuepod.LabelOwnerUID])] = &list.Items[i]
	}
	return workloads, nil
}
