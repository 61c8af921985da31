package usage

import (
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

func scan(t *testing.T, body string) *payload.Request {
	t.Helper()
	p, err := payload.Scan([]byte(body), "")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func post(path string) *inference.Operation { return new(inference.Of("POST", path)) }

func TestReservationBesidesTheBody(t *testing.T) {
	image := strings.Repeat(`iVBOR\/w0+`, 10_000)
	for _, tc := range []struct {
		path, body string
		want       int
	}{
		{"chat/completions", `{"max_tokens":null}`, 1000},
		{"chat/completions", `{"max_tokens":"5","max_completion_tokens":7,"n":3}`, 21},
		{"chat/completions", `{"max_tokens":5,"n_predict":-1,"n":-2}`, 1000},
		{"chat/completions", `{"max_tokens":1e99,"n":1e99}`, maxCount * 1000},
		{"chat/completions", `{"n_predict":1}`, 1000},
		{"infill", `{"n_predict":1}`, 1},
		{"messages", `{"max_tokens":32000}`, 1000},
		{"responses", `{"max_output_tokens":32000,"background":true}`, 32000},
		{"chat/completions", `{"max_tokens":1,"url":"data:image/png;base64,` + image + `","data": "` + image + `"}`, 1 + 2*mediaTokens},
		{"chat/completions", `{"max_tokens":1,"content":"` + image + `"}`, 1},
		{"completions", `{"max_tokens":5,"prompt":["a","b"]}`, 10},
		{"completions", `{"max_tokens":5,"prompt":[1,2,3]}`, 5},
		{"generate", `{"text":["a","b"],"sampling_params":{"max_new_tokens":5}}`, 10},
		{"generate", `{"input_ids":[[1],[2],[3]]}`, 3000},
		{"generate", `{"text":["a","b"],"sampling_params":[{"max_new_tokens":5,"n":"3"},{"max_new_tokens":2,"n":3}]}`, 30},
		{"vertex_generate", `{"instances":[{},{}],"parameters":{"sampling_params":{"max_new_tokens":5,"n":3}}}`, 30},
		{"chat/completions/batch", `{"messages":[[{}],[{}]],"max_tokens":5}`, 10},
		{"rerank", `{"query":"123456","documents":["a","b","c"]}`, 4},
		{"api/chat", `{"options":{"num_predict":5}}`, 0}, // Five tokens of output, less the five of the options, which are no prompt.
		{"responses", `{"max_tokens":5}`, 1000},
		{"invocations", `{"max_tokens":5}`, 5},
		{"embeddings/", `{"input":"a"}`, 0},
	} {
		text := tc.body
		if strings.Contains(tc.body, "base64") {
			text = strings.NewReplacer(`"data:image/png;base64,`+image+`"`, "", `"`+image+`"`, "").Replace(text)
		}
		text = strings.NewReplacer(`\/`, "/", " ", "").Replace(text)
		if got := int(OfRequest(post("/v1/"+tc.path), scan(t, tc.body)).Likely(1000)) - (len(text)+3)/4 - templateTokens; got != tc.want {
			t.Errorf("%.80s: got %d, want %d", tc.body, got, tc.want)
		}
	}
}

func TestMediaCostTheSameInEachFormAndAtAnySize(t *testing.T) {
	fill := strings.NewReplacer("*", strings.Repeat("iV+/", 50_000)).Replace
	for _, tc := range []struct {
		path, body string
		media      int64
	}{
		{"/v1/chat/completions", `{"messages":[{"content":[{"image_url":{"url":"https://images.example/a.png"}},{"image_url":{"url":"*"}}]}]}`, 2},
		{"/api/chat", `{"messages":[{"images":["*","*"]}]}`, 2},
		{"/generate", `{"text":"a","image_data":["*"]}`, 1},
		{"/v1/rerank", `{"query":{"content":[{"image_url":{"url":"*"}}]},"documents":["a","b","c"]}`, 3},
	} {
		if text := OfRequest(post(tc.path), scan(t, fill(tc.body))).input() - tc.media*mediaTokens; text < 0 || text > 50 {
			t.Errorf("%s costs %d tokens beside its %d media", tc.body, text, tc.media)
		}
	}
	const list = `{"prompt": [ "a", {"multimodal_data":["*"]} ]}`
	if got, want := OfRequest(post("/completion"), scan(t, fill(list))).prompts.others, mediaSize+len(`{"multimodal_data":[]}`); got != int64(want) {
		t.Errorf("the second prompt of a list has the size %d, want %d", got, want)
	}
}

func TestMissingCountsAreEstimated(t *testing.T) {
	e := Estimate{text: 400, choices: 1, output: 300}
	for name, tc := range map[string]struct {
		seen Result
		want Tokens
	}{
		"reported":                    {Result{Tokens: Tokens{7, 8, 1, 0}, HasInput: true, HasOutput: true}, Tokens{7, 8, 1, 0}},
		"only input":                  {Result{Input: 7, HasInput: true, Complete: true, Size: 1e6}, Tokens{Input: 7}},
		"left during a stream":        {Result{Output: 9, HasOutput: true, Stream: true}, Tokens{100, 9, 0, 0}},
		"left before the first event": {Result{Stream: true}, Tokens{Input: 100}},
		"left before the response":    {Result{}, Tokens{100, 2 * tokensPerSecond, 0, 0}},
		"no usage":                    {Result{Complete: true, Size: 80}, Tokens{100, 20, 0, 0}},
		"no usage, and large":         {Result{Complete: true, Size: 1e6}, Tokens{100, 300, 0, 0}},
	} {
		if got, _ := e.Complete(tc.seen, 2*time.Second); got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

func TestAllAnswersOfAStreamCount(t *testing.T) {
	answer := strings.Repeat(data(token), 5) + data(final)
	_, seen := pass(t, answer+answer, true, true, 100)
	if got, _ := OfRequest(post("/v1/chat/completions"), scan(t, `{"n":2}`)).Complete(seen, 0); got.Output != 10 {
		t.Errorf("got %v", got)
	}
}

func TestAskForUsage(t *testing.T) {
	const asks = `{"stream":true,"stream_options":{"include_usage":true}}`
	for _, tc := range []struct{ path, body, want string }{
		{"/v1/chat/completions", `{"stream":true}`, asks},
		{"/v1/completions", `{"stream":true,"stream_options":null}`, asks},
		{"/v1/completions", `{"stream":true,"stream_options":{"include_usage":true,"include_usage":false}}`, asks},
		{"/v1/completions", `{"stream":true,"stream_options":{"a":1}}`, `{"stream":true,"stream_options":{"a":1,"include_usage":true}}`},
		{"/v1/completions", asks, ""},
		{"/v1/completions", `{"stream":false}`, ""},
		{"/v1/responses", `{"stream":true}`, ""},
	} {
		got := ""
		if p, _ := AskForUsage(post(tc.path), scan(t, tc.body)); p != nil {
			got = string(p.Data)
		}
		if got != tc.want {
			t.Errorf("%s %s: got %q, want %q", tc.path, tc.body, got, tc.want)
		}
	}
}

func TestAnswersInTheBackgroundCount(t *testing.T) {
	const limited = `{"background":true,"max_output_tokens":900}`
	queued := Result{Complete: true, Size: 80}
	for _, tc := range []struct {
		path, body string
		seen       Result
		want       int64
	}{
		{"responses", limited, queued, 900},
		{"responses", limited, Result{Output: 1, HasOutput: true, Stream: true, Size: 80}, 900},
		{"responses", limited, Result{Tokens: Tokens{7, 8, 0, 0}, HasInput: true, HasOutput: true, Size: 80}, 8},
		{"responses", limited, Result{}, 0},
		{"responses", `{"background":true}`, queued, maxGuess},
		{"responses", `{"background":true,"max_output_tokens":1e9}`, queued, 128 << 10},
		{"responses", `{"background":false}`, queued, 20},
		{"completions", limited, queued, 20},
	} {
		if got, _ := OfRequest(post("/v1/"+tc.path), scan(t, tc.body)).Complete(tc.seen, 0); got.Output != tc.want {
			t.Errorf("%s %s, %+v: got %d, want %d", tc.path, tc.body, tc.seen, got.Output, tc.want)
		}
	}
}

// respell writes JSON as another encoder might.
var respell = strings.NewReplacer("Ж", `\u0416`, "船", `\u8239`, "🚢", `\ud83d\udea2`, "+", `\u002B`, "/", `\/`, `":`, "\":\n    ", "[", "[ ").Replace

func TestAnEstimateDoesNotDependOnTheSpelling(t *testing.T) {
	fill := strings.NewReplacer("TEXT", strings.Repeat("Ж船🚢", 500), "IMAGE", strings.Repeat("iV+/", 2000), "ICON", strings.Repeat("iV+/", 900)).Replace
	for _, tc := range []struct{ path, body string }{
		{"/v1/chat/completions", `{"messages":[{"content":"TEXT"},{"url":"data:image/png;base64,IMAGE"}]}`},
		{"/v1/messages", `{"messages":[{"data":"TEXT"},{"data":"IMAGE"},{"data":"ICON"}]}`},
		{"/v1/completions", `{"prompt":["TEXT","Ж",[1,2]]}`},
		{"/v1/rerank", `{"query":"TEXT","documents":["Ж","船"]}`},
		{"/api/generate", `{"model":"a/b","prompt":"TEXT","options":{"stop":["Ж"]}}`},
	} {
		plain := fill(tc.body)
		if got, want := OfRequest(post(tc.path), scan(t, respell(plain))), OfRequest(post(tc.path), scan(t, plain)); got != want {
			t.Errorf("%s: got %+v, want %+v", tc.body, got, want)
		}
	}
}

func TestAnAnswerWithoutCountsCostsTheSameWithEscapes(t *testing.T) {
	cost := func(text string, stream bool, partSize int) int64 {
		answer := `{"choices":[{"text":"` + text + `"}]}`
		if stream {
			answer = data(answer)
		}
		_, seen := pass(t, answer, stream, false, partSize)
		tokens, _ := OfSize(post("/v1/completions"), 0).Complete(seen, 0)
		return tokens.Output
	}
	text := strings.Repeat("Ж船🚢/", 50)
	for _, stream := range []bool{false, true} {
		for _, partSize := range []int{1, 5, 4096} {
			if got, want := cost(respell(text), stream, partSize), cost(text, stream, partSize); got != want || got < 100 {
				t.Errorf("stream %t, parts of %d bytes: got %d tokens, want %d", stream, partSize, got, want)
			}
		}
	}
}
