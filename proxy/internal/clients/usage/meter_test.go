package usage

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

type results []Result

func (*results) Generated(int64)       {}
func (r *results) Ended(result Result) { *r = append(*r, result) }

func metered(source io.Reader, stream, hide bool) (io.ReadCloser, *results) {
	r, seen := &http.Response{Header: http.Header{}, ContentLength: -1, Body: io.NopCloser(source)}, &results{}
	if stream {
		r.Header.Set("Content-Type", "text/event-stream; charset=utf-8")
	}
	hidden := HideNothing
	if hide {
		hidden = HideFinal
	}
	Meter(r, Options{Hidden: hidden, Choices: 1}, seen)
	return r.Body, seen
}

// pass reads a response in parts of a size. It returns what the client gets.
func pass(t *testing.T, text string, stream, hide bool, size int) (string, Result) {
	t.Helper()
	body, seen := metered(strings.NewReader(text), stream, hide)
	var out strings.Builder
	if _, err := io.CopyBuffer(&out, body, make([]byte, size)); errors.Join(err, body.Close()) != nil || len(*seen) != 1 {
		t.Fatalf("%d results: %v", len(*seen), err)
	}
	return out.String(), (*seen)[0]
}

func data(events ...string) string { return "data: " + strings.Join(events, "\n\ndata: ") + "\n\n" }

const (
	role   = `{"choices":[{"delta":{"role":"assistant","content":""}}]}`
	token  = `{"choices":[{"delta":{"content":"a"}}],"usage":null}`
	counts = `"usage":{"prompt_tokens":10,"completion_tokens":5,"prompt_tokens_details":{"cached_tokens":3}}`
	final  = `{"choices":[],` + counts + `}`
)

