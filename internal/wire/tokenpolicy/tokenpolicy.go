// Package tokenpolicy has the form in which data planes get a TokenPolicy.
package tokenpolicy

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// Filter is the name of the filter. Its configuration is a Config in JSON, and its secret Keys in JSON.
const Filter = "token-policy"

// A data plane ignores the members of a Config that it does not know. So a policy with such a guard has one of these filters too.
// They are empty, and only say what a data plane must be able to do: one that lacks a filter of a route closes the route.
const (
	JWTFilter            = "token-policy-jwt"
	ModelsFilter         = "token-policy-models"
	BudgetFilter         = "token-policy-budget"
	UserBudgetFilter     = "token-policy-user-budget"
	AllowedClientsFilter = "token-policy-allowed-clients"
)

// The values of Config.Scope and Config.OnLimit.
const (
	ScopeAPIKey = "apiKey"
	ScopeModel  = "model"
	ScopeUser   = "user"

	Reject = "reject"
	Queue  = "queue"
	Warn   = "warn"
)

// Config is the spec with its defaults.
type Config struct {
	// APIKeys says that requests need a key or a token. It is also set for a policy with only tokens: a data plane of 0.4.0 gets
	// the Config before the routes that close, and must refuse requests in between.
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

	// Issuers are those whose tokens are accepted beside the API keys.
	Issuers []Issuer `json:"issuers,omitempty"`

	// Terms hold for the clients that are not in Clients.
	Terms
	Clients map[string]Terms `json:"clients,omitempty"`
	// ClientRates has the clients with limits of their own. Data planes of 0.3.0 ignore it, and apply the limits above to all.
	ClientRates map[string]Rates `json:"clientRates,omitempty"`
	// Models has the names that a client can ask for. Clients without an entry can ask for all.
	Models map[string][]string `json:"models,omitempty"`
	// UserHeaders has, by client, the header that names the user of a request whose Key is ForUsers.
	UserHeaders map[string]string `json:"userHeaders,omitempty"`

	// AllowedClients are the only clients for which the routes exist. It is nil unless the policy is private.
	AllowedClients []string `json:"allowedClients,omitzero"`
	// Barrier is set by CloseForEarlierReleases. Their parser ignores case, and fails on this string in the place of APIKeys.
	Barrier string `json:"APIKEYS,omitempty"`

	// Spending is nil unless the policy keeps usage.
	Spending *spending.Rules `json:"spending,omitempty"`
}

// Rates are the limits of one client. Where one is 0, the limit of the policy applies.
type Rates struct {
	TokensPerMinute   int64 `json:"tokensPerMinute,omitempty"`
	TokensPerHour     int64 `json:"tokensPerHour,omitempty"`
	RequestsPerMinute int64 `json:"requestsPerMinute,omitempty"`
}

// WithRates returns a copy that has the limits of one client.
func (c *Config) WithRates(own Rates) Config {
	result := *c
	result.TokensPerMinute = cmp.Or(own.TokensPerMinute, c.TokensPerMinute)
	result.TokensPerHour = cmp.Or(own.TokensPerHour, c.TokensPerHour)
	result.RequestsPerMinute = cmp.Or(own.RequestsPerMinute, c.RequestsPerMinute)
	return result
}

// LimitsAnyClient is like Limits, but also counts the limits that only single clients have.
func (c *Config) LimitsAnyClient() bool { return c.Limits() || len(c.ClientRates) > 0 }

// Terms can differ between the clients of a policy.
type Terms struct {
	// Priority is nil if the policy leaves it to others.
	Priority        *int32 `json:"priority,omitempty"`
	MaxOpenRequests int32  `json:"maxOpenRequests,omitempty"`
}

// TermsOf returns the terms that hold for a client.
func (c *Config) TermsOf(client string) Terms {
	own := c.Clients[client]
	return Terms{cmp.Or(own.Priority, c.Priority), cmp.Or(own.MaxOpenRequests, c.MaxOpenRequests)}
}

// LimitsOpenRequests reports whether any client has such a limit.
func (c *Config) LimitsOpenRequests() bool {
	for _, own := range c.Clients {
		if own.MaxOpenRequests > 0 {
			return true
		}
	}
	return c.MaxOpenRequests > 0
}

// LimitsTokens reports whether there is a limit of tokens.
func (c *Config) LimitsTokens() bool { return c.TokensPerMinute > 0 || c.TokensPerHour > 0 }

// Limits reports whether there is a limit of tokens or requests for a period.
func (c *Config) Limits() bool { return c.LimitsTokens() || c.RequestsPerMinute > 0 }
