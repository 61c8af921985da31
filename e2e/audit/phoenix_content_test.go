package audit

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
)

const chatPath = "/v1/chat/completions"

// An agent has read a binary file. Every later request repeats that tool result, so it could hide the rest of the conversation.
func (p *phoenix) testNUL(t *testing.T) {
	messages := []object{
		{"role": "user", "content": "Show the file."},
		{"role": "assistant", "tool_calls": []object{{"id": "a", "type": "function", "function": object{"name": "cat", "arguments": "{}"}}}},
		{"role": "tool", "tool_call_id": "a", "content": "ELF\x00\x00"},
	}
	want := []message{
		{Role: "user", Parts: []part{{Type: "text", Content: "Show the file."}}},
		{Role: "assistant", Parts: []part{{Type: "tool_call", ID: "a", Name: "cat", Arguments: object{}}}},
		{Role: "tool", Parts: []part{{Type: "tool_call_response", ID: "a", Response: "ELF␀␀"}}},
	}
	for turn := range 3 {
		id := fmt.Sprint("turn-", turn)
		messages = append(messages, object{"role": "user", "content": id})
		want = append(want, message{Role: "user", Parts: []part{{Type: "text", Content: id}}})
		r := p.send(t, p.endpoints["http"], chatPath, id, string(toJSON(t, object{"model": modelName, "messages": messages})), shortResponse)
		wantAttribute(t, r, inputKey, want)
		if shown := r["llm.input_messages.2.message.content"]; shown != "ELF␀␀" || r[truncatedKey] != "" || r[omittedKey] != "" {
			t.Errorf("Phoenix shows the tool result %q in %v", shown, r)
		}
	}
}

// Each value is sent in all places where Phoenix parses JSON. It must not cost the record, or the display of the conversation.
func (p *phoenix) testUnusualContent(t *testing.T) {
	nested := func(depth int) string { return strings.Repeat(`{"a":`, depth) + "1" + strings.Repeat("}", depth) }
	for name, tc := range map[string]struct {
		value string
		// isOnlyInStrings is for values that the proxy does not parse in a request, which it would then record as raw text.
		isOnlyInStrings bool
	}{
		"NUL":             {value: `{"a\u0000":"\u0000"}`},
		"NUL-in-JSON":     {value: `{"a":"{\"b\":\"\\u0000\"}"}`},
		"lone-surrogates": {value: `{"\ud800":"\udc00 \ud800"}`},
		"noncharacters":   {value: `{"a":"\uffff\ufffe\u0001\u007f"}`},
		"huge-exponent":   {value: `{"a":1e999999,"b":-1e-999999}`},
		"long-number":     {value: `{"a":` + strings.Repeat("9", 5000) + `}`},
		"NaN":             {value: `{"a":NaN,"b":-Infinity}`, isOnlyInStrings: true},
		"nested":          {value: nested(240)},
		"deeply-nested":   {value: nested(20_000), isOnlyInStrings: true},
	} {
		t.Run(name, func(t *testing.T) {
			inString, direct := string(toJSON(t, tc.value)), tc.value
			if tc.isOnlyInStrings {
				direct = "{}"
			}
			call := `{"role":"assistant","content":"Calling.","tool_calls":[{"id":"a","function":{"name":"f","arguments":` + inString + `}}]}`
			request := `{"model":"` + modelName + `","extension":` + direct + `,"tools":[{"type":"function","function":{"name":"f","parameters":` + direct + `}}],
				"messages":[` + call + `,{"role":"tool","tool_call_id":"a","content":` + inString + `},{"role":"user","content":"Go on.","extension":` + direct + `}]}`
			r := p.send(t, p.endpoints["http"], chatPath, name, request, `{"choices":[{"finish_reason":"tool_calls","message":`+call+`}]}`)
			for key, want := range map[string]string{
				"llm.input_messages.1.message.content": tc.value, "llm.input_messages.2.message.content": "Go on.",
				"llm.output_messages.0.message.content": "Calling.", truncatedKey: "",
			} {
				if r[key] != want {
					t.Errorf("%s is %.200q, want %.200q", key, r[key], want)
				}
			}
			if r["llm.tools.0.tool.json_schema"] == "" {
				t.Error("Phoenix does not show the tool")
			}
		})
	}
}

// The filters are those that the manual recommends. Python's json module escapes text as this client and this engine do.
func (p *phoenix) testSearch(t *testing.T) {
	const id = "search"
	p.send(t, p.endpoints["http"], chatPath, id,
		`{"model":"`+modelName+`","system":"Sei h\u00f6flich.","messages":[{"role":"user","content":[{"type":"text","text":"Gr\u00f6\u00dfe \u65e5\u5fd7 \ud83d\udea2 \u003ca\/b\u003e"},
			{"type":"file","file":{"filename":"K\u00fcndigung.pdf","file_data":"data:application/pdf;base64,AAAA"}}]},{"role":"user","content":"Why?"}]}`,
		`{"choices":[{"message":{"role":"assistant","content":"Caf\u00e9 ferm\u00e9"},"finish_reason":"stop"}]}`)
	for filter, isFound := range map[string]bool{
		`'Größe 日志 🚢 <a/b>' in gen_ai.input.messages`: true,
		`'kündigung.PDF' in gen_ai.input.messages`:    true,
		`'höflich' in gen_ai.system_instructions`:     true,
		`'Café fermé' in gen_ai.output.messages`:      true,
		`'media' in gangway.audit.omitted`:            true,
		`'Café' in gen_ai.input.messages`:             false,
		// Phoenix suggests these two filters, but does not derive their attributes from the messages.
		`'Größe' in input.value`: false,
		`'Café' in output.value`: false,
	} {
		if found := p.search(t, filter); slices.Contains(found, id) != isFound {
			t.Errorf("%s finds %q", filter, found)
		}
	}
}

// search returns the request IDs of the spans that match a filter. It uses the same GraphQL field as the filter box in the UI.
func (p *phoenix) search(t *testing.T, filter string) (requestIDs []string) {
	t.Helper()
	const query = `query($filter: String) { projects(first: 1) { edges { node { spans(first: 100, filterCondition: $filter) { edges { node { attributes } } } } } } }`
	body := bytes.NewReader(toJSON(t, object{"query": query, "variables": object{"filter": filter}}))
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, p.url+"/graphql", body)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	result, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK || gjson.GetBytes(result, "errors").Exists() {
		t.Fatalf("%s: status %d, error %v: %.2000s", filter, response.StatusCode, err, result)
	}
	for _, attributes := range gjson.GetBytes(result, "data.projects.edges.0.node.spans.edges.#.node.attributes").Array() {
		requestIDs = append(requestIDs, gjson.Get(attributes.Str, requestIDKey).Str)
	}
	return requestIDs
}
