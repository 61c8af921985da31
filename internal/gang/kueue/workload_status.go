package kueue

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// WorkloadStatus is the result of Kueue's admission.
type WorkloadStatus struct {
	Conditions      []metav1.Condition `json:"conditions,omitempty"`
	AdmissionChecks []AdmissionCheck   `json:"admissionChecks,omitempty"`
	SchedulingStats SchedulingStats    `json:"schedulingStats,omitzero"`
	RequeueState    RequeueState       `json:"requeueState,omitzero"`
	Admission       Admission          `json:"admission,omitzero"`
}

// Admission is what Kueue has reserved for a Workload. It is empty while the Workload has no quota.
type Admission struct {
	PodSetAssignments []PodSetAssignment `json:"podSetAssignments,omitempty"`
}

// PodSetAssignment is what Kueue has reserved for one PodSet.
type PodSetAssignment struct {
	Name string `json:"name"`
	// TopologyAssignment is set if topology-aware scheduling has reserved nodes. Gangway does not need to know which ones.
	TopologyAssignment *struct{} `json:"topologyAssignment,omitempty"`
}

// RequeueState is the backoff after an eviction by waitForPodsReady, or after an admission check has asked for a retry.
type RequeueState struct {
	Count int `json:"count,omitempty"`
	// RequeueAt is when the Workload rejoins its queue.
	RequeueAt metav1.Time `json:"requeueAt,omitzero"`
}

// AdmissionCheck is a check that a Workload must pass after its quota is reserved, such as the provisioning of nodes.
type AdmissionCheck struct {
	Name    string `json:"name"`
	State   string `json:"state"`
	Message string `json:"message"`
}

// SchedulingStats is a Workload's eviction history.
type SchedulingStats struct {
	Evictions []Evictions `json:"evictions,omitempty"`
}

// Evictions counts how often Kueue has evicted a Workload for one reason.
type Evictions struct {
	Reason string `json:"reason"`
	Count  int    `json:"count"`
}
