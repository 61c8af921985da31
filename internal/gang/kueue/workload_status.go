package kueue

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

// WorkloadStatus is the result of Kueue's admission.
type WorkloadStatus struct {
	Conditions      []metav1.Condition `json:"conditions,omitempty"`
	AdmissionChecks []AdmissionCheck   `json:"admissionChecks,omitempty"`
	SchedulingStats SchedulingStats    `json:"schedulingStats,omitzero"`

	details StatusDetails
}

// StatusDetails holds additional fields of a Workload's status. They are not exported fields of WorkloadStatus, because
// that type is reachable from Gangway's public Go API, and a release would then freeze their types.
type StatusDetails struct {
	RequeueState RequeueState `json:"requeueState,omitzero"`
	Admission    Admission    `json:"admission,omitzero"`
}

// Details returns a pointer to the StatusDetails inside a Workload.
func Details(w *Workload) *StatusDetails { return &w.Status.details }

// statusJSON is the JSON form of a WorkloadStatus, with the StatusDetails at the same level as the other fields, as in
// Kueue's API.
type statusJSON struct {
	statusFields
	StatusDetails
}

// statusFields has the fields of WorkloadStatus but not its JSON methods, so that those methods can encode it without
// calling themselves.
type statusFields WorkloadStatus

// MarshalJSON encodes the status, including its unexported StatusDetails.
func (s WorkloadStatus) MarshalJSON() ([]byte, error) {
	return json.Marshal(statusJSON{statusFields(s), s.details})
}

// UnmarshalJSON decodes the status, including its unexported StatusDetails.
func (s *WorkloadStatus) UnmarshalJSON(data []byte) error {
	decoded := statusJSON{statusFields(*s), s.details}
	err := json.Unmarshal(data, &decoded)
	*s = WorkloadStatus(decoded.statusFields)
	s.details = decoded.StatusDetails
	return err
}

// Equal reports whether two statuses are semantically equal.
func (s WorkloadStatus) Equal(other WorkloadStatus) bool {
	fields := func(s WorkloadStatus) []any {
		return []any{s.Conditions, s.AdmissionChecks, s.SchedulingStats, s.details}
	}
	return equality.Semantic.DeepEqual(fields(s), fields(other))
}

func init() {
	// Without this function, equality.Semantic would panic on the unexported field of a Workload's status.
	utilruntime.Must(equality.Semantic.AddFunc(WorkloadStatus.Equal))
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