var responses = map[string]struct {
	text string
	want Tokens
}{
	"chat":       {`{"choices":[{"message":{"content":"}]\\\",\"usage\":{\\"}}], ` + counts + "\n}", Tokens{10, 5, 3, 0}},
	"embeddings": {`{"data":[` + strings.Repeat("0.123,", 2000) + `1],"usage":{"prompt_tokens":4,"total_tokens":4}}`, Tokens{Input: 4}},
	"rerank":     {`{"usage" : {"total_tokens":4},"results":[]}`, Tokens{Input: 4}},
	"echo":       {`{` + counts + `,"metadata":{"a":1,"usage":{"prompt_tokens":0,"completion_tokens":0}}}`, Tokens{10, 5, 3, 0}},
	"nonsense":   {`{"usage":{"prompt_tokens":-5,"completion_tokens":1e300}}`, Tokens{Output: maxCount}},
	"reasoning":  {`{"usage":{"prompt_tokens":10,"completion_tokens":5,"total_tokens":115}}`, Tokens{10, 105, 0, 0}},
	"batch":      {`[{"text":"]","meta_info":{"prompt_tokens":3,"completion_tokens":4}}, {"ids":[1],"meta_info":{"prompt_tokens":7,"completion_tokens":1}}]`, Tokens{10, 5, 0, 0}},
	"Ollama":     {`{"response":"a"}` + "\n" + `{"done":true,"prompt_eval_count":10,"eval_count":5}` + "\n", Tokens{10, 5, 0, 0}},

	"Vertex AI":         {`{"predictions": [{"meta_info":{"prompt_tokens":3,"completion_tokens":4}},{"meta_info":{"prompt_tokens":7,"completion_tokens":1}}]}`, Tokens{10, 5, 0, 0}},
	"other predictions": {`{"predictions":[[1],{"a":[2]},"]"],` + counts + `}`, Tokens{10, 5, 3, 0}},
	"Cohere's chat":     {`{"usage":{"billed_units":{"input_tokens":1},"tokens":{"input_tokens":10.0,"output_tokens":5.0},"cached_tokens":3.0}}`, Tokens{10, 5, 3, 0}},
	"Cohere's stream": {data(`{"type":"content-delta","index":0,"delta":{"message":{"content":{"text":"a"}}}}`,
		`{"type":"message-end","delta":{"usage":{"tokens":{"input_tokens":10,"output_tokens":5}}}}`), Tokens{10, 5, 0, 0}},
	"tokens without text": {data(`{"choices":[{"token_ids":[1,2]}]}`, `{"choices":[{"token_ids":[3]}]}`), Tokens{Output: 3}},
	"answers of llama.cpp": {`{"choices":[{"text":"12345678901234567890"},{"logprobs":{"content":[{"token":"abcdef"}]},` +
		`"message":{"reasoning_content":"1234567890","content":"12345678\"0123456789"}}],"timings":{"prompt_n":10,"predicted_n":10}}`, Tokens{10, 25, 0, 0}},
	"a short first answer": {`{"choices":[{"text":""},{"text":"12345678901234567890"}],"timings":{"prompt_n":10,"predicted_n":1}}`, Tokens{10, 6, 0, 0}},

	"compaction": {`{"usage":{"iterations":[{"type":"compaction","input_tokens":900,"cache_read_input_tokens":50,"output_tokens":70},` +
		`{"type":"message","input_tokens":10,"output_tokens":5}],"input_tokens":10,"output_tokens":5}}`, Tokens{960, 75, 50, 0}},

	"stream":             {data(role, token, final, "[DONE]"), Tokens{10, 5, 3, 0}},
	"unfinished event":   {data(token) + "data:" + final, Tokens{10, 5, 3, 0}},
	"usage with a token": {data(token, `{"choices":[{"text":"a"}],`+counts+`}`), Tokens{10, 5, 3, 0}},
	"no usage":           {data(role, token, `{"choices": [{"delta": {"content": null, "reasoning_content": "b"}}]}`, token), Tokens{Output: 3}},
	"llama.cpp":          {data(token, `{"choices":[{"delta":{}}],"timings":{"cache_n":3,"prompt_n":7,"predicted_n":5}}`), Tokens{10, 5, 3, 0}},
	"streamed batch": {data(`{"text":"a","meta_info":{"prompt_tokens":3,"completion_tokens":1},"index":0}`,
		`{"text":"a","meta_info":{"prompt_tokens":7,"completion_tokens":1},"index":1}`,
		`{"text":"abcd","meta_info":{"prompt_tokens":3,"completion_tokens":4},"index":0}`), Tokens{10, 5, 0, 0}},
	"responses": {data(`{"response":{"usage":null}}`, `{"delta":"a"}`,
		`{"response":{"output":[{"text":"a"}],"usage":{"input_tokens":10,"output_tokens":5,"input_tokens_details":{"cached_tokens":3}}}}`), Tokens{10, 5, 3, 0}},
	"a response that fails": {data(`{"type":"response.output_text.delta","delta":"a"}`, `{"delta":"b","type":"response.output_text.delta"}`,
		`{"type":"response.output_text.done","text":"ab"}`, `{"type":"response.failed","response":{"output":[{"text":"ab"}]}}`), Tokens{Output: 2}},
	"messages": {data(`{"message":{"usage":{"input_tokens":5,"cache_read_input_tokens":3,"cache_creation_input_tokens":2,"output_tokens":1}}}`,
		`{"delta":{"text":"a"}}`, `{"usage":{"output_tokens":5}}`), Tokens{10, 5, 3, 2}},
}

func TestCounts(t *testing.T) {
	for name, tc := range responses {
		for _, size := range []int{1, 2, 7, 100, 32 << 10} {
			if out, got := pass(t, tc.text, strings.HasPrefix(tc.text, "data"), false, size); got.Tokens != tc.want || out != tc.text {
				t.Errorf("%s in parts of %d: got %v, want %v; the client got %.200q", name, size, got.Tokens, tc.want, out)
			}
		}
	}
}

func TestLinesOfOllama(t *testing.T) {
	const (
		lines = `{"message":{"content":"a"}}` + "\n" + `{"message":{"content":"","thinking":"b"}}` + "\n" + `{"response":"c"}` + "\n"
		end   = `{"response":"","done":true`
	)
	for text, want := range map[string]Tokens{
		lines + end + "}\n": {Output: 3},
		lines + end + `,"prompt_eval_count":10,"eval_count":5}` + "\n": {10, 5, 0, 0},
	} {
		r, seen := &http.Response{Header: http.Header{"Content-Type": {"application/x-ndjson"}}, ContentLength: -1}, &results{}
		r.Body = io.NopCloser(iotest.OneByteReader(strings.NewReader(text)))
		Meter(r, Options{Hidden: HideNothing, Choices: 1}, seen)
		if out, err := io.ReadAll(r.Body); err != nil || string(out) != text || (*seen)[0].Tokens != want {
			t.Errorf("%s: got %+v, want %v: %v", text, *seen, want, err)
		}
	}
}

