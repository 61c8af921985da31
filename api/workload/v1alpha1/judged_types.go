package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// The values of `gatewayRef.holdRolloutOn` in a ModelServing or VLLMService. They select which errors count against a
// new revision.
const (
	// HoldOnServerErrors counts 500 responses, 502 responses, and error events that precede the first token as failures
	// of a new revision.
	HoldOnServerErrors = "ServerErrors"
	// HoldOnAllErrors counts 400, 404, and 422 responses in addition to the errors that HoldOnServerErrors counts.
	HoldOnAllErrors = "AllErrors"
	// HoldNever disables the check of a new revision for errors.
	HoldNever = "Never"
)

// JudgedRevision is a new revision whose responses the Gateway compares with responses from the old Pods.
type JudgedRevision struct {
	// Revision identifies the new revision.
	// Since: Gangway 0.7.0.
	Revision string `json:"revision"`

	// PodSelector selects the model's Pods that run the new revision.
	// Since: Gangway 0.7.0.
	PodSelector string `json:"podSelector"`

	// HoldRolloutOn specifies which errors count: `ServerErrors` or `AllErrors`.
	// Since: Gangway 0.7.0.
	HoldRolloutOn string `json:"holdRolloutOn"`

	// Requests from before the time in Since do not count in the analysis of the revision.

	// Since is when the Gateway began checking the revision for errors, or when it last found a suspect Pod.
	// Since: Gangway 0.7.0.
	Since metav1.Time `json:"since"`

	// Once Failure is set, the revision's responses are no longer compared with responses from the old Pods.

	// Failure is set if Gangway marks the revision as failing. The Pods of a failing revision receive a request only if no
	// other Pod can serve it.
	// Since: Gangway 0.7.0.
	// +optional
	Failure *RevisionFailure `json:"failure,omitempty"`

	// Suspects is set if a new Pod has failed requests of a kind that other new Pods served.
	// Since: Gangway 0.8.0.
	// +optional
	Suspects *Suspects `json:"suspects,omitempty"`
}

// Suspects lists the new Pods whose failed requests Gangway attributes to the Pod itself and not to its revision.
type Suspects struct {
	// Pods lists the suspects that still exist. They receive a request only if no other Pod can serve it.
	// Gangway holds a ModelServing's rollout until they are deleted.
	// Since: Gangway 0.8.0.
	// +optional
	// +listType=atomic
	Pods []SuspectPod `json:"pods,omitempty"`

	// DeletedPods lists up to eight suspects that have been deleted. If the replacement for one of them fails requests on other
	// nodes, Gangway marks the revision as failing.
	// Since: Gangway 0.8.0.
	// +optional
	// +listType=atomic
	DeletedPods []SuspectPod `json:"deletedPods,omitempty"`
}

// SuspectPod identifies a Pod that failed requests.
type SuspectPod struct {
	// Name is the name of the Pod. For a multi-node replica, it is the name of the entry Pod.
	// Since: Gangway 0.8.0.
	Name string `json:"name"`

	// UID distinguishes the Pod from a replacement with the same name.
	// Since: Gangway 0.8.0.
	UID string `json:"uid"`

	// Nodes lists the nodes on which the Pod and its workers run.
	// Since: Gangway 0.8.0.
	// +optional
	// +listType=atomic
	Nodes []string `json:"nodes,omitempty"`

	// Failure describes the requests that failed on the Pod.
	// Since: Gangway 0.8.0.
	Failure RevisionFailure `json:"failure"`
}

// RevisionFailure describes the requests that failed on a new revision but succeeded on the old one. The record omits
// engine error messages, which can contain prompts.
type RevisionFailure struct {
	// Time is when Gangway marked the revision as failing.
	// Since: Gangway 0.7.0.
	Time metav1.Time `json:"time"`

	// Requests is the number of requests that new Pods received in the 10 minutes before the revision was marked as
	// failing.
	// Since: Gangway 0.7.0.
	Requests int32 `json:"requests"`

	// Contradictions is the number of requests that failed on a new Pod but succeeded on an old Pod.
	// Since: Gangway 0.7.0.
	Contradictions int32 `json:"contradictions"`

	// Statuses lists the HTTP status codes of the failed requests.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Statuses []int32 `json:"statuses,omitempty"`

	// Clients lists some of the affected clients.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Clients []string `json:"clients,omitempty"`

	// RequestIDs lists the IDs of some of the failed requests, so that you can find them in the access log.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	RequestIDs []string `json:"requestIDs,omitempty"`
}
