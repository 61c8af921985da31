package kueuequota

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/names"
)

// Workload contains the fields of Kueue's Workload that model swapping reads. The manager's kueue.Workload omits most
// of them to keep its cache small.
type Workload struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		QueueName string   `json:"queueName"`
		Active    *bool    `json:"active"`
		PodSets   []PodSet `json:"podSets"`
	} `json:"spec"`
	Status struct {
		Conditions []metav1.Condition `json:"conditions"`
		// ResourceRequests is set when Kueue rejects the Workload. It includes DRA devices and Kueue's resource transformations.
		ResourceRequests []PodSetRequest `json:"resourceRequests"`
		Admission        struct {
			ClusterQueue      string             `json:"clusterQueue"`
			PodSetAssignments []PodSetAssignment `json:"podSetAssignments"`
		} `json:"admission"`
	} `json:"status"`

	// ClusterQueue is where the Workload holds quota or waits for it. It is empty if the Workload cannot join any queue.
	ClusterQueue string `json:"-"`
	// Pods are the Workload's Pods. They are set only for a Workload that consists of plain Pods, such as a model's.
	Pods []*corev1.Pod `json:"-"`
}

// PodSet is a group of Pods in a Workload that request the same resources.
type PodSet struct {
	Name            string `json:"name"`
	TopologyRequest struct {
		// PodSetGroupName makes Kueue evaluate several PodSets as one.
		PodSetGroupName string `json:"podSetGroupName"`
	} `json:"topologyRequest"`
}

// PodSetRequest is the quota that all Pods of a PodSet need together.
type PodSetRequest struct {
	Name      string              `json:"name"`
	Resources corev1.ResourceList `json:"resources"`
}

// PodSetAssignment is the quota that a PodSet holds.
type PodSetAssignment struct {
	Name          string                         `json:"name"`
	Flavors       map[corev1.ResourceName]string `json:"flavors"`
	ResourceUsage corev1.ResourceList            `json:"resourceUsage"`
}

// Quota identifies one of a ClusterQueue's quotas.
type Quota struct {
	Flavor   string
	Resource corev1.ResourceName
}

// amountOf converts a quantity to the unit in which Kueue counts it.
func (q Quota) amountOf(quantity resource.Quantity) int64 {
	if q.Resource == corev1.ResourceCPU {
		return quantity.MilliValue()
	}
	return quantity.Value()
}

const (
	conditionQuotaReserved = "QuotaReserved"
	conditionAdmitted      = "Admitted"
	conditionEvicted       = "Evicted"
	conditionFinished      = "Finished"
)

func (w *Workload) has(conditionType string) bool {
	return meta.IsStatusConditionTrue(w.Status.Conditions, conditionType)
}

func (w *Workload) isActive() bool { return w.Spec.Active == nil || *w.Spec.Active }

// HoldsQuota reports whether Kueue has reserved quota for the Workload.
func (w *Workload) HoldsQuota() bool { return w.has(conditionQuotaReserved) }

// reservedAt returns when Kueue reserved the quota, truncated to seconds. Call it only if HoldsQuota is true.
func (w *Workload) reservedAt() time.Time {
	return meta.FindStatusCondition(w.Status.Conditions, conditionQuotaReserved).LastTransitionTime.Time
}

// TimedOutAt returns when waitForPodsReady evicted the Workload. It is zero if the Workload is not evicted for that reason.
func (w *Workload) TimedOutAt() time.Time {
	c := meta.FindStatusCondition(w.Status.Conditions, conditionEvicted)
	if !w.has(conditionEvicted) || c.Reason != kueuepod.ReasonPodsReadyTimeout {
		return time.Time{}
	}
	return c.LastTransitionTime.Time
}

// IsWaiting reports whether the Workload competes for the quota that becomes free. An evicted Workload does so as soon as it is requeued.
func (w *Workload) IsWaiting() bool {
	return w.isActive() && w.DeletionTimestamp == nil && (!w.HoldsQuota() || w.has(conditionEvicted))
}

// IsAbandoned reports whether the Workload belongs to plain Pods that have all been deleted, so that it is about to be deleted too.
func (w *Workload) IsAbandoned() bool {
	isOfPods := w.Annotations[kueuepod.AnnotationGroupWorkload] != "" ||
		slices.ContainsFunc(w.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.Kind == "Pod" })
	isActive := func(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil }
	return isOfPods && !w.has(conditionEvicted) && !slices.ContainsFunc(w.Pods, isActive)
}

// ReservedQuota returns how much of a quota the Workload holds.
func (w *Workload) ReservedQuota(quota Quota) (amount int64) {
	for _, a := range w.Status.Admission.PodSetAssignments {
		if a.Flavors[quota.Resource] == quota.Flavor {
			amount += quota.amountOf(a.ResourceUsage[quota.Resource])
		}
	}
	return amount
}

// podSetOf returns the PodSet of a Pod that was built from a model's spec, by finding an existing Pod from the same template.
func (w *Workload) podSetOf(pod *corev1.Pod) string {
	if len(w.Spec.PodSets) == 1 {
		return w.Spec.PodSets[0].Name
	}
	for _, other := range w.Pods {
		if other.Labels[names.LabelRole] == pod.Labels[names.LabelRole] && other.Labels[names.LabelEntry] == pod.Labels[names.LabelEntry] {
			return other.Annotations[kueuepod.AnnotationPodSet]
		}
	}
	return ""
}

// areEvaluatedTogether reports whether Kueue adds up the requests of two PodSets before it looks for a flavor.
func (w *Workload) areEvaluatedTogether(a, b string) bool {
	groups := map[string]string{}
	for _, set := range w.Spec.PodSets {
		groups[set.Name] = set.TopologyRequest.PodSetGroupName
	}
	return a == b || groups[a] != "" && groups[a] == groups[b]
}
