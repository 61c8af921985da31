package simulation

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tidwall/gjson"
)

// This file simulates how real client libraries parse a response with status 200.

// parser selects how a client splits a stream into events. A client without a parser only counts the tokens.
type parser string

const (
	// strictParser follows the standard for server-sent events.
	strictParser parser = "strict"
	// difyParser splits a stream at its blank lines, and drops each piece that begins with a colon, as Dify does.
	difyParser parser = "Dify"
	// goParser behaves like OpenAI's Go SDK up to version 2. It treats each blank line as the end of an event that
	// contains JSON.
	goParser parser = "OpenAI's SDK for Go"
)

// userAgents contains the User-Agent header that a client with each parser sends.
var userAgents = map[parser]string{"": "curl/8.14.1", strictParser: "node", difyParser: "python-requests/2.32.3", goParser: "OpenAI/Go 1.12.0"}

type event struct{ name, data string }

// events returns the complete events of a stream.
func (p parser) events(stream string) (events []event) {
	var next event
	isDropped, isFirstLine := false, true
	for line := range strings.Lines(stream) {
		field, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ":")
		switch {
		case line == "\n":
			if !isDropped && (next.data != "" || p == goParser) {
				events = append(events, next)
			}
			next, isDropped = event{}, false
		case field == "":
			isDropped = isDropped || p == difyParser && isFirstLine
		case field == "event":
			next.name = strings.TrimSpace(value)
		case field == "data":
			next.data += strings.TrimSpace(value)
		}
		isFirstLine = line == "\n"
	}
	return events
}

// jsonLines returns the complete lines of a stream of Ollama's API.
func jsonLines(stream string) (events []event) {
	for line := range strings.Lines(stream) {
		if strings.HasSuffix(line, "\n") {
			events = append(events, event{data: line})
		}
	}
	return events
}

const (
	choicesFields  = "id object created model choices"
	responseFields = "sequence_number response.id response.object response.created_at response.model response.output"
	textFields     = "sequence_number item_id output_index content_index"
	errorFields    = "error.type error.message"
)

// schemas lists the required fields for each kind of event or response in each API. A kind that is not listed is not
// valid in that API.
var schemas = map[apiPath]map[string]string{
	chatAPI:        {"chat.completion": choicesFields + " usage", "chat.completion.chunk": choicesFields, "error": errorFields},
	completionsAPI: {"text_completion": choicesFields, "error": errorFields},
	responsesAPI: {
		"response":                   "id created_at model output usage",
		"response.created":           responseFields,
		"response.in_progress":       responseFields,
		"response.output_item.added": "sequence_number output_index item",
		"response.output_text.delta": textFields + " delta",
		"response.output_text.done":  textFields + " text",
		"response.completed":         responseFields + " response.usage",
		"response.failed":            responseFields + " response.error.code response.error.message",
		"error":                      "sequence_number code message",
	},
	messagesAPI: {
		"message":             "id role model content stop_reason usage",
		"message_start":       "message.id message.model message.usage",
		"content_block_start": "index content_block",
		"content_block_delta": "index delta.text",
		"content_block_stop":  "index",
		"message_delta":       "delta.stop_reason usage",
		"message_stop":        "",
		"ping":                "",
		"error":               errorFields,
	},
	ollamaAPI: {"": "model created_at message done", "error": "error"},
}

// textPaths contains the JSON path of the generated text for each kind of event or response that has no choices.
var textPaths = map[string]string{
	"response": "output", "response.output_text.delta": "delta", "message": "content", "content_block_delta": "delta", "": "message",
}

// flaw is a defect in a response that breaks or misleads its client. Flaws of the same kind have the same cause.
type flaw struct{ kind, detail string }

// reading is what a client has found so far while parsing a response.
type reading struct {
	*request
	// tokensBySequence counts the received tokens by the index of their sequence.
	tokensBySequence map[int]int
	// failure is the data of the first error event.
	failure                            string
	hasEnded, hasUsage, hasFingerprint bool
	// nextNumber is the lowest sequence_number that the next event may have.
	nextNumber int64
	flaws      []flaw
}

