package inference

import (
	"encoding/json"
	"net/http"
)

// Dialect is the family of APIs that a client speaks.
type Dialect interface {
	// String returns its name.
	String() string
	// Error returns the body of a response that reports a failure.
	Error(f Failure, requestID string) []byte
	// ErrorEvent returns the event that ends a stream with a failure.
	ErrorEvent(f Failure, requestID string) []byte
}

// The dialects. vLLM, SGLang and llama.cpp report errors in that of OpenAI also on their own paths.
var (
	OpenAI    Dialect = openAI{}
	Anthropic Dialect = anthropic{}
	Ollama    Dialect = ollama{}
)

// Failure is an error of a server or of the data plane.
type Failure struct {
	// Status is the one that a response has for it.
	Status int
	// Code names it for programs, and Message for people.
	Code, Message string
}

// CodeQuotaSpent is the Code of a Failure that lasts until a budget is reset or raised.
const CodeQuotaSpent = "insufficient_quota"

type object = map[string]any

func encode(o object) []byte {
	text, _ := json.Marshal(o) // It has only plain values.
	return text
}

type openAI struct{}

func (openAI) String() string { return "OpenAI" }

func (d openAI) Error(f Failure, _ string) []byte { return encode(object{"error": d.details(f)}) }

func (openAI) details(f Failure) object {
	kind := "invalid_request_error"
	switch {
	case f.Status >= http.StatusInternalServerError:
		kind = "server_error"
	case f.Code == CodeQuotaSpent:
		kind = CodeQuotaSpent
	case f.Status == http.StatusTooManyRequests:
		kind = "rate_limit_error"
	}
	return object{"message": f.Message, "type": kind, "code": f.Code}
}

// detailsOfEvent adds the member that the schema of an error event requires, although no failure of the data plane has a parameter.
func (d openAI) detailsOfEvent(f Failure) object {
	details := d.details(f)
	details["param"] = nil
	return details
}

func (d openAI) ErrorEvent(f Failure, _ string) []byte {
	return event("", encode(object{"error": d.detailsOfEvent(f)}))
}

type anthropic struct{}

// anthropicTypes are those that differ from the general ones for 4xx and 5xx.
var anthropicTypes = map[int]string{
	http.StatusUnauthorized: "authentication_error", http.StatusForbidden: "permission_error", http.StatusNotFound: "not_found_error",
	http.StatusRequestEntityTooLarge: "request_too_large", http.StatusTooManyRequests: "rate_limit_error",
	http.StatusServiceUnavailable: "overloaded_error", http.StatusGatewayTimeout: "timeout_error",
}

func (anthropic) String() string { return "Anthropic" }

func (anthropic) Error(f Failure, requestID string) []byte {
	kind, listed := anthropicTypes[f.Status]
	switch {
	case listed:
	case f.Status >= http.StatusInternalServerError:
		kind = "api_error"
	default:
		kind = "invalid_request_error"
	}
	// The code is not a part of Anthropic's errors. It lets a program tell those of the data plane apart.
	details := object{"type": kind, "message": f.Message, "code": f.Code}
	if f.Code == CodeQuotaSpent {
		details["details"] = object{"error_code": "enforced_spend_limit_reached"}
	}
	body := object{"type": "error", "error": details}
	if requestID != "" {
		body["request_id"] = requestID
	}
	return encode(body)
}

func (d anthropic) ErrorEvent(f Failure, requestID string) []byte {
	return event("event: error\n", d.Error(f, requestID))
}

type ollama struct{}

func (ollama) String() string { return "Ollama" }

func (ollama) Error(f Failure, _ string) []byte { return encode(object{"error": f.Message}) }

func (d ollama) ErrorEvent(f Failure, _ string) []byte { return event("", d.Error(f, "")) }

func event(head string, data []byte) []byte { return []byte(head + "data: " + string(data) + "\n\n") }
