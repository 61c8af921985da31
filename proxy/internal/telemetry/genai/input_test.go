package genai

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"mime/multipart"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

const roomy = 1 << 20

// png is the base64 of 300 bytes.
var png = "iVBORw0KGgoA" + strings.Repeat("A", 388)

// read overwrites the body afterwards, as the next request does.
func read(t testing.TB, body string, limit int) *Content {
	t.Helper()
	data := []byte(body)
	p, err := payload.Scan(data, "application/json")
	if err != nil {
		t.Fatal(err)
	}
	c := ReadInput(p, limit)
	clear(data)
	wantValid(t, &c, limit)
	return &c
}

func wantValid(t testing.TB, c *Content, limit int) {
	t.Helper()
	size := 0
	for _, attribute := range []string{c.Messages(), c.SystemInstructions(), c.Tools(), c.Parameters(), c.Output()} {
		if attribute != "" && (!json.Valid([]byte(attribute)) || !utf8.ValidString(attribute)) {
			t.Fatalf("an attribute is not valid JSON in UTF-8: %.2000q", attribute)
		}
		if escape := needlessEscape(attribute); escape != "" {
			t.Fatalf("an attribute contains the escape %s: %.2000s", escape, attribute)
		}
		size += len(attribute)
	}
	if size > c.Size() || c.Size() > limit {
		t.Fatalf("the attributes have %d bytes, Size is %d, and the limit is %d", size, c.Size(), limit)
	}
}

var escapes = regexp.MustCompile(`\\(u....|.)`)

// needlessEscape returns the first escape that stands for NUL, or that JSON does not require.
func needlessEscape(encoded string) string {
	for _, escape := range escapes.FindAllString(encoded, -1) {
		isControl := strings.HasPrefix(escape, `\u000`) || strings.HasPrefix(escape, `\u001`)
		if escape == `\/` || escape == `\u0000` || escape[1] == 'u' && !isControl {
			return escape
		}
	}
	return ""
}

