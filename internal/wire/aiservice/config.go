// Package aiservice has what the control plane tells data planes about an AIService.
package aiservice

import "time"

// Filter is the name of the filter that calls providers. Its secret is the value of Config.Header.
const Filter = "provider"

// The formats that differ from OpenAI's.
const (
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
}
