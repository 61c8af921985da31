package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TurnStatus is what Gangway remembers of a model with yieldSeconds while the model is awake.
type TurnStatus struct {
	// Start is set while no replica serves.
	// +optional
	Start *StartStatus `json:"start,omitempty"`

	// Withheld lists the ServingGroups and role replicas that get no Pods while another model takes its turn.
	// +optional
	// +listType=atomic
	Withheld []string `json:"withheld,omitempty"`

	// PlacedReplicas is the highest number of a VLLMService's replicas that have had nodes at the same time.
	// +optional
	PlacedReplicas int32 `json:"placedReplicas,omitempty"`

	// UrgentReplicas is how many Pods a VLLMService asks for even while another model takes its turn.
	// +optional
	UrgentReplicas int32 `json:"urgentReplicas,omitempty"`
}

// StartStatus records the attempts of a model to start, which outlast its Pods.
type StartStatus struct {
	// Time is when the model last woke, served, or had its Pods edited. Earlier attempts do not count.
	Time metav1.Time `json:"time"`

	// TemplateHash changes when the Pods are edited.
	TemplateHash string `json:"templateHash"`

	// LoadingSince is when a replica got its nodes. The deadline for progress starts here.
	// +optional
	LoadingSince *metav1.Time `json:"loadingSince,omitempty"`

	// FirstFailureTime is when the first attempt failed.
	// +optional
	FirstFailureTime *metav1.Time `json:"firstFailureTime,omitempty"`

	// Failure is the cause, once a second attempt has failed or the deadline has passed.
	// +optional
	Failure string `json:"failure,omitempty"`

	// FreesRoom is true while Pods of the model terminate on their nodes.
	// +optional
	FreesRoom bool `json:"freesRoom,omitempty"`

	// RoomFreedTime is when the last of these Pods was gone.
	// +optional
	RoomFreedTime *metav1.Time `json:"roomFreedTime,omitempty"`
}
