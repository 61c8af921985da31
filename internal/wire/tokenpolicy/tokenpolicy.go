// Package tokenpolicy defines the format in which the control plane sends a TokenPolicy and its API keys to proxy Pods.
package tokenpolicy

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// Filter is the name of the filter that enforces a TokenPolicy. Its configuration is a Config, and its secret is a Keys
// map, both as JSON.
const Filter = "token-policy"

// AllowedClientsFilter is the name of an empty filter that marks the routes of a policy with AllowedClients as private.
const AllowedClientsFilter = "token-policy-allowed-clients"

// LoweredHeader is the response header that contains a request's maxOutputTokens, if that has lowered its limit.
const LoweredHeader = "X-Gangway-Max-Output-Tokens"

// These are the values of Config.Scope and Config.OnLimit.
const (
	ScopeAPIKey = "apiKey"
	ScopeModel  = "model"
	ScopeUser   = "user"

	Reject = "reject"
	Queue  = "queue"
	Warn   = "warn"
)

// Config is a TokenPolicy's spec, with defaults applied, as proxy Pods receive it.
type Config struct {
	// APIKeys is true if requests need an API key or an OIDC token.
	APIKeys              bool    `json:"apiKeys,omitempty"`
	TokensPerMinute      int64   `json:"tokensPerMinute,omitempty"`
	TokensPerHour        int64   `json:"tokensPerHour,omitempty"`
	RequestsPerMinute    int64   `json:"requestsPerMinute,omitempty"`
	Burst                float64 `json:"burst,omitempty"`
	Scope                string  `json:"scope,omitempty"`
	OnLimit              string  `json:"onLimit,omitempty"`
	QueueLength          int32   `json:"queueLength,omitempty"`
	QueueSeconds         int32   `json:"queueSeconds,omitempty"`
	ReservedOutputTokens int32   `json:"reservedOutputTokens,omitempty"`

	// Issuers lists the OIDC issuers whose tokens are accepted in addition to the API keys.
	Issuers []Issuer `json:"issuers,omitempty"`

	// Terms contains the defaults for all clients. Entries in Clients override them.
	Terms
	Clients map[string]Terms `json:"clients,omitempty"`
	// ClientRates contains the rate limits of the clients that have their own.
	ClientRates map[string]Rates `json:"clientRates,omitempty"`
	// Models maps a client to the model names that it may request. A client without an entry may request any model.
	Models map[string][]string `json:"models,omitempty"`
	// UserHeaders maps a client to the header that identifies the user in requests whose Key has ForUsers set.
	UserHeaders map[string]string `json:"userHeaders,omitempty"`

	// AllowedClients lists the only clients that can see and use the policy's routes. It is nil unless the policy is
	// private.
	AllowedClients []string `json:"allowedClients,omitzero"`
	// Barrier is unused. A control plane of 0.9 sends it for a private policy without API keys. Without this field,
	// encoding/json would match the key with APIKeys, and reject the policy.
	Barrier string `json:"APIKEYS,omitempty"`

	// Spending contains the policy's prices and budgets. It is nil unless the policy records usage.
	Spending *spending.Rules `json:"spending,omitempty"`
}

// Rates are one client's own rate limits. If a field is 0, the policy's limit applies.
type Rates struct {
	TokensPerMinute   int64 `json:"tokensPerMinute,omitempty"`
	TokensPerHour     int64 `json:"tokensPerHour,omitempty"`
	RequestsPerMinute int64 `json:"requestsPerMinute,omitempty"`
}

// WithRates returns a copy of the Config in which a client's own rate limits override the policy's limits.
func (c *Config) WithRates(own Rates) Config {
	result := *c
	result.TokensPerMinute = cmp.Or(own.TokensPerMinute, c.TokensPerMinute)
	result.TokensPerHour = cmp.Or(own.TokensPerHour, c.TokensPerHour)
	result.RequestsPerMinute = cmp.Or(own.RequestsPerMinute, c.RequestsPerMinute)
	return result
}

// LimitsAnyClient reports whether any client has a rate limit, either from the policy as a whole or from ClientRates.
func (c *Config) LimitsAnyClient() bool { return c.Limits() || len(c.ClientRates) > 0 }

// Terms contains the queue priority, the concurrency limit and the output token cap, which a policy can set for each client.
type Terms struct {
	// Priority is the queue priority of the client's requests. It is nil if the policy leaves the priority to other
	// policies.
	Priority        *int32 `json:"priority,omitempty"`
	MaxOpenRequests int32  `json:"maxOpenRequests,omitempty"`
	MaxOutputTokens int32  `json:"maxOutputTokens,omitempty"`
}

// TermsOf returns the Terms for a client: its own values where they are set, and otherwise the policy's defaults.
func (c *Config) TermsOf(client string) Terms {
	own := c.Clients[client]
	return Terms{cmp.Or(own.Priority, c.Priority), cmp.Or(own.MaxOpenRequests, c.MaxOpenRequests), cmp.Or(own.MaxOutputTokens, c.MaxOutputTokens)}
}

// CapsOutput reports whether the policy sets maxOutputTokens for any client.
func (c *Config) CapsOutput() bool {
	for _, own := range c.Clients {
		if own.MaxOutputTokens > 0 {
			return true
		}
	}
	return c.MaxOutputTokens > 0
}

// LimitsOpenRequests reports whether the policy limits the number of concurrent requests for any client.
func (c *Config) LimitsOpenRequests() bool {
	for _, own := range c.Clients {
		if own.MaxOpenRequests > 0 {
			return true
		}
	}
	return c.MaxOpenRequests > 0
}

// LimitsTokens reports whether the policy has a per-minute or per-hour token limit.
func (c *Config) LimitsTokens() bool { return c.TokensPerMinute > 0 || c.TokensPerHour > 0 }

// Limits reports whether the policy has a rate limit on tokens or requests. It ignores ClientRates.
func (c *Config) Limits() bool { return c.LimitsTokens() || c.RequestsPerMinute > 0 }
