package main

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/testing/prompts"
)

// engineCount is the number of engines behind each router of BenchmarkRouters.
const engineCount = 8

// engineLoad is what an engine reports in its metrics. blocks are those of the running requests.
type engineLoad struct{ running, waiting, blocks int }

// serveAsVLLM starts a server that answers chats, and all that routers ask of vLLM in order to choose a server.
func serveAsVLLM(b *testing.B, chat http.HandlerFunc, load func() engineLoad) *net.TCPAddr {
	mux := http.NewServeMux()
	for pattern, answer := range map[string]string{
		"GET /{$}":       "{}",
		"GET /health":    "{}",
		"GET /version":   `{"version":"0.36.0"}`,
		"GET /v1/models": `{"object":"list","data":[{"id":"llm","object":"model","owned_by":"vllm"}]}`,
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) })
	}
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, _ *http.Request) {
		const gauge = "# TYPE vllm:%[1]s gauge\nvllm:%[1]s{engine=\"0\",model_name=\"llm\"} %[2]v\n"
		now := load()
		fmt.Fprintf(w, gauge, "num_requests_running", now.running)
		fmt.Fprintf(w, gauge, "num_requests_waiting", now.waiting)
		fmt.Fprintf(w, gauge, "kv_cache_usage_perc", min(1, float64(now.blocks)/prompts.CacheBlocks))
	})
	mux.HandleFunc("POST /v1/chat/completions", chat)
	mux.HandleFunc("POST /v1/chat/completions/render", tokenize)
	mux.HandleFunc("POST /", func(w http.ResponseWriter, r *http.Request) {
		b.Errorf("a router needs POST %s, which the simulated engine lacks", r.URL.Path)
		http.NotFound(w, r)
	})
	mux.Handle("GET /", http.NotFoundHandler())
	server := httptest.NewServer(mux)
	b.Cleanup(server.Close)
	return server.Listener.Addr().(*net.TCPAddr)
}

// bodies are reused, because the benchmark shares the CPU with the routers.
var bodies = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// readBody returns a buffer that the caller puts back into bodies.
func readBody(r *http.Request) *bytes.Buffer {
	body := bodies.Get().(*bytes.Buffer)
	body.Reset()
	_, _ = body.ReadFrom(r.Body) // The client notices a request that was cut.
	return body
}

// tokenize answers vllm-router, which silently chooses by load alone if it gets no tokens. It asks every engine for those of
// every prompt. Tokens of the real size would take a whole core for that, and larger ones show it the same common prefixes.
func tokenize(w http.ResponseWriter, r *http.Request) {
	const tokenBytes, vocabulary = 64, 100_000
	body := readBody(r)
	defer bodies.Put(body)
	_, text, _ := bytes.Cut(body.Bytes(), []byte(`"messages":[`))
	text, _, _ = bytes.Cut(text, []byte("]"))
	answer := append(make([]byte, 0, len(text)/8), `{"token_ids":[1`...)
	for token := range slices.Chunk(text, tokenBytes) {
		answer = strconv.AppendUint(append(answer, ','), xxhash.Sum64(token)%vocabulary, 10)
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(append(answer, "]}"...))
}

// clock is the time of a replay, in the milliseconds of its calls.
type clock struct {
	start time.Time
	speed float64
}

func (c *clock) now() float64 { return time.Since(c.start).Seconds() * 1000 * c.speed }

func (c *clock) sleepUntil(millisecond float64) {
	time.Sleep(time.Duration((millisecond - c.now()) / c.speed * float64(time.Millisecond)))
}

// simulatedEngine answers the calls of a replay at the times that a prompts.Engine computes.
type simulatedEngine struct {
	clock *clock
	calls []prompts.Call

	mu     sync.Mutex
	engine *prompts.Engine
	// open has the answers that have not ended, by the index of their call.
	open map[int]prompts.Answer
}

// firstEvent tells the client how many milliseconds the call has spent in the engine, and how many blocks were in the cache.
const firstEvent = `data: {"object":"chat.completion.chunk","model":"llm","choices":[{"index":0,"delta":{"content":"%f %d"}}]}` + "\n"

// chat sends the headers at once, as vLLM does, and only the first and the last token. The seed of the request is the index
// of its call: all routers pass that member on, and none chooses by it.
func (e *simulatedEngine) chat(w http.ResponseWriter, r *http.Request) {
	index, err := seedOf(r)
	if err != nil {
		http.Error(w, "the request has lost its seed", http.StatusBadRequest)
		return
	}
	call := e.calls[index]
	e.mu.Lock()
	arrival := e.clock.now()
	answer := e.engine.Accept(call, arrival)
	e.open[index] = answer
	e.mu.Unlock()

	w.Header().Set("Content-Type", "text/event-stream")
	w.(http.Flusher).Flush()
	e.clock.sleepUntil(answer.FirstToken)
	fmt.Fprintf(w, firstEvent+"\n", answer.FirstToken-arrival, answer.Hits)
	w.(http.Flusher).Flush()
	e.clock.sleepUntil(answer.End)
	fmt.Fprintf(w, `%sdata: {"choices":[],"usage":{"prompt_tokens":%d,"completion_tokens":%d}}`+"\n\ndata: [DONE]\n\n",
		event, len(call.Blocks)*prompts.BlockTokens, call.Output)

	e.mu.Lock()
	delete(e.open, index)
	e.mu.Unlock()
}

func seedOf(r *http.Request) (seed int, err error) {
	body := readBody(r)
	defer bodies.Put(body)
	_, rest, _ := bytes.Cut(body.Bytes(), []byte(`"seed":`))
	_, err = fmt.Fscanf(bytes.NewReader(rest), "%d", &seed)
	return seed, err
}

func (e *simulatedEngine) load() (load engineLoad) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for index, answer := range e.open {
		if answer.FirstToken > e.clock.now() {
			load.waiting++
		} else {
			load.running++
			load.blocks += len(e.calls[index].Blocks)
		}
	}
	if load.waiting > 0 { // One of the prompts is being computed.
		load.waiting--
		load.running++
	}
	return load
}
