package simulation

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// This file writes an engine's responses in each API. The events have the same order and fields as the recordings in
// package enginerecordings.

// apiPath identifies an API by its URL path.
type apiPath string

const (
	chatAPI        apiPath = "/v1/chat/completions"
	completionsAPI apiPath = "/v1/completions"
	responsesAPI   apiPath = "/v1/responses"
	messagesAPI    apiPath = "/v1/messages"
	// ollamaAPI streams lines of JSON instead of server-sent events.
	ollamaAPI apiPath = "/api/chat"
)

const (
	// tokenText is the text of every generated token. It occurs nowhere else in a response, so a client can count the
	// tokens.
	tokenText = "~"
	// fingerprint is a field in the last event of a vLLM stream. If the client asked for usage, that event is the usage
	// event.
	fingerprint = `,"system_fingerprint":"vllm-1"`
	// handOver is the field in which a prefill server names the KV cache blocks that it keeps for the decode server.
	handOver = `,"kv_transfer_params":{"do_remote_prefill":true,"remote_block_ids":[1],"remote_engine_id":"prefill"}`
)

// logprobs pads an event to the size of everything that a real engine sends in one step for a sequence with many
// alternative tokens.
var logprobs = `{"tokens":["` + strings.Repeat("x", 24<<10) + `"]}`

// dialect writes responses in the format of one API.
type dialect interface {
	// begin, add and end write a stream. begin is called before the engine has generated anything, add for each batch
	// of tokens, and end after the last token.
	begin(*answer)
	add(a *answer, t tokens, text string)
	end(*answer)
	// whole returns the JSON fields of a non-streaming response.
	whole(*answer) string
}

var dialects = map[apiPath]dialect{
	chatAPI: choicesDialect{isChat: true}, completionsAPI: choicesDialect{},
	responsesAPI: responsesDialect{}, messagesAPI: messagesDialect{}, ollamaAPI: ollamaDialect{},
}

// engineResponse is the response that an engine is writing for one request.
type answer struct {
	w     http.ResponseWriter
	api   apiPath
	model string
	// These fields hold the options that the request has set.
	stream, includeUsage, runningUsage, handsOver bool
	logprobs                                      string

	// texts contains the generated text of each sequence.
	texts                                            []string
	promptTokens, cachedTokens, outputTokens, events int
	// reportsCache simulates vLLM's flag --enable-prompt-tokens-details.
	reportsCache bool
}

func newAnswer(w http.ResponseWriter, api apiPath, body map[string]gjson.Result) *answer {
	a := &answer{
		w: w, api: api, stream: body["stream"].Bool(), logprobs: "null",
		includeUsage: body["stream_options"].Get("include_usage").Bool(), handsOver: isForPrefill(body),
	}
	a.runningUsage = a.includeUsage && body["stream_options"].Get("continuous_usage_stats").Bool()
	if body["logprobs"].Exists() {
		a.logprobs = logprobs
	}
	return a
}

func (a *answer) begin() {
	if !a.stream {
		return
	}
	a.w.Header().Set("Content-Type", "text/event-stream")
	if a.api == ollamaAPI {
		a.w.Header().Set("Content-Type", "application/x-ndjson")
	}
	dialects[a.api].begin(a)
	a.w.(http.Flusher).Flush()
}

func (a *answer) add(t tokens) {
	text := strings.Repeat(tokenText, t.count)
	if a.outputTokens == 0 {
		a.cachedTokens = t.cached // vLLM reports the cached tokens of the sequence that produces output first.
	}
	if a.stream {
		dialects[a.api].add(a, t, text)
		a.w.(http.Flusher).Flush()
	}
	a.outputTokens += t.count
	a.texts[t.sequence] += text
}

func (a *answer) end() {
	if a.stream {
		dialects[a.api].end(a)
		a.w.(http.Flusher).Flush()
		return
	}
	members := dialects[a.api].whole(a)
	if a.handsOver {
		members += handOver
	}
	a.w.Header().Set("Content-Type", "application/json")
	a.w.Header().Set("Content-Length", strconv.Itoa(len(members)+len("{}")))
	fmt.Fprint(a.w, "{", members, "}")
}

