package genai

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// MaxErrorMessage is the maximum number of bytes of an error message that an audit record keeps.
const MaxErrorMessage = 2 << 10

func (o *Output) splitEvents(p []byte) {
	splitter := &o.stream.splitter
	if len(splitter.Rest()) == 0 {
		p = o.readByTemplate(p)
	}
	err := splitter.Split(p, func(event sse.Event) error {
		if len(o.readByTemplate(event)) > 0 {
			o.readAndSetTemplate(event)
		}
		return nil
	})
	if pending := cap(splitter.Rest()); err != nil || pending > 0 && !o.reserve(o.allocated+pending) {
		*splitter, o.format, o.truncated = sse.Splitter{}, notRecorded, true
	}
}

// readByTemplate consumes the events at the start of p that match the stream's template, without parsing them, and
// returns the remaining bytes.
func (o *Output) readByTemplate(p []byte) []byte {
	t := &o.stream.template
	for text, size := t.match(p); size > 0; text, size = t.match(p) {
		t.block.text, p = o.extend(t.block.text, string(view(text))), p[size:]
	}
	return p
}

func (o *Output) readAndSetTemplate(event sse.Event) {
	s := &o.stream
	s.added = 0
	o.readEvent(event)
	if s.added == 1 {
		o.setTemplate(event, s.lastBlock, s.lastText)
	}
	s.lastText = "" // Clear lastText, because it points into the caller's buffer.
}

// finishEvents reads a final event that is not terminated by a blank line, as lenient clients do.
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
	e := &o.encoder
	var space [12]objectField
	event := e.appendFields(space[:0], view(data))
	kind := event.get("type").text()
	isFailure := kind == "error" || kind == "response.failed" || !event.get("error").isEmpty() || event.get("object") == `"error"`
	isFailure = isFailure && o.readFailure(raw.Name(), data)
	switch {
	case event.get("choices") != "":
		o.readChunk(e, event)
	case strings.HasPrefix(kind, "response."):
		o.readResponsesEvent(e, kind[len("response."):], event)
	case strings.HasPrefix(kind, "message_"), strings.HasPrefix(kind, "content_block_"):
		o.readMessagesEvent(e, kind, event)
	case isFailure:
		e.omitErrorDetails(view(data), o.Failure.Message)
	case kind != "ping" && kind != "keepalive":
		o.addText(blockKey{kind: unknownBlock}, normalizeRaw(string(data))+"\n")
	}
}

// readFailure reports whether an event describes a failure and, if so, stores the failure in o.Failure.
func (o *Output) readFailure(name string, data []byte) bool {
	_, failure := o.operation.ReadEvent(name, data)
	if failure == nil {
		return false
	}
	if len(failure.Message) > MaxErrorMessage {
		failure.Message = failure.Message[:MaxErrorMessage]
		o.encoder.omitted |= omittedErrorDetails
	}
	failure.Code, failure.Message = shortCopy(failure.Code), strings.Clone(failure.Message)
	o.Failure = failure
	return true
}

// readChunk reads a stream event of the Chat Completions or Completions API.
func (o *Output) readChunk(e *encoder, chunk object) {
	o.summarize(e, chunk)
	for item := range chunk.take("choices").items {
		var choiceSpace, deltaSpace [8]objectField
		choice := e.appendFields(choiceSpace[:0], item)
		index := choice.get("index").number()
		o.addText(blockKey{choice: index, kind: textBlock}, choice.takeString("text").text())
		if choice.get("delta").isObject() {
			o.readDelta(e, index, e.appendFields(deltaSpace[:0], choice.take("delta")))
		}
		o.end(index, choice.get("finish_reason"))
		o.addExtra(index, 0, e.restOfResponse(choice))
	}
	o.addExtra(0, 0, e.restOfResponse(chunk))
}

func (o *Output) readDelta(e *encoder, choice int64, delta object) {
	delta.takeString("role")
	reasoning, alias := delta.takeString("reasoning"), delta.takeString("reasoning_content")
	o.addText(blockKey{choice: choice, kind: reasoningBlock}, reasoning.text())
	if alias != reasoning { // vLLM can send the same text under both names.
		o.addText(blockKey{choice: choice, kind: reasoningBlock}, alias.text())
	}
	o.addText(blockKey{choice: choice, kind: textBlock}, delta.takeString("content").text())
	o.addText(blockKey{choice: choice, kind: refusalBlock}, delta.takeString("refusal").text())
	for item := range delta.takeFirst("tool_calls", "function_call").items {
		call := e.object(item)
		id := call.takeString("id")
		e.flatten(&call, "function", "custom")
		key := blockKey{choice: choice, index: call.get("index").number()}
		o.addToolCall(key, id, call.takeString("name"), cmp.Or(call.takeString("arguments"), call.takeString("input")))
		o.addExtra(choice, key.index, e.rest(call))
	}
	// Extensions, such as audio transcripts, arrive piece by piece like text. They are collected in one part, in their order.
	delta.drop(isBookkeeping)
	if len(delta) > 0 {
		o.addText(blockKey{choice: choice, kind: unknownBlock}, e.rest(delta).text+"\n")
	}
}

