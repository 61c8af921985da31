package proxy

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/anthropics/anthropic-sdk-go"
	"github.com/openai/openai-go/v3"
	"github.com/tidwall/gjson"
)

// strictProvider refuses what a hosted model refuses, with its words. The members that it knows are those of its SDK.
type strictProvider struct {
	// refusal returns the message for status 400, or "".
	refusal func(r *http.Request, body gjson.Result) string

	mu       sync.Mutex
	requests []providerRequest
}

type providerRequest struct {
	*http.Request
	body gjson.Result
}

// take returns the requests since the last call.
func (p *strictProvider) take() (requests []providerRequest) {
	p.mu.Lock()
	defer p.mu.Unlock()
	requests, p.requests = p.requests, nil
	return requests
}

const (
	cachedUsage     = `"usage":{"input_tokens":1,"cache_creation_input_tokens":20,"cache_read_input_tokens":300,"output_tokens":1}`
	anthropicAnswer = `{"id":"m","type":"message","role":"assistant","content":[{"type":"text","text":"provider"}],` + cachedUsage + `}`
	anthropicStream = "event: message_start\ndata: " + `{"type":"message_start","message":` + anthropicAnswer + "}\n\n" +
		"event: message_delta\ndata: " + `{"type":"message_delta","delta":{},"usage":{"input_tokens":1,"cache_read_input_tokens":null,"output_tokens":7}}` + "\n\n" +
		"event: message_stop\ndata: " + `{"type":"message_stop"}` + "\n\n"
)

func (p *strictProvider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	data, _ := io.ReadAll(r.Body)
	body, message := gjson.ParseBytes(data), "The request body is not valid JSON"
	p.mu.Lock()
	p.requests = append(p.requests, providerRequest{r, body})
	p.mu.Unlock()
	if json.Valid(data) {
		message = p.refusal(r, body)
	}
	w.Header().Set("Content-Type", "application/json")
	switch {
	case message != "":
		answerWith(400, fmt.Sprintf(`{"type":"error","error":{"type":"invalid_request_error","message":%q}}`, message))(w, r)
	case strings.HasSuffix(r.URL.Path, "/count_tokens"):
		answerWith(200, `{"input_tokens":321}`)(w, r)
	case !strings.HasSuffix(r.URL.Path, "/messages"):
		answerWith(200, `{"choices":[{"message":{"content":"provider"}}]}`)(w, r)
	case body.Get("stream").Bool():
		answerWith(200, anthropicStream, "Content-Type", "text/event-stream")(w, r)
	default:
		answerWith(200, anthropicAnswer)(w, r)
	}
}

// unknownMember returns a member of an object that neither the type of an SDK has nor the further names, or "".
func unknownMember[T any](object gjson.Result, known ...string) string {
	for field := range reflect.TypeFor[T]().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		known = append(known, name)
	}
	for name := range object.ForEach {
		if !slices.Contains(known, name.Str) {
			return name.Str
		}
	}
	return ""
}

// reasoningModel is one of OpenAI.
func reasoningModel(_ *http.Request, body gjson.Result) string {
	if name := unknownMember[openai.ChatCompletionNewParams](body, "stream"); name != "" {
		return "Unknown parameter: '" + name + "'."
	}
	if body.Get("max_tokens").Exists() {
		return "Unsupported parameter: 'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead."
	}
	if t := body.Get("temperature"); t.Num > 2 {
		return "Invalid 'temperature': decimal above maximum value. Expected a value <= 2, but got " + t.Raw + " instead."
	} else if t.Exists() && t.Num != 1 {
		return "Unsupported value: 'temperature' does not support " + t.Raw + " with this model. Only the default (1) value is supported."
	}
	if effort := body.Get("reasoning_effort").Str; effort == "none" || effort == "xhigh" {
		return "Unsupported value: 'reasoning_effort' does not support '" + effort + "' with this model. Supported values are: 'minimal', 'low', 'medium', and 'high'."
	}
	if limit := body.Get("max_completion_tokens"); limit.Num > 64000 {
		return "max_tokens is too large: " + limit.Raw + ". This model supports at most 64000 completion tokens, whereas you provided " + limit.Raw + "."
	}
	if body.Get("metadata").Exists() && !body.Get("store").Bool() {
		return "The 'metadata' parameter is only allowed when 'store' is enabled."
	}
	for _, name := range []string{"tool_choice", "parallel_tool_calls"} {
		if body.Get(name).Exists() && !body.Get("tools.0").Exists() {
			return "Invalid value for '" + name + "': '" + name + "' is only allowed when 'tools' are specified."
		}
	}
	for _, m := range body.Get("messages").Array() {
		if m.Get("tool_calls").Raw == "[]" {
			return "Invalid 'messages[1].tool_calls': empty array. Expected an array with minimum length 1, but got an empty array instead."
		}
		if len(m.Get("tool_calls.0.id").Str) > 40 {
			return "Invalid 'messages[1].tool_calls[0].id': string too long. Expected a string with maximum length 40, but got a string with length 46 instead."
		}
		if id := m.Get("tool_call_id"); id.Exists() && !strings.Contains(body.Get("messages.#.tool_calls").Raw, id.Raw) {
			return "Invalid parameter: 'tool_call_id' of " + id.Raw + " not found in 'tool_calls' of previous message."
		}
	}
	for _, name := range []string{"top_p", "presence_penalty", "frequency_penalty", "logprobs", "logit_bias", "stop"} {
		if body.Get(name).Exists() {
			return "Unsupported parameter: '" + name + "' is not supported with this model."
		}
	}
	return ""
}

