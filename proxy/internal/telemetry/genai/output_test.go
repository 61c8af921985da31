package genai

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
)

func events(data ...string) string { return "data: " + strings.Join(data, "\n\ndata: ") + "\n\n" }

func unlimited(int) bool { return true }

func begin(path, contentType string, limit int, reserve func(int) bool) *Output {
	o := NewOutput(inference.Of(http.MethodPost, "/v1/"+path), limit, reserve)
	o.Begin(http.StatusOK, http.Header{"Content-Type": {contentType}})
	return o
}

// assemble overwrites each part after it is written, as the proxy does with its buffer.
func assemble(t testing.TB, c *Content, path, contentType string, limit int, parts ...string) *Output {
	t.Helper()
	o := begin(path, contentType, limit, unlimited)
	for _, part := range parts {
		buffer := []byte(part)
		o.Write(buffer)
		clear(buffer)
	}
	o.Finish(c, true)
	c.Fit(limit)
	wantValid(t, c, limit)
	return o
}

func chunk(index int, delta string) string {
	return fmt.Sprintf(`{"id":"r1","model":"m","choices":[{"index":%d,"delta":%s,"finish_reason":null}]}`, index, delta)
}

func reply(reason, parts string) string {
	return fmt.Sprintf(`{"role":"assistant","parts":[%s],"finish_reason":%q}`, parts, reason)
}

const (
	allParts   = `{"type":"reasoning","content":"Hm."},{"type":"text","content":"One \"🚢\"."},{"type":"tool_call","id":"c1","name":"tide","arguments":{"port":"Kiel"}}`
	finalItems = `[{"type":"reasoning","content":[{"type":"reasoning_text","text":"Hm."}],"summary":[]},
		{"type":"message","id":"m1","status":"completed","role":"assistant","content":[{"type":"output_text","text":"One \"🚢\"."}]},
		{"type":"function_call","call_id":"c1","name":"tide","arguments":"{\"port\":\"Kiel\"}"}]`
)

var responsesDeltas = []string{
	`{"type":"response.created","response":{"id":"r1","model":"m","output":[]}}`,
	`{"type":"response.reasoning_text.delta","output_index":0,"content_index":0,"delta":"Hm."}`,
	`{"type":"response.output_text.delta","output_index":1,"content_index":0,"delta":"One "}`,
	`{"type":"response.output_text.delta","output_index":1,"content_index":0,"delta":"\"🚢\"."}`,
	`{"type":"response.output_item.added","output_index":2,"item":{"type":"function_call","call_id":"early","name":"tide","arguments":""}}`,
	`{"type":"response.function_call_arguments.delta","output_index":2,"delta":"{\"port\":"}`,
}