func wantJSON(t *testing.T, what, got, want string) {
	t.Helper()
	if want != "" && !json.Valid([]byte(want)) {
		t.Fatalf("the expected %s are not valid JSON", what)
	}
	if diff := cmp.Diff(gjson.Parse(want).Value(), gjson.Parse(got).Value()); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func userText(text string) string {
	return `{"role":"user","parts":[{"type":"text","content":"` + text + `"}]}`
}

func TestReadInput(t *testing.T) {
	const call = `{"type":"tool_call","id":"c1","name":"tide","arguments":{"port":"Kiel"}}`
	const result = `{"role":"tool","parts":[{"type":"tool_call_response","id":"c1","response":"low"}]}`
	const tide = `{"type":"function","name":"tide","description":"d","parameters":{"type":"object"}}`
	for name, tc := range map[string]struct{ body, messages, system, tools, parameters string }{
		"chat": {
			body: `{"model":"m","temperature":0.5,"tools":[{"type":"function","function":{"name":"tide","description":"d","parameters":{"type":"object"}}}],
				"messages":[{"role":"system","content":"Be brief."},{"role":"user","name":"ada","content":[{"type":"text","text":"When?"}]},
				{"role":"assistant","content":null,"reasoning":"Hm.","reasoning_content":"Hm.","audio":null,
				 "tool_calls":[{"id":"c1","type":"function","function":{"name":"tide","arguments":"{\"port\": \"Kiel\"}"}}]},
				{"role":"tool","tool_call_id":"c1","content":"low"}]}`,
			messages: `[{"role":"system","parts":[{"type":"text","content":"Be brief."}]},{"role":"user","name":"ada","parts":[{"type":"text","content":"When?"}]},
				{"role":"assistant","parts":[{"type":"reasoning","content":"Hm."},` + call + `]},` + result + `]`,
			tools: "[" + tide + "]", parameters: `{"temperature":0.5}`,
		},
		"Responses": {
			body: `{"instructions":"Be brief.","previous_response_id":"r1","tools":[` + tide + `],"input":[
				{"type":"message","id":"m1","role":"user","content":[{"type":"input_text","text":"When?"}]},
				{"type":"reasoning","summary":[{"type":"summary_text","text":"Hm."}],"encrypted_content":"x"},
				{"type":"function_call","id":"fc1","call_id":"c1","name":"tide","arguments":"{\"port\":\"Kiel\"}"},
				{"type":"function_call_output","call_id":"c1","output":"low"}]}`,
			messages: "[" + userText("When?") + `,{"role":"assistant","parts":[{"type":"reasoning","content":"Hm."}]},{"role":"assistant","parts":[` + call + `]},` + result + `]`,
			system:   `[{"type":"text","content":"Be brief."}]`, tools: "[" + tide + "]", parameters: `{"previous_response_id":"r1"}`,
		},
		"Messages": {
			body: `{"system":[{"type":"text","text":"Be brief."}],"tools":[{"name":"tide","description":"d","input_schema":{"type":"object"}}],"messages":[
				{"role":"assistant","content":[{"type":"thinking","thinking":"Hm.","signature":"s"},{"type":"tool_use","id":"c1","name":"tide","input":{"port":"Kiel"}}]},
				{"role":"user","content":[{"type":"tool_result","tool_use_id":"c1","content":"low"},{"type":"text","text":"Thanks."}]}]}`,
			messages: `[{"role":"assistant","parts":[{"type":"reasoning","content":"Hm."},` + call + `]},` + result + "," + userText("Thanks.") + `]`,
			system:   `[{"type":"text","content":"Be brief."}]`, tools: "[" + tide + "]",
		},
		"a list of prompts": {body: `{"prompt":["a","b"],"suffix":"z"}`, messages: "[" + userText("a") + "," + userText("b") + "]", parameters: `{"suffix":"z"}`},
		"token IDs":         {body: `{"prompt":[ 1,2]}`, messages: `[{"role":"user","parts":[{"type":"other","value":[1,2]}]}]`},
		"embeddings":        {body: `{"input":"a"}`, messages: "[" + userText("a") + "]"},
		"reranking": {
			body:     `{"query":"q","documents":["a"]}`,
			messages: `[{"role":"user","name":"documents","parts":[{"type":"text","content":"a"}]},{"role":"user","name":"query","parts":[{"type":"text","content":"q"}]}]`,
		},
		"media": {
			body: `{"messages":[{"role":"user","images":["` + png + `"],"content":[
				{"type":"image_url","image_url":{"url":"data:image/png;base64,` + png + `"}},
				{"type":"input_image","image_url":"https://ada:pw@example.com/a.png?signature=s"},
				{"type":"input_audio","input_audio":{"data":"AAAA","format":"wav"}},
				{"type":"file","file":{"file_id":"f1"}},
				{"type":"document","source":{"type":"text","media_type":"text/plain","data":"A contract."}},
				{"type":"image_embeds","image_embeds":"` + png + `"},
				{"type":"tool_result","tool_use_id":"c1","content":[{"type":"image","source":{"type":"base64","media_type":"image/png","data":"` + png + `"}}]}]}]}`,
			messages: `[{"role":"tool","parts":[{"type":"tool_call_response","id":"c1","response":[{"type":"blob","modality":"image","mime_type":"image/png","content":"","size":300}]}]},
				{"role":"user","parts":[{"type":"blob","modality":"image","mime_type":"image/png","content":"","size":300},
				{"type":"uri","modality":"image","uri":"https://example.com/a.png"},{"type":"blob","modality":"audio","mime_type":"audio/wav","content":"","size":3},
				{"type":"file","modality":"document","file_id":"f1"},{"type":"text","content":"A contract."},
				{"type":"other","value":{"type":"image_embeds","image_embeds":"[300 bytes of binary data]"}},
				{"type":"other","value":{"images":["[300 bytes of binary data]"]}}]}]`,
		},
		"base64 as text is a prompt": {body: `{"prompt":"` + png + `"}`, messages: "[" + userText(png) + "]"},
		"SGLang": {
			body:     `{"text":"` + png + `","image_data":"https://example.com/a.png?sig=s"}`,
			messages: "[" + userText(png) + "]", parameters: `{"image_data":"https://example.com/a.png"}`,
		},
		"Azure's data sources": {
			body:       `{"text":{"verbosity":"low"},"prompt_cache_key":"k","data_sources":[{"parameters":{"authentication":{"type":"api_key","key":"s"}}}]}`,
			parameters: `{"text":{"verbosity":"low"},"prompt_cache_key":"k","data_sources":[{"parameters":{"authentication":{"type":"api_key","key":"[redacted]"}}}]}`,
		},
		"credentials": {
			body: `{"api_key":"s","cache_salt":"s","max_tokens":5,"chat_template_kwargs":{"key":"a prompt"},
				"mcp_servers":[{"name":"n","url":"https://example.com/s/mcp","authorization_token":"s"}],
				"tools":[{"type":"mcp","server_label":"n","server_url":"https://example.com/?k=s","authorization":"s","headers":{"X":"s"}}]}`,
			tools: `[{"type":"mcp","name":"n","server_label":"n","server_url":"https://example.com","authorization":"[redacted]","headers":"[redacted]"}]`,
			parameters: `{"api_key":"[redacted]","cache_salt":"[redacted]","max_tokens":5,"chat_template_kwargs":{"key":"a prompt"},
				"mcp_servers":[{"name":"n","url":"https://example.com","authorization_token":"[redacted]"}]}`,
		},
		"duplicate, escaped and capitalized names hide nothing": {
			body:       `{"prompt":"first","Prompt":"capital","pr\u006fmpt":"last","messages":[{"role":"user","content":"decoy","content":"real"}]}`,
			messages:   "[" + userText("last") + `,{"role":"user","parts":[{"type":"text","content":"real"},{"type":"other","value":{"content":"decoy"}}]}]`,
			parameters: `{"prompt":"first","Prompt":"capital"}`,
		},
		"unusual text stays text": {
			body:     "{\"prompt\":\"a\xffb\\n<script>\\\"}]\\ud800\\u0041 \\ud83d\\udea2\"}",
			messages: "[" + userText(`a\ufffdb\n<script>\"}]\ufffdA 🚢`) + "]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := read(t, tc.body, roomy)
			wantJSON(t, "messages", c.Messages(), tc.messages)
			wantJSON(t, "system instructions", c.SystemInstructions(), tc.system)
			wantJSON(t, "tools", c.Tools(), tc.tools)
			wantJSON(t, "parameters", c.Parameters(), tc.parameters)
			if c.Truncated {
				t.Error("the content is marked as truncated")
			}
		})
	}
}