// olderClaude is the model of the sample.
func olderClaude(r *http.Request, body gjson.Result) string {
	switch {
	case body.Get("temperature").Exists() && body.Get("top_p").Exists():
		return "`temperature` and `top_p` cannot both be specified for this model. Please use only one."
	case body.Get("output_config.effort").Exists():
		return "This model does not support the effort parameter."
	case body.Get("thinking.type").Str == "adaptive":
		return "adaptive thinking is not supported on this model"
	}
	return anyClaude(r, body)
}

func newerClaude(r *http.Request, body gjson.Result) string {
	if body.Get("thinking.type").Str == "enabled" {
		return `"thinking.type.enabled" is not supported for this model. Use "thinking.type.adaptive" and "output_config.effort" to control thinking behavior.`
	}
	for _, name := range []string{"temperature", "top_p", "top_k"} {
		if body.Get(name).Exists() {
			return "`" + name + "` is deprecated for this model."
		}
	}
	return anyClaude(r, body)
}

func anyClaude(r *http.Request, body gjson.Result) string {
	further := []string{"cache_control"}
	if strings.Contains(r.Header.Get("Anthropic-Beta"), "context-management") {
		further = append(further, "context_management")
	}
	counts := strings.HasSuffix(r.URL.Path, "/count_tokens")
	unknown := unknownMember[anthropic.MessageNewParams](body, append(further, "stream")...)
	if counts {
		unknown = unknownMember[anthropic.MessageCountTokensParams](body, further...)
	}
	switch {
	case r.Header.Get("Anthropic-Version") == "":
		return "anthropic-version: header is required"
	case unknown != "":
		return unknown + ": Extra inputs are not permitted"
	case !counts && body.Get("max_tokens").Type != gjson.Number:
		return "max_tokens: Field required"
	case body.Get("max_tokens").Num > 64000:
		return "max_tokens: " + body.Get("max_tokens").Raw + " > 64000, which is the maximum allowed number of output tokens for claude"
	case body.Get("stop_sequences").Raw == `["\n"]`:
		return "stop_sequences: each stop sequence must contain non-whitespace"
	case body.Get("tools.0.input_schema.[oneOf,allOf,anyOf].0").Exists():
		return "tools.0.custom.input_schema: input_schema does not support oneOf, allOf, or anyOf at the top level"
	case body.Get("temperature").Num > 1:
		return "temperature: range: 0..1"
	case strings.Contains(body.Get("context_management").Raw, "clear_thinking") && !body.Get("thinking").Exists():
		return "`clear_thinking_20251015` strategy requires `thinking` to be enabled"
	}
	for _, m := range body.Get("messages").Array() {
		if unknown := unknownMember[anthropic.MessageParam](m); unknown != "" || m.Get("content").Raw == "[]" {
			return "messages: a message has no content, or the extra input " + unknown
		}
		if m.Get(`content.#(type=="thinking")#|#(signature!="anthropic")`).Exists() {
			return "messages.1.content.0: Invalid `signature` in `thinking` block"
		}
	}
	return refusedSchema(body.Get("output_config.format.schema"))
}

func refusedSchema(schema gjson.Result) string {
	if schema.Get("type").Str == "object" && schema.Get("additionalProperties").Type != gjson.False {
		return "output_config.format.schema: For 'object' type, 'additionalProperties' must be explicitly set to false"
	}
	for name, value := range schema.ForEach {
		if slices.Contains([]string{"minimum", "maximum", "minLength", "maxLength", "maxItems", "oneOf", "not"}, name.Str) {
			return "output_config.format.schema: property '" + name.Str + "' is not supported"
		}
		if value.Type != gjson.JSON {
			continue
		}
		if message := refusedSchema(value); message != "" {
			return message
		}
	}
	return ""
}

const noValidResponse = "the model's provider did not return a valid response"
