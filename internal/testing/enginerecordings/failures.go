package enginerecordings

import (
	"encoding/json"
	"maps"
)

// Failures holds an engine's recorded responses in each Situation, keyed by Request.Name.
type Failures map[Situation]map[string]Response

// Failures reads the engine's recorded responses to failing requests.
func (e Engine) Failures() (Failures, error) {
	var all Failures
	err := e.Read("failures", &all)
	return all, err
}

// Situation is a cause for which a request to an engine can fail.
type Situation string

const (
	// BadRequest means that the request contains a value that the engine rejects.
	BadRequest Situation = "bad request"
	// LongPrompt means that the prompt exceeds the model's context window.
	LongPrompt Situation = "long prompt"
	// FullQueue means that the engine's queue has no space for the request.
	FullQueue Situation = "full queue"
	// Frozen means that the engine's process is suspended.
	Frozen Situation = "frozen"
	// Dead means that the engine is killed while the request waits for it.
	Dead Situation = "dead"
	// Stopping means that the engine has received SIGTERM and is still finishing a response.
	Stopping Situation = "stopping"
)

// Request is a kind of inference request: one API, with or without streaming.
type Request struct {
	// API is the path after /v1/.
	API    string
	Stream bool
}

// Requests returns all kinds of request for which failures are recorded.
func Requests() (all []Request) {
	for _, api := range []string{"chat/completions", "completions", "responses", "messages"} {
		all = append(all, Request{API: api}, Request{API: api, Stream: true})
	}
	return all
}

// Name returns the request's key in Failures.
func (r Request) Name() string {
	if r.Stream {
		return r.API + ", streamed"
	}
	return r.API
}

// Path returns the URL path of the request's API.
func (r Request) Path() string { return "/v1/" + r.API }

// Body returns a JSON request body that asks the model "llm" to continue prompt, with tokens as the output limit. The
// fields in more are added to the body.
func (r Request) Body(prompt string, tokens int, more map[string]any) string {
	body := map[string]any{"model": "llm", "stream": r.Stream, "temperature": 0}
	switch r.API {
	case "completions":
		body["prompt"], body["max_tokens"] = prompt, tokens
	case "responses":
		body["input"], body["max_output_tokens"] = prompt, tokens
	default:
		body["messages"], body["max_tokens"] = []any{map[string]any{"role": "user", "content": prompt}}, tokens
	}
	maps.Copy(body, more)
	text, _ := json.Marshal(body) // Callers pass only plain values, which always marshal.
	return string(text)
}
