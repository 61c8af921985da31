package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// The values of gatewayRef.holdRolloutOn, for both kinds of model.
const (
	// HoldOnServerErrors counts 500, 502, and an error event before the first token.
	HoldOnServerErrors = "ServerErrors"
	// HoldOnAllErrors also counts 400, 404 and 422.
	HoldOnAllErrors = "AllErrors"
	// HoldNever counts nothing.
	HoldNever = "Never"
)

// JudgedRevision is a new version of a model whose answers the Gateway compares with the answers of the old Pods.
type JudgedRevision struct {
	// Revision identifies the new version.
	// Since: Gangway 0.7.0.
	Revision string `json:"revision"`

	// PodSelector is the label selector for the Pods of the new version, among the Pods of the model.
	// Since: Gangway 0.7.0.
	PodSelector string `json:"podSelector"`

	// HoldRolloutOn says which errors count: ServerErrors or AllErrors.
	// Since: Gangway 0.7.0.
	HoldRolloutOn string `json:"holdRolloutOn"`

	// Since is when the comparison began. Earlier requests do not count.
	// Since: Gangway 0.7.0.
	Since metav1.Time `json:"since"`

	// Failure ends the comparison. From then on, the Pods get a request only if no other Pod can take it.
	// Since: Gangway 0.7.0.
	// +optional
	Failure *RevisionFailure `json:"failure,omitempty"`
}

// RevisionFailure is the evidence that a new version fails requests which the old version answers. It has no message of the
// engine, since such a message can quote a prompt.
type RevisionFailure struct {
	// Time is when the evidence was enough.
	// Since: Gangway 0.7.0.
	Time metav1.Time `json:"time"`

	// Requests is the number of requests that new Pods had got in the ten minutes before.
	// Since: Gangway 0.7.0.
	Requests int32 `json:"requests"`

	// Contradictions is how many of these requests failed at a new Pod, and were then answered by an old Pod.
	// Since: Gangway 0.7.0.
	Contradictions int32 `json:"contradictions"`

	// Statuses are the HTTP statuses with which they failed.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Statuses []int32 `json:"statuses,omitempty"`

	// Clients are some of the clients that sent them.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Clients []string `json:"clients,omitempty"`

	// RequestIDs identify some of them in the access log.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	RequestIDs []string `json:"requestIDs,omitempty"`
}