// parse parses and validates the body of a response with status 200. err is the error that ended the connection, or
// nil.
func (r *request) parse(body string, err error) *result {
	read := &reading{request: r, tokensBySequence: map[int]int{}}
	for _, e := range r.eventsOf(body, err) {
		read.add(e)
	}
	for _, tokens := range read.tokensBySequence {
		r.receivedTokens += tokens
	}
	outcome := &result{outcome: completed}
	switch {
	case read.failure != "":
		outcome = refusal([]byte(read.failure))
	case err != nil:
		outcome = failure(err)
	case !r.Stream && !gjson.Valid(body):
		outcome = &result{outcome: broken, detail: "the JSON is incomplete"}
	default:
		read.expectWhole()
	}
	outcome.flaws = read.flaws
	return outcome
}

func (r *request) eventsOf(body string, err error) []event {
	switch {
	case r.Stream && r.api() == ollamaAPI:
		return jsonLines(body)
	case r.Stream:
		return r.Parser.events(body)
	case err == nil && gjson.Valid(body):
		return []event{{data: body}}
	}
	return nil
}

func (r *reading) note(kind, format string, args ...any) {
	r.flaws = append(r.flaws, flaw{kind, fmt.Sprintf(format, args...)})
}

func (r *reading) add(e event) {
	if e.data == "[DONE]" {
		r.hasEnded = true
		return
	}
	if !gjson.Valid(e.data) {
		r.note("an event has no JSON", "%q", e.data)
		return
	}
	data := gjson.Parse(e.data)
	kind := cmp.Or(data.Get("type").Str, data.Get("object").Str)
	if kind == "" && data.Get("error").Exists() {
		kind = "error"
	}
	r.checkSchema(kind, e.name, data)
	if kind == "error" || kind == "response.failed" {
		r.failure = cmp.Or(r.failure, e.data)
		return
	}
	r.countTokens(kind, data)
	if model := cmp.Or(data.Get("model").Str, data.Get("response.model").Str, data.Get("message.model").Str); model != "" {
		r.reported.body = append(r.reported.body, model)
	}
	r.hasEnded = r.hasEnded || !r.Stream || kind == "response.completed" || kind == "message_stop" || data.Get("done").Bool()
	r.hasUsage = r.hasUsage || data.Get("usage").IsObject()
	r.hasFingerprint = r.hasFingerprint || data.Get("system_fingerprint").Str != ""
}

func (r *reading) checkSchema(kind, name string, data gjson.Result) {
	required, isKnown := schemas[r.api()][kind]
	hasNames := r.Stream && (r.api() == responsesAPI || r.api() == messagesAPI)
	if !isKnown || hasNames && name != kind {
		r.note("an event is not one of its API", "%q with %s", name, data.Raw)
	}
	for field := range strings.FieldsSeq(required) {
		if data.Get(field).Type == gjson.Null {
			r.note("an event lacks a required field", "%s in %s", field, data.Raw)
		}
	}
	if number := data.Get("sequence_number"); number.Exists() {
		if number.Int() < r.nextNumber {
			r.note("an event has the number of an earlier one", "%s", data.Raw)
		}
		r.nextNumber = number.Int() + 1
	}
}

func (r *reading) countTokens(kind string, data gjson.Result) {
	if path, hasText := textPaths[kind]; hasText {
		r.tokensBySequence[0] += strings.Count(data.Get(path).Raw, tokenText)
	}
	for _, choice := range data.Get("choices").Array() {
		r.tokensBySequence[int(choice.Get("index").Int())] += strings.Count(choice.Raw, tokenText)
	}
}

// expectWhole checks that a response that ended without any sign of a failure is complete. SDKs do not notice if the
// last event of a stream is missing.
func (r *reading) expectWhole() {
	if !r.hasEnded {
		r.note("a cut answer looks complete", "it ends after %v tokens", r.tokensBySequence)
		return
	}
	for sequence := range max(r.sequences(), len(r.tokensBySequence)) {
		if got := r.tokensBySequence[sequence]; got != r.tokens {
			r.note("an answer has lost or gained text", "sequence %d has %d tokens instead of %d", sequence, got, r.tokens)
			return
		}
	}
	if r.api() != chatAPI && r.api() != completionsAPI {
		return
	}
	if !r.hasFingerprint {
		r.note("an answer has lost a field", "system_fingerprint")
	}
	if isDue := r.AsksForUsage || !r.Stream; r.hasUsage != isDue {
		r.note("the usage is not as asked for", "the answer has it: %t", r.hasUsage)
	}
}