func TestLeadingBytesDoNotHideAPrompt(t *testing.T) {
	for _, start := range []string{" \t\r\n", "\ufeff", "\ufeff\r\n "} {
		c := read(t, start+`{"model":"m","prompt":"hi","seed":1}`+"\r\n", roomy)
		wantJSON(t, fmt.Sprintf("messages after %q", start), c.Messages(), "["+userText("hi")+"]")
		wantJSON(t, fmt.Sprintf("parameters after %q", start), c.Parameters(), `{"seed":1}`)
	}
}

func TestAFormHasItsFieldsAndTheNamesAndSizesOfItsFiles(t *testing.T) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for _, field := range [][2]string{{"model", "m"}, {"prompt", "a \"name\"\r\n\\\x00"}, {"language", "de"}, {"api_key", "secret"}} {
		_ = form.WriteField(field[0], field[1])
	}
	file, _ := form.CreateFormFile("file", "größe.wav")
	_, _ = file.Write([]byte("RIFF0000WAVEsound"))
	mask, _ := form.CreateFormFile("mask", "mask.gif")
	_, _ = mask.Write([]byte("GIF89a\r\n\r\n"))
	_ = form.Close()
	p, err := payload.Scan(body.Bytes(), form.FormDataContentType())
	if err != nil {
		t.Fatal(err)
	}
	c := ReadInput(p, roomy)
	clear(body.Bytes())
	wantJSON(t, "messages", c.Messages(), `[{"role":"user","parts":[{"type":"text","content":"a \"name\"\r\n\\␀"},
		{"type":"blob","modality":"audio","mime_type":"audio/wave","content":"","size":17},{"type":"other","value":{"field":"file","filename":"größe.wav"}},
		{"type":"blob","modality":"image","mime_type":"image/gif","content":"","size":10},{"type":"other","value":{"field":"mask","filename":"mask.gif"}}]}]`)
	wantJSON(t, "parameters", c.Parameters(), `{"language":"de","api_key":"[redacted]"}`)
	wantJSON(t, "omissions", c.Omitted(), `["credentials","media"]`)
}

