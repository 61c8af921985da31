package auditlog

// State is what a proxy Pod reports about its audit log.
type State struct {
	// Enabled is false for a Pod without an audit log endpoint, and for a Pod of an earlier release.
	Enabled bool `json:"enabled,omitzero"`
	// Failure says why the latest export failed. It is empty after a successful export, and before the first one.
	Failure Failure `json:"failure,omitzero"`
	// Dropping says that the Pod has lost a record in the last five minutes.
	Dropping bool `json:"dropping,omitzero"`
	// Rejecting says that new requests currently get status 503.
	Rejecting bool `json:"rejecting,omitzero"`
}

// Failure is the reason for a failed export. It never includes the endpoint's own message, which could quote a prompt.
type Failure string

const (
	// Unreachable means that the endpoint did not respond: a DNS, connection or TLS error, or a timeout.
	Unreachable Failure = "Unreachable"
	// Overloaded means that the endpoint asked for a retry, for example with status 429 or 503.
	Overloaded Failure = "Overloaded"
	// Unauthorized means that the endpoint did not accept the credentials.
	Unauthorized Failure = "Unauthorized"
	// Refused means any other response that must not be retried, such as status 400 or 404, or a redirect.
	Refused Failure = "Refused"
	// InvalidSecret means that the Secret is missing or empty, or that one of its keys or values is not valid in a header.
	InvalidSecret Failure = "InvalidSecret"
)
