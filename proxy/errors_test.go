package proxy

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func TestTheLogSaysWhatEndedARequest(t *testing.T) {
	t.Parallel()
	const short = shortTimeout
	const whole, backendRequest = "timeouts.request of the route (10s)", "timeouts.backendRequest of the route (10s)"
	for name, tc := range map[string]struct {
		route            ir.Route
		path, cause      string
		status, attempts int
	}{
		"request":             {ir.Route{RequestTimeout: short}, "/", whole, 504, 1},
		"request in a stream": {ir.Route{RequestTimeout: short}, "/stream", whole, 200, 1},
		"backendRequest":      {ir.Route{RequestTimeout: time.Hour, BackendTimeout: short}, "/", backendRequest, 504, 1},
		"retries":             {ir.Route{BackendTimeout: short, Retry: &ir.Retry{Attempts: 1}}, "/", backendRequest, 504, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.route.Name, tc.route.Match, tc.route.Backends = "all", all, []ir.WeightedBackend{{Backend: "llm", Weight: 1}}
			server := backend(t, http.HandlerFunc(stalling))
			b := newObserved(t, withRoutes([]*ir.Route{&tc.route}, server))
			open(t, b.client(t), "http://llm.example.com"+tc.path)
			if r := b.logged(t, tc.status, tc.cause); r.Endpoint != hostPort(server) || r.Attempts != tc.attempts {
				t.Errorf("%d attempts, the last at %q", r.Attempts, r.Endpoint)
			}
		})
	}
	b := newObserved(t, snapshot(backend(t, http.HandlerFunc(stalling))), func(o *Options) { o.DrainTimeout = time.Millisecond })
	for _, sent := range []string{getRoot, "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf"} {
		_ = b.begin(t, "80", sent).Close()
		b.logged(t, statusDisconnected, request.ErrDisconnected.Error())
	}
	_ = open(t, b.client(t), "http://llm.example.com/stream").response.Body.Close()
	b.logged(t, 200, request.ErrDisconnected.Error())
	b.begin(t, "80", "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n")
	b.logged(t, 400, request.ErrBadBody.Message)
	open(t, b.client(t), "http://llm.example.com/stream")
	b.Close()
	b.logged(t, 200, errDrained.Error())
}

func TestErrorsForClientsOfModels(t *testing.T) {
	const plain = "the backend has no server that accepts connections"
	const openAI = `{"error":{"code":"no_server","message":"` + plain + `","type":"server_error"}}`
	for _, tc := range []struct {
		model        bool
		header, want string
	}{
		{true, "Content-Type: application/json; charset=utf-8", openAI},
		{true, "Accept: text/html, Application/JSON", openAI},
		{true, "Accept: */*", plain},
		{false, "Content-Type: application/json", plain},
	} {
		s := snapshot()
		s.Backends[0].Model = tc.model
		r, got := do(t, newBed(t, s).client(t), "POST http://llm.example.com/v1/completions", tc.header)
		if strings.TrimSpace(got) != tc.want || (r.Header.Get("Content-Type") == "application/json") != (tc.want == openAI) {
			t.Errorf("%+v: %s with the headers %v", tc, got, r.Header)
		}
	}
}

func TestErrorsHaveTheDialectOfTheClient(t *testing.T) {
	const anthropic = `{"error":{"code":"missing_api_key","message":"MESSAGE","type":"authentication_error"},"request_id":"r1","type":"error"}`
	b := newBed(t, addTokenPolicy(modelWith("", nil), tokenpolicy.Config{}, "alice"))
	for _, tc := range []struct{ request, header, want string }{
		{"POST http://a/v1/messages", "Accept: */*", anthropic},
		{"GET http://a/v1/models", "Anthropic-Version: 2023-06-01", anthropic},
		{"POST http://a/api/chat", "Accept: */*", `{"error":"MESSAGE"}`},
		{"POST http://a/generate", "Accept: */*", `{"error":{"code":"missing_api_key","message":"MESSAGE","type":"invalid_request_error"}}`},
	} {
		message, _ := json.Marshal("the request has no API key; send the header Authorization: Bearer KEY")
		if _, got := do(t, b.client(t), tc.request, tc.header, "X-Request-Id: r1"); got != strings.Replace(tc.want, `"MESSAGE"`, string(message), 1)+"\n" {
			t.Errorf("%s: got %s", tc.request, got)
		}
	}
	if _, got := do(t, b.client(t), "POST http://a/v1/messages", asAlice, "Content-Type: application/json"); !strings.Contains(got, `"type":"overloaded_error"`) {
		t.Errorf("without a server: %s", got)
	}
	b.apply(t, withRoutes([]*ir.Route{{Name: "all", Match: all}}))
	if _, got := do(t, b.client(t), "POST http://a/v1/messages", "Content-Type: application/json"); !strings.Contains(got, `"type":"api_error"`) {
		t.Errorf("without a backend: %s", got)
	}
}

func TestEveryResponseHasTheRequestID(t *testing.T) {
	own := func(w http.ResponseWriter, _ *http.Request) { w.Header().Set(request.IDHeader, "theirs") }
	for name, s := range map[string]*ir.Snapshot{
		"a server":   snapshot(backend(t, http.NotFoundHandler())),
		"a provider": onlyProvider(t, countingServer),
		"no server":  snapshot(),
		"a redirect": withRoutes([]*ir.Route{{Name: "all", Match: all, Redirect: &ir.Redirect{Status: 302, Host: "b"}}}),
		"theirs":     snapshot(backend(t, http.HandlerFunc(own))),
	} {
		b := newProviderBed(t, s)
		r := b.startChat(t, providerQuestion, "Anthropic-Version", "2023-06-01")
		id := b.logged(t, r.StatusCode, map[string]string{"no server": "no server"}[name]).RequestID
		if got := r.Header.Get(request.IDHeader); got != id && got != name || (got == id) == (name == "theirs") || r.Header.Get("Request-Id") != id {
			t.Errorf("%s: the log has %s, and the response %v", name, id, r.Header)
		}
	}
}
