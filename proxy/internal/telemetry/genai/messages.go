package genai

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// message is a message as OpenTelemetry's GenAI conventions define it. Its fields are already encoded as JSON.
type message struct {
	role, name string
	parts      []part
	// finishReason is set only for the messages of a response.
	finishReason string
}

const user, assistant, tool = `"user"`, `"assistant"`, `"tool"`

// part is one JSON-encoded part of a message, stored in three pieces. text usually points into the body, so a long
// prompt is copied only once, when its list is built. The zero value means that there is no part.
type part struct{ head, text, tail string }

func (p part) String() string { return p.head + p.text + p.tail }

// appendPieces appends the strings that make up the message's JSON to pieces.
func (m message) appendPieces(pieces []string) []string {
	pieces = append(pieces, `{"role":`, m.role)
	if m.name != "" {
		pieces = append(pieces, `,"name":`, m.name)
	}
	pieces = append(pieces, `,"parts":[`)
	for i, p := range m.parts {
		if i > 0 {
			pieces = append(pieces, ",")
		}
		pieces = append(pieces, p.head, p.text, p.tail)
	}
	if m.finishReason != "" {
		return append(pieces, `],"finish_reason":`, m.finishReason, "}")
	}
	return append(pieces, "]}")
}

// minSize returns a lower bound for the length of the message's JSON.
func (m message) minSize() int {
	size := len(m.role) + len(m.name) + len(`{"role":,"parts":[]}`)
	for _, p := range m.parts {
		size += len(p.head) + len(p.text) + len(p.tail)
	}
	return size
}

// messages converts a plain prompt, a chat message, or a Responses API item to one or more messages.
func (e *encoder) messages(item value) []message {
	o := e.object(item)
	kind := o.get("type").text()
	switch {
	case o.get("role").isString():
		return e.chatMessage(o)
	case strings.HasSuffix(kind, "_output"):
		return []message{e.toolResult(o, "call_id", "output")}
	case kind == "reasoning", strings.HasSuffix(kind, "_call"):
		return []message{{role: assistant, parts: e.partsOf(item, o)}}
	}
	return []message{{role: user, parts: e.partsOf(item, o)}}
}

// chatMessage converts a chat message. Each tool result becomes a separate message, as in OpenAI's API. If a message
// contains a tool result, viewers do not show the rest of that message.
func (e *encoder) chatMessage(o object) (all []message) {
	m := message{role: e.quote(o.take("role").text()), name: e.optional(o.takeString("name"))}
	for _, name := range [...]string{"reasoning", "reasoning_content"} {
		// vLLM can send the same text under both names.
		if p := e.textOrOther("reasoning", o.take(name)); !slices.Contains(m.parts, p) {
			m.parts = appendPart(m.parts, p)
		}
	}
	if m.role == tool {
		result := e.toolResultPart(o.takeString("tool_call_id"), o.take("content"))
		all = append(all, message{role: tool, name: m.name, parts: []part{result}})
		m.name = ""
	}
	for _, item := range e.lastItems(o.take("content")) {
		if block := e.object(item); block.get("type") == `"tool_result"` {
			all = append(all, e.toolResult(block, "tool_use_id", "content"))
		} else {
			m.parts = append(m.parts, e.partsOf(item, block)...)
		}
	}
	m.parts = appendPart(m.parts, e.textOrOther("refusal", o.take("refusal")))
	for _, call := range slices.Concat(e.lastItems(o.take("tool_calls")), e.lastItems(o.take("function_call"))) {
		if call.isObject() {
			m.parts = append(m.parts, e.toolCall(e.object(call))...)
		} else {
			m.parts = append(m.parts, otherPart(e.copyWithoutMedia(call)))
		}
	}
	m.parts = appendPart(m.parts, e.rest(o))
	if len(m.parts) > 0 || len(all) == 0 {
		all = append(all, m)
	}
	return all
}

// rest returns an "other" part with the fields that no converter has taken, or the zero part if there are none. They
// are recorded because a chat template can print any field of a message, and a client can read any field of a response.
func (e *encoder) rest(o object) part {
	o.drop(isBookkeeping)
	if len(o) == 0 {
		return part{}
	}
	return otherPart(e.join(o, func(m objectField) string {
		if m.name == "tools" && m.value.isArray() { // A tool search returns definitions, which can contain credentials.
			return arrayOf(e.tools(m.value))
		}
		return e.copyWithoutMedia(m.value)
	}))
}

func (e *encoder) parts(content value) (parts []part) {
	for _, item := range e.lastItems(content) {
		parts = append(parts, e.partsOf(item, e.object(item))...)
	}
	return parts
}

// partsOf converts one item of a message's content. o holds the item's fields, and is modified.
func (e *encoder) partsOf(item value, o object) []part {
	var known part
	switch kind := o.get("type").text(); kind {
	case "":
		return appendPart(nil, e.textOrOther("text", item))
	case "text", "input_text", "output_text":
		known = e.textOrOther("text", o.take("text"))
		e.omit(omittedLogprobs, &o, "logprobs")
	case "thinking":
		known = e.textOrOther("reasoning", o.take("thinking"))
		e.omit(omittedSignatures, &o, "signature")
	case "redacted_thinking":
		e.omit(omittedEncryptedReasoning, &o, "data")
	case "refusal":
		known = e.textOrOther("refusal", o.take("refusal"))
	case "reasoning":
		return e.reasoning(o)
	case "tool_use", "server_tool_use", "mcp_tool_use", "function_call", "custom_tool_call":
		return e.toolCall(o)
	default:
		if modality := modalities[kind]; modality != "" {
			known = e.media(modality, &o)
		}
		if known == (part{}) {
			return []part{otherPart(e.copyWithoutMedia(item))}
		}
	}
	return appendPart(appendPart(nil, known), e.rest(o))
}

