package inventory

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// The following types have the fields of Kueue's objects that affect quota.

type localQueue struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		ClusterQueue string `json:"clusterQueue"`
	} `json:"spec"`
	Status struct {
		Conditions []metav1.Condition `json:"conditions"`
	} `json:"status"`
}

type clusterQueue struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		CohortName     string `json:"cohortName"`
		ResourceGroups []struct {
			Flavors []struct {
				Resources []struct {
					Name           corev1.ResourceName `json:"name"`
					NominalQuota   resource.Quantity   `json:"nominalQuota"`
					BorrowingLimit *resource.Quantity  `json:"borrowingLimit"`
				} `json:"resources"`
			} `json:"flavors"`
		} `json:"resourceGroups"`
		Preemption struct {
			WithinClusterQueue string `json:"withinClusterQueue"`
		} `json:"preemption"`
	} `json:"spec"`
}

type workload struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		QueueName string `json:"queueName"`
	} `json:"spec"`
	Status struct {
		Conditions []metav1.Condition `json:"conditions"`
		Admission  struct {
			ClusterQueue      string `json:"clusterQueue"`
			PodSetAssignments []struct {
				ResourceUsage corev1.ResourceList `json:"resourceUsage"`
			} `json:"podSetAssignments"`
		} `json:"admission"`
	} `json:"status"`
}

// readKueue lists the ClusterQueues and the Workloads only if there is a LocalQueue.
func readKueue(ctx context.Context, c client.Reader, namespace string) capacity.Kueue {
	locals, unread := listUnstructured[localQueue](ctx, c, kueue.GroupVersion.WithKind("LocalQueueList"), namespace)
	k := capacity.Kueue{IsInstalled: len(locals) > 0, IsUnread: unread.Any}
	if !k.IsInstalled || k.IsUnread {
		return k
	}
	queues, unreadQueues := listUnstructured[clusterQueue](ctx, c, kueue.GroupVersion.WithKind("ClusterQueueList"), "")
	workloads, unreadWorkloads := listUnstructured[workload](ctx, c, kueue.GroupVersion.WithKind("WorkloadList"), "")
	if unreadQueues.Any || unreadWorkloads.Any {
		k.IsUnread = true
		return k
	}
	byName := map[string]*capacity.ClusterQueue{}
	for i := range queues {
		byName[queues[i].Name] = queues[i].quota()
	}
	k.LocalQueues = map[types.NamespacedName]*capacity.ClusterQueue{}
	for _, local := range locals {
		// Kueue also reports a LocalQueue as inactive if its ClusterQueue is stopped or lacks a flavor.
		if queue := byName[local.Spec.ClusterQueue]; queue != nil && !meta.IsStatusConditionFalse(local.Status.Conditions, "Active") {
			k.LocalQueues[types.NamespacedName{Namespace: local.Namespace, Name: local.Name}] = queue
		}
	}
	for i := range workloads {
		if w := &workloads[i]; !meta.IsStatusConditionTrue(w.Status.Conditions, "Finished") {
			k.Workloads = append(k.Workloads, w.reservation())
		}
	}
	return k
}

func (q *clusterQueue) quota() *capacity.ClusterQueue {
	out := &capacity.ClusterQueue{
		Name: q.Name, Quota: corev1.ResourceList{}, HasCohort: q.Spec.CohortName != "",
		Preempts: !slices.Contains([]string{"", "Never"}, q.Spec.Preemption.WithinClusterQueue),
	}
	var unlimited []corev1.ResourceName
	for _, group := range q.Spec.ResourceGroups {
		out.HasFlavors = out.HasFlavors || len(group.Flavors) > 1
		for _, flavor := range group.Flavors {
			for _, r := range flavor.Resources {
				add(out.Quota, r.Name, r.NominalQuota)
				switch {
				case !out.HasCohort:
				case r.BorrowingLimit != nil:
					add(out.Quota, r.Name, *r.BorrowingLimit)
				default:
					unlimited = append(unlimited, r.Name)
				}
			}
		}
	}
	for _, name := range unlimited {
		delete(out.Quota, name)
	}
	return out
}

func (w *workload) reservation() capacity.Workload {
	out := capacity.Workload{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: w.Name, Annotations: w.Annotations, OwnerReferences: w.OwnerReferences},
		LocalQueue: w.Spec.QueueName, ClusterQueue: w.Status.Admission.ClusterQueue, Reserved: corev1.ResourceList{},
	}
	for _, assignment := range w.Status.Admission.PodSetAssignments {
		for name, amount := range assignment.ResourceUsage {
			add(out.Reserved, name, amount)
		}
	}
	return out
}

func add(list corev1.ResourceList, name corev1.ResourceName, amount resource.Quantity) {
	sum := list[name]
	sum.Add(amount)
	list[name] = sum
}
