package inference

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"net/http"
	"time"

	"github.com/tidwall/gjson"
)

// maxIdentity is the size of the longest ID or name of a model that a Progress keeps.
const maxIdentity = 1 << 10

// Progress is what a client has got of a stream, as far as an event that the data plane adds must agree with it.
type Progress struct {
	Operation *Operation
	RequestID string
	// EndsWithConnection says that the server ends its body by closing the connection, which it also does when it dies.
	EndsWithConnection bool

	// responseID, model, createdAt and nextNumber come from the events of the Responses API.
	responseID, model     string
	createdAt, nextNumber int64
	ended                 bool
	// lacksFinish says that the last event has a choice without a finish reason. It is only set with EndsWithConnection.
	lacksFinish bool
}

// lastTypes are the types of the events that end a stream of Anthropic's API or of the Responses API.
var lastTypes = map[string]bool{"message_stop": true, "response.completed": true, "response.incomplete": true, "response.failed": true, "error": true}

// Note reads the next lines of the stream. It parses only the last line with data, and the line that names the response.
func (p *Progress) Note(lines []byte) {
	data := lastData(lines)
	switch {
	case data == nil:
	case string(data) == "[DONE]", bytes.HasPrefix(data, []byte(`{"error":{`)), bytes.HasPrefix(data, []byte(`{"error":"`)):
		p.ended = true
	case p.Operation.Dialect == Ollama:
		p.ended = gjson.GetBytes(data, "done").Bool()
	case p.Operation.Dialect == Anthropic:
		p.ended = lastTypes[gjson.GetBytes(data, "type").Str]
	case p.isOfResponses():
		p.ended = lastTypes[gjson.GetBytes(data, "type").Str]
		if number := gjson.GetBytes(data, "sequence_number"); number.Type == gjson.Number {
			p.nextNumber = number.Int() + 1
		}
		p.noteResponse(lines)
	case p.EndsWithConnection:
		choice := gjson.GetBytes(data, "choices.0")
		p.lacksFinish = choice.Exists() && choice.Get("finish_reason").Str == ""
	}
}

func (p *Progress) isOfResponses() bool {
	return p.Operation.Name == Responses || p.Operation.ResponseID != ""
}

// lastData returns the data of the last line that has any, or nil.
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

// dataOf returns the data in a line of an event, or a whole line of JSON. It returns nil for other lines.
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
		id, model := gjson.GetBytes(dataOf(line), "response.id").Str, gjson.GetBytes(dataOf(line), "response.model").Str
		if id != "" && len(id)+len(model) <= maxIdentity {
			p.responseID, p.model, p.createdAt = id, model, gjson.GetBytes(dataOf(line), "response.created_at").Int()
			return
		}
	}
}

// HasEnded reports whether the client has got the last event of its API, or an error event.
func (p *Progress) HasEnded() bool { return p.ended }

// IsCut reports whether a stream whose body has ended without an error lacks its end. Some servers send no [DONE], so a finish
// reason is enough for a chat or a completion.
func (p *Progress) IsCut() bool {
	needsLastEvent := p.Operation.Dialect == Anthropic || p.Operation.Dialect == Ollama || p.isOfResponses()
	return p.EndsWithConnection && !p.ended && (needsLastEvent && p.Operation.Work == Generates || p.lacksFinish)
}

// NextNumber returns the sequence_number of the next event of the Responses API.
func (p *Progress) NextNumber() int64 { return p.nextNumber }

// ErrorEvent returns the event that ends the stream with a failure. model counts unless an event has named the model.
func (p *Progress) ErrorEvent(f Failure, model string) []byte {
	if !p.isOfResponses() {
		return p.Operation.Dialect.ErrorEvent(f, p.RequestID)
	}
	// Clients of the Responses API look in different places. Codex skips most events of the type "error", and shows the error
	// within the response of "response.failed". OpenAI's SDKs raise an error only for one at the top level.
	//
	// The response has each member that the API requires. The settings of the request are left at their defaults, because a
	// stream keeps no text of its request.
	return event("event: response.failed\n", encode(object{
		"type": "response.failed", "sequence_number": p.nextNumber, "error": openAI{}.detailsOfEvent(f),
		"response": object{
			"id": cmp.Or(p.responseID, p.Operation.ResponseID, "resp_"+rand.Text()), "object": "response", "model": cmp.Or(p.model, model),
			"created_at": cmp.Or(p.createdAt, time.Now().Unix()), "status": "failed", "output": []object{},
			"error":       object{"code": responseErrorCode(f), "message": f.Message},
			"tool_choice": "auto", "tools": []object{}, "parallel_tool_calls": true, "metadata": object{},
			"incomplete_details": nil, "instructions": nil, "temperature": nil, "top_p": nil,
		},
	}))
}

// responseErrorCode returns a code from the closed list that the Responses API has for the error of a response. OpenAI also sends
// two codes that the list lacks, and Codex acts on them.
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
