package genai

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
)

// convert returns the record of a request, or of a response if the path is set. A response that starts with "data:" is a stream.
func convert(t *testing.T, path, body string) *Content {
	t.Helper()
	if path == "" {
		return read(t, body, roomy)
	}
	contentType := "application/json"
	if strings.HasPrefix(body, "data:") {
		contentType = "text/event-stream"
	}
	var c Content
	assemble(t, &c, path, contentType, roomy, body)
	return &c
}

func allAttributes(c *Content) string {
	return c.SystemInstructions() + c.Tools() + c.Messages() + c.Parameters() + c.Output()
}

func inMessage(parts string) string {
	return `{"messages":[{"role":"user","content":[` + parts + `]}]}`
}

// Each $ is replaced with a different word, and each ... with an unknown member that holds another one.
func TestAllReadableTextIsRecorded(t *testing.T) {
	for name, tc := range map[string]struct{ path, body string }{
		"file names": {body: inMessage(`{"type":"file","file":{"filename":"$","file_data":"data:application/pdf;base64,AAAA","file_id":"$",...},...},
			{"type":"input_file","filename":"$","file_id":"$"},{"type":"image_url","image_url":{"url":"https://example.com/$",...},...}`)},
		"documents": {body: inMessage(`{"type":"document","title":"$","context":"$","source":{"type":"text","data":"$",...}},
			{"type":"document","title":"$","source":{"type":"base64","data":"AAAA"}},{"type":"document","source":{"type":"content","content":"$"}}`)},
		"parts": {body: inMessage(`{"type":"text","text":"$","citations":[{"cited_text":"$"}],...},{"type":"thinking","thinking":"$",...},
			{"type":"refusal","refusal":"$",...},{"type":"tool_use","id":"$","name":"$","input":{...},...},
			{"type":"tool_result","tool_use_id":"$","content":[{"type":"text","text":"$",...}],...},{"type":"text","text":"$","text":"$"}`)},
		"messages": {body: `{"model":["$"],"system":[{"type":"text","text":"$",...}],"messages":[{"role":"tool","name":"$","tool_call_id":["$"],"content":"$",...},
			{"role":"assistant","name":["$"],"tool_calls":["$",{"id":"$","function":{"name":"$","arguments":"$",...},...}],"function_call":{"name":"$",...}}]}`},
		"items": {body: `{"input":[{"type":"tool_search_output","call_id":"$","tools":[{"type":"function","name":"$","description":"$"}]},
			{"type":"function_call","name":"$","arguments":"$","input":"$",...},{"type":"function_call_output","output":"$",...},
			{"type":"reasoning","summary":["$",{"text":"$",...}],...},{"type":"image_generation_call","result":"AAAA","revised_prompt":"$"}]}`},
		"a prompt in an ID": {body: inMessage(`{"type":"text","text":"$","id":"` + strings.Repeat("word ", 30) + `$"}`)},
		"tools":             {body: `{"tools":["$",{"type":"function","function":{"name":"$",...},...},{"type":["$"],"name":["$"]}]}`},
		"chat": {"chat/completions", `{"choices":[{"message":{"role":"assistant","content":"$","annotations":[{"title":"$"}],...},"text":"$",...}],
			"citations":["$"],...}`},
		"JSON Lines": {"chat/completions", `{"choices":[{"text":"$"}]}` + "\n" + `{"choices":[{"text":"$"}]}`},
		"Responses":  {"responses", `{"output":[{"role":"assistant","content":[{"type":"output_text","text":"$","annotations":[{"title":"$"}]}],...}],...}`},
		"Messages":   {"messages", `{"content":[{"type":"text","text":"$","citations":[{"cited_text":"$"}]}],"stop_details":{"explanation":"$"}}`},
		"chat stream": {"chat/completions", events(`{"choices":[{"delta":{"content":"$","annotations":[{"title":"$"}],...},"text":"$",...}],"citations":["$"]}`,
			chunk(0, `{"reasoning":"$","reasoning_content":"$"}`), chunk(0, `{"tool_calls":[{"id":"$","function":{"name":"$","arguments":{...},...},...}]}`),
			`{"error":{"message":"It broke."}}`, `{...}`)},
		"Messages stream": {"messages", events(`{"type":"message_start","message":{"content":[{"type":"text","text":"$"}],...}}`,
			`{"type":"content_block_start","index":1,"content_block":{"type":"text","text":"$",...},...}`,
			`{"type":"content_block_delta","index":1,"delta":{"type":"citations_delta","citation":{"cited_text":"$"}}}`,
			`{"type":"content_block_delta","index":1,"delta":{"type":"new_delta",...}}`,
			`{"type":"content_block_start","index":2,"content_block":{"type":"mcp_tool_use","name":"$","server_name":"$","input":{...}}}`,
			`{"type":"content_block_start","index":3,"content_block":{"type":"web_search_tool_result","content":[{"title":"$"}]}}`,
			`{"type":"message_delta","delta":{"stop_reason":"end_turn",...},...}`)},
		"interrupted Responses stream": {"responses", events(`{"type":"response.output_text.delta","output_index":0,"delta":"$",...}`,
			`{"type":"response.output_text.annotation.added","output_index":0,"annotation":{"title":"$"}}`,
			`{"type":"response.output_item.done","output_index":0,"item":{"type":"message","role":"assistant","content":"Repeated.",...}}`,
			`{"type":"response.output_item.done","output_index":1,"item":{"type":"message","role":"assistant","content":"$"}}`,
			`{"type":"response.output_item.added","output_index":2,"item":{"type":"function_call","name":"f"}}`,
			`{"type":"response.output_item.done","output_index":2,"item":{"type":"function_call","name":"f","arguments":"$"}}`)},
		"Responses stream": {"responses", events(`{"type":"response.completed","response":{"output":[{"role":"assistant","content":"$",...}],...}}`)},
	} {
		t.Run(name, func(t *testing.T) {
			body := strings.ReplaceAll(tc.body, "...", `"unknown":"$"`)
			words := make([]string, strings.Count(body, "$"))
			for i := range words {
				words[i] = fmt.Sprintf("word-%d-", i)
				body = strings.Replace(body, "$", words[i], 1)
			}
			recorded := allAttributes(convert(t, tc.path, body))
			for _, word := range words {
				if count := strings.Count(recorded, word); count != 1 {
					t.Errorf("%s is recorded %d times\nsent: %s\nrecorded: %s", word, count, body, recorded)
				}
			}
		})
	}
}

