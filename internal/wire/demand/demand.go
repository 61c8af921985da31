// Package demand has what the control plane and the data planes tell each other about the requests for models: which are
// idle, and the load of each.
//
// Once in each Interval, a data plane sends a Report and gets Advice. Its replica of the control plane writes the Report to
// the data plane's Lease if it has changed, which a Smoother makes rare. All replicas read all Leases, so each can compute
// the Sum for a model, and tell a data plane what the others need.
package demand

import "time"

// DefaultIdleSeconds is the default of scaleToZero.idleSeconds.
const DefaultIdleSeconds = 900

// Settings are those of a backend. They are zero if its model never sleeps.
type Settings struct {
	// Model is KIND/NAMESPACE/NAME. It can have several backends.
	Model   string        `json:"model"`
	Idle    time.Duration `json:"idle"`
	Hold    time.Duration `json:"hold"`
	MaxHeld int           `json:"maxHeld"`
	// Unschedulable says that the model has no server, and that the cluster has no room for a server.
	Unschedulable bool `json:"unschedulable,omitzero"`
	// Yield is zero unless the model takes turns on GPUs.
	Yield time.Duration `json:"yield,omitzero"`
	// HoldsRequests says that new requests wait as if the model had no server, because it gives way or is about to.
	HoldsRequests bool `json:"holdsRequests,omitzero"`
	// WaitsForTurn says that the model cannot wake, because others keep the GPUs.
	WaitsForTurn bool `json:"waitsForTurn,omitzero"`
	// WaitsForQuota says that the model has no server, because Kueue has not admitted its Pods.
	WaitsForQuota bool `json:"waitsForQuota,omitzero"`
	// RetryAfter is set if one of these waits is known to be long.
	RetryAfter time.Duration `json:"retryAfter,omitzero"`
	// FailsToStart says that the turn of the model has failed.
	FailsToStart bool `json:"failsToStart,omitzero"`
	// FreesRoom says that a rollout or a recovery is stopping the model's last Pods. Only the control plane reads this field.
	FreesRoom bool `json:"-"`
}

// The states that a data plane reports for a model. They are stored in Leases.
const (
	// Active wakes the model: it has or had a request.
	Active = "Active"
	// Unknown keeps it as it is: the data plane has seen no request, but has not watched for long enough.
	Unknown = "Unknown"
	// Idle lets it sleep.
	Idle = "Idle"
)
