// Package kueuequota tells model swapping what Kueue has decided: which Workloads hold quota, which are waiting, and how much quota
// a waiting Workload lacks. It does not evaluate a ClusterQueue's policies, because Kueue's verdict already accounts for
// priorities, preemption and borrowing.
package kueuequota

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// +kubebuilder:rbac:groups=kueue.x-k8s.io,resources=localqueues;clusterqueues;resourceflavors,verbs=list
// +kubebuilder:rbac:groups=kueue.x-k8s.io,resources=workloads,verbs=list;watch

// Objects contains Kueue's objects from all namespaces. The zero value represents a cluster without Kueue.
type Objects struct {
	LocalQueues   []LocalQueue
	ClusterQueues []ClusterQueue
	Flavors       []Flavor
	// Workloads includes finished Workloads until Resolve is called.
	Workloads []Workload
	// IsForbidden is true if the control plane lacks permission to list one of these kinds.
	IsForbidden bool
}

// LocalQueue contains the fields of Kueue's LocalQueue that model swapping reads.
type LocalQueue struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		ClusterQueue string `json:"clusterQueue"`
	} `json:"spec"`
	Status struct {
		Conditions []metav1.Condition `json:"conditions"`
	} `json:"status"`
}

// ClusterQueue contains the cohort and the resource groups of Kueue's ClusterQueue. The resource groups list the
// flavors that a PodSet can get.
type ClusterQueue struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		CohortName     string          `json:"cohortName"`
		ResourceGroups []ResourceGroup `json:"resourceGroups"`
	} `json:"spec"`
}

// ResourceGroup is a set of resources for which a PodSet gets one of the group's flavors.
type ResourceGroup struct {
	CoveredResources []corev1.ResourceName `json:"coveredResources"`
	Flavors          []FlavorQuotas        `json:"flavors"`
}

// FlavorQuotas are a ClusterQueue's quotas in one flavor.
type FlavorQuotas struct {
	Name      string          `json:"name"`
	Resources []ResourceQuota `json:"resources"`
}

// ResourceQuota is a ClusterQueue's own quota for one resource, without what it can borrow.
type ResourceQuota struct {
	Name         corev1.ResourceName `json:"name"`
	NominalQuota resource.Quantity   `json:"nominalQuota"`
}

// Flavor is a ResourceFlavor. Kueue adds its labels to the nodeSelector of an admitted Pod, and its tolerations to the Pod's own.
type Flavor struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		NodeLabels  map[string]string   `json:"nodeLabels"`
		Tolerations []corev1.Toleration `json:"tolerations"`
	} `json:"spec"`
}

// IsSubmitted reports whether a Pod that a model will create needs Kueue's admission.
func IsSubmitted(pod *corev1.Pod) bool {
	return kueue.QueueOf(pod) != "" && pod.Spec.SchedulerName != podmeta.SchedulerVolcano
}

// Read lists Kueue's objects in all namespaces. The caller must then call Resolve on the result.
func Read(ctx context.Context, c client.Reader) (Objects, error) {
	var o Objects
	var err error
	o.LocalQueues, err = list[LocalQueue](ctx, c, "LocalQueue")
	if err == nil {
		o.ClusterQueues, err = list[ClusterQueue](ctx, c, "ClusterQueue")
	}
	if err == nil {
		o.Flavors, err = list[Flavor](ctx, c, "ResourceFlavor")
	}
	if err == nil {
		o.Workloads, err = list[Workload](ctx, c, "Workload")
	}
	switch {
	case apierrors.IsForbidden(err):
		return Objects{IsForbidden: true}, nil
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err):
		return Objects{}, nil
	}
	return o, err
}

func list[T any](ctx context.Context, c client.Reader, kind string) ([]T, error) {
	var all unstructured.UnstructuredList
	all.SetGroupVersionKind(kueue.GroupVersion.WithKind(kind + "List"))
	if err := c.List(ctx, &all); err != nil {
		return nil, fmt.Errorf("list Kueue's %ss: %w", kind, err)
	}
	items := make([]T, len(all.Items))
	for i := range items {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(all.Items[i].Object, &items[i]); err != nil {
			return nil, fmt.Errorf("decode %s %q: %w", kind, all.Items[i].GetName(), err)
		}
	}
	return items, nil
}

// Resolve drops the finished Workloads, and sets the ClusterQueue and the Pods of the others. It keeps pointers into pods.
func (o *Objects) Resolve(pods []corev1.Pod) {
	o.Workloads = slices.DeleteFunc(o.Workloads, func(w Workload) bool { return w.has(conditionFinished) })
	queues := map[types.NamespacedName]string{}
	for i := range o.LocalQueues {
		if q := &o.LocalQueues[i]; q.isActive() {
			queues[types.NamespacedName{Namespace: q.Namespace, Name: q.Name}] = q.Spec.ClusterQueue
		}
	}
	byName, byOwner := map[types.NamespacedName]*Workload{}, map[types.UID]*Workload{}
	for i := range o.Workloads {
		w := &o.Workloads[i]
		w.ClusterQueue = w.Status.Admission.ClusterQueue
		if !w.HoldsQuota() {
			w.ClusterQueue = queues[types.NamespacedName{Namespace: w.Namespace, Name: w.Spec.QueueName}]
		}
		byName[types.NamespacedName{Namespace: w.Namespace, Name: w.Name}] = w
		for _, owner := range w.OwnerReferences {
			byOwner[owner.UID] = w
		}
	}
	for i := range pods {
		pod := &pods[i]
		w := byOwner[pod.UID]
		if group := pod.Labels[kueue.LabelGroup]; group != "" {
			w = byName[types.NamespacedName{Namespace: pod.Namespace, Name: group}]
		}
		if w != nil {
			w.Pods = append(w.Pods, pod)
		}
	}
}

func (q *LocalQueue) isActive() bool {
	return !meta.IsStatusConditionFalse(q.Status.Conditions, "Active")
}

// ClusterQueueOf returns the ClusterQueue behind a Pod's queue label. It is empty if the LocalQueue is missing or inactive.
func (o *Objects) ClusterQueueOf(pod *corev1.Pod) string {
	for i := range o.LocalQueues {
		if q := &o.LocalQueues[i]; q.Namespace == pod.Namespace && q.Name == kueue.QueueOf(pod) && q.isActive() {
			return q.Spec.ClusterQueue
		}
	}
	return ""
}
