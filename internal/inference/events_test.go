package inference

import (
	"strings"
	"testing"
)

func TestFailuresInEvents(t *testing.T) {
	for source, tc := range map[string]struct {
		name, data string
		status     int
		full       bool
	}{
		"vLLM":                   {"", `{"error":{"message":"a","type":"InternalServerError","param":null,"code":500}}`, 500, false},
		"vLLM, a bad request":    {"", `{"error": {"message": "a", "type": "BadRequestError", "code": 400}}`, 400, false},
		"vLLM, a dead engine":    {"", `{"error":{"message":"EngineCore encountered an issue. See above.","type":"BadRequestError","code":400}}`, 500, false},
		"vLLM quotes a request":  {"", `{"error":{"message":"It specified 'EngineCore encountered an issue'","code":400}}`, 400, false},
		"SGLang":                 {"", `{"error":{"object":"error","message":"The request queue is full.","type":"SERVICE_UNAVAILABLE","code":503}}`, 503, true},
		"SGLang's /generate":     {"", `{"text":"","meta_info":{"finish_reason":{"type":"abort","status_code":503,"message":"The request queue is full."}}}`, 503, true},
		"without an envelope":    {"", `{"object":"error","message":"a","code":"422"}`, 422, false},
		"llama.cpp":              {"error", `{"code":503,"message":"Loading model","type":"unavailable_error"}`, 503, false},
		"TGI":                    {"", `{"error":"Model is overloaded","error_type":"overloaded"}`, 503, true},
		"TGI, a bad request":     {"", `{"error":"a","error_type":"validation"}`, 400, false},
		"OpenAI":                 {"", `{"error":{"message":"a","type":"server_error","code":null}}`, 500, false},
		"OpenAI, a bad request":  {"", `{"error":{"message":"a","type":"invalid_request_error","code":"string_above_max_length"}}`, 400, false},
		"Responses":              {"error", `{"type":"error","code":"rate_limit_exceeded","message":"a"}`, 429, true},
		"a failed response":      {"response.failed", `{"type":"response.failed","response":{"error":{"code":"server_error","message":"a"}}}`, 500, false},
		"a refused response":     {"", `{"type":"response.failed","response":{"error":{"code":"invalid_prompt"}}}`, 400, false},
		"Anthropic":              {"error", `{"type":"error","error":{"type":"overloaded_error","message":"Overloaded"}}`, 503, true},
		"a reason to finish":     {"", `{"choices":[{"delta":{},"finish_reason":"error"}]}`, 500, false},
		"a code that is no code": {"", `{"error":{"message":"a","code":200}}`, 500, false},
		"plain text":             {"error", `it broke`, 500, false},
	} {
		kind, f := readEvent(tc.name, []byte(tc.data))
		if kind != Failed || f.Status != tc.status || f.Full() != tc.full || !MayFail([]byte(tc.name+tc.data)) {
			t.Errorf("%s: got kind %d and %+v", source, kind, f)
		}
	}
}

func TestAnErrorInPlainTextKeepsItsMessage(t *testing.T) {
	if _, f := readEvent("error", []byte("CUDA out of memory")); f.Message != "CUDA out of memory" {
		t.Errorf("got %+v", f)
	}
}

func TestABareErrorIsARefusalOnlyAtGenerate(t *testing.T) {
	for _, tc := range []struct {
		path, data string
		status     int
	}{
		{"/generate", `{"error":{"message":"too long"}}`, 400},
		{"/generate", `{"error":{"message":"a","code":500}}`, 500},
		{"/generate", `{"error":"a"}`, 500},
		{"/v1/completions", `{"error":{"message":"a"}}`, 500},
	} {
		o := Of("POST", tc.path)
		if _, f := o.ReadEvent("", []byte(tc.data)); f.Status != tc.status {
			t.Errorf("%s %s: got %+v", tc.path, tc.data, f)
		}
	}
}

func TestKindsOfEvents(t *testing.T) {
	for data, want := range map[string]EventKind{
		``:                KeepAlive,
		`{"type":"ping"}`: KeepAlive,
		`{"choices":[{"delta":{"role":"assistant","content":"","refusal":null}}]}`: Opening,
		`{"type":"response.created","response":{"error":null}}`:                    Opening,
		`{"type":"message_start"}`:                                                 Opening,
		`{"choices":[{"delta":{"role":"assistant","content":"a"}}]}`:               Output,
		`{"choices":[{"delta":{"role":"assistant"},"finish_reason":"stop"}]}`:      Output,
		`{"choices":[{"delta":{"content":"{\"error\":{\"code\":500}}"}}]}`:         Output,
		`{"type":"response.mcp_call.failed","item":{"error":"a tool's"}}`:          Output,
		`{"token":"a","error":null}`:                                               Output,
		`{"token":"a","error":{}}`:                                                 Output,
		`{"meta_info":{"finish_reason":{"type":"abort","status_code":null}}}`:      Output,
		`[DONE]`: Output,
	} {
		if got, f := readEvent("", []byte(data)); got != want || f != nil {
			t.Errorf("%s: got kind %d and %+v, want %d", data, got, f, want)
		}
	}
}

func TestDialectsReadTheirOwnErrors(t *testing.T) {
	const text = "a \"b\"\n\nc"
	for _, d := range []Dialect{OpenAI, Anthropic, Ollama} {
		_, data, _ := strings.Cut(string(d.ErrorEvent(Failure{504, "timeout", text}, "7")), "data: ")
		if _, f := readEvent("", []byte(data)); f == nil || f.Message != text || f.ByClient() || strings.Count(data, "\n") != 2 {
			t.Errorf("%s: got %+v of %q", d, f, data)
		}
	}
}
