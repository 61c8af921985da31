// Package aiservice defines the configuration that the control plane sends to proxy Pods for an AIService, which is a
// hosted model provider.
package aiservice

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
)

// Filter is the name of the filter that sends requests to providers. The filter's secret is the credential, which is
// sent as the value of the header that Config.Header names.
const Filter = "provider"

// These are the values of Config.Format: the provider APIs to which the proxy adapts requests.
const (
	OpenAI    = "openai"
	Anthropic = "anthropic"
	Ollama    = "ollama"
)

// Config describes how to call one provider. Proxy Pods store it in their saved configuration, so its fields must keep
// their names and meanings.
type Config struct {
	// URL is the provider's base URL. An operation such as chat/completions is appended to its path.
	URL    string `json:"url"`
	Model  string `json:"model"`
	Format string `json:"format,omitempty"`
	// Fallback is true if the provider acts as a fallback in the routes that list it with weight 0.
	Fallback bool `json:"fallback,omitempty"`
	// Header is the name of the header that carries the credential, or empty if there is no credential.
	Header string `json:"header,omitempty"`
	// Authorities contains the trusted CA certificates in PEM format. If it is empty, the system's CA certificates are
	// used.
	Authorities []byte `json:"authorities,omitempty"`
	// Timeout limits how long the proxy waits for the provider. Zero means no limit.
	Timeout   time.Duration `json:"timeout,omitempty"`
	Retries   int           `json:"retries,omitempty"`
	Backoff   time.Duration `json:"backoff,omitempty"`
	MaxTokens int32         `json:"maxTokens,omitempty"`
	// PromptCache is the ttl value for Anthropic's prompt caching, or empty.
	PromptCache string `json:"promptCache,omitempty"`
	// Drop lists the JSON fields to remove from a request body, and Set the fields to set. Both identify a field by its
	// dot-separated path.
	Drop []string                   `json:"drop,omitempty"`
	Set  map[string]json.RawMessage `json:"set,omitempty"`
}

// Serves reports whether the provider can serve an operation, either directly or after the proxy translates the request
// to the provider's API.
func (c *Config) Serves(method string, o *inference.Operation) bool {
	sameAPI := (o.Dialect == inference.Anthropic) == (c.Format == Anthropic)
	return method == http.MethodPost && o.AtProviders && (sameAPI || o.Name == inference.Chat)
}
