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
	begin(*engineResponse)
	add(resp *engineResponse, t tokens, text string)
	end(*engineResponse)
	// whole returns the JSON fields of a non-streaming response.
	whole(*engineResponse) string
}

var dialects = map[apiPath]dialect{
	chatAPI: choicesDialect{isChat: true}, completionsAPI: choicesDialect{},
	responsesAPI: responsesDialect{}, messagesAPI: messagesDialect{}, ollamaAPI: ollamaDialect{},
}

// engineResponse is the response that an engine is writing for one request.
type engineResponse struct {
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

func newEngineResponse(w http.ResponseWriter, api apiPath, body map[string]gjson.Result) *engineResponse {
	resp := &engineResponse{
		w: w, api: api, stream: body["stream"].Bool(), logprobs: "null",
		includeUsage: body["stream_options"].Get("include_usage").Bool(), handsOver: isForPrefill(body),
	}
	resp.runningUsage = resp.includeUsage && body["stream_options"].Get("continuous_usage_stats").Bool()
	if body["logprobs"].Exists() {
		resp.logprobs = logprobs
	}
	return resp
}

func (resp *engineResponse) begin() {
	if !resp.stream {
		return
	}
	resp.w.Header().Set("Content-Type", "text/event-stream")
	if resp.api == ollamaAPI {
		resp.w.Header().Set("Content-Type", "application/x-ndjson")
	}
	dialects[resp.api].begin(resp)
	resp.w.(http.Flusher).Flush()
}

func (resp *engineResponse) add(t tokens) {
	text := strings.Repeat(tokenText, t.count)
	if resp.outputTokens == 0 {
		resp.cachedTokens = t.cached // vLLM reports the cached tokens of the sequence that produces output first.
	}
	if resp.stream {
		dialects[resp.api].add(resp, t, text)
		resp.w.(http.Flusher).Flush()
	}
	resp.outputTokens += t.count
	resp.texts[t.sequence] += text
}

func (resp *engineResponse) end() {
	if resp.stream {
		dialects[resp.api].end(resp)
		resp.w.(http.Flusher).Flush()
		return
	}
	fields := dialects[resp.api].whole(resp)
	if resp.handsOver {
		fields += handOver
	}
	resp.w.Header().Set("Content-Type", "application/json")
	resp.w.Header().Set("Content-Length", strconv.Itoa(len(fields)+len("{}")))
	fmt.Fprint(resp.w, "{", fields, "}")
}

// fail reports an engine error that occurs before the first token. Depending on the defect, it sends an error status,
// or opens the stream and then fails it.
func (resp *engineResponse) fail(d defect) {
	details := `"error":{"code":"server_error","type":"server_error","message":"The engine has failed."}`
	if d.Status != http.StatusInternalServerError {
		details = fmt.Sprintf(`"error":{"code":%d,"type":"BadRequestError","message":"The engine has failed."}`, d.Status)
	}
	if d.ClosesResponses && resp.stream && resp.api == responsesAPI {
		resp.begin()
		panic(http.ErrAbortHandler)
	}
	if !d.InEvent || !resp.stream || resp.api == ollamaAPI {
		refuse(resp.w, d.Status, "The engine has failed.")
		return
	}
	resp.begin()
	switch resp.api {
	case responsesAPI:
		resp.event("response.failed", `,"response":{`+responseHead+resp.modelField()+`,"status":"failed","output":[],`+details+`}`)
	case messagesAPI:
		resp.event("error", ","+details)
	default:
		resp.data(details)
	}
}

func (resp *engineResponse) modelField() string { return `"model":"` + resp.model + `"` }

func (resp *engineResponse) data(fields string) { fmt.Fprint(resp.w, "data: {", fields, "}\n\n") }

// event writes a named server-sent event. further contains additional JSON fields, each preceded by a comma.
func (resp *engineResponse) event(name, further string) {
	if resp.api == responsesAPI {
		further += fmt.Sprint(`,"sequence_number":`, resp.events)
	}
	resp.events++
	fmt.Fprintf(resp.w, "event: %[1]s\ndata: {\"type\":%[1]q%s}\n\n", name, further)
}

// choicesDialect is the format of the Chat Completions and Completions APIs.
type choicesDialect struct{ isChat bool }

func (choicesDialect) begin(*engineResponse) {}

func (d choicesDialect) add(resp *engineResponse, t tokens, text string) {
	if d.isChat && resp.texts[t.sequence] == "" {
		role := fmt.Sprintf(`{"index":%d,"delta":{"role":"assistant","content":""},"finish_reason":null}`, t.sequence)
		resp.data(d.fields(resp, role) + d.usageSoFar(resp, 0, d.cacheDetails(resp)))
	}
	fields := d.fields(resp, d.choice(resp, t.sequence, text, t.last)) + d.usageSoFar(resp, len(resp.texts[t.sequence])+t.count, "")
	if t.last && !resp.includeUsage {
		fields += fingerprint
	}
	resp.data(fields)
}

func (d choicesDialect) end(resp *engineResponse) {
	if resp.includeUsage {
		resp.data(d.fields(resp, "") + d.usage(resp) + fingerprint)
	}
	fmt.Fprint(resp.w, "data: [DONE]\n\n")
}

func (d choicesDialect) whole(resp *engineResponse) string {
	var choices []string
	for sequence, text := range resp.texts {
		choices = append(choices, d.choice(resp, sequence, text, true))
	}
	return d.fields(resp, strings.Join(choices, ",")) + d.usage(resp) + fingerprint
}

func (d choicesDialect) fields(resp *engineResponse, choices string) string {
	kind := "text_completion"
	switch {
	case d.isChat && resp.stream:
		kind = "chat.completion.chunk"
	case d.isChat:
		kind = "chat.completion"
	}
	return `"id":"cmpl-1","object":"` + kind + `","created":1,` + resp.modelField() + `,"choices":[` + choices + `]`
}

func (d choicesDialect) choice(resp *engineResponse, index int, text string, last bool) string {
	content, reason := `"text":"`+text+`"`, "null"
	switch {
	case d.isChat && resp.stream:
		content = `"delta":{"content":"` + text + `"}`
	case d.isChat:
		content = `"message":{"role":"assistant","content":"` + text + `"}`
	}
	if last {
		reason = `"stop"`
	}
	return fmt.Sprintf(`{"index":%d,%s,"logprobs":%s,"finish_reason":%s}`, index, content, resp.logprobs, reason)
}

func (choicesDialect) cacheDetails(resp *engineResponse) string {
	if !resp.reportsCache {
		return ""
	}
	return fmt.Sprintf(`,"prompt_tokens_details":{"cached_tokens":%d}`, resp.cachedTokens)
}

func (d choicesDialect) usage(resp *engineResponse) string {
	return d.usageWith(resp, resp.outputTokens, d.cacheDetails(resp))
}

// usageSoFar returns the running usage of one choice, or "" if the request did not ask for it. Only the first event of
// a chat includes the details about cached tokens.
func (d choicesDialect) usageSoFar(resp *engineResponse, output int, details string) string {
	if !resp.runningUsage {
		return ""
	}
	return d.usageWith(resp, output, details)
}

func (choicesDialect) usageWith(resp *engineResponse, output int, details string) string {
	return fmt.Sprintf(`,"usage":{"prompt_tokens":%d,"completion_tokens":%d,"total_tokens":%d%s}`, resp.promptTokens, output, resp.promptTokens+output, details)
}

// responsesDialect is the format of OpenAI's Responses API. vLLM opens a Responses stream even while its engine is
// frozen.
type responsesDialect struct{}

const (
	responseHead = `"id":"resp_1","object":"response","created_at":1,`
	textPlace    = `,"item_id":"msg_1","output_index":0,"content_index":0`
)

func (responsesDialect) begin(resp *engineResponse) {
	for _, name := range []string{"response.created", "response.in_progress"} {
		resp.event(name, `,"response":{`+responseHead+resp.modelField()+`,"status":"in_progress","output":[],"usage":null}`)
	}
}

func (d responsesDialect) add(resp *engineResponse, _ tokens, text string) {
	if resp.outputTokens == 0 {
		resp.event("response.output_item.added", `,"output_index":0,"item":`+d.item(""))
	}
	resp.event("response.output_text.delta", textPlace+`,"delta":"`+text+`"`)
}

func (d responsesDialect) end(resp *engineResponse) {
	resp.event("response.output_text.done", textPlace+`,"text":"`+resp.texts[0]+`"`)
	resp.event("response.completed", `,"response":{`+d.whole(resp)+`}`)
}

func (d responsesDialect) whole(resp *engineResponse) string {
	return fmt.Sprintf(`%s,"status":"completed","output":[%s],"usage":{"input_tokens":%d,"output_tokens":%d,"total_tokens":%d}`,
		responseHead+resp.modelField(), d.item(resp.texts[0]), resp.promptTokens, resp.outputTokens, resp.promptTokens+resp.outputTokens)
}

func (responsesDialect) item(text string) string {
	return `{"id":"msg_1","type":"message","role":"assistant","content":[{"type":"output_text","text":"` + text + `"}]}`
}

// messagesDialect is the format of Anthropic's Messages API.
type messagesDialect struct{}

const messageHead = `"id":"msg_1","type":"message","role":"assistant",`

func (messagesDialect) begin(*engineResponse) {}

func (d messagesDialect) add(resp *engineResponse, _ tokens, text string) {
	if resp.outputTokens == 0 {
		resp.event("message_start", `,"message":{`+messageHead+resp.modelField()+`,"content":[],"stop_reason":null`+d.usage(resp)+`}`)
		resp.event("content_block_start", `,"index":0,"content_block":{"type":"text","text":""}`)
	}
	resp.event("content_block_delta", `,"index":0,"delta":{"type":"text_delta","text":"`+text+`"}`)
}

func (d messagesDialect) end(resp *engineResponse) {
	resp.event("content_block_stop", `,"index":0`)
	resp.event("message_delta", `,"delta":{"stop_reason":"end_turn"}`+d.usage(resp))
	resp.event("message_stop", "")
}

func (d messagesDialect) whole(resp *engineResponse) string {
	return messageHead + resp.modelField() + `,"content":[{"type":"text","text":"` + resp.texts[0] + `"}],"stop_reason":"end_turn"` + d.usage(resp)
}

func (messagesDialect) usage(resp *engineResponse) string {
	return fmt.Sprintf(`,"usage":{"input_tokens":%d,"output_tokens":%d}`, resp.promptTokens, resp.outputTokens)
}

// ollamaDialect is the format of Ollama's chat API.
type ollamaDialect struct{}

func (ollamaDialect) begin(*engineResponse) {}

func (d ollamaDialect) add(resp *engineResponse, _ tokens, text string) {
	fmt.Fprint(resp.w, "{", d.message(resp, text), `,"done":false}`, "\n")
}

func (d ollamaDialect) end(resp *engineResponse) {
	fmt.Fprint(resp.w, "{", d.message(resp, ""), d.done(resp), "}\n")
}

func (d ollamaDialect) whole(resp *engineResponse) string {
	return d.message(resp, resp.texts[0]) + d.done(resp)
}

func (ollamaDialect) message(resp *engineResponse, text string) string {
	return resp.modelField() + `,"created_at":"2000-01-01T00:00:00Z","message":{"role":"assistant","content":"` + text + `"}`
}

func (ollamaDialect) done(resp *engineResponse) string {
	return fmt.Sprintf(`,"done":true,"done_reason":"stop","prompt_eval_count":%d,"eval_count":%d`, resp.promptTokens, resp.outputTokens)
}
