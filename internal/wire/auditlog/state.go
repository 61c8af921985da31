package auditlog

// State is what a proxy Pod reports about its audit log.
type State struct {
	// Enabled is false for a Pod without an audit log endpoint.
	Enabled bool `json:"enabled,omitzero"`
	// Failure says why the latest export failed. It is also set while the endpoint keeps rejecting a record.
	Failure Failure `json:"failure,omitzero"`
	// Dropping is true if the Pod has lost a record in the last five minutes.
	Dropping bool `json:"dropping,omitzero"`
	// Rejecting is true if new requests currently get status 503 because they cannot be recorded.
	Rejecting bool `json:"rejecting,omitzero"`

	// Process is a random ID that changes when the container restarts.
	Process string `json:"process,omitzero"`
	// Rules is the Pod's Settings.RulesID.
	Rules string `json:"rules,omitzero"`
	// Starting is true until the Pod's first export has finished.
	Starting bool `json:"starting,omitzero"`
	// Destination is the ID of the Destination in use. It is set once that Destination has accepted an export.
	Destination string `json:"destination,omitzero"`
	// SwitchFailure says why the Pod has not switched to the desired Destination.
	SwitchFailure Failure `json:"switchFailure,omitzero"`
	// Holding is true if the Pod probably has unsent records of served requests in memory, which it would lose if it
	// stopped now.
	Holding bool `json:"holding,omitzero"`
	// Stripping is true if the Pod has sent a record without its content in the last five minutes.
	Stripping bool `json:"stripping,omitzero"`
}

// Failure is the reason for a failed export. It never includes the endpoint's own message, which could quote a prompt.
type Failure string

const (
	// Unreachable means that the endpoint did not respond: a DNS or connection error, or a timeout.
	Unreachable Failure = "Unreachable"
	// CertificateError means that the TLS handshake failed because of a certificate.
	CertificateError Failure = "CertificateError"
	// ProxyFailed means that the export did not get through the organization's HTTP proxy.
	ProxyFailed Failure = "ProxyFailed"
	// Overloaded means that the endpoint asked for a retry, for example with status 429 or 503.
	Overloaded Failure = "Overloaded"
	// Unauthorized means that the endpoint did not accept the credentials.
	Unauthorized Failure = "Unauthorized"
	// Refused means any other response that OTLP does not retry, such as status 400 or 404, or a redirect.
	Refused Failure = "Refused"
	// RecordsRefused means that the endpoint accepts probes, but keeps rejecting some records.
	RecordsRefused Failure = "RecordsRefused"
	// InvalidSecret means that the Secret is missing or empty, or that one of its keys or values is not valid in a header.
	InvalidSecret Failure = "InvalidSecret"
)

// Sanitized returns a copy of a reported State whose strings are safe to store in a Lease and to use in a condition.
func (s State) Sanitized() State {
	const maxID = 32
	s.Failure, s.SwitchFailure = s.Failure.Known(), s.SwitchFailure.Known()
	for _, id := range []*string{&s.Process, &s.Rules, &s.Destination} {
		*id = (*id)[:min(len(*id), maxID)]
	}
	return s
}
