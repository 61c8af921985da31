// Package demand defines what the control plane and the proxy Pods exchange about the demand for models: which models
// are idle, and how much load each model has.
//
// Once per Interval, a proxy Pod sends a Report and receives Advice. The control plane replica to which the Pod is
// connected writes the Report to the Pod's Lease if it has changed, and a Smoother keeps such changes rare. Every
// replica reads all Leases, so each can compute the Sum for a model, and tell a proxy Pod what the other proxy Pods
// need.
package demand

import "time"

// DefaultIdleSeconds is the default value of scaleToZero.idleSeconds.
const DefaultIdleSeconds = 900

// Settings are a backend's settings and state for scaling to zero and model swapping. They are zero if the backend's
// model never scales to zero.
type Settings struct {
	// Model identifies the model as KIND/NAMESPACE/NAME. One model can have several backends.
	Model   string        `json:"model"`
	Idle    time.Duration `json:"idle"`
	Hold    time.Duration `json:"hold"`
	MaxHeld int           `json:"maxHeld"`
	// Unschedulable is true if the model has no server, and the Kubernetes cluster has no capacity to run one.
	Unschedulable bool `json:"unschedulable,omitzero"`
	// Yield is how long the model must be idle before it yields its GPUs to another model. It is zero unless the model
	// uses model swapping.
	Yield time.Duration `json:"yield,omitzero"`
	// HoldsRequests is true if the proxy must buffer new requests as if the model had no server, for example because
	// the model is yielding its GPUs or is about to.
	HoldsRequests bool `json:"holdsRequests,omitzero"`
	// WaitsForTurn is true if the model cannot scale up from zero because other models are using the GPUs.
	WaitsForTurn bool `json:"waitsForTurn,omitzero"`
	// WaitsForQuota is true if the model has no server because Kueue has not admitted its Pods.
	WaitsForQuota bool `json:"waitsForQuota,omitzero"`
	// RetryAfter is the retry delay to suggest to clients. It is set if the model's wait, for other models' GPUs or for
	// Kueue, is known to be long.
	RetryAfter time.Duration `json:"retryAfter,omitzero"`
	// FailsToStart is true if the model failed to start after it was swapped in.
	FailsToStart bool `json:"failsToStart,omitzero"`
	// FreesRoom is true if a rollout or a recovery is stopping the model's last Pods. Only the control plane reads this
	// field.
	FreesRoom bool `json:"-"`
}

// These are the states that a proxy Pod reports for a model that can scale to zero. They are stored in Leases.
const (
	// Active means that the model has a request, or has had one recently. It scales the model up from zero.
	Active = "Active"
	// Unknown means that the proxy Pod has not seen a request, but has not been watching for long enough to call the
	// model idle. It leaves the model as it is.
	Unknown = "Unknown"
	// Idle means that the model has had no requests for its idle time, so it may scale to zero.
	Idle = "Idle"
)
