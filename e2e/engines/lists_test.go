package engines

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// The lists have three prompts, so that with two slots the last part has only one. Their answers do not depend on chance.
const (
	threePrompts = `["we go up to it as he is","so do we","it is up to us to go on as we do"]`
	greedy       = `"model":"llm","temperature":0,"max_tokens":3`
	withUsage    = `"stream":true,"stream_options":{"include_usage":true}`
)

var commonLists = []string{
	`/v1/completions {"prompt":` + threePrompts + `,` + greedy + `}`,
	`/v1/completions {"prompt":` + threePrompts + `,` + greedy + `,"stream":true}`,
	`/v1/completions {"prompt":` + threePrompts + `,` + greedy + `,` + withUsage + `}`,
	// vLLM refuses n at a temperature of 0.
	`/v1/completions {"prompt":[[70,71,72],[73,74],[75]],"model":"llm","max_tokens":3,"top_k":1,"n":2}`,
	`/v1/completions {"prompt":[[70,71,72],[73,74],[75]],"model":"llm","max_tokens":3,"top_k":1,"n":2,` + withUsage + `}`,
}

var ownLists = map[enginerecordings.Engine][]string{
	enginerecordings.VLLM: {
		`/invocations {"prompt":` + threePrompts + `,` + greedy + `,"echo":true}`,
		`/v1/chat/completions/batch {"messages":[[{"role":"user","content":"we"}],[{"role":"user","content":"go"}],[{"role":"user","content":"up"}]],` + greedy + `}`,
	},
	enginerecordings.SGLang: {
		`/generate {"text":` + threePrompts + `,"sampling_params":{"temperature":0,"max_new_tokens":3}}`,
		`/generate {"text":` + threePrompts + `,"sampling_params":{"top_k":1,"max_new_tokens":1,"n":2},"stream":true}`,
	},
	enginerecordings.LlamaCpp: {
		`/completion {"prompt":` + threePrompts + `,` + greedy + `}`,
		`/completions {"prompt":` + threePrompts + `,` + greedy + `,"stream":true}`,
	},
}

func TestAListInPartsGetsTheAnswerOfTheWholeList(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		direct := e.start(t, nil)
		queued, requests := behindTwoSlots(t, direct)
		for _, call := range append(ownLists[e.recording], commonLists...) {
			path, body, _ := strings.Cut(call, " ")
			whole, joined := direct.ask(t, http.MethodPost, path, body), queued.ask(t, http.MethodPost, path, body)
			want, parts := summarize(whole), requests.Swap(0)
			if len(want.Texts) < 3 || parts < 2 {
				t.Errorf("%s ran in %d parts; the engine's own answer is %+v", call, parts, whole)
			}
			if diff := cmp.Diff(want, summarize(joined)); diff != "" {
				t.Errorf("%s (-whole +in parts):\n%s\n%s", call, diff, joined.Body)
			}
		}
	})
}

// listSummary is what a client takes from the answer to a list.
type listSummary struct {
	Status      int
	ContentType string
	IsBareList  bool
	// Texts has the text for each index.
	Texts map[int64]string
	// Usages counts how often each usage is reported.
	Usages map[string]int
	Dones  int
}

func summarize(a enginerecordings.Response) listSummary {
	s := listSummary{
		Status: a.Status, ContentType: a.ContentType, IsBareList: strings.HasPrefix(a.Body, "["), Dones: strings.Count(a.Body, "[DONE]"),
		Texts: map[int64]string{}, Usages: map[string]int{},
	}
	for event := range strings.SplitSeq(strings.ReplaceAll(a.Body, "[DONE]", ""), "\n\n") {
		answers := gjson.Parse(strings.TrimPrefix(event, "data: "))
		if usage := answers.Get("usage"); usage.IsObject() {
			s.Usages[usage.Get("[prompt_tokens,completion_tokens,total_tokens]").Raw]++
		}
		if choices := answers.Get("choices"); choices.Exists() {
			answers = choices
		}
		for position, answer := range answers.Array() {
			index := int64(position)
			if stated := answer.Get("index"); stated.Exists() {
				index = stated.Int()
			}
			s.Texts[index] += answer.Get("text").Str + answer.Get("content").Str + answer.Get("message.content").Str
		}
	}
	return s
}

// behindTwoSlots returns a data plane with a queue for the engine, and the number of requests that it has sent there.
func behindTwoSlots(t *testing.T, s *server) (dataPlane *server, requests *atomic.Int64) {
	t.Helper()
	requests = &atomic.Int64{}
	counter := httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{DisableKeepAlives: true},
		Rewrite: func(r *httputil.ProxyRequest) {
			requests.Add(1)
			// net/http closes the body of a request when its response begins. If the transport has not seen the end of that
			// body yet, it cuts the response, so it gets a copy.
			body, err := io.ReadAll(r.In.Body)
			if err != nil {
				t.Error(err)
			}
			r.Out.Body = io.NopCloser(bytes.NewReader(body))
			r.SetURL(&url.URL{Scheme: "http", Host: strings.TrimPrefix(s.url, "http://")})
		},
	})
	t.Cleanup(counter.Close)

	config := configurationFor(t, &server{url: counter.URL})
	config.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 2, MaxWaiting: 1, Timeout: time.Hour}
	return startDataPlane(t, config).server, requests
}
