package genai

import (
	"bytes"
	"cmp"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// maxErrorEvent bounds the memory that the message of an error event keeps.
const maxErrorEvent = 2 << 10

func (o *Output) splitEvents(p []byte) {
	splitter := &o.stream.splitter
	if len(splitter.Rest()) == 0 {
		p = o.readRepeats(p)
	}
	err := splitter.Split(p, func(event sse.Event) error {
		if len(o.readRepeats(event)) > 0 {
			o.readAndLearn(event)
		}
		return nil
	})
	if pending := cap(splitter.Rest()); err != nil || pending > 0 && !o.reserve(o.allocated+pending) {
		*splitter, o.format, o.truncated = sse.Splitter{}, notRecorded, true
	}
}

// readRepeats reads the events at the start of p that match the template, and returns the rest.
func (o *Output) readRepeats(p []byte) []byte {
	t := &o.stream.template
	for text, size := t.match(p); size > 0; text, size = t.match(p) {
		t.block.text, p = o.extend(t.block.text, string(view(text))), p[size:]
	}
	return p
}

func (o *Output) readAndLearn(event sse.Event) {
	s := &o.stream
	s.added = 0
	o.readEvent(event)
	if s.added == 1 {
		o.learn(event, s.lastBlock, s.lastText)
	}
	s.lastText = "" // It is a view of the caller's buffer.
}

// finishEvents reads a last event that lacks its blank line, as lenient clients do.
func (o *Output) finishEvents() {
	if rest := o.stream.splitter.Rest(); len(rest) > 0 {
		o.readEvent(rest)
	}
}

func (o *Output) readEvent(raw sse.Event) {
	data := bytes.TrimSpace(raw.Data())
	if len(data) == 0 || string(data) == "[DONE]" {
		return
	}
	var space [12]member
	event, _ := view(data).members(space[:0])
	kind := event.get("type").text()
	if kind == "error" || kind == "response.failed" || !event.get("error").isEmpty() || event.get("object") == `"error"` {
		o.readFailure(raw.Name(), data)
	}
	e := &encoder{limit: o.limit}
	switch {
	case event.get("choices") != "":
		o.readChunk(e, event)
	case strings.HasPrefix(kind, "response."):
		o.readResponsesEvent(e, kind[len("response."):], event)
	case strings.HasPrefix(kind, "message_"), strings.HasPrefix(kind, "content_block_"):
		o.readMessagesEvent(e, kind, event)
	case kind != "ping" && kind != "keepalive" && o.Failure == nil:
		o.addText(blockKey{kind: unknownBlock}, string(data)+"\n")
	}
}

func (o *Output) readFailure(name string, data []byte) {
	if _, failure := o.operation.ReadEvent(name, data); failure != nil {
		failure.Code, failure.Message = shortCopy(failure.Code), strings.Clone(failure.Message[:min(len(failure.Message), maxErrorEvent)])
		o.Failure = failure
	}
}

// readChunk reads an event of Chat Completions or Completions.
func (o *Output) readChunk(e *encoder, chunk object) {
	o.summarize(e, chunk)
	for item := range chunk.get("choices").items {
		var choiceSpace, deltaSpace [8]member
		choice, _ := item.members(choiceSpace[:0])
		delta, _ := choice.get("delta").members(deltaSpace[:0])
		index := choice.get("index").number()
		o.addText(blockKey{choice: index, kind: reasoningBlock}, delta.first("reasoning", "reasoning_content").text())
		o.addText(blockKey{choice: index, kind: textBlock}, cmp.Or(delta.get("content").text(), choice.get("text").text()))
		o.addText(blockKey{choice: index, kind: refusalBlock}, delta.get("refusal").text())
		for _, m := range delta {
			if !m.value.isEmpty() && !isKnownDelta(m) {
				o.addText(blockKey{choice: index, kind: unknownBlock}, e.join(object{m}, func(m member) string { return e.copyWithoutMedia(m.value) })+"\n")
			}
		}
		for item := range delta.first("tool_calls", "function_call").items {
			call := e.object(item)
			function := e.object(cmp.Or(call.first("function", "custom"), item))
			key := blockKey{choice: index, index: call.get("index").number()}
			o.addToolCall(key, call.get("id"), function.get("name"), function.first("arguments", "input"))
		}
		o.end(index, choice.get("finish_reason"))
	}
}

// isKnownDelta is false for extensions, such as audio transcripts or content that is a list of parts.
func isKnownDelta(m member) bool {
	switch m.name {
	case "role", "content", "reasoning", "reasoning_content", "refusal":
		return m.value.isString()
	}
	return m.name == "tool_calls" || m.name == "function_call"
}

// readMessagesEvent reads an event of Anthropic's API.
func (o *Output) readMessagesEvent(e *encoder, kind string, event object) {
	index := event.get("index").number()
	var space [8]member
	content, _ := event.first("delta", "content_block", "message").members(space[:0])
	switch kind {
	case "message_start":
		o.summarize(e, content)
	case "message_delta":
		o.summarize(e, event)
		o.end(0, content.get("stop_reason"))
	case "content_block_start", "content_block_delta":
		switch blockType := content.get("type").text(); {
		case blockType == "text", blockType == "text_delta":
			o.addText(blockKey{index: index, kind: textBlock}, content.get("text").text())
		case blockType == "thinking", blockType == "thinking_delta":
			o.addText(blockKey{index: index, kind: reasoningBlock}, content.get("thinking").text())
		case strings.HasSuffix(blockType, "tool_use"), blockType == "input_json_delta":
			o.addToolCall(blockKey{index: index}, content.get("id"), content.get("name"), content.get("partial_json"))
		case kind == "content_block_start":
			o.addText(blockKey{index: index, kind: wholeBlock}, string(event.get("content_block")))
		}
	}
}

// responseDeltas maps the events of the Responses API that carry text to their kind of block.
var responseDeltas = map[string]blockKind{
	"output_text.delta": textBlock, "reasoning_text.delta": reasoningBlock, "reasoning_summary_text.delta": summaryBlock,
	"refusal.delta": refusalBlock, "function_call_arguments.delta": toolCallBlock, "custom_tool_call_input.delta": toolCallBlock,
}

func (o *Output) readResponsesEvent(e *encoder, kind string, event object) {
	key := blockKey{index: event.get("output_index").number(), subindex: event.first("content_index", "summary_index").number()}
	if key.kind = responseDeltas[kind]; key.kind != "" {
		if key.kind == toolCallBlock {
			key.subindex = 0
		}
		o.addText(key, event.get("delta").text())
		return
	}
	item := e.object(event.get("item"))
	itemType := item.get("type").text()
	isToolCall := itemType == "function_call" || itemType == "custom_tool_call"
	switch {
	case kind == "output_item.added" && isToolCall:
		o.addToolCall(key, item.first("call_id", "id"), item.get("name"), "")
	case kind == "output_item.done" && !isToolCall && itemType != "message" && itemType != "reasoning":
		// The item is converted now, because it can hold a generated image.
		key.kind = wholeBlock
		o.addText(key, e.copyWithoutMedia(event.get("item")))
	case event.get("response").isObject():
		response := e.object(event.get("response"))
		o.summarize(e, response)
		if kind == "completed" || kind == "incomplete" || kind == "failed" {
			o.end(0, cmp.Or(e.endOfResponse(response), value(`"`+kind+`"`)))
			o.keepFinalResponse(response)
		}
	}
}

// keepFinalResponse prefers the last event to the deltas, as the SDKs do. The two can differ, for example in the IDs of tool calls.
func (o *Output) keepFinalResponse(response object) {
	output := response.get("output")
	if !output.isArray() || output.isEmpty() || len(output) > o.limit || o.document != nil {
		return
	}
	final := objectOf("output", string(output), "status", string(o.stream.ends[0]))
	if o.allocate(len(final)) {
		o.document, o.truncated = []byte(final), false
	}
}