// fail reports an engine error that occurs before the first token. Depending on the defect, it sends an error status,
// or opens the stream and then fails it.
func (a *answer) fail(d defect) {
	details := `"error":{"code":"server_error","type":"server_error","message":"The engine has failed."}`
	if d.Status != http.StatusInternalServerError {
		details = fmt.Sprintf(`"error":{"code":%d,"type":"BadRequestError","message":"The engine has failed."}`, d.Status)
	}
	if d.ClosesResponses && a.stream && a.api == responsesAPI {
		a.begin()
		panic(http.ErrAbortHandler)
	}
	if !d.InEvent || !a.stream || a.api == ollamaAPI {
		refuse(a.w, d.Status, "The engine has failed.")
		return
	}
	a.begin()
	switch a.api {
	case responsesAPI:
		a.event("response.failed", `,"response":{`+responseHead+a.modelMember()+`,"status":"failed","output":[],`+details+`}`)
	case messagesAPI:
		a.event("error", ","+details)
	default:
		a.data(details)
	}
}

func (a *answer) modelMember() string { return `"model":"` + a.model + `"` }

func (a *answer) data(members string) { fmt.Fprint(a.w, "data: {", members, "}\n\n") }

// event writes a named server-sent event. further contains additional JSON fields, each preceded by a comma.
func (a *answer) event(name, further string) {
	if a.api == responsesAPI {
		further += fmt.Sprint(`,"sequence_number":`, a.events)
	}
	a.events++
	fmt.Fprintf(a.w, "event: %[1]s\ndata: {\"type\":%[1]q%s}\n\n", name, further)
}

// choicesDialect is the format of the Chat Completions and Completions APIs.
type choicesDialect struct{ isChat bool }

func (choicesDialect) begin(*answer) {}

func (d choicesDialect) add(a *answer, t tokens, text string) {
	if d.isChat && a.texts[t.sequence] == "" {
		role := fmt.Sprintf(`{"index":%d,"delta":{"role":"assistant","content":""},"finish_reason":null}`, t.sequence)
		a.data(d.members(a, role) + d.usageSoFar(a, 0, d.cacheDetails(a)))
	}
	members := d.members(a, d.choice(a, t.sequence, text, t.last)) + d.usageSoFar(a, len(a.texts[t.sequence])+t.count, "")
	if t.last && !a.includeUsage {
		members += fingerprint
	}
	a.data(members)
}

func (d choicesDialect) end(a *answer) {
	if a.includeUsage {
		a.data(d.members(a, "") + d.usage(a) + fingerprint)
	}
	fmt.Fprint(a.w, "data: [DONE]\n\n")
}

func (d choicesDialect) whole(a *answer) string {
	var choices []string
	for sequence, text := range a.texts {
		choices = append(choices, d.choice(a, sequence, text, true))
	}
	return d.members(a, strings.Join(choices, ",")) + d.usage(a) + fingerprint
}

func (d choicesDialect) members(a *answer, choices string) string {
	kind := "text_completion"
	switch {
	case d.isChat && a.stream:
		kind = "chat.completion.chunk"
	case d.isChat:
		kind = "chat.completion"
	}
	return `"id":"cmpl-1","object":"` + kind + `","created":1,` + a.modelMember() + `,"choices":[` + choices + `]`
}

func (d choicesDialect) choice(a *answer, index int, text string, last bool) string {
	content, reason := `"text":"`+text+`"`, "null"
	switch {
	case d.isChat && a.stream:
		content = `"delta":{"content":"` + text + `"}`
	case d.isChat:
		content = `"message":{"role":"assistant","content":"` + text + `"}`
	}
	if last {
		reason = `"stop"`
	}
	return fmt.Sprintf(`{"index":%d,%s,"logprobs":%s,"finish_reason":%s}`, index, content, a.logprobs, reason)
}

func (choicesDialect) cacheDetails(a *answer) string {
	if !a.reportsCache {
		return ""
	}
	return fmt.Sprintf(`,"prompt_tokens_details":{"cached_tokens":%d}`, a.cachedTokens)
}

func (d choicesDialect) usage(a *answer) string {
	return d.usageWith(a, a.outputTokens, d.cacheDetails(a))
}

// usageSoFar returns the running usage of one choice, or "" if the request did not ask for it. Only the first event of
// a chat includes the details about cached tokens.
func (d choicesDialect) usageSoFar(a *answer, output int, details string) string {
	if !a.runningUsage {
		return ""
	}
	return d.usageWith(a, output, details)
}

