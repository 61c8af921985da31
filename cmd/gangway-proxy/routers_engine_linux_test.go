package main

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/vllmapi"
)

// engineCount is the number of engines behind each router of BenchmarkRouters.
const engineCount = 8

// serveAsVLLM starts a server that answers chats, and all that routers ask of vLLM in order to choose a server. It always
// reports to be idle.
func serveAsVLLM(b *testing.B, chat http.HandlerFunc) *net.TCPAddr {
	mux := vllmapi.New("llm")
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, _ *http.Request) {
		const gauge = "# TYPE vllm:%[1]s gauge\nvllm:%[1]s{engine=\"0\",model_name=\"llm\"} %[2]v\n"
		fmt.Fprintf(w, gauge, "num_requests_running", 0)
		fmt.Fprintf(w, gauge, "num_requests_waiting", 0)
		fmt.Fprintf(w, gauge, "kv_cache_usage_perc", 0)
		fmt.Fprintf(w, "vllm:cache_config_info{engine=\"0\",kv_cache_size_tokens=\"%d\"} 1\n", 512_000)
	})
	mux.HandleFunc("POST /v1/chat/completions", chat)
	mux.HandleFunc("POST /", func(w http.ResponseWriter, r *http.Request) {
		b.Errorf("a router needs POST %s, which the simulated engine lacks", r.URL.Path)
		http.NotFound(w, r)
	})
	mux.Handle("GET /", http.NotFoundHandler())
	server := httptest.NewServer(mux)
	b.Cleanup(server.Close)
	return server.Listener.Addr().(*net.TCPAddr)
}