func TestOmissionsAreNamed(t *testing.T) {
	const logprobs = `"logprobs":[{"token":"hidden"}]`
	for _, tc := range []struct{ want, path, body string }{
		{"binary_data", "", `{"image_data":"hidden` + png + `"}`},
		{"credentials", "", `{"api_key":"hidden","X-Access-Key":"hidden","Key":"hidden"}`},
		{"credentials url_parts", "", `{"input":[{"type":"tool_search_output","tools":[{"type":"mcp","authorization":"hidden","server_url":"https://example.com/hidden"}]}]}`},
		{"url_parts", "", inMessage(`{"type":"image_url","image_url":{"url":"https://example.com/a.png?hidden"}}`)},
		{"media", "", inMessage(`{"type":"input_audio","input_audio":{"data":"hidden"}}`)},
		{"encrypted_reasoning", "", `{"input":[{"type":"reasoning","encrypted_content":"hidden"}]}`},
		{"encrypted_reasoning signatures", "messages", `{"content":[{"type":"thinking","signature":"hidden"},{"type":"redacted_thinking","data":"hidden"}]}`},
		{"encrypted_reasoning signatures", "messages", events(`{"type":"content_block_delta","delta":{"type":"signature_delta","signature":"hidden"}}`,
			`{"type":"content_block_start","content_block":{"type":"redacted_thinking","data":"hidden"}}`)},
		{"logprobs", "completions", `{"choices":[{"text":"a",` + logprobs + `}]}`},
		{"logprobs", "completions", events(`{"choices":[{"text":"a",` + logprobs + `}]}`)},
		{"logprobs", "responses", `{"output":[{"role":"assistant","content":[{"type":"output_text","text":"a",` + logprobs + `}]}]}`},
		{"logprobs", "responses", events(`{"type":"response.output_text.delta","delta":"a",` + logprobs + `}`)},
		{"media", "responses", events(`{"type":"response.output_item.done","item":{"type":"image_generation_call","result":"hidden` + png + `"}}`)},
		{"stream_events", "responses", events(`{"type":"response.audio.delta","delta":"hidden"}`)},
		{"stream_events", "responses", events(`{"type":"response.mcp_call_arguments.delta","delta":"hidden"}`)},
		{"error_details", "completions", events(`{"error":{"message":"It broke.","trace":"hidden"}}`)},
		{"embeddings", "embeddings", `{"data":"hidden"}`},
		{"scores", "rerank", `{"results":"hidden"}`},
		{"media media_metadata", "images/generations", `{"data":[{"revised_prompt":"hidden"}]}`},
	} {
		c := convert(t, tc.path, tc.body)
		want, _ := json.Marshal(strings.Fields(tc.want))
		if c.Omitted() != string(want) || strings.Contains(allAttributes(c), "hidden") || c.Truncated {
			t.Errorf("%s\nomits %s, want %s; Truncated is %t, and the record has %s", tc.body, c.Omitted(), want, c.Truncated, allAttributes(c))
		}
	}
}

