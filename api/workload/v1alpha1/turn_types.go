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

	// Wanted lists a ModelServing's desired role replicas. The Gateway compares this list with the Pods to determine
	// how much capacity the model still needs. The list is truncated after 100 entries.
	// Since: Gangway 0.8.0.
	// +optional
	// +listType=atomic
	Wanted []WantedReplicas `json:"wanted,omitempty"`

	// PlacedReplicas is the peak number of VLLMService replicas that were scheduled simultaneously.
	// +optional
	PlacedReplicas int32 `json:"placedReplicas,omitempty"`

	// UrgentReplicas is the number of Pods that a VLLMService requests even while another model is swapped in.
	// +optional
	UrgentReplicas int32 `json:"urgentReplicas,omitempty"`
}

// WantedReplicas describes desired replicas of one role that are the same in one or more ServingGroups.
type WantedReplicas struct {
	// Groups contains the ordinals of the ServingGroups as comma-separated ranges, such as `0-2,5`.
	Groups string `json:"groups"`

	// Role is the name of the role.
	Role string `json:"role"`

	// Replicas contains the ordinals of the role replicas in each of these ServingGroups, in the same format as `groups`.
	Replicas string `json:"replicas"`

	// Workers is the number of worker Pods that each role replica has in addition to its entry Pod.
	// +optional
	Workers int32 `json:"workers,omitempty"`

	// Optional is `true` if the ServingGroup can start without these role replicas.
	// +optional
	Optional bool `json:"optional,omitempty"`

	// Additional is `true` if these role replicas are not scheduled, and Gangway can withhold them while another model
	// is swapped in.
	// +optional
	Additional bool `json:"additional,omitempty"`
}

// StartStatus tracks a model's startup attempts across Pod replacements.
type StartStatus struct {
	// Startup attempts from before Time do not count.

	// Time is when the model last scaled up from zero, served requests, or received a new Pod template.
	Time metav1.Time `json:"time"`

	// TemplateHash identifies the Pod template.
	TemplateHash string `json:"templateHash"`

	// The progress deadline for the startup is measured from LoadingSince.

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
