package anthropic

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// ErrInvalid says that an answer is not one of the Messages API.
var ErrInvalid = errors.New("the provider's response is not in the anthropic format")

type object = map[string]any

// usage is Anthropic's, whose input does not include what a cache had or got.
type usage struct{ input, cacheWrite, cacheRead, output int64 }

// update takes the numbers that an answer or an event has. They are totals.
func (u *usage) update(v gjson.Result) {
	u.input = cmp.Or(v.Get("input_tokens").Int(), u.input)
	u.cacheWrite = cmp.Or(v.Get("cache_creation_input_tokens").Int(), u.cacheWrite)
	u.cacheRead = cmp.Or(v.Get("cache_read_input_tokens").Int(), u.cacheRead)
	u.output = cmp.Or(v.Get("output_tokens").Int(), u.output)
}

func (u *usage) openAI() object {
	prompt := u.input + u.cacheWrite + u.cacheRead
	details := object{"cached_tokens": u.cacheRead}
	if u.cacheWrite > 0 {
		details["cache_write_tokens"] = u.cacheWrite
	}
	return object{
		"prompt_tokens": prompt, "completion_tokens": u.output, "total_tokens": prompt + u.output,
		"prompt_tokens_details": details,
	}
}

func finishReason(stopReason string) string {
	switch stopReason {
	case "max_tokens", "model_context_window_exceeded":
		return "length"
	case "tool_use":
		return "tool_calls"
	case "refusal", "schema_enforcement_failed": // Clients must not use either answer.
		return "content_filter"
	}
	return "stop"
}

func envelope(kind string, message gjson.Result, now time.Time) object {
	return object{"id": message.Get("id").Str, "object": kind, "created": now.Unix(), "model": message.Get("model").Str}
}

func toolCall(block gjson.Result, arguments string) object {
	return object{"id": block.Get("id").Str, "type": "function", "function": object{"name": block.Get("name").Str, "arguments": arguments}}
}

// maxToolCalls limits the memory for an answer.
const maxToolCalls = 1024

// Response returns a message as a chat completion.
func Response(data []byte, wanted Wanted, now time.Time) ([]byte, error) {
	in := gjson.ParseBytes(data)
	if !json.Valid(data) || in.Get("type").Str != "message" {
		return nil, ErrInvalid
	}
	var text, reasoning strings.Builder
	var calls []object
	for _, block := range in.Get("content").ForEach {
		switch block.Get("type").Str {
		case "text":
			text.WriteString(block.Get("text").Str)
		case "thinking":
			reasoning.WriteString(block.Get("thinking").Str)
		case "tool_use":
			calls = append(calls, toolCall(block, cmp.Or(block.Get("input").Raw, "{}")))
			if len(calls) > maxToolCalls {
				return nil, ErrInvalid
			}
		}
	}
	answer := object{"role": "assistant", "content": text.String(), "refusal": nil}
	if wanted.JSON {
		answer["content"] = new(fence).strip(text.String())
	}
	if len(calls) > 0 {
		answer["tool_calls"] = calls
		if text.Len() == 0 {
			answer["content"] = nil
		}
	}
	if reasoning.Len() > 0 {
		answer["reasoning_content"] = reasoning.String()
	}
	var used usage
	used.update(in.Get("usage"))
	out := envelope("chat.completion", in, now)
	out["choices"] = []object{{"index": 0, "message": answer, "logprobs": nil, "finish_reason": finishReason(in.Get("stop_reason").Str)}}
	out["usage"] = used.openAI()
	return encode(out), nil
}

// Error returns the status and the body that OpenAI has for an error. data can be anything, such as the page of a proxy.
func Error(status int, data []byte) (int, []byte) {
	const overloaded = 529
	in := gjson.GetBytes(data, "error")
	text := cmp.Or(in.Get("message").Str, fmt.Sprintf("the provider responded with status %d", status))
	kind, code := "invalid_request_error", cmp.Or(in.Get("type").Str, "provider_error")
	switch {
	case status == overloaded:
		status, kind = http.StatusServiceUnavailable, "server_error"
	case status >= http.StatusInternalServerError:
		kind = "server_error"
	case status == http.StatusTooManyRequests:
		kind, code = "rate_limit_error", "rate_limit_exceeded"
	}
	return status, encode(object{"error": object{"message": text, "type": kind, "param": nil, "code": code}})
}
