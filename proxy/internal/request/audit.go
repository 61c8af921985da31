package request

import "github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"

// Audit is the audit record of a request.
type Audit struct {
	*audit.Record
	// IsRequired says that the request was routed to a model that is not excluded. It stays set if a fallback is excluded.
	IsRequired bool
}

// VerifiedCredentials returns the API keys and tokens that identified the client.
func (c *Client) VerifiedCredentials() []string { return c.credentials.Verified(c.Accounts) }
