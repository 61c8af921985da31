package genai

import (
	"bytes"
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Summary holds the metadata that a response reports about itself. Its strings are decoded, and can be invalid UTF-8.
type Summary struct {
	ID, Model                 string
	InputTokens, OutputTokens int64
	// Failure is the error that the client received, or nil.
	Failure *inference.Failure
}

// Output assembles a response from the bytes that the client receives.
type Output struct {
	Summary
	memory
	operation *inference.Operation
	status    int
	mimeType  string
	format    format
	received  int
	// encoder tracks what was truncated or omitted, both while a stream is being sent and in Finish.
	encoder encoder

	// document is the whole body, or the final state of a stream from the Responses API.
	document []byte
	stream   stream
}

// format says how the body is recorded.
type format int

const (
	asDocument format = iota
	asEvents
	asMedia
	notRecorded
)

// NewOutput returns an Output that keeps at most limit bytes. It calls reserve with the total size before it uses more memory.
// If that fails, the rest of the response is truncated.
func NewOutput(operation inference.Operation, limit int, reserve func(total int) bool) *Output {
	return &Output{operation: &operation, limit: limit, reserve: reserve, encoder: encoder{limit: limit}}
}

// Begin must be called with the status and headers that the client receives. It decides how the body is recorded.
func (o *Output) Begin(status int, h http.Header) {
	mimeType, _, _ := strings.Cut(h.Get("Content-Type"), ";")
	o.status, o.mimeType = status, strings.ToLower(strings.TrimSpace(mimeType))
	switch name := o.operation.Name; {
	case sse.Compressed(h):
		o.format, o.truncated = notRecorded, true
		o.encoder.omitted |= omittedCompressedResponse
	case status >= http.StatusBadRequest:
		o.format = asDocument
	case strings.HasPrefix(name, "images/"), name == "audio/speech", modalityOf(o.mimeType) != "":
		o.format = asMedia
	case o.operation.Work == inference.Reads && len(o.operation.Batch) > 0: // Embedding vectors and scores are not recorded, because they tell a reader nothing.
		o.format = notRecorded
		if strings.Contains(name, "embed") || name == "encode" || name == "pooling" {
			o.encoder.omitted |= omittedEmbeddings
		} else {
			o.encoder.omitted |= omittedScores
		}
	case o.mimeType == "text/event-stream":
		o.format = asEvents
	}
}

// Write records the next piece of the response body. It must be called before that piece is sent to the client.
func (o *Output) Write(p []byte) {
	if o.received == 0 && o.format == asEvents && !sse.CanBegin(sse.TrimStart(p)) {
		o.format = asDocument // Some custom servers declare a response to be an event stream although it is plain text.
	}
	o.received += len(p)
	switch o.format {
	case asDocument:
		o.document = o.extend(o.document, string(view(p)))
	case asEvents:
		o.splitEvents(p)
	case asMedia, notRecorded:
	}
}

// Finish adds the response to c, which may then need to be shortened with Fit. isComplete is true if the client
// received the whole body.
func (o *Output) Finish(c *Content, isComplete bool) {
	e := &o.encoder
	o.finishEvents()
	var messages []message
	switch {
	case o.status >= http.StatusBadRequest:
		o.Failure = inference.ReadError(o.status, string(o.document))
		e.omitErrorDetails(view(bytes.TrimSpace(o.document)), o.Failure.Message)
	case o.format == asMedia:
		modality := cmp.Or(modalityOf(o.mimeType), strings.TrimSuffix(strings.Split(o.operation.Name, "/")[0], "s"))
		messages = []message{{role: assistant, parts: []part{e.mediaPart(modality, o.mimeType, o.received)}, finishReason: endOf(isComplete)}}
		if o.mimeType == "application/json" || o.mimeType == "text/event-stream" {
			e.omitted |= omittedMediaMetadata
		}
	case len(o.document) > 0:
		messages = o.readDocument(e, isComplete)
	default:
		messages = o.stream.messages(e, isComplete)
	}
	c.output, c.omitted = messageList(messages), c.omitted|e.omitted
	c.Truncated = c.Truncated || o.truncated || e.truncated
}

func (o *Output) readDocument(e *encoder, isComplete bool) []message {
	text := view(bytes.TrimSpace(o.document))
	_, afterFirstValue := nextValue(string(text))
	if o.format == asDocument && (o.truncated || !isComplete) {
		text += `…"` // Close the last string. The scanner tolerates an unclosed object, but would skip a string without its closing quote.
	}
	response := e.object(text)
	o.summarize(e, response)
	finishReason := func(given value, parts []part) string {
		if given.isEmpty() && o.truncated && isComplete {
			return `"unknown"` // The client received the finish reason, but it is in the part of the response that was not recorded.
		}
		return e.finishReason(given, parts)
	}
	var messages []message
	switch {
	case afterFirstValue != "": // A body such as JSON Lines is recorded as text, because only its first object was read.
	case response.get("choices").isArray():
		for _, item := range e.lastItems(response.take("choices")) {
			choice := e.object(item)
			if item.isObject() {
				item = choice.takeFirst("message", "text")
			}
			m := mergeOutput(e.messages(item))
			m.finishReason = finishReason(choice.get("finish_reason"), m.parts)
			m.parts = appendPart(m.parts, e.restOfResponse(choice))
			messages = append(messages, m)
		}
	case response.get("output").isArray():
		for _, item := range e.lastItems(response.take("output")) {
			messages = append(messages, e.messages(item)...)
		}
		m := mergeOutput(messages)
		m.finishReason = finishReason(e.endOfResponse(response), m.parts)
		messages = []message{m}
		response.drop(repeatsRequest)
	case response.get("content").isArray():
		parts := e.parts(response.take("content"))
		messages = []message{{role: assistant, parts: parts, finishReason: finishReason(response.get("stop_reason"), parts)}}
	}
	if len(messages) == 0 {
		return []message{{role: assistant, parts: []part{e.rawPart(o.document)}, finishReason: endOf(isComplete)}}
	}
	messages[0].parts = appendPart(messages[0].parts, e.restOfResponse(response))
	return messages
}

// restOfResponse returns an "other" part with the unrecognized fields of a response, choice or event, such as a list of
// citations. It leaves out metadata and log probabilities.
func (e *encoder) restOfResponse(o object) part {
	o.drop(isResponseMetadata)
	e.omit(omittedLogprobs, &o, "logprobs", "prompt_logprobs")
	return e.rest(o)
}

// mergeOutput combines the parts of messages into one assistant message, because OpenTelemetry's conventions have
// exactly one message for each choice.
func mergeOutput(messages []message) message {
	merged := message{role: assistant}
	for _, m := range messages {
		merged.parts = append(merged.parts, m.parts...)
	}
	return merged
}

// summarize copies the ID, model and token counts into the Summary from a response, a chunk, or the message in
// Anthropic's first event.
func (o *Output) summarize(e *encoder, response object) {
	if o.ID == "" {
		o.ID = shortCopy(response.get("id").decoded())
	}
	if o.Model == "" {
		o.Model = shortCopy(response.get("model").decoded())
	}
	if usage := response.get("usage"); usage.isObject() {
		counts := e.object(usage)
		input := counts.first("prompt_tokens", "input_tokens").number()
		// Anthropic counts cached tokens separately, but the conventions include them.
		input += counts.get("cache_read_input_tokens").number() + counts.get("cache_creation_input_tokens").number()
		o.InputTokens = cmp.Or(input, o.InputTokens)
		o.OutputTokens = cmp.Or(counts.first("completion_tokens", "output_tokens").number(), o.OutputTokens)
	}
}

func shortCopy(text string) string { return strings.Clone(text[:min(len(text), 256)]) }

// endOfResponse returns the reason why a response of the Responses API ended, or its status.
func (e *encoder) endOfResponse(response object) value {
	return cmp.Or(e.object(response.get("incomplete_details")).first("reason"), response.get("status"))
}

// finishReasons maps the APIs' finish reasons to the names in OpenTelemetry's conventions. A response without a reason
// was interrupted.
var finishReasons = map[string]string{
	"end_turn": "stop", "stop_sequence": "stop", "max_tokens": "length", "max_output_tokens": "length",
	"model_context_window_exceeded": "length", "tool_calls": "tool_call", "tool_use": "tool_call", "function_call": "tool_call",
	"refusal": "content_filter", "failed": "error", "": "error",
}

func (e *encoder) finishReason(given value, parts []part) string {
	if given != `"completed"` {
		return e.quote(cmp.Or(finishReasons[given.text()], given.text()))
	}
	// The Responses API reports "completed" for both a tool call and a normal stop.
	if slices.ContainsFunc(parts, func(p part) bool { return strings.HasPrefix(p.head, toolCallHead) }) {
		return `"tool_call"`
	}
	return `"stop"`
}

// endOf returns the finish reason for a response whose API is not known.
func endOf(isComplete bool) string {
	if isComplete {
		return `"stop"`
	}
	return `"error"`
}