func TestAHeaderThatBeginsWithDashesDoesNotEndAForm(t *testing.T) {
	const part = "--b\r\n--x: y\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n"
	p, err := payload.Scan(fmt.Appendf(nil, "\r\n"+part+part+"--b--\r\n\r\n", "prompt", "hi", "language", "de"), "multipart/form-data; boundary=b")
	if err != nil {
		t.Fatal(err)
	}
	c := ReadInput(p, roomy)
	wantJSON(t, "messages", c.Messages(), "["+userText("hi")+"]")
	wantJSON(t, "parameters", c.Parameters(), `{"language":"de"}`)
}

func TestAnUnparsedBodyIsText(t *testing.T) {
	c := ReadUnparsed([]byte("{\"prompt\":\"a\\n\",\"seed\":NaN}\x00"), roomy)
	wantJSON(t, "messages", c.Messages(), "["+userText(`{\"prompt\":\"a\\n\",\"seed\":NaN}␀`)+"]")
}

func TestTruncationKeepsTheNewestMessagesAndTheResponse(t *testing.T) {
	const limit = 20 << 10
	var messages []string
	for i := range 100 {
		messages = append(messages, fmt.Sprintf(`{"role":"user","content":"%d %s"}`, i, strings.Repeat("ä", 500)))
	}
	c := read(t, `{"system":"Be brief.","messages":[`+strings.Join(messages, ",")+`]}`, limit)
	response := strings.Repeat("x", limit/2)
	assemble(t, c, "chat/completions", "application/json", limit, `{"choices":[{"message":{"role":"assistant","content":"`+response+`"}}]}`)

	kept := gjson.Get(c.Messages(), "#.parts.0.content").Array()
	for i, text := range kept {
		if want := fmt.Sprint(100-len(kept)+i, " "); !strings.HasPrefix(text.Str, want) {
			t.Errorf("message %d starts with %.5q, want %q", i, text.Str, want)
		}
	}
	if len(kept) < 8 || !c.Truncated || c.SystemInstructions() == "" || gjson.Get(c.Output(), "0.parts.0.content").Str != response {
		t.Errorf("%d messages are kept, Truncated is %t, the instructions are %q, and the output is %.80s", len(kept), c.Truncated, c.SystemInstructions(), c.Output())
	}
}

func TestOneLongMessageKeepsBothEnds(t *testing.T) {
	c := read(t, `{"prompt":"Summarize: `+strings.Repeat(`\ud83d\udea2 \"ü\"\n`, 100_000)+` Why?"}`, roomy)
	text := gjson.Get(c.Messages(), "0.parts.0.content").Str
	isWhole := strings.HasPrefix(text, "Summarize: ") && strings.HasSuffix(text, " Why?") && strings.Count(text, cutMarker) == 1
	if !isWhole || !c.Truncated || strings.ContainsRune(text, utf8.RuneError) || c.Size() < roomy*99/100 {
		t.Errorf("got %d bytes: %.40q ... %q", c.Size(), text, text[max(0, len(text)-40):])
	}
}

func TestFitReachesAnyLimit(t *testing.T) {
	text := strings.Repeat(`ä\"\u0001`, 100)
	whole := read(t, `{"system":"`+text+`","tools":[{"description":"`+text+`"}],"x":"`+text+`","prompt":["`+text+`","b"]}`, roomy)
	assemble(t, whole, "completions", "application/json", roomy, `{"choices":[{"text":"`+text+`"}]}`)
	for limit := 0; limit <= whole.Size(); limit += 7 {
		c := *whole
		c.Fit(limit)
		wantValid(t, &c, limit)
	}
}

