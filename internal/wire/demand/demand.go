// Package demand has what the control plane and the data planes tell each other about models that scale to zero.
package demand

import "time"

// Settings are those of a backend. They are zero if its model never sleeps.
type Settings struct {
	// Model is KIND/NAMESPACE/NAME. It can have several backends.
	Model   string        `json:"model"`
	Idle    time.Duration `json:"idle"`
	Hold    time.Duration `json:"hold"`
	MaxHeld int           `json:"maxHeld"`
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