func TestOmissionsOfResponsesThatAreNotConverted(t *testing.T) {
	for _, tc := range []struct {
		status               int
		encoding, body, want string
	}{
		{http.StatusOK, "gzip", "data", `["compressed_response"]`},
		{http.StatusBadRequest, "", `{"error":{"message":"No.","type":"invalid","param":"n","code":400}}`, ""},
		{http.StatusBadRequest, "", `{"detail":"The whole body becomes the message."}`, ""},
		{http.StatusBadRequest, "", `{"error":{"message":"No.","failed_generation":"text"}}`, `["error_details"]`},
		{http.StatusBadGateway, "", strings.Repeat("a", MaxErrorMessage+1), `["error_details"]`},
	} {
		o := NewOutput(inference.Of(http.MethodPost, "/v1/completions"), roomy, unlimited)
		header := http.Header{}
		if tc.encoding != "" {
			header.Set("Content-Encoding", tc.encoding)
		}
		o.Begin(tc.status, header)
		o.Write([]byte(tc.body))
		var c Content
		o.Finish(&c, true)
		if c.Omitted() != tc.want {
			t.Errorf("%.80s omits %q, want %q", tc.body, c.Omitted(), tc.want)
		}
	}
}

func TestBookkeepingLeavesNoTrace(t *testing.T) {
	const envelope = `"id":"r1","object":"chat.completion","created":1,"model":"m","service_tier":"default","system_fingerprint":"fp","prompt_logprobs":null`
	const echo = `"instructions":"Be brief.","tools":[{"type":"web_search"}],"text":{"format":{"type":"text"}},"top_p":1,"store":true,"status":"completed"`
	const item = `{"type":"message","id":"m1","status":"completed","role":"assistant","content":[{"type":"output_text","text":"Hi","annotations":[],"logprobs":[]}]}`
	for _, tc := range []struct{ path, body string }{
		{"", inMessage(`{"type":"text","text":"Hi","cache_control":{"type":"ephemeral"}}`)},
		{"chat/completions", `{` + envelope + `,"choices":[{"index":0,"message":{"role":"assistant","content":"Hi","tool_calls":[]},"logprobs":null,"stop_reason":2}]}`},
		{"chat/completions", events(`{` + envelope + `,"obfuscation":"x","choices":[{"index":0,"delta":{"role":"assistant","content":"Hi"},"logprobs":null}]}`)},
		{"responses", `{` + echo + `,"output":[` + item + `]}`},
		{"responses", events(`{"type":"response.created","response":{`+echo+`}}`, `{"type":"response.web_search_call.searching","item_id":"w1","output_index":1}`,
			`{"type":"response.content_part.added","part":{"type":"output_text"}}`, `{"type":"response.output_text.delta","item_id":"m1","sequence_number":3,"delta":"Hi"}`,
			`{"type":"response.output_text.done","text":"Hi"}`, `{"type":"response.output_item.done","item":`+item+`}`, `{"type":"response.completed","response":{`+echo+`}}`)},
		{"messages", `{"type":"message","role":"assistant","content":[{"type":"text","text":"Hi","citations":null}],"stop_reason":"end_turn","stop_sequence":null}`},
		{"messages", events(`{"type":"message_start","message":{"type":"message","role":"assistant","content":[]}}`,
			`{"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"Hi"}}`, `{"type":"content_block_stop","index":0}`, `{"type":"message_stop"}`)},
	} {
		c := convert(t, tc.path, tc.body)
		if !strings.Contains(allAttributes(c), `"parts":[{"type":"text","content":"Hi"}]`) || c.Omitted() != "" {
			t.Errorf("%s\nomits %q, and the record has %s", tc.body, c.Omitted(), allAttributes(c))
		}
	}
}

func TestRepeatedAdditionsDoNotDisplaceTheTextOfAStream(t *testing.T) {
	const limit, count = 16 << 10, 1000
	var same, growing []string
	for i := range count {
		same = append(same, fmt.Sprintf(`{"created":%d,"citations":["source"],"choices":[{"delta":{"content":"word "}}]}`, i))
		growing = append(growing, `{"choices":[{"delta":{"content":"word "},"message":{"content":"`+strings.Repeat("x ", i)+`"}}]}`)
	}
	for want, chunks := range map[string][]string{"": same, `["stream_events"]`: growing} {
		var c Content
		assemble(t, &c, "chat/completions", "text/event-stream", limit, events(chunks...))
		if strings.Count(c.Output(), "word ") != count || strings.Count(c.Output(), "source") > 1 || c.Truncated || c.Omitted() != want {
			t.Errorf("the record omits %q, want %q; Truncated is %t, and the output is %s", c.Omitted(), want, c.Truncated, c.Output())
		}
	}
}

func TestTheListOfAllOmissionsIsSortedAndBounded(t *testing.T) {
	all := (omittedURLParts<<1 - 1).String()
	var names []string
	if err := json.Unmarshal([]byte(all), &names); err != nil || !slices.IsSorted(names) || len(all) != MaxOmittedSize {
		t.Errorf("the list is %s, and MaxOmittedSize is %d: %v", all, MaxOmittedSize, err)
	}
}
