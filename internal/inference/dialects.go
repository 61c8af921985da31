package inference

import (
	"encoding/json"
	"net/http"
)

// Dialect is the API family that a client uses, such as OpenAI's or Anthropic's. It determines the format of errors.
type Dialect interface {
	// String returns the name of the dialect, such as "OpenAI".
	String() string
	// Error returns the body of a response that reports a failure.
	Error(f Failure, requestID string) []byte
	// ErrorEvent returns the event that ends a stream with a failure.
	ErrorEvent(f Failure, requestID string) []byte
}

// The supported dialects. vLLM, SGLang and llama.cpp report errors in the OpenAI dialect even on their engine-specific
// paths.
var (
	OpenAI    Dialect = openAI{}
	Anthropic Dialect = anthropic{}
	Ollama    Dialect = ollama{}
)

// Failure is an error reported by a model server or by the data plane, independent of the API dialect.
type Failure struct {
	// Status is the HTTP status code for the failure.
	Status int
	// Code identifies the failure for programs, and Message describes it for people.
	Code, Message string
}

// CodeQuotaSpent is the Code of a Failure that lasts until a budget is reset or raised.
const CodeQuotaSpent = "insufficient_quota"

type object = map[string]any

func encode(o object) []byte {
	text, _ := json.Marshal(o) // Marshal cannot fail, because the object contains only plain values.
	return text
}

type openAI struct{}

func (openAI) String() string { return "OpenAI" }

func (a openAI) Error(f Failure, _ string) []byte { return encode(object{"error": a.details(f)}) }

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

// detailsOfEvent returns the error details for a stream event. It adds a null "param" field, which the event's schema
// requires even though the data plane's failures never refer to a parameter.
func (a openAI) detailsOfEvent(f Failure) object {
	details := a.details(f)
	details["param"] = nil
	return details
}

func (a openAI) ErrorEvent(f Failure, _ string) []byte {
	return event("", encode(object{"error": a.detailsOfEvent(f)}))
}

type anthropic struct{}

// anthropicTypes maps HTTP status codes to Anthropic error types. Unlisted codes use the generic type for 4xx or 5xx.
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
	// Anthropic's errors have no code field. Adding one lets a program distinguish the data plane's errors.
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

func (a anthropic) ErrorEvent(f Failure, requestID string) []byte {
	return event("event: error\n", a.Error(f, requestID))
}

type ollama struct{}

func (ollama) String() string { return "Ollama" }

func (ollama) Error(f Failure, _ string) []byte { return encode(object{"error": f.Message}) }

func (o ollama) ErrorEvent(f Failure, _ string) []byte { return event("", o.Error(f, "")) }

func event(head string, data []byte) []byte { return []byte(head + "data: " + string(data) + "\n\n") }