func TestFitOutputNeverShortensThePrompt(t *testing.T) {
	whole := read(t, `{"system":"Be brief.","prompt":"`+strings.Repeat("a", 5000)+`"}`, roomy)
	promptSize := whole.Size()
	whole.FitOutput(0)
	if whole.Truncated {
		t.Error("a prompt without a response is marked as truncated")
	}
	assemble(t, whole, "completions", "application/json", roomy, `{"choices":[{"text":"`+strings.Repeat("b", 5000)+`"}]}`)
	for limit, wantsOutput := range map[int]bool{0: false, promptSize: false, promptSize + 1000: true, whole.Size() - 1: true, whole.Size(): true} {
		c := *whole
		c.FitOutput(limit)
		wantValid(t, &c, max(limit, promptSize))
		isPromptWhole := c.Messages() == whole.Messages() && c.SystemInstructions() == whole.SystemInstructions()
		if !isPromptWhole || (c.Output() != "") != wantsOutput || c.Truncated != (limit < whole.Size()) {
			t.Errorf("limit %d: the prompt has %d bytes, the output has %d, and Truncated is %t", limit, len(c.Messages()), len(c.Output()), c.Truncated)
		}
	}
}

// randomJSON combines the names and types of all APIs with values of any shape.
func randomJSON(random *rand.Rand, depth int) string {
	names := strings.Fields(`type role content text messages input prompt tools system function arguments tool_calls name source data url image_url
		output choices delta message index response item content_block summary mcp_servers x\"y usage finish_reason`)
	texts := []string{
		"text", "user", "tool", "tool_result", "tool_use", "image", "reasoning", "function_call", "function_call_output", "content_block_start",
		"content_block_delta", "response.output_item.done", "response.completed", `{\"a\":\"\\ud800\"}`, "\xff\xc3", `\ud83d`, `\\`, `\u0000\u00e9\/`,
		"response.function_call_arguments.delta", "response.output_item.added", "message_start", "data:a/b;base64,AA", "",
	}
	var items []string
	switch shape := random.IntN(10); {
	case depth > 0 && shape < 4:
		for range random.IntN(6) {
			items = append(items, `"`+names[random.IntN(len(names))]+`":`+randomJSON(random, depth-1))
		}
		return "{" + strings.Join(items, ",") + "}"
	case depth > 0 && shape < 6:
		for range random.IntN(4) {
			items = append(items, randomJSON(random, depth-1))
		}
		return "[" + strings.Join(items, ",") + "]"
	case shape == 6:
		return `"` + strings.Repeat(texts[random.IntN(len(texts))], random.IntN(3000)) + `"`
	case shape == 7:
		return []string{"null", "true", "-1.5", "[" + strings.Repeat("1,", 4000) + "1]"}[random.IntN(4)]
	}
	return `"` + texts[random.IntN(len(texts))] + `"`
}

func TestAnyInputAndOutputGiveValidJSONWithinTheLimit(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 400 {
		limit := 4<<10 + random.IntN(16<<10)
		c := read(t, fmt.Sprintf(`{"messages":[{"role":"user","content":%s},%s],"tools":%s,"system":%s,"x":%s}`,
			randomJSON(random, 4), randomJSON(random, 4), randomJSON(random, 3), randomJSON(random, 2), randomJSON(random, 2)), limit)
		response, contentType := fmt.Sprintf(`{"choices":[{"message":%s,"delta":%[1]s}]}`, randomJSON(random, 4)), "application/json"
		if random.IntN(2) == 0 {
			response, contentType = events(response, randomJSON(random, 4), randomJSON(random, 4)), "text/event-stream"
		}
		assemble(t, c, "chat/completions", contentType, limit, response[:len(response)-random.IntN(2)*random.IntN(len(response))])
	}
}
