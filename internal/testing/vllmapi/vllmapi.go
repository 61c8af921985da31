// Package vllmapi mocks the vLLM endpoints that other routers call before they use a server. It exists for the
// benchmarks that compare those routers with Gangway.
package vllmapi

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// New returns a mux with the auxiliary endpoints of a vLLM server that serves one model. The caller adds the handlers
// for metrics and chat completions.
func New(model string) *http.ServeMux {
	mux := http.NewServeMux()
	for pattern, response := range map[string]string{
		"GET /{$}":       "{}",
		"GET /health":    "{}",
		"GET /version":   `{"version":"0.36.0"}`,
		"GET /v1/models": fmt.Sprintf(`{"object":"list","data":[{"id":%q,"object":"model","owned_by":"vllm"}]}`, model),
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, response) })
	}
	mux.HandleFunc("POST /v1/chat/completions/render", tokenize)
	return mux
}

// bodies pools the buffers for request bodies, because the mock shares the CPU with the routers during a benchmark.
var bodies = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// tokenize returns fake token IDs for a prompt to vllm-router, which silently balances by load alone if it gets no
// tokens. That router asks every engine to tokenize every prompt. Tokens of a realistic size would take a whole core,
// and these larger tokens show the router the same common prefixes.
func tokenize(w http.ResponseWriter, r *http.Request) {
	const tokenBytes, vocabulary = 64, 100_000
	body := bodies.Get().(*bytes.Buffer)
	defer bodies.Put(body)
	body.Reset()
	_, _ = body.ReadFrom(r.Body) // The client notices if its request was cut off.
	_, text, _ := bytes.Cut(body.Bytes(), []byte(`"messages":[`))
	text, _, _ = bytes.Cut(text, []byte("]"))
	response := append(make([]byte, 0, len(text)/8), `{"token_ids":[1`...)
	for token := range slices.Chunk(text, tokenBytes) {
		response = strconv.AppendUint(append(response, ','), xxhash.Sum64(token)%vocabulary, 10)
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(append(response, "]}"...))
}
