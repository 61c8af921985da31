package enginerecordings

import (
	"encoding/json"
	"maps"
)

// Failures has what an engine answers in each Situation, by the name of the Request.
type Failures map[Situation]map[string]Response

// Failures returns the recording of that name.
func (e Engine) Failures() (Failures, error) {
	var all Failures
	err := e.Read("failures", &all)
	return all, err
}

// Situation is a way in which a request can fail.
type Situation string

const (
	// BadRequest has a value that the engine refuses.
	BadRequest Situation = "bad request"
	// LongPrompt is longer than the context of the model.
	LongPrompt Situation = "long prompt"
	// FullQueue has no room for the request.
	FullQueue Situation = "full queue"
	// Frozen is an engine whose process has been stopped.
	Frozen Situation = "frozen"
	// Dead is an engine that is killed while the request waits for it.
	Dead Situation = "dead"
	// Stopping is an engine that has got SIGTERM, and has an answer to finish.
	Stopping Situation = "stopping"
)

// Request is a call of one API, streamed or not.
type Request struct {
	// API is the path after /v1/.
	API    string
	Stream bool
}

// Requests returns those with which failures are recorded.
func Requests() (all []Request) {
	for _, api := range []string{"chat/completions", "completions", "responses", "messages"} {
		all = append(all, Request{API: api}, Request{API: api, Stream: true})
	}
	return all
}

// Name is its key in Failures.
func (r Request) Name() string {
	if r.Stream {
		return r.API + ", streamed"
	}
	return r.API
}

// Path returns that of the API.
func (r Request) Path() string { return "/v1/" + r.API }

// Body asks the model llm to continue a prompt. The members of more are added.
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
	text, _ := json.Marshal(body) // The callers have only plain values.
	return string(text)
}
