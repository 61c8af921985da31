package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TurnStatus is the model swapping state of a running model.
type TurnStatus struct {
	// Start tracks the model's startup attempts. This field is set only while no replica is serving.
	// +optional
	Start *StartStatus `json:"start,omitempty"`

	// Withheld lists the ServingGroups and role replicas for which Gangway does not create Pods while another model is
	// swapped in.
	// +optional
	// +listType=atomic
	Withheld []string `json:"withheld,omitempty"`

	// PlacedReplicas is the peak number of VLLMService replicas that were scheduled simultaneously.
	// +optional
	PlacedReplicas int32 `json:"placedReplicas,omitempty"`

	// UrgentReplicas is the number of Pods that a VLLMService requests even while another model is swapped in.
	// +optional
	UrgentReplicas int32 `json:"urgentReplicas,omitempty"`
}

// StartStatus tracks a model's startup attempts across Pod replacements.
type StartStatus struct {
	// Earlier startup attempts do not count.

	// Time is when the model last scaled up from zero, served requests, or received a new Pod template.
	Time metav1.Time `json:"time"`

	// TemplateHash identifies the Pod template.
	TemplateHash string `json:"templateHash"`

	// The progress deadline is measured from this time.

	// LoadingSince is when a replica was scheduled.
	// +optional
	LoadingSince *metav1.Time `json:"loadingSince,omitempty"`

	// FirstFailureTime is when the first startup attempt failed.
	// +optional
	FirstFailureTime *metav1.Time `json:"firstFailureTime,omitempty"`

	// Failure is the cause of the startup failure. This field is set after a second attempt fails or the progress
	// deadline passes.
	// +optional
	Failure string `json:"failure,omitempty"`

	// FreesRoom is `true` while the model's Pods are terminating and releasing capacity.
	// +optional
	FreesRoom bool `json:"freesRoom,omitempty"`

	// RoomFreedTime is when the last terminating Pod was removed.
	// +optional
	RoomFreedTime *metav1.Time `json:"roomFreedTime,omitempty"`
}
