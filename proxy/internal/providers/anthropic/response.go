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

// ErrInvalid is returned for a response that is not in the format of the Messages API.
var ErrInvalid = errors.New("the provider's response is not in the anthropic format")

type object = map[string]any

// usage holds token counts as Anthropic reports them: input excludes the tokens that were read from or written to the
// cache.
type usage struct{ input, cacheWrite, cacheRead, output int64 }

// update copies the non-zero token counts from a response or stream event. The counts are running totals, not
// increments.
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
	case "refusal", "schema_enforcement_failed": // In both cases, the client must not use the response.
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

// maxToolCalls limits the number of tool calls in a response, to bound the memory that its translation uses.
const maxToolCalls = 1024

// Response translates a non-streaming Messages API response into a chat completion.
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
	reply := object{"role": "assistant", "content": text.String(), "refusal": nil}
	if wanted.JSON {
		reply["content"] = new(fence).strip(text.String())
	}
	if len(calls) > 0 {
		reply["tool_calls"] = calls
		if text.Len() == 0 {
			reply["content"] = nil
		}
	}
	if reasoning.Len() > 0 {
		reply["reasoning_content"] = reasoning.String()
	}
	var used usage
	used.update(in.Get("usage"))
	out := envelope("chat.completion", in, now)
	out["choices"] = []object{{"index": 0, "message": reply, "logprobs": nil, "finish_reason": finishReason(in.Get("stop_reason").Str)}}
	out["usage"] = used.openAI()
	return encode(out), nil
}

// Error translates an Anthropic error response into the status and body that OpenAI would return. data can be anything,
// such as an HTTP proxy's error page.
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