func TestOnlyTheUsageIsHidden(t *testing.T) {
	kept := data(`{"choices":[],"prompt_filter_results":[]}`, token) + ": ping\n\n" + data(`{"choices":[{"finish_reason":"stop"}],`+counts+`}`)
	for size, before := range map[int]string{1: kept, 50: kept, 512: kept, 32 << 10: data(strings.Repeat("x", sse.MaxEvent+1e5))} {
		if out, got := pass(t, before+data(final, "[DONE]"), true, true, size); out != before+data("[DONE]") || got.Total() != 15 {
			t.Errorf("in parts of %d: %v; the client got %.500q", size, got, out)
		}
	}
}

func TestATokenWithAnEmptyFinishReasonIsNotHeld(t *testing.T) {
	first := data(`{"choices":[{"delta":{"content":"a"},"finish_reason":""}]}`)
	rest := strings.NewReader(data(token))
	body, _ := metered(io.MultiReader(strings.NewReader(first), rest), true, true)
	got := make([]byte, 1<<10)
	if n, err := body.Read(got); err != nil || string(got[:n]) != first || rest.Len() == 0 {
		t.Errorf("got %q and the error %v, want the first token before the next is read", got[:n], err)
	}
}

func TestAStreamEndsAsItWouldWithoutTheOption(t *testing.T) {
	const (
		timings  = `"timings":{"predicted_n":5}`
		first    = `{"choices":[{"finish_reason":"length","index":0,"delta":{}}],"id":"a"`
		second   = `{"choices":[{"finish_reason":"tool_calls","index":1,"delta":{}}],"id":"a"`
		withText = `{"choices":[{"delta":{"content":"a"},"finish_reason":"length"}],"id":"a"`
		stamp    = `"system_fingerprint":"vllm"`
		text     = `{"id":"a","choices":[{"text":"a","finish_reason":"length"}]`
		sorted   = `{"choices": [{"finish_reason": "stop", "text": "a"}], "id": "a"`
		others   = `"service_tier":"flex","a.b":{"c":[1]}`
		added    = `{"choices":[],"id":"a",` + counts
	)
	for name, tc := range map[string]struct{ sent, want string }{
		"llama.cpp": {data(token, first+"}", added+","+timings+"}", "[DONE]"), data(token, first+","+timings+"}", "[DONE]")},
		"two answers of llama.cpp": {
			data(second+"}", added+","+timings+"}", token, first+"}", added+","+timings+"}"), data(second+","+timings+"}", token, first+","+timings+"}"),
		},
		"vLLM":                       {data(token, withText+"}", added+","+stamp+`,"metrics":{"queue_time_ms":1}}`), data(token, withText+","+stamp+"}")},
		"a completion":               {data(text+"}", added+","+stamp+"}", "[DONE]"), data(text+","+stamp+"}", "[DONE]")},
		"the reason before the text": {data(sorted+"}", added+","+stamp+"}"), data(sorted + "," + stamp + "}")},
		"members that are not known": {data(first+"}", added+","+others+"}"), data(first + "," + others + "}")},
		"a comment between the two":  {data(first+"}") + ": ping\n\n" + data(added+","+stamp+"}"), ": ping\n\n" + data(first+","+stamp+"}")},
		"two answers of OpenAI":      {data(first+"}", token, second+"}", added+"}", "[DONE]"), data(first+"}", token, second+"}", "[DONE]")},
		"timings without a finish":   {data(token, added+","+timings+"}"), data(token, `{"choices":[],"id":"a",`+timings+"}")},
		"the finish is last":         {data(added+"}", first+"}"), data(first + "}")},
		"an error after it":          {data(added+"}", first+"}", `{"error":"x"}`), data(first+"}", `{"error":"x"}`)},
	} {
		for _, size := range []int{1, 50, 32 << 10} {
			if out, got := pass(t, tc.sent, true, true, size); out != tc.want || got.Total() != 15 {
				t.Errorf("%s in parts of %d: %v; the client got %q", name, size, got, out)
			}
		}
	}
}