func TestARefusalIsMarkedText(t *testing.T) {
	for name, tc := range map[string]struct{ path, contentType, body string }{
		"chat":        {"chat/completions", "application/json", `{"choices":[{"message":{"role":"assistant","refusal":"No."},"finish_reason":"stop"}]}`},
		"chat stream": {"chat/completions", "text/event-stream", events(chunk(0, `{"refusal":"No."}`), `{"choices":[{"index":0,"finish_reason":"stop"}]}`)},
		"responses":   {"responses", "application/json", `{"status":"completed","output":[{"role":"assistant","content":[{"type":"refusal","refusal":"No."}]}]}`},
	} {
		var c Content
		assemble(t, &c, tc.path, tc.contentType, 1<<20, tc.body)
		if got, want := c.Output(), "["+reply("stop", `{"type":"text","content":"No.","refusal":true}`)+"]"; got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestEveryAPIGivesTheSameOutput(t *testing.T) {
	for name, body := range map[string]string{
		"chat/completions": `{"id":"r1","model":"m","usage":{"prompt_tokens":7,"completion_tokens":9},"choices":[{"finish_reason":"tool_calls","message":{"role":"assistant",
			"content":"One \"🚢\".","reasoning":"Hm.","annotations":[],"tool_calls":[{"id":"c1","function":{"name":"tide","arguments":"{\"port\":\"Kiel\"}"}}]}}]}`,
		"chat/completions stream": ": keep-alive\n\n" + events(
			chunk(0, `{"role":"assistant","content":""}`), chunk(0, `{"reasoning_content":"Hm"}`), chunk(0, `{"reasoning_content":"."}`),
			chunk(0, `{"content":"One"}`), chunk(0, `{"content":" \"\ud83d"}`), chunk(0, `{"content":"\udea2\"."}`),
			chunk(0, `{"tool_calls":[{"index":0,"id":"c1","function":{"name":"tide"}}]}`),
			chunk(0, `{"tool_calls":[{"index":0,"function":{"arguments":"{\"port\":"}}]}`), chunk(0, `{"tool_calls":[{"index":0,"function":{"arguments":"\"Kiel\"}"}}]}`),
			`{"choices":[{"index":0,"delta":{},"finish_reason":"tool_calls"}]}`, `{"choices":[],"usage":{"prompt_tokens":7,"completion_tokens":9}}`, "[DONE]"),
		"responses": `{"id":"r1","model":"m","status":"completed","usage":{"input_tokens":7,"output_tokens":9},"output":` + finalItems + `}`,
		"responses stream": events(append(slices.Clone(responsesDeltas),
			`{"type":"response.completed","response":{"status":"completed","usage":{"input_tokens":7,"output_tokens":9},"output":`+strings.ReplaceAll(finalItems, "\n", "")+`}}`)...),
		"messages": `{"id":"r1","model":"m","stop_reason":"tool_use","usage":{"input_tokens":3,"cache_read_input_tokens":4,"output_tokens":9},"content":[
			{"type":"thinking","thinking":"Hm."},{"type":"text","text":"One \"🚢\"."},{"type":"tool_use","id":"c1","name":"tide","input":{"port":"Kiel"}}]}`,
		"messages stream": strings.ReplaceAll(events(
			`{"type":"message_start","message":{"id":"r1","model":"m","usage":{"input_tokens":7,"output_tokens":1}}}`, `{"type":"ping"}`,
			`{"type":"content_block_start","index":0,"content_block":{"type":"thinking","thinking":""}}`,
			`{"type":"content_block_delta","index":0,"delta":{"type":"thinking_delta","thinking":"Hm."}}`,
			`{"type":"content_block_delta","index":0,"delta":{"type":"signature_delta","signature":"s"}}`,
			`{"type":"content_block_delta","index":1,"delta":{"type":"text_delta","text":"One "}}`,
			`{"type":"content_block_delta","index":1,"delta":{"type":"text_delta","text":"\"🚢\"."}}`,
			`{"type":"content_block_start","index":2,"content_block":{"type":"tool_use","id":"c1","name":"tide","input":{}}}`,
			`{"type":"content_block_delta","index":2,"delta":{"type":"input_json_delta","partial_json":"{\"port\":\"Kiel\"}"}}`,
			`{"type":"message_delta","delta":{"stop_reason":"tool_use"},"usage":{"output_tokens":9}}`, `{"type":"message_stop"}`), "\n", "\r\n"),
	} {
		path, isStream := strings.CutSuffix(name, " stream")
		contentType := map[bool]string{false: "application/json", true: "text/event-stream; charset=utf-8"}[isStream]
		for _, size := range []int{1, 7, 100, len(body)} {
			t.Run(fmt.Sprintf("%s/%d", name, size), func(t *testing.T) {
				var parts []string
				for part := range slices.Chunk([]byte(body), size) {
					parts = append(parts, string(part))
				}
				var c Content
				o := assemble(t, &c, path, contentType, roomy, parts...)
				wantJSON(t, "output", c.Output(), "["+reply("tool_call", allParts)+"]")
				if want := (Summary{ID: "r1", Model: "m", InputTokens: 7, OutputTokens: 9}); o.Summary != want || c.Truncated {
					t.Errorf("got %+v with Truncated %t, want %+v", o.Summary, c.Truncated, want)
				}
			})
		}
	}
}

func TestOtherOutputs(t *testing.T) {
	const stream, document = "text/event-stream", "application/json"
	text := func(s string) string { return `{"type":"text","content":"` + s + `"}` }
	for name, tc := range map[string]struct{ path, contentType, body, want, failure string }{
		"choices alternate": {
			path: "chat/completions", contentType: stream,
			body: events(chunk(1, `{"content":"0"}`), chunk(0, `{"content":"m"}`), chunk(1, `{"content":"1"}`), chunk(1, `{"content":"2"}`), chunk(0, `{"content":"n"}`)),
			want: reply("error", text("mn")) + "," + reply("error", text("012")),
		},
		"a completion": {
			path: "completions", contentType: stream, body: events(`{"choices":[{"text":"a"}]}`, `{"choices":[{"text":"b","finish_reason":"length"}]}`),
			want: reply("length", text("ab")),
		},
		"tool calls without an index": {
			path: "chat/completions", contentType: stream,
			body: events(chunk(0, `{"tool_calls":[{"id":"c1","function":{"name":"read"}}]}`), chunk(0, `{"tool_calls":[{"function":{"arguments":"a"}}]}`),
				chunk(0, `{"tool_calls":[{"id":"c2","function":{"name":"delete"}}]}`), chunk(0, `{"tool_calls":[{"function":{"arguments":"b"}}]}`)),
			want: reply("error", `{"type":"tool_call","id":"c1","name":"read","arguments":"a"},{"type":"tool_call","id":"c2","name":"delete","arguments":"b"}`),
		},
		"an extension in a delta": {
			path: "chat/completions", contentType: stream, body: events(chunk(0, `{"audio":{"transcript":"Hi"}}`), `{"choices":[{"finish_reason":"stop"}]}`),
			want: reply("stop", text(`{\"audio\":{\"transcript\":\"Hi\"}}\n`)),
		},
		"an empty completion": {path: "completions", contentType: document, body: `{"choices":[{"text":"","finish_reason":"stop"}]}`, want: reply("stop", "")},
		"an interrupted Responses stream": {
			path: "responses", contentType: stream,
			body: events(append(slices.Clone(responsesDeltas), `{"type":"error","code":"answer_cut","message":"it broke"}`)...),
			want: reply("error", `{"type":"reasoning","content":"Hm."},`+text(`One \"🚢\".`)+`,{"type":"tool_call","id":"early","name":"tide","arguments":"{\"port\":"}`), failure: "it broke",
		},
		"a Responses stream at its limit": {
			path: "responses", contentType: stream,
			body: events(responsesDeltas[2], `{"type":"response.incomplete","response":{"status":"incomplete","incomplete_details":{"reason":"max_output_tokens"},"output":[]}}`),
			want: reply("length", text("One ")),
		},
		"another API":            {path: "generate", contentType: document, body: `{"text":"a"}`, want: reply("stop", text(`{\"text\":\"a\"}`))},
		"another API's stream":   {path: "completion", contentType: stream, body: events(`{"content":"a"}`, "b"), want: reply("stop", text(`{\"content\":\"a\"}\nb\n`))},
		"text labeled as events": {path: "generate", contentType: stream, body: "plain", want: reply("stop", text("plain"))},
		"embeddings":             {path: "embeddings", contentType: document, body: `{"data":[{"embedding":[1]}]}`},
		"speech": {
			path: "audio/speech", contentType: "audio/mpeg", body: "sound", want: reply("stop", `{"type":"blob","modality":"audio","mime_type":"audio/mpeg","content":"","size":5}`),
		},
		"images": {
			path: "images/generations", contentType: document, body: `{"data":[{"b64_json":"AAAA"}]}`,
			want: reply("stop", `{"type":"blob","modality":"image","mime_type":"application/json","content":"","size":30}`),
		},
	} {
		t.Run(name, func(t *testing.T) {
			var c Content
			o := assemble(t, &c, tc.path, tc.contentType, roomy, tc.body)
			if tc.want != "" {
				tc.want = "[" + tc.want + "]"
			}
			wantJSON(t, "output", c.Output(), tc.want)
			if (o.Failure != nil) != (tc.failure != "") || o.Failure != nil && o.Failure.Message != tc.failure {
				t.Errorf("the failure is %+v, want %q", o.Failure, tc.failure)
			}
		})
	}
}

func TestALongResponseKeepsItsBeginning(t *testing.T) {
	const limit = 8 << 10
	for contentType, body := range map[string]string{
		"application/json":  `{"choices":[{"message":{"role":"assistant","content":"` + strings.Repeat("word ", limit) + `"}}]}`,
		"text/event-stream": strings.Repeat(events(chunk(0, `{"content":"word "}`)), limit),
	} {
		var c Content
		assemble(t, &c, "chat/completions", contentType, limit, body)
		isError := contentType == "application/json" && gjson.Get(c.Output(), "0.finish_reason").Str == "error"
		if text := gjson.Get(c.Output(), "0.parts.0.content").Str; !c.Truncated || isError || strings.Count(text, "word ") < limit/6 {
			t.Errorf("%s: Truncated is %t, and the text has %d bytes", contentType, c.Truncated, len(text))
		}
	}
}

func TestAStreamStaysWithinItsReservation(t *testing.T) {
	const reserved = 4 << 10
	for name, next := range map[string]func(i int) string{
		"text":             func(int) string { return events(chunk(0, `{"content":"word "}`)) },
		"invented choices": func(i int) string { return events(chunk(i, `{"content":"word "}`)) },
		"an endless event": func(int) string { return "data: word " },
	} {
		o := begin("chat/completions", "text/event-stream", roomy, func(total int) bool { return total <= reserved })
		for i := range 5000 {
			o.Write([]byte(next(i)))
		}
		held := cap(o.stream.splitter.Rest()) + cap(o.stream.template.event)
		for _, b := range o.stream.order {
			held += cap(b.text) + blockOverhead
		}
		var c Content
		if o.Finish(&c, true); held > reserved || !c.Truncated {
			t.Errorf("%s: the stream holds %d bytes, and Truncated is %t", name, held, c.Truncated)
		}
	}
}

func TestMalformedResponsesGiveValidJSON(t *testing.T) {
	const damage = "\"\\{}[],:u0 \n\x00\xff"
	item := `{"type":"response.output_item.done","output_index":2,"item":{"type":"function_call","name":"f","arguments":"{\"a\":[1]}","x":{"y":["\u00e9"]}}}`
	bodies := [][2]string{
		{"application/json", `{"status":"completed","x":[{"y":"\u0000"}],"output":` + finalItems + `}`},
		{"text/event-stream", events(append(slices.Clone(responsesDeltas), item, responsesDeltas[5])...)},
		{"text/event-stream", events(responsesDeltas[4], item, responsesDeltas[5], `{"type":"response.failed","response":{"output":[{"x":1}],"x":"y"}}`)},
		{"text/event-stream", events(chunk(0, `{"content":"\ud83d","x":[1],"tool_calls":[{"id":"c","x":{},"function":{"arguments":"{}"}}]}`))},
	}
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 8000 {
		contentType, body := bodies[i%len(bodies)][0], []byte(bodies[i%len(bodies)][1])
		for range 1 + random.IntN(4) {
			body[random.IntN(len(body))] = damage[random.IntN(len(damage))]
		}
		assemble(t, &Content{}, "responses", contentType, 4<<10, string(body))
	}
}
