package kueue

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion is the version of Kueue's API that Gangway uses.
var GroupVersion = schema.GroupVersion{Group: "kueue.x-k8s.io", Version: "v1beta2"}

// Workload holds the fields of Kueue's Workload that Gangway reads. The manager has to cache the Workloads of all jobs,
// because a new Workload has no label to select it by. Leaving out the Pod templates keeps that cache small.
type Workload struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   WorkloadSpec   `json:"spec"`
	Status WorkloadStatus `json:"status"`
}

// WorkloadSpec is the quota that a Workload requests.
type WorkloadSpec struct {
	QueueName string   `json:"queueName,omitempty"`
	PodSets   []PodSet `json:"podSets"`
	// Active is false if Kueue or an administrator has deactivated the Workload.
	Active *bool `json:"active,omitempty"`
}

// PodSet is a number of Pods that request the same resources.
type PodSet struct {
	Name  string `json:"name"`
	Count int    `json:"count"`
}

// WorkloadList is a list of Workloads.
type WorkloadList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`

	Items []Workload `json:"items"`
}

const (
	conditionQuotaReserved = "QuotaReserved"
	conditionAdmitted      = "Admitted"
	conditionEvicted       = "Evicted"
	conditionFinished      = "Finished"
	conditionRequeued      = "Requeued"
	conditionPodsReady     = "PodsReady"
	// conditionLacksPods is true once Kueue has noticed that the Workload has fewer Pods than its PodSets count.
	conditionLacksPods = "WaitingForReplacementPods"
)

// DeepCopy returns a copy that shares no memory with w.
func (w *Workload) DeepCopy() *Workload {
	out := *w
	w.DeepCopyInto(&out.ObjectMeta)
	out.Spec.PodSets = slices.Clone(w.Spec.PodSets)
	if w.Spec.Active != nil {
		out.Spec.Active = new(*w.Spec.Active)
	}
	out.Status.Conditions = slices.Clone(w.Status.Conditions)
	out.Status.AdmissionChecks = slices.Clone(w.Status.AdmissionChecks)
	out.Status.SchedulingStats.Evictions = slices.Clone(w.Status.SchedulingStats.Evictions)
	out.Status.Admission.PodSetAssignments = slices.Clone(w.Status.Admission.PodSetAssignments)
	return &out
}

// DeepCopyObject implements runtime.Object.
func (w *Workload) DeepCopyObject() runtime.Object { return w.DeepCopy() }

// DeepCopyObject implements runtime.Object.
func (l *WorkloadList) DeepCopyObject() runtime.Object {
	out := &WorkloadList{TypeMeta: l.TypeMeta, ListMeta: *l.DeepCopy(), Items: make([]Workload, len(l.Items))}
	for i := range l.Items {
		out.Items[i] = *l.Items[i].DeepCopy()
	}
	return out
}

func (w *Workload) has(conditionType string) bool {
	return meta.IsStatusConditionTrue(w.Status.Conditions, conditionType)
}

func (w *Workload) isActive() bool { return w.Spec.Active == nil || *w.Spec.Active }

// isEvaluated reports whether Kueue has decided on the Workload's quota. It sets other conditions, such as PodsReady, before that.
func (w *Workload) isEvaluated() bool {
	return meta.FindStatusCondition(w.Status.Conditions, conditionQuotaReserved) != nil
}

// isAdmitted reports whether Kueue would start a new Pod of the Workload at once. An evicted Workload keeps its Admitted condition
// until its Pods have stopped.
func (w *Workload) isAdmitted() bool {
	return w.has(conditionAdmitted) && !w.has(conditionEvicted) && !w.has(conditionFinished) && w.DeletionTimestamp == nil
}

// counts returns the number of Pods in each PodSet that is not empty.
func (w *Workload) counts() podCounts {
	counts := podCounts{}
	for _, set := range w.Spec.PodSets {
		if set.Count > 0 {
			counts[set.Name] = set.Count
		}
	}
	return counts
}
