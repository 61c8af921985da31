package behavior

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// requestHeader has the name of a request of the test. The checks of the data planes lack it.
	requestHeader = "Test-Request"
	// failHeader has the status of an error that the engine answers with.
	failHeader = "Fail-With"
)

// engines are the servers in the Pods of a namespace. They note what each request of the test asks of them.
type engines struct {
	mu    sync.Mutex
	calls map[string][]call
}

// call is a request as an engine gets it.
type call struct {
	// Name has the model, the role and the port, but not the Pod, which is chosen by chance.
	Name    string            `json:"name"`
	Request string            `json:"request"`
	Headers map[string]string `json:"headers"`
	Body    any               `json:"body,omitempty"`
}

func (e *engines) start(t *testing.T, pod *corev1.Pod, address string) {
	t.Helper()
	server := cmp.Or(pod.Labels[names.LabelVLLMService], pod.Labels[names.LabelModelServing]+"/"+pod.Labels[names.LabelRole])
	for _, c := range pod.Spec.Containers {
		for _, port := range c.Ports {
			listener, err := net.Listen("tcp", fmt.Sprintf("%s:%d", address, port.ContainerPort))
			noError(t, err)
			s := &httptest.Server{Listener: listener, Config: &http.Server{Handler: e.handler(fmt.Sprintf("%s:%d", server, port.ContainerPort), address)}}
			s.Start()
			t.Cleanup(s.Close)
		}
	}
}

func (e *engines) handler(server, address string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // A body that is cut shows as a difference.
		name := r.Header.Get(requestHeader)
		if name != "" {
			e.note(name, call{Name: server, Request: r.Method + " " + r.Host + r.RequestURI, Headers: stableHeaders(r.Header), Body: decodeBody(body)})
		}
		if name != "" && gjson.GetBytes(body, "bootstrap_room").Exists() {
			// As in SGLang, prefill and decode wait for each other.
			_ = gangwaytesting.Await(r.Context(), gangwaytesting.WaitLimit, func(context.Context) error { return gangwaytesting.Equal(true, len(e.callsOf(name)) >= 2) })
		}
		respond(w, r, gjson.ParseBytes(body), address)
	}
}

func (e *engines) note(request string, c call) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.calls == nil {
		e.calls = map[string][]call{}
	}
	e.calls[request] = append(e.calls[request], c)
}

// callsOf sorts them, because the two calls of a pair can arrive in any order.
func (e *engines) callsOf(request string) []call {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.SortedStableFunc(slices.Values(e.calls[request]), func(a, b call) int { return strings.Compare(a.Name, b.Name) })
}

func respond(w http.ResponseWriter, r *http.Request, body gjson.Result, address string) {
	const usage = `"usage": {"prompt_tokens": 3, "completion_tokens": 1, "total_tokens": 4}`
	model := body.Get("model").Str
	failure, _ := strconv.Atoi(r.Header.Get(failHeader))
	w.Header().Set("Content-Type", "application/json")
	switch {
	case failure != 0:
		w.WriteHeader(failure)
		fmt.Fprintf(w, `{"error": {"message": "the engine fails", "code": %d}}`, failure)
	case body.Get("kv_transfer_params.do_remote_decode").Bool():
		fmt.Fprintf(w, `{"kv_transfer_params": {"do_remote_prefill": true, "do_remote_decode": false, "remote_block_ids": [1], `+
			`"remote_engine_id": "engine", "remote_host": %q, "remote_port": 5600}, %s}`, address, usage)
	case r.URL.Path == "/v1/models":
		fmt.Fprint(w, `{"object": "list", "data": [{"id": "model-of-the-engine", "object": "model"}]}`)
	case r.URL.Path == "/v1/responses":
		fmt.Fprintf(w, `{"id": "resp_%032d", "object": "response", "status": "completed", "model": %q}`, 1, model)
	case body.Get("stream").Bool():
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprintf(w, "data: {\"model\": %q, \"choices\": [{\"index\": 0, \"delta\": {\"content\": \"Hi\"}, \"finish_reason\": \"stop\"}]}\n\n", model)
		if body.Get("stream_options.include_usage").Bool() {
			fmt.Fprintf(w, "data: {\"model\": %q, \"choices\": [], %s}\n\n", model, usage)
		}
		fmt.Fprint(w, "data: [DONE]\n\n")
	default:
		fmt.Fprintf(w, `{"model": %q, "choices": [{"index": 0, "message": {"content": "Hi"}, "finish_reason": "stop"}], %s}`, model, usage)
	}
}