func (choicesDialect) usageWith(a *answer, output int, details string) string {
	return fmt.Sprintf(`,"usage":{"prompt_tokens":%d,"completion_tokens":%d,"total_tokens":%d%s}`, a.promptTokens, output, a.promptTokens+output, details)
}

// responsesDialect is the format of OpenAI's Responses API. vLLM opens a Responses stream even while its engine is
// frozen.
type responsesDialect struct{}

const (
	responseHead = `"id":"resp_1","object":"response","created_at":1,`
	textPlace    = `,"item_id":"msg_1","output_index":0,"content_index":0`
)

func (responsesDialect) begin(a *answer) {
	for _, name := range []string{"response.created", "response.in_progress"} {
		a.event(name, `,"response":{`+responseHead+a.modelMember()+`,"status":"in_progress","output":[],"usage":null}`)
	}
}

func (d responsesDialect) add(a *answer, _ tokens, text string) {
	if a.outputTokens == 0 {
		a.event("response.output_item.added", `,"output_index":0,"item":`+d.item(""))
	}
	a.event("response.output_text.delta", textPlace+`,"delta":"`+text+`"`)
}

func (d responsesDialect) end(a *answer) {
	a.event("response.output_text.done", textPlace+`,"text":"`+a.texts[0]+`"`)
	a.event("response.completed", `,"response":{`+d.whole(a)+`}`)
}

func (d responsesDialect) whole(a *answer) string {
	return fmt.Sprintf(`%s,"status":"completed","output":[%s],"usage":{"input_tokens":%d,"output_tokens":%d,"total_tokens":%d}`,
		responseHead+a.modelMember(), d.item(a.texts[0]), a.promptTokens, a.outputTokens, a.promptTokens+a.outputTokens)
}

func (responsesDialect) item(text string) string {
	return `{"id":"msg_1","type":"message","role":"assistant","content":[{"type":"output_text","text":"` + text + `"}]}`
}

// messagesDialect is the format of Anthropic's Messages API.
type messagesDialect struct{}

const messageHead = `"id":"msg_1","type":"message","role":"assistant",`

func (messagesDialect) begin(*answer) {}

func (d messagesDialect) add(a *answer, _ tokens, text string) {
	if a.outputTokens == 0 {
		a.event("message_start", `,"message":{`+messageHead+a.modelMember()+`,"content":[],"stop_reason":null`+d.usage(a)+`}`)
		a.event("content_block_start", `,"index":0,"content_block":{"type":"text","text":""}`)
	}
	a.event("content_block_delta", `,"index":0,"delta":{"type":"text_delta","text":"`+text+`"}`)
}

func (d messagesDialect) end(a *answer) {
	a.event("content_block_stop", `,"index":0`)
	a.event("message_delta", `,"delta":{"stop_reason":"end_turn"}`+d.usage(a))
	a.event("message_stop", "")
}

func (d messagesDialect) whole(a *answer) string {
	return messageHead + a.modelMember() + `,"content":[{"type":"text","text":"` + a.texts[0] + `"}],"stop_reason":"end_turn"` + d.usage(a)
}

func (messagesDialect) usage(a *answer) string {
	return fmt.Sprintf(`,"usage":{"input_tokens":%d,"output_tokens":%d}`, a.promptTokens, a.outputTokens)
}

// ollamaDialect is the format of Ollama's chat API.
type ollamaDialect struct{}

func (ollamaDialect) begin(*answer) {}

func (d ollamaDialect) add(a *answer, _ tokens, text string) {
	fmt.Fprint(a.w, "{", d.message(a, text), `,"done":false}`, "\n")
}

func (d ollamaDialect) end(a *answer) { fmt.Fprint(a.w, "{", d.message(a, ""), d.done(a), "}\n") }

func (d ollamaDialect) whole(a *answer) string { return d.message(a, a.texts[0]) + d.done(a) }

func (ollamaDialect) message(a *answer, text string) string {
	return a.modelMember() + `,"created_at":"2000-01-01T00:00:00Z","message":{"role":"assistant","content":"` + text + `"}`
}

func (ollamaDialect) done(a *answer) string {
	return fmt.Sprintf(`,"done":true,"done_reason":"stop","prompt_eval_count":%d,"eval_count":%d`, a.promptTokens, a.outputTokens)
}