// reasoning converts a reasoning item of the Responses API. It omits the encrypted content, which is of no use to a
// reader.
func (e *encoder) reasoning(o object) (parts []part) {
	for _, item := range slices.Concat(e.lastItems(o.take("summary")), e.lastItems(o.take("content"))) {
		inner := e.object(item)
		if item.isObject() {
			item = inner.take("text")
		}
		parts = appendPart(appendPart(parts, e.textOrOther("reasoning", item)), e.rest(inner))
	}
	e.omit(omittedEncryptedReasoning, &o, "encrypted_content")
	return appendPart(parts, e.rest(o))
}

func (e *encoder) toolCall(call object) []part {
	id := cmp.Or(call.takeString("call_id"), call.takeString("id"))
	e.flatten(&call, "function", "custom")
	name, arguments := call.takeString("name"), call.takeFirst("arguments", "input")
	arguments = cmp.Or(arguments, call.get("arguments"), call.get("input")) // A tool without parameters has empty arguments.
	return appendPart([]part{e.toolCallPart(id, name, arguments)}, e.rest(call))
}

func (e *encoder) toolCallPart(id, name, arguments value) part {
	encoded := e.idField(id) + `"name":` + e.quote(name.text()) + `,"arguments":` + e.arguments(arguments)
	return part{toolCallHead, encoded, "}"}
}

// arguments encodes a tool call's arguments. A string that contains a JSON object is parsed, because OpenTelemetry's
// conventions prefer structured arguments. Invalid JSON, for example from an interrupted stream, stays a string.
func (e *encoder) arguments(v value) string {
	if !v.isString() || len(v) > e.workLimit() {
		return e.copyOf(v)
	}
	text := v.decoded()
	switch parsed := value(strings.TrimSpace(text)); {
	case !parsed.isObject():
		return e.copyOf(v)
	case json.Valid([]byte(parsed)):
		return e.copyOf(parsed)
	}
	return e.quotePlain(normalizeRaw(text))
}

const toolCallHead = `{"type":"tool_call",`

// toolResult converts an object that holds a tool call's result. idName and contentName are the names of the fields
// with the call's ID and the result.
func (e *encoder) toolResult(o object, idName, contentName string) message {
	result := e.toolResultPart(o.takeString(idName), o.take(contentName))
	return message{role: tool, parts: appendPart([]part{result}, e.rest(o))}
}

func (e *encoder) toolResultPart(id, content value) part {
	head := `{"type":"tool_call_response",` + e.idField(id) + `"response":`
	if content.isString() {
		return part{head + `"`, e.clean(content.text()), `"}`}
	}
	return part{head, cmp.Or(partList(e.parts(content)).String(), "[]"), "}"}
}

// idField returns the "id" field of a tool call or its result, followed by a comma. It returns "" if there is no ID.
func (e *encoder) idField(id value) string {
	if id.text() == "" {
		return ""
	}
	return `"id":"` + e.clean(id.text()) + `",`
}

// textOrOther converts a string to a text part of the given kind, and any other value to an "other" part. It returns
// the zero part for an empty value.
func (e *encoder) textOrOther(kind string, v value) part {
	switch {
	case v.isEmpty():
		return part{}
	case v.isString():
		return e.textPart(kind, v.text())
	}
	return otherPart(e.copyWithoutMedia(v))
}

const textHead = `{"type":"text","content":"`

// textPart returns a part of the kind "text", "reasoning" or "refusal".
func (e *encoder) textPart(kind, escaped string) part {
	p := part{textHead, e.clean(escaped), `"}`}
	switch kind {
	case "reasoning":
		p.head = `{"type":"reasoning","content":"`
	case "refusal":
		// The OpenTelemetry GenAI conventions have no message part type for a refusal, and Phoenix would show a custom
		// type as an empty response.
		p.tail = `","refusal":true}`
	}
	return p
}

// plainPart returns a text part for arbitrary bytes.
func (e *encoder) plainPart(plain string) part { return part{textHead, e.escape(plain), `"}`} }

// rawPart returns a text part for a body in an unknown format, which is often JSON.
func (e *encoder) rawPart(body []byte) part {
	return e.plainPart(normalizeRaw(e.cutPlain(string(view(body)), e.workLimit())))
}

const otherHead = `{"type":"other","value":`

// otherPart wraps encoded content for which OpenTelemetry's conventions define no part type.
func otherPart(encoded string) part { return part{otherHead, encoded, "}"} }

func appendPart(parts []part, p part) []part {
	if p == (part{}) {
		return parts
	}
	return append(parts, p)
}

// join encodes o as a JSON object, calling encode for each value. It escapes the field names, because they come from a
// client.
func (e *encoder) join(o object, encode func(objectField) string) string {
	pairs := make([]string, 0, 2*len(o))
	for _, m := range o {
		pairs = append(pairs, e.escape(m.name), encode(m))
	}
	return objectOf(pairs...)
}
