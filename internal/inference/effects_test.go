package inference

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

func TestEffectsOfAResponsesRequest(t *testing.T) {
	for want, bodies := range map[Effects][]string{
		NoEffects: {
			`{}`, `{"input":"hi","store":true}`, "\ufeff {\"input\":\"hi\"}",
			`{"background":false,"previous_response_id":null,"conversation":null,"tools":null}`,
			`{"background" : null , "previous_response_id":"","tools":[]}`,
			`{"input":"\"background\":true","metadata":{"conversation":"c","tools":[{"type":"mcp"}]}}`,
			`{"tools":[{"type":"function","parameters":{"type":"object","properties":{"tools":{"type":"array"}}}},{"type":"cust\u006fm"}]}`,
			`{"tools":[{"type":"local_shell"},{"type":"apply_patch"},{"type":"computer"},{"type":"computer_use_preview"}]}`,
			`{"tools":[{"type":"shell","environment":{"type":"local"}},{"type":"tool_search","execution":"client"}]}`,
			`{"input":["a",{"type":"mcp_list_tools","tools":[{"name":"a"}]},{"type":"tool_search_output","tools":[{"type":"function"}]}]}`,
			// Codex 0.177 sends these two forms with its default settings, depending on the model's name.
			`{"store":false,"tools":[{"type":"function"},{"type":"namespace","tools":[{"type":"function"}]},{"type":"web_search","external_web_access":false}]}`,
			`{"input":[{"type":"additional_tools","tools":[{"type":"namespace","tools":[{"type":"custom"},{"type":"function"}]}]},{"type":"message"}]}`,
		},
		UsesState: {
			`{"background":true}`, `{"background":"yes"}`, `{"background":1}`, "\ufeff{\"background\":true}",
			`{"previous_response_id":"resp_1"}`, `{"conversation":"c"}`, `{"conversation":{"id":"c"}}`,
			`{"background":true,"background":false}`, `{"conversation":null,"conversation":"c"}`,
			`{"b\u0061ckground":true}`, `{"Previous_Response_ID":"resp_1"}`,
		},
		RunsTools: {
			`{"tools":[{"type":"function"},{"type":"mcp"}]}`, `{"background":true,"tools":[{"type":"code_interpreter"}]}`,
			`{"tools":[{"type":"web_search_preview"}]}`, `{"tools":[{"type":"web_search"}]}`,
			`{"tools":[{"type":"web_search","external_web_access":true}]}`, `{"tools":[{"type":"of_next_year"}]}`,
			`{"tools":[{"type":"shell"}]}`, `{"tools":[{"type":"shell","environment":{"type":"container_auto"}}]}`,
			`{"tools":[{"type":"tool_search"}]}`, `{"tools":[{"type":"namespace","tools":[{"type":"mcp"}]}]}`,
			`{"tools":[{"name":"a"}]}`, `{"tools":["mcp"]}`, `{"tools":{"a":{"type":"function"}}}`,
			`{"tools":[{"type":"mcp","type":"function"}]}`, `{"tools":[{"type":"function","\u0074ype":"mcp"}]}`,
			`{"tools":[{"type":"mcp"}],"tools":[]}`, `{"TOOLS":[{"type":"mcp"}]}`,
			`{"input":[{"type":"additional_tools","tools":[{"type":"mcp"}]}]}`,
			`{"input":[{"type":"mcp_list_tools","type":"tool_search_output","tools":[{"type":"mcp"}]}]}`,
			// Python accepts NaN, so the engine can run a request that the proxy cannot parse.
			`{"temperature":NaN}`,
		},
	} {
		for _, body := range bodies {
			p, _ := payload.Scan([]byte(body), "application/json") // An invalid body gives nil.
			if got := EffectsOf(p); got != want {
				t.Errorf("%s: got %d, want %d", body, got, want)
			}
		}
	}
}

func TestURLsInAResponsesRequest(t *testing.T) {
	for item, want := range map[string]bool{
		`{"content":[{"type":"input_image","image_url":"https://example.com/a.png"}]}`:                               true,
		`{"content":[{"type":"input_file","file_url":"https://example.com/a.pdf"}]}`:                                 true,
		`{"type":"function_call_output","output":[{"type":"input_image","image_url":"https://example.com/a.png"}]}`:  true,
		`{"type":"computer_call_output","output":{"type":"computer_screenshot","image_url":"http://example.com/a"}}`: true,
		`{"content":[{"type":"input_image","image_url":"data:image/png;base64,AAAA"}]}`:                              false,
		`{"content":[{"type":"input_file","file_data":"data:application/pdf;base64,JVBERi0x"}]}`:                     false,
		`{"type":"message","id":"msg_1","content":[{"type":"input_text","text":"https://example.com"}]}`:             false,
		`{"type":"function_call","id":"fc_1","call_id":"c","arguments":"{\"url\":\"https://example.com\"}"}`:         false,
		`{"type":"function_call_output","call_id":"c","output":"https://example.com"}`:                               false,
		`{"type":"reasoning","id":"rs_1","summary":[],"encrypted_content":"AAAA"}`:                                   false,
		`{"content":[{"type":"output_text","annotations":[{"type":"url_citation","url":"https://example.com"}]}]}`:   false,
	} {
		p, err := payload.Scan([]byte(`{"input":[`+item+`]}`), "application/json")
		if err != nil {
			t.Fatal(err)
		}
		if p.HasURLs() != want {
			t.Errorf("%s: HasURLs is %t", item, !want)
		}
	}
}
