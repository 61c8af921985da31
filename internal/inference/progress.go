package inference

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"net/http"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// maxIdentity limits the combined length, in bytes, of the response ID and model name that a Progress keeps.
const maxIdentity = 1 << 10

// Progress tracks what a client has received of a stream, so that an event added by the data plane is consistent with
// the earlier events.
type Progress struct {
	Operation *Operation
	RequestID string
	// EndsWithConnection is true if the server marks the end of the body by closing the connection. A crash then looks
	// like a normal end.
	EndsWithConnection bool

	// responseID, model, createdAt and nextNumber come from the events of the Responses API.
	responseID, model     string
	createdAt, nextNumber int64
	ended                 bool
	// lacksFinish is true if the last event has a choice without a finish reason. It is set only if EndsWithConnection
	// is true.
	lacksFinish bool
}

// lastTypes are the event types that end a stream in the Anthropic API or the Responses API.
var lastTypes = map[string]bool{"message_stop": true, "response.completed": true, "response.incomplete": true, "response.failed": true, "error": true}

// Note updates the Progress from the next lines of the stream. It parses only the last data line, and the line that
// contains the response ID.
func (p *Progress) Note(lines []byte) {
	data := lastData(lines)
	switch {
	case data == nil:
	case string(data) == "[DONE]", bytes.HasPrefix(data, []byte(`{"error":{`)), bytes.HasPrefix(data, []byte(`{"error":"`)):
		p.ended = true
	case p.Operation.Dialect == Ollama:
		p.ended = pythonjson.Get(data, "done").Bool()
	case p.Operation.Dialect == Anthropic:
		p.ended = lastTypes[pythonjson.Get(data, "type").Str]
	case p.isOfResponses():
		p.ended = lastTypes[pythonjson.Get(data, "type").Str]
		if number := pythonjson.Get(data, "sequence_number"); number.Type == gjson.Number {
			p.nextNumber = number.Int() + 1
		}
		p.noteResponse(lines)
	case p.EndsWithConnection:
		choice := pythonjson.Get(data, "choices.0")
		p.lacksFinish = choice.Exists() && choice.Get("finish_reason").Str == ""
	}
}

func (p *Progress) isOfResponses() bool {
	return p.Operation.Name == Responses || p.Operation.ResponseID != ""
}

// lastData returns the payload of the last line that carries data, or nil if there is no such line.
func lastData(lines []byte) []byte {
	for len(lines) > 0 {
		start := bytes.LastIndexByte(lines[:len(lines)-1], '\n') + 1
		if data := dataOf(lines[start:]); data != nil {
			return data
		}
		lines = lines[:start]
	}
	return nil
}

// dataOf returns the payload of an SSE "data:" line, or the whole line if it is a JSON object. It returns nil for other
// lines.
func dataOf(line []byte) []byte {
	data, isData := bytes.CutPrefix(line, []byte("data:"))
	data = bytes.TrimSpace(data)
	if isData || bytes.HasPrefix(data, []byte("{")) {
		return data
	}
	return nil
}

func (p *Progress) noteResponse(lines []byte) {
	if p.responseID != "" || !bytes.Contains(lines, []byte(`"response":`)) {
		return
	}
	for line := range bytes.Lines(lines) {
		id, model := pythonjson.Get(dataOf(line), "response.id").Str, pythonjson.Get(dataOf(line), "response.model").Str
		if id != "" && len(id)+len(model) <= maxIdentity {
			p.responseID, p.model, p.createdAt = id, model, pythonjson.Get(dataOf(line), "response.created_at").Int()
			return
		}
	}
}

// HasEnded reports whether the client has received the final event of the stream, or an error event.
func (p *Progress) HasEnded() bool { return p.ended }

// IsCut reports whether a stream is truncated even though its body ended without an error. Some servers do not send
// [DONE], so a finish reason is enough to complete a chat or a completion.
func (p *Progress) IsCut() bool {
	needsLastEvent := p.Operation.Dialect == Anthropic || p.Operation.Dialect == Ollama || p.isOfResponses()
	return p.EndsWithConnection && !p.ended && (needsLastEvent && p.Operation.Work == Generates || p.lacksFinish)
}

// NextNumber returns the sequence_number of the next event of the Responses API.
func (p *Progress) NextNumber() int64 { return p.nextNumber }

// ErrorEvent returns the event that ends the stream with a failure. The model parameter is used only if no earlier
// event has named the model.
func (p *Progress) ErrorEvent(f Failure, model string) []byte {
	if !p.isOfResponses() {
		return p.Operation.Dialect.ErrorEvent(f, p.RequestID)
	}
	// Clients of the Responses API look for the error in different places, so the event has it twice. Codex skips most
	// events of the type "error", and shows the error inside the response of "response.failed". OpenAI's SDKs raise an
	// exception only for a top-level error.
	//
	// The response includes every field that the API requires. The request's settings are left at their defaults,
	// because the request body is not kept during a stream.
	return event("event: response.failed\n", encode(object{
		"type": "response.failed", "sequence_number": p.nextNumber, "error": openAI{}.detailsOfEvent(f),
		"response": object{
			"id": cmp.Or(p.responseID, p.Operation.ResponseID, "resp_"+rand.Text()), "object": "response", "model": cmp.Or(p.model, model),
			"created_at": cmp.Or(p.createdAt, time.Now().Unix()), "status": "failed", "output": []object{},
			"error":       object{"code": responseErrorCode(f), "message": f.Message},
			"tool_choice": "auto", "tools": []object{}, "parallel_tool_calls": true, "metadata": object{},
			"incomplete_details": nil, "instructions": nil, "temperature": nil, "top_p": nil, "access_programs": nil,
		},
	}))
}

// responseErrorCode maps a failure to one of the fixed error codes that the Responses API defines for a response. It
// also passes through two unlisted codes that OpenAI sends and Codex acts on.
func responseErrorCode(f Failure) string {
	switch {
	case f.Code == CodeQuotaSpent, f.Code == "context_length_exceeded":
		return f.Code
	case f.Status == http.StatusTooManyRequests:
		return "rate_limit_exceeded"
	case f.ByClient():
		return "invalid_prompt"
	}
	return "server_error"
}
