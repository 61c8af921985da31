package simulation

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

const (
	enginePort = 8000
	// tokenText occurs nowhere else in an answer, so that a client can count its tokens.
	tokenText = "~"
)

// logprobs make an event as large as all that a real engine sends for a sequence with many alternatives in one step.
var logprobs = `{"tokens":["` + strings.Repeat("x", 24<<10) + `"]}`

// engineAPI is the HTTP server of an engine. Like that of vLLM, it goes on sending headers and metrics while the engine is frozen.
type engineAPI struct {
	world  *world
	engine *engine
}

func (api engineAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/health":
	case "/v1/models":
		fmt.Fprint(w, `{"object":"list","data":[{"id":"llm","object":"model","owned_by":"vllm"}]}`)
	case "/metrics":
		api.world.locked(func() { api.writeMetrics(w) })
	case "/v1/completions", "/v1/chat/completions":
		api.complete(w, r)
	default:
		http.NotFound(w, r)
	}
}

// largeCache is the number of tokens by which an engine without CacheTokens shows the use of its cache.
const largeCache = 1_000_000

func (api engineAPI) writeMetrics(w io.Writer) {
	if api.world.WithoutRules {
		return // As with --disable-log-stats, so nothing can be measured.
	}
	e := api.engine
	fmt.Fprintln(w, `vllm:generation_tokens_total{engine="0"}`, e.generatedTokens)
	fmt.Fprintln(w, `vllm:prompt_tokens_total{engine="0"}`, e.readTokens)
	fmt.Fprintln(w, `vllm:num_requests_running{engine="0"}`, e.shown.running)
	fmt.Fprintln(w, `vllm:num_requests_waiting{engine="0"}`, e.shown.waiting)
	fmt.Fprintln(w, `vllm:kv_cache_usage_perc{engine="0"}`, float64(e.shown.cacheTokens)/float64(cmp.Or(e.CacheTokens, largeCache)))
}

func (api engineAPI) complete(w http.ResponseWriter, r *http.Request) {
	data, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	body := gjson.ParseBytes(data).Map()
	a := answer{w: w, chat: body["messages"].Exists(), stream: body["stream"].Bool(), logprobs: "null"}
	if body["logprobs"].Exists() {
		a.logprobs = logprobs
	}
	// A health check has no number.
	number, _ := strconv.Atoi(r.Header.Get(numberHeader))
	j := api.world.receive(api.engine, number, body)
	defer api.world.locked(func() { api.engine.abort(j) })
	a.texts = make([]string, len(j.sequences))
	for _, s := range j.sequences {
		a.promptTokens += s.tokens()
	}
	a.promptTokens /= max(1, int(body["n"].Int()))

	a.begin()
	for {
		select {
		case <-r.Context().Done():
			return
		case t, more := <-j.output:
			if !more {
				a.end(body["stream_options"].Get("include_usage").Bool())
				return
			}
			a.add(t)
		}
	}
}

// answer writes tokens in OpenAI's format.
type answer struct {
	w            http.ResponseWriter
	chat, stream bool
	logprobs     string

	texts                      []string
	promptTokens, outputTokens int
}

func (a *answer) begin() {
	if a.stream {
		a.w.Header().Set("Content-Type", "text/event-stream")
		a.w.(http.Flusher).Flush()
	}
}

func (a *answer) add(t tokens) {
	text := strings.Repeat(tokenText, t.count)
	a.outputTokens += t.count
	a.texts[t.sequence] += text
	if a.stream {
		a.event(document(a.choice(t.sequence, text, t.last), "null"))
	}
}

func (a *answer) end(includeUsage bool) {
	usage := fmt.Sprintf(`{"prompt_tokens":%d,"completion_tokens":%d,"total_tokens":%d}`,
		a.promptTokens, a.outputTokens, a.promptTokens+a.outputTokens)
	if a.stream {
		if includeUsage {
			a.event(document("", usage))
		}
		a.event("[DONE]")
		return
	}
	var choices []string
	for sequence, text := range a.texts {
		choices = append(choices, a.choice(sequence, text, true))
	}
	whole := document(strings.Join(choices, ","), usage)
	a.w.Header().Set("Content-Type", "application/json")
	a.w.Header().Set("Content-Length", strconv.Itoa(len(whole)))
	fmt.Fprint(a.w, whole)
}

func (a *answer) event(data string) {
	fmt.Fprintf(a.w, "data: %s\n\n", data)
	a.w.(http.Flusher).Flush()
}

func (a *answer) choice(index int, text string, last bool) string {
	content, reason := `"text":"`+text+`"`, "null"
	switch {
	case a.chat && a.stream:
		content = `"delta":{"content":"` + text + `"}`
	case a.chat:
		content = `"message":{"role":"assistant","content":"` + text + `"}`
	}
	if last {
		reason = `"stop"`
	}
	return fmt.Sprintf(`{"index":%d,%s,"logprobs":%s,"finish_reason":%s}`, index, content, a.logprobs, reason)
}

func document(choices, usage string) string {
	return `{"id":"cmpl-1","model":"llm","choices":[` + choices + `],"usage":` + usage + `}`
}