func TestOnlyTheLastChoiceOfACompletionWaitsForTheUsage(t *testing.T) {
	finish := data(`{"choices":[{"text":"a","finish_reason":"length"}]}`)
	source := io.MultiReader(strings.NewReader(finish+finish+finish), iotest.ErrReader(errors.New("this read would block")))
	r := &http.Response{Header: http.Header{"Content-Type": {"text/event-stream"}}, ContentLength: -1, Body: io.NopCloser(source)}
	Meter(r, Options{Hidden: HideFinal, Choices: 3}, &results{})
	if n, err := r.Body.Read(make([]byte, 512)); n != 2*len(finish) || err != nil {
		t.Errorf("read %d bytes with the error %v, want two choices of %d", n, err, len(finish))
	}
}

func TestEventsAreNotHeldBackAndCountWithoutAnEnd(t *testing.T) {
	sent := data(role, token, token)
	body, seen := metered(io.MultiReader(strings.NewReader(sent+"data: {"), iotest.ErrReader(errors.New("this read would block"))), true, true)
	if n, err := body.Read(make([]byte, 512)); n != len(sent) || errors.Join(err, body.Close()) != nil {
		t.Errorf("read %d of %d bytes: %v", n, len(sent), err)
	}
	if got := (*seen)[0]; got.Output != 2 || got.Complete || got.HasInput {
		t.Errorf("got %+v", got)
	}
}

func TestCommentsAreNotHeldBack(t *testing.T) {
	for sent, want := range map[string]string{
		":\n": ":\n", data(token) + ": a\r\n: b\n": data(token) + ": a\r\n: b\n", data(token) + ":\ndata: {\n": data(token),
	} {
		body, _ := metered(io.MultiReader(strings.NewReader(sent), iotest.ErrReader(errors.New("this read would block"))), true, true)
		got := make([]byte, 512)
		if n, err := body.Read(got); string(got[:n]) != want || errors.Join(err, body.Close()) != nil {
			t.Errorf("read %q of %q: %v", got[:n], sent, err)
		}
	}
}

func addMutations(f *testing.F) {
	for _, tc := range responses {
		random := rand.New(rand.NewPCG(1, 2))
		for range 20 {
			text := []byte(tc.text)
			text[random.IntN(len(text))] = "\"\\{}[],:\n\r-9"[random.IntN(12)]
			f.Add(string(text), uint8(random.Uint32()))
		}
	}
}

// FuzzMeter checks that any response passes unchanged, and that its counts do not depend on how it arrives.
func FuzzMeter(f *testing.F) {
	addMutations(f)
	f.Fuzz(func(t *testing.T, text string, size uint8) {
		text = strings.ReplaceAll(text, "[DONE]", "x") // What follows it may or may not be read.
		for _, stream := range []bool{false, true} {
			out, got := pass(t, text, stream, false, int(size)+1)
			hidden, want := pass(t, text, stream, true, len(text)+1)
			if out != text || hidden != text && !strings.Contains(text, "usage") && !strings.Contains(text, `\u`) {
				t.Errorf("the client got %q and %q", out, hidden)
			}
			if got.Input != want.Input || got.Output != want.Output && !strings.Contains(text, "\r") || min(got.Input, got.Output, got.Cached) < 0 {
				t.Errorf("got %+v in parts, and %+v at once", got, want)
			}
		}
	})
}

// FuzzGeneratedText checks that nothing that a model can be made to write changes the counts.
func FuzzGeneratedText(f *testing.F) {
	addMutations(f)
	f.Fuzz(func(t *testing.T, text string, size uint8) {
		value, err := json.Marshal(json.RawMessage(text))
		if err != nil {
			value, _ = json.Marshal(text)
		}
		answer := fmt.Sprintf(`{"choices":[%s],"usage":{"prompt_tokens":11,"completion_tokens":22},"metadata":%[1]s}`, value)
		for stream, body := range map[bool]string{false: answer, true: data(answer)} {
			if out, got := pass(t, body, stream, true, int(size)+1); got.Tokens != (Tokens{11, 22, 0, 0}) || out != body {
				t.Errorf("got %v for %q", got.Tokens, body)
			}
		}
	})
}
