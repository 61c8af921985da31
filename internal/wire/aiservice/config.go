// Package aiservice has what the control plane tells data planes about an AIService.
package aiservice

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
)

// Filter is the name of the filter that calls providers. Its secret is the value of Config.Header.
const Filter = "provider"

// The formats for which requests are adapted.
const (
	OpenAI    = "openai"
	Anthropic = "anthropic"
	Ollama    = "ollama"
)

// Config is in the saved configuration of data planes, so its fields keep their names and meanings.
type Config struct {
	// URL is the one to whose path an operation such as chat/completions is added.
	URL    string `json:"url"`
	Model  string `json:"model"`
	Format string `json:"format,omitempty"`
	// Fallback makes it a reserve of the routes in which it has the weight 0.
	Fallback bool `json:"fallback,omitempty"`
	// Header is empty without a credential.
	Header string `json:"header,omitempty"`
	// Authorities are in PEM. Empty: those of the system.
	Authorities []byte `json:"authorities,omitempty"`
	// Timeout is 0 without a limit.
	Timeout   time.Duration `json:"timeout,omitempty"`
	Retries   int           `json:"retries,omitempty"`
	Backoff   time.Duration `json:"backoff,omitempty"`
	MaxTokens int32         `json:"maxTokens,omitempty"`
	// PromptCache is Anthropic's ttl, or empty.
	PromptCache string `json:"promptCache,omitempty"`
	// Drop and Set have the paths of members, with dots between their names.
	Drop []string                   `json:"drop,omitempty"`
	Set  map[string]json.RawMessage `json:"set,omitempty"`
}

// Serves reports whether the provider has an operation, or one to which data planes translate it.
func (c *Config) Serves(method string, o *inference.Operation) bool {
	sameAPI := (o.Dialect == inference.Anthropic) == (c.Format == Anthropic)
	return method == http.MethodPost && o.AtProviders && (sameAPI || o.Name == inference.Chat)
}