// readMessagesEvent reads a stream event of Anthropic's Messages API.
func (o *Output) readMessagesEvent(e *encoder, kind string, event object) {
	index := event.get("index").number()
	var space [8]objectField
	raw := event.takeFirst("delta", "content_block", "message")
	content := e.appendFields(space[:0], raw)
	switch kind {
	case "message_start":
		o.summarize(e, content)
		o.addParts(0, e.parts(content.take("content")))
		content.drop(isResponseMetadata)
	case "message_delta":
		o.summarize(e, event)
		o.end(0, content.get("stop_reason"))
		content.drop(isResponseMetadata)
	case "content_block_start", "content_block_delta":
		switch blockType := content.get("type").text(); {
		case blockType == "text", blockType == "text_delta":
			o.addText(blockKey{index: index, kind: textBlock}, content.takeString("text").text())
		case blockType == "thinking", blockType == "thinking_delta", blockType == "signature_delta":
			o.addText(blockKey{index: index, kind: reasoningBlock}, content.takeString("thinking").text())
			e.omit(omittedSignatures, &content, "signature")
		case strings.HasSuffix(blockType, "tool_use"), blockType == "input_json_delta":
			o.addToolCall(blockKey{index: index}, content.takeString("id"), content.takeString("name"), content.takeString("partial_json"))
		case kind == "content_block_start":
			o.addParts(index, mergeOutput(e.messages(raw)).parts)
			content = nil
		}
	}
	o.addExtra(0, index, e.rest(content))
	o.addExtra(0, index, e.restOfResponse(event))
}

// responseDeltas maps the events of the Responses API that carry text to their kind of block.
var responseDeltas = map[string]blockKind{
	"output_text.delta": textBlock, "reasoning_text.delta": reasoningBlock, "reasoning_summary_text.delta": summaryBlock,
	"refusal.delta": refusalBlock, "function_call_arguments.delta": toolCallBlock, "custom_tool_call_input.delta": toolCallBlock,
}

// isRepeatedByItem reports whether the content of a Responses API event is repeated in the output_item.done event that
// ends its item.
func isRepeatedByItem(kind string) bool {
	subject, _, _ := strings.Cut(kind, ".")
	switch subject {
	case "output_item", "content_part", "reasoning_part", "reasoning_summary_part", "mcp_call_arguments", "code_interpreter_call_code":
		return true
	}
	return responseDeltas[subject+".delta"] != ""
}

func (o *Output) readResponsesEvent(e *encoder, kind string, event object) {
	s := &o.stream
	key := blockKey{index: event.get("output_index").number(), subindex: event.first("content_index", "summary_index").number()}
	if key.kind = responseDeltas[kind]; key.kind != "" {
		if key.kind == toolCallBlock {
			key.subindex = 0
		}
		o.addText(key, event.takeString("delta").text())
		o.addExtra(0, key.index, e.restOfResponse(event))
		return
	}
	item := e.object(event.get("item"))
	itemType := item.get("type").text()
	switch {
	case kind == "output_item.added" && (itemType == "function_call" || itemType == "custom_tool_call"):
		o.addToolCall(key, item.first("call_id", "id"), item.get("name"), "")
	case kind == "output_item.done":
		o.readFinishedItem(e, key.index, event.get("item"))
	case event.get("response").isObject():
		response := e.object(event.get("response"))
		o.summarize(e, response)
		if kind == "completed" || kind == "incomplete" || kind == "failed" {
			o.end(0, cmp.Or(e.endOfResponse(response), value(`"`+kind+`"`)))
			o.keepFinalResponse(e, response)
		}
	case kind == "output_text.annotation.added":
		o.addExtra(0, key.index, e.restOfResponse(event))
	case isRepeatedByItem(kind):
		s.awaitsItem = s.awaitsItem || !s.hasDeltas[key.index] && !strings.HasSuffix(kind, ".added")
	default:
		event.drop(isResponseMetadata)
		if len(event) > 0 {
			e.omitted |= omittedStreamEvents
		}
	}
}

// readFinishedItem adds the content of a finished Responses API item that its delta events did not contain. The item is
// converted immediately, because it can hold a large image.
func (o *Output) readFinishedItem(e *encoder, index int64, item value) {
	s := &o.stream
	parts := mergeOutput(e.messages(item)).parts
	call := s.blocks[blockKey{index: index, kind: toolCallBlock}]
	switch {
	case !s.hasDeltas[index]:
	case call != nil && len(call.text) == 0 && len(parts) > 0:
		// The tool call was announced, but its arguments were not streamed. The complete call from this item replaces
		// the announcement, and an empty part is not recorded.
		delete(s.blocks, call.blockKey)
		call.kind = partBlock
	default:
		parts = slices.DeleteFunc(parts, func(p part) bool { return p.head != otherHead })
	}
	o.addParts(index, parts)
	s.awaitsItem = false
}

// keepFinalResponse records the complete response from the last event of a Responses API stream, if it fits. As in the
// SDKs, it takes precedence over the deltas. The two can differ, for example in the IDs of tool calls.
func (o *Output) keepFinalResponse(e *encoder, response object) {
	output := response.take("output")
	response.drop(repeatsRequest)
	response.drop(isResponseMetadata)
	if output.isArray() && !output.isEmpty() && len(output) <= o.limit && o.document == nil {
		fields := append(object{{"output", output}, {"status", o.stream.finishReasons[0]}}, response...)
		final := e.join(fields, func(m objectField) string { return string(m.value) })
		if len(final) <= o.limit && o.allocate(len(final)) {
			o.document, o.truncated, e.truncated = []byte(final), false, false
			return
		}
	}
	// The final response was not recorded. If it has output items and none were streamed, the record lacks those items,
	// so mark the record as truncated.
	if !output.isEmpty() && len(o.stream.order) == 0 {
		o.truncated = true
	}
	o.addExtra(0, 0, e.restOfResponse(response))
}
