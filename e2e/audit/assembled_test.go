package audit

import (
	"encoding/json"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/sdks"
)

const (
	// question is the only prompt that the model of write_parrot.py knows.
	question    = "weather"
	description = "Returns the weather."
	toolResult  = "Sunny, 21 °C"
)

var toolParameters = object{"type": "object", "properties": object{"city": object{"type": "string"}}}

// api describes how an application uses one API through its SDK. It is independent of the code that converts records.
type api struct {
	// request returns a request with the question, followed by more items of the conversation.
	request func(maxTokens int, more ...any) object
	// parts converts the response that the SDK has assembled.
	parts func(response gjson.Result) []part
	// followUp returns the items that continue a conversation: the unchanged response, and a result for each tool call.
	followUp func(response gjson.Result, callIDs []string) []any
}

var apis = map[string]api{
	sdks.Chat: {
		request: func(maxTokens int, more ...any) object {
			function := object{"name": "weather", "description": description, "parameters": toolParameters}
			return object{"max_tokens": maxTokens, "messages": conversation(more), "tools": []object{{"type": "function", "function": function}}}
		},
		parts: func(response gjson.Result) []part {
			m := response.Get("choices.0.message")
			parts := appendText(appendText(nil, "reasoning", m.Get("reasoning")), "text", m.Get("content"))
			for _, call := range m.Get("tool_calls").Array() {
				parts = append(parts, toolCall(call.Get("id"), call.Get("function.name"), call.Get("function.arguments").Str))
			}
			return parts
		},
		followUp: func(response gjson.Result, callIDs []string) []any {
			items := []any{json.RawMessage(response.Get("choices.0.message").Raw)}
			for _, id := range callIDs {
				items = append(items, object{"role": "tool", "tool_call_id": id, "content": toolResult})
			}
			return items
		},
	},
	sdks.Responses: {
		request: func(maxTokens int, more ...any) object {
			tool := object{"type": "function", "name": "weather", "description": description, "parameters": toolParameters}
			return object{"max_output_tokens": maxTokens, "input": conversation(more), "tools": []object{tool}}
		},
		parts: func(response gjson.Result) (parts []part) {
			for _, item := range response.Get("output").Array() {
				for _, content := range item.Get("content").Array() {
					kind := map[string]string{"reasoning_text": "reasoning", "output_text": "text"}[content.Get("type").Str]
					parts = appendText(parts, kind, content.Get("text"))
				}
				if item.Get("type").Str == "function_call" {
					parts = append(parts, toolCall(item.Get("call_id"), item.Get("name"), item.Get("arguments").Str))
				}
			}
			return parts
		},
		followUp: func(response gjson.Result, callIDs []string) (items []any) {
			for _, item := range response.Get("output").Array() {
				items = append(items, json.RawMessage(item.Raw))
			}
			for _, id := range callIDs {
				items = append(items, object{"type": "function_call_output", "call_id": id, "output": toolResult})
			}
			return items
		},
	},
	sdks.Messages: {
		request: func(maxTokens int, more ...any) object {
			tool := object{"name": "weather", "description": description, "input_schema": toolParameters}
			return object{"max_tokens": maxTokens, "messages": conversation(more), "tools": []object{tool}}
		},
		parts: func(response gjson.Result) (parts []part) {
			for _, block := range response.Get("content").Array() {
				parts = appendText(appendText(parts, "reasoning", block.Get("thinking")), "text", block.Get("text"))
				if block.Get("type").Str == "tool_use" {
					parts = append(parts, toolCall(block.Get("id"), block.Get("name"), block.Get("input").Raw))
				}
			}
			return parts
		},
		followUp: func(response gjson.Result, callIDs []string) []any {
			var results []object
			for _, id := range callIDs {
				results = append(results, object{"type": "tool_result", "tool_use_id": id, "content": toolResult})
			}
			return []any{object{"role": "assistant", "content": json.RawMessage(response.Get("content").Raw)}, object{"role": "user", "content": results}}
		},
	},
}

func conversation(more []any) []any {
	return append([]any{object{"role": "user", "content": question}}, more...)
}

// appendText leaves out empty text, as records do.
func appendText(parts []part, kind string, text gjson.Result) []part {
	if text.Str == "" {
		return parts
	}
	return append(parts, part{Type: kind, Content: text.Str})
}

func toolCall(id, name gjson.Result, arguments string) part {
	return part{Type: "tool_call", ID: id.Str, Name: name.Str, Arguments: gjson.Parse(arguments).Value()}
}
