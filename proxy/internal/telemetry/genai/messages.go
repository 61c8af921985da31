package genai

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// message is a message of the conventions. Its fields are encoded.
type message struct {
	role, name string
	parts      []string
	// finishReason is set only for output.
	finishReason string
}

const user, assistant, tool = `"user"`, `"assistant"`, `"tool"`

func (m message) String() string {
	return objectOf("role", m.role, "name", m.name, "parts", arrayOf(m.parts), "finish_reason", m.finishReason)
}

// messages converts a prompt, a chat message, or an item of the Responses API.
func (e *encoder) messages(item value) []message {
	o := e.object(item)
	kind := o.get("type").text()
	switch {
	case o.get("role").isString():
		return e.chatMessage(o)
	case strings.HasSuffix(kind, "_output"):
		return []message{e.toolResult(o.get("call_id"), o.get("output"))}
	case kind == "reasoning", strings.HasSuffix(kind, "_call"):
		return []message{{role: assistant, parts: e.part(item)}}
	}
	return []message{{role: user, parts: e.part(item)}}
}

// chatMessage gives each tool result its own message, as OpenAI's API does. Viewers show nothing else in a message with a result.
func (e *encoder) chatMessage(o object) (all []message) {
	m := message{role: e.quote(o.take("role").text()), name: e.optional(o.take("name"))}
	for _, name := range [...]string{"reasoning", "reasoning_content"} {
		// vLLM can send the same text under both names.
		if part := e.textOrOther("reasoning", o.take(name)); part != "" && !slices.Contains(m.parts, part) {
			m.parts = append(m.parts, part)
		}
	}
	if m.role == tool {
		all = append(all, e.toolResult(o.take("tool_call_id"), o.take("content")))
	}
	for _, part := range e.lastItems(o.take("content")) {
		if block := e.object(part); block.get("type") == `"tool_result"` {
			all = append(all, e.toolResult(block.get("tool_use_id"), block.get("content")))
		} else {
			m.parts = append(m.parts, e.partOf(part, block)...)
		}
	}
	m.parts = appendPart(m.parts, e.textOrOther("refusal", o.take("refusal")))
	for _, call := range slices.Concat(e.lastItems(o.take("tool_calls")), e.lastItems(o.take("function_call"))) {
		m.parts = append(m.parts, e.toolCall(e.object(call)))
	}
	// A chat template can print any member of a message, so the rest is content too.
	o = slices.DeleteFunc(o, func(m member) bool { return m.value.isEmpty() || isBookkeeping(m) })
	if len(o) > 0 {
		m.parts = append(m.parts, otherPart(e.join(o, func(m member) string { return e.copyWithoutMedia(m.value) })))
	}
	if len(m.parts) > 0 || len(all) == 0 {
		all = append(all, m)
	}
	return all
}

// isBookkeeping is true for the members that the Responses API adds to every message.
func isBookkeeping(m member) bool {
	return len(m.value) <= minStringSize && (m.name == "type" || m.name == "id" || m.name == "status")
}

func (e *encoder) parts(content value) (parts []string) {
	for _, item := range e.lastItems(content) {
		parts = append(parts, e.part(item)...)
	}
	return parts
}

func (e *encoder) part(item value) []string { return e.partOf(item, e.object(item)) }

// partOf converts one part of a message's content. o has the members of the item.
func (e *encoder) partOf(item value, o object) []string {
	var part string
	switch kind := o.get("type").text(); kind {
	case "":
		return appendPart(nil, e.textOrOther("text", item))
	case "text", "input_text", "output_text":
		return appendPart(nil, e.textOrOther("text", o.get("text")))
	case "thinking":
		return appendPart(nil, e.textOrOther("reasoning", o.get("thinking")))
	case "refusal":
		return appendPart(nil, e.textOrOther("refusal", o.get("refusal")))
	case "reasoning":
		return e.reasoning(o)
	case "tool_use", "server_tool_use", "mcp_tool_use", "function_call", "custom_tool_call":
		part = e.toolCall(o)
	default:
		if modality := modalities[kind]; modality != "" {
			part = e.media(modality, o)
		}
	}
	if part == "" {
		part = otherPart(e.copyWithoutMedia(item))
	}
	return []string{part}
}

// reasoning converts an item of the Responses API. Its encrypted content is of no use to a reader.
func (e *encoder) reasoning(o object) (parts []string) {
	for _, item := range slices.Concat(e.lastItems(o.get("summary")), e.lastItems(o.get("content"))) {
		parts = appendPart(parts, e.textOrOther("reasoning", cmp.Or(e.object(item).get("text"), item)))
	}
	return parts
}

func (e *encoder) toolCall(call object) string {
	id := call.first("call_id", "id")
	if inner := call.first("function", "custom"); inner.isObject() {
		call = e.object(inner)
	}
	return e.toolCallPart(id, call.get("name"), cmp.Or(call.get("arguments"), call.get("input")))
}

func (e *encoder) toolCallPart(id, name, arguments value) string {
	// The conventions prefer structured arguments. Invalid ones, such as those in an interrupted stream, stay a string.
	if parsed := value(strings.TrimSpace(value(e.quote(arguments.text())).decoded())); parsed.isObject() && json.Valid([]byte(parsed)) {
		arguments = parsed
	}
	return objectOf("type", `"tool_call"`, "id", e.optional(id), "name", e.quote(name.text()), "arguments", e.copyOf(arguments))
}

func (e *encoder) toolResult(id, content value) message {
	response := e.quote(content.text())
	if !content.isString() {
		response = arrayOf(e.parts(content))
	}
	return message{role: tool, parts: []string{objectOf("type", `"tool_call_response"`, "id", e.optional(id), "response", response)}}
}

// textOrOther returns "" for an empty value.
func (e *encoder) textOrOther(kind string, v value) string {
	switch {
	case v.isEmpty():
		return ""
	case v.isString():
		return e.textPart(kind, v.text())
	}
	return otherPart(e.copyWithoutMedia(v))
}

func (e *encoder) textPart(kind, escaped string) string {
	if kind == "refusal" {
		// The conventions have no part for a refusal, and Phoenix would show a custom one as an empty response.
		return objectOf("type", `"text"`, "content", e.quote(escaped), "refusal", "true")
	}
	return objectOf("type", `"`+kind+`"`, "content", e.quote(escaped))
}

// otherPart holds content for which the conventions have no part.
func otherPart(encoded string) string { return objectOf("type", `"other"`, "value", encoded) }

func appendPart(parts []string, part string) []string {
	if part == "" {
		return parts
	}
	return append(parts, part)
}

// join encodes members whose names come from a client.
func (e *encoder) join(o object, encode func(member) string) string {
	pairs := make([]string, 0, 2*len(o))
	for _, m := range o {
		pairs = append(pairs, value(e.quotePlain(m.name)).text(), encode(m))
	}
	return objectOf(pairs...)
}
