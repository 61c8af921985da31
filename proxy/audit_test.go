package proxy

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

const (
	auditedReply  = `{"id":"r1","model":"big","choices":[{"message":{"role":"assistant","content":"At noon."},"finish_reason":"stop"}],"usage":{"prompt_tokens":7,"completion_tokens":2}}`
	auditedInput  = `[{"role":"user","parts":[{"type":"text","content":"When?"}]}]`
	auditedOutput = `[{"role":"assistant","parts":[{"type":"text","content":"At noon."}],"finish_reason":"stop"}]`
	inputKey      = "gen_ai.input.messages"
	outputKey     = "gen_ai.output.messages"
	backendsKey   = "gangway.backends"
	httpStatusKey = "http.response.status_code"
)

func auditedChat(model string) string {
	return `POST /v1/chat/completions {"model":"` + model + `","messages":[{"role":"user","content":"When?"}]}`
}

func replyAtNoon(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "application/json")
	_, _ = io.WriteString(w, auditedReply)
}

type audited struct {
	*observed
	otlptest.Receiver
}

// newAudited starts a proxy with an audit log. An endpoint in the settings replaces the Receiver.
func newAudited(t *testing.T, s *ir.Snapshot, settings auditlog.Settings) *audited {
	t.Helper()
	b := &audited{}
	if settings.Endpoint.URL == "" {
		endpoint := httptest.NewServer(&b.Receiver)
		t.Cleanup(endpoint.Close)
		settings.Endpoint = otlpsettings.Endpoint{URL: endpoint.URL}
	}
	b.observed = newProviderBed(t, s, func(o *Options) { o.AuditLog = &settings })
	return b
}

// wantRecord sends a request, and compares some attributes of its record.
func (b *audited) wantRecord(t *testing.T, request string, want map[string]string, headers ...string) otlptest.Span {
	t.Helper()
	id := fmt.Sprint("request-", len(b.Spans()))
	b.answer(t, request, append(headers, "X-Request-Id: "+id)...)
	span := b.Await(t, id)
	for key, value := range want {
		if got := span.Get(key); got != value {
			t.Errorf("%.60s: %s is %q, want %q", request, key, got, value)
		}
	}
	return span
}

// recorded stops the proxy, and returns the request IDs in its records.
func (b *audited) recorded() (ids []string) {
	b.Close()
	for _, span := range b.Spans() {
		ids = append(ids, span.Get("gangway.request_id"))
	}
	return slices.Sorted(slices.Values(ids))
}

func TestAnAuditRecordNamesTheClientAndTheModels(t *testing.T) {
	h := newHost(t).fallingBack("", "").tokenPolicy("Gateway", "llm", "", "research-department")
	s := h.served(answerWith(http.StatusServiceUnavailable, ""), replyAtNoon)
	b := newAudited(t, s, auditlog.Settings{})
	const key, callersTrace = "sk-research-department", "0af7651916cd43dd8448eb211c80319c"
	span := b.wantRecord(t, auditedChat("big"), map[string]string{
		inputKey: auditedInput, outputKey: auditedOutput, httpStatusKey: "200", "gen_ai.operation.name": "chat",
		"gen_ai.request.model": "big", "gen_ai.response.model": "small", "gen_ai.response.id": "r1",
		"gen_ai.usage.input_tokens": "7", "gen_ai.usage.output_tokens": "2", "gangway.api_client": "research-department", "gangway.token_policy": "ai/p0",
		backendsKey: `["` + s.Backends[0].Name + `","` + s.Backends[1].Name + `"]`, "gangway.usage.estimated": "",
	}, "Authorization: Bearer "+key, "Traceparent: 00-"+callersTrace+"-b7ad6b7169203331-00")
	if fmt.Sprintf("%x", span.TraceId) == callersTrace || span.Name != "chat big" {
		t.Errorf("the span %q is in the trace %x", span.Name, span.TraceId)
	}

	// Only the verified key is removed. Otherwise a caller could hide any text by sending it as a key.
	span = b.wantRecord(t, `POST /v1/completions?key=`+key+` {"model":"small","prompt":"`+key+` and a-very-secret-question"}`, map[string]string{
		inputKey: `[{"role":"user","parts":[{"type":"text","content":"[redacted] and a-very-secret-question"}]}]`,
	}, "Authorization: Bearer "+key, "X-Api-Key: a-very-secret-question", "User-Agent: "+key)
	if strings.Contains(span.String(), key) {
		t.Errorf("the record contains the API key: %v", span)
	}
	if ids := b.recorded(); len(ids) != 2 {
		t.Errorf("two requests have the records %v", ids)
	}
}

func TestFailedRequestsAreAudited(t *testing.T) {
	h := newHost(t).model("a", "models: [big]").model("b", "models: [down]").tokenPolicy("Gateway", "llm", "", "ada")
	b := newAudited(t, h.served(answerWith(http.StatusBadRequest, `{"error":{"message":"too long"}}`), nil), auditlog.Settings{})
	const key = "Authorization: Bearer sk-ada"
	b.wantRecord(t, auditedChat("big"), map[string]string{httpStatusKey: "401", inputKey: "", "error.type": "invalid_api_key"}, "Authorization: Bearer wrong")
	b.wantRecord(t, auditedChat("unknown"), map[string]string{httpStatusKey: "404", inputKey: auditedInput, "gen_ai.request.model": "unknown"}, key)
	b.wantRecord(t, auditedChat("down"), map[string]string{httpStatusKey: "503", inputKey: auditedInput, outputKey: "", backendsKey: ""}, key)
	b.wantRecord(t, "POST /v1/chat/completions no JSON", map[string]string{httpStatusKey: "400", inputKey: strings.Replace(auditedInput, "When?", "no JSON", 1)}, key)
	span := b.wantRecord(t, auditedChat("big"), map[string]string{httpStatusKey: "400", inputKey: auditedInput, outputKey: ""}, key)
	if span.Status.Message != "too long" {
		t.Errorf("the status is %v", span.Status)
	}
}

func TestAnInterruptedStreamIsAuditedWithWhatWasSent(t *testing.T) {
	const event = `data: {"choices":[{"index":0,"delta":{"content":"At "}}]}` + "\n\n"
	const want = `[{"role":"assistant","parts":[{"type":"text","content":"At "}],"finish_reason":"error"}]`
	for _, who := range []string{"client", "server"} {
		t.Run(who, func(t *testing.T) {
			crash := make(chan struct{})
			b := newAudited(t, newHost(t).model("a", "models: [big]").model("b", "models: [small]").served(func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.Copy(io.Discard, r.Body)
				w.Header().Set("Content-Type", "text/event-stream")
				_, _ = io.WriteString(w, event+`data: {"choices":[{"index":0,"delta":{"content":"never sent`)
				w.(http.Flusher).Flush()
				select {
				case <-crash:
					panic(http.ErrAbortHandler)
				case <-r.Context().Done():
				}
			}, replyAtNoon), auditlog.Settings{})
			const body = `{"model":"big","stream":true,"messages":[]}`
			conn := b.begin(t, "80", fmt.Sprintf("POST /v1/chat/completions HTTP/1.1\r\nHost: llm\r\nX-Request-Id: cut\r\nContent-Length: %d\r\n\r\n%s", len(body), body))
			awaitLine(t, bufio.NewReader(conn), `"At "`) // The event arrives while the stream is still open.
			if who == "server" {
				close(crash)
			} else {
				conn.Close()
			}
			span := b.Await(t, "cut")
			if span.Get(outputKey) != want || span.Get(httpStatusKey) != "200" || span.Get("error.type") == "" || (span.Status.Message != "") != (who == "server") {
				t.Errorf("got %v", span)
			}
			if span.Get("gen_ai.usage.output_tokens") == "" || span.Get("gangway.usage.estimated") != "true" {
				t.Errorf("the server has reported no usage, so the record should have a marked estimate: %v", span)
			}
		})
	}
}

func TestAProviderIsAuditedWithoutItsCredential(t *testing.T) {
	b := newAudited(t, addProvider(t, snapshot(), replyAtNoon), auditlog.Settings{})
	span := b.wantRecord(t, auditedChat("chat"), map[string]string{inputKey: auditedInput, outputKey: auditedOutput, "gen_ai.request.model": "chat"})
	if strings.Contains(span.String(), "sk-provider") {
		t.Errorf("the record contains the credential: %v", span)
	}
}

func TestAUsersOwnRouteIsAuditedAndUnchanged(t *testing.T) {
	received := make(chan string, 20)
	h := newHost(t).route("", `{matches: [{path: {value: /engine}}], backendRefs: [{name: engine, port: 80}],
		filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]}`, `{backendRefs: [{name: web, port: 80}]}`)
	b := newAudited(t, h.snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		received <- string(body)
		w.Header().Set("Content-Encoding", "gzip")
		_, _ = io.WriteString(w, gzipText(auditedReply))
	}), auditlog.Settings{})
	const body = `{"model":"m","stream":true,"messages":[{"role":"user","content":"When?"}]}`
	complete := map[string]string{inputKey: auditedInput, outputKey: auditedOutput, "gen_ai.request.model": "m", "gen_ai.usage.output_tokens": "2"}
	for _, path := range []string{"/v1/chat/completions", "/engine/v1/chat/completions", "/engine/custom"} {
		b.wantRecord(t, "POST "+path+" "+body, complete)
		if got := <-received; got != body {
			t.Errorf("%s: the server got %s", path, got)
		}
	}
	b.wantRecord(t, "POST /v1/chat/completions "+gzipText(body), complete, "Content-Encoding: gzip")
	for _, untrue := range []string{"gzip", "br"} {
		b.wantRecord(t, "POST /v1/chat/completions "+body, complete, "Content-Encoding: "+untrue)
	}
	b.wantRecord(t, "GET /v1/responses/r1", map[string]string{inputKey: "", outputKey: auditedOutput})
	b.wantRecord(t, "POST /v1/chat/completions "+body+strings.Repeat(" ", maxBuffered), map[string]string{httpStatusKey: "413"})
	b.wantRecord(t, "POST /v1/audio/transcriptions "+strings.Repeat("-", maxBuffered+1), map[string]string{httpStatusKey: "200", "gangway.audit.truncated": "true"},
		"Content-Type: multipart/form-data; boundary=b")

	const falseLabel = "Content-Type: multipart/form-data; boundary=b"
	for _, path := range []string{"/v1/embeddings", "/v1/audio/transcriptions"} {
		if span := b.wantRecord(t, "POST "+path+` {"input":"When?"}`, nil, falseLabel); !strings.Contains(span.Get(inputKey), "When?") {
			t.Errorf("%s: a false Content-Type hides the prompt: %v", path, span)
		}
	}
	b.wantRecord(t, "POST /v1/embeddings "+body+strings.Repeat(" ", maxBuffered), map[string]string{httpStatusKey: "413"}, falseLabel)

	recorded := len(b.Spans())
	for _, other := range []string{"POST /login password", "GET /v1/models", "GET /chat", "POST /engine/tokenize " + body} {
		b.expectAnswers(t, map[string]string{other: "^200 "})
	}
	if ids := b.recorded(); len(ids) != recorded {
		t.Errorf("there are %d records, want only the %d of inference requests", len(ids), recorded)
	}
}

func gzipText(text string) string {
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	return compressed.String()
}

func TestAuditExclusions(t *testing.T) {
	names := func(text string) auditlog.Names {
		parsed, err := auditlog.ParseNames(text)
		if err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	down := answerWith(http.StatusServiceUnavailable, "")
	for name, tc := range map[string]struct {
		models, clients string
		big             http.HandlerFunc
		want            string
	}{
		"a model":                    {models: "ai/a", big: replyAtNoon, want: "ada-small bob-small"},
		"a namespace":                {models: "ai/*", big: down},
		"a client":                   {clients: "ai/ada", big: replyAtNoon, want: "bob-big bob-small"},
		"names in another namespace": {models: "other/a", clients: "other/ada", big: replyAtNoon, want: "ada-big ada-small bob-big bob-small"},
		"an excluded fallback":       {models: "ai/b", big: down, want: "ada-big bob-big"},
		"an audited fallback":        {models: "ai/a", big: down, want: "ada-big ada-small bob-big bob-small"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t).fallingBack("", "").tokenPolicy("Gateway", "llm", "", "ada", "bob")
			b := newAudited(t, h.served(tc.big, replyAtNoon), auditlog.Settings{ExcludedModels: names(tc.models), ExcludedClients: names(tc.clients)})
			for _, id := range []string{"ada-big", "ada-small", "bob-big", "bob-small"} {
				client, model, _ := strings.Cut(id, "-")
				b.expectAnswers(t, map[string]string{auditedChat(model): "^200 "}, "Authorization: Bearer sk-"+client, "X-Request-Id: "+id)
			}
			if got := strings.Join(b.recorded(), " "); got != tc.want {
				t.Errorf("got the records %q, want %q", got, tc.want)
			}
		})
	}
}

func TestAnExcludedModelThatIsMirroredToAnotherIsAudited(t *testing.T) {
	h := newHost(t).route("", `{backendRefs: [{name: web, port: 80}], filters: [{type: RequestMirror, requestMirror: {backendRef: {name: engine, port: 80}}}]}`)
	excluded, _ := auditlog.ParseNames("ai/web")
	s := h.snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) { replyAtNoon(w, r) })
	b := newAudited(t, s, auditlog.Settings{ExcludedModels: excluded})
	span := b.wantRecord(t, auditedChat("m"), map[string]string{inputKey: auditedInput, outputKey: auditedOutput})
	if backends := span.Get(backendsKey); !strings.Contains(backends, "/ai/web") || !strings.Contains(backends, "/ai/engine") {
		t.Errorf("the record names the backends %s", backends)
	}
}

func TestARecordNamesAProviderThatRefusedThePrompt(t *testing.T) {
	s := addProvider(t, snapshot(ownModel(t, http.StatusServiceUnavailable)), answerWith(http.StatusBadRequest, "{}"))
	b := newAudited(t, s, auditlog.Settings{})
	b.wantRecord(t, auditedChat("chat"), map[string]string{httpStatusKey: "503", "gangway.backend": "llm", backendsKey: `["llm","provider0"]`})
}

func TestAFallbackBetweenAnExcludedAndAnAuditedBackendIsAudited(t *testing.T) {
	for _, name := range []string{"demo/own", "demo/hosted"} {
		s := addProvider(t, snapshot(ownModel(t, http.StatusServiceUnavailable)), replyAtNoon)
		for i, cluster := range []string{"Service/demo/own/80", "AIService/demo/hosted"} {
			s.Backends[i].Name, s.Endpoints[i].Backend, s.Tables[0].Hosts[0].Routes[0].Backends[i].Backend = cluster, cluster, cluster
		}
		excluded, _ := auditlog.ParseNames(name)
		b := newAudited(t, s, auditlog.Settings{ExcludedModels: excluded, OnFailure: auditlog.Reject})
		b.wantRecord(t, auditedChat("chat"), map[string]string{
			inputKey: auditedInput, outputKey: auditedOutput, backendsKey: `["Service/demo/own/80","AIService/demo/hosted"]`,
		})
	}
}

func (b *audited) openWebSocket(t *testing.T, path, id string) net.Conn {
	t.Helper()
	return b.begin(t, "80", "GET "+path+" HTTP/1.1\r\nHost: llm\r\nX-Request-Id: "+id+"\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"+
		"Origin: http://llm\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n")
}

func TestAWebSocketToAModelIsAuditedWhenItOpens(t *testing.T) {
	echoing := websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) })
	ownRoute := newHost(t).route("", `{backendRefs: [{name: web, port: 80}]}`)
	for _, tc := range []struct {
		snapshot   *ir.Snapshot
		path, want string
	}{
		{newHost(t).fallingBack("", "").served(echoing.ServeHTTP, nil), "/v1/realtime?model=big", "open"},
		{ownRoute.snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) { echoing.ServeHTTP(w, r) }), "/v1/realtime", "open"},
		{ownRoute.snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) { echoing.ServeHTTP(w, r) }), "/chat", ""},
	} {
		b := newAudited(t, tc.snapshot, auditlog.Settings{OnFailure: auditlog.Reject})
		conn := b.openWebSocket(t, tc.path, "open")
		expectStatus(t, conn, http.StatusSwitchingProtocols)
		if tc.want != "" {
			if span := b.Await(t, "open"); span.Get(httpStatusKey) != "101" || span.Get(backendsKey) == "" || span.Get(inputKey)+span.Get(outputKey) != "" {
				t.Errorf("%s: the record is %v", tc.path, span)
			}
		}
		conn.Close()
		if got := strings.Join(b.recorded(), " "); got != tc.want {
			t.Errorf("%s: got the records %q, want %q", tc.path, got, tc.want)
		}
	}
}

func TestRejectDoesNotForwardAFormThatItHasNoMemoryToRead(t *testing.T) {
	b := newAudited(t, snapshot(backend(t, http.HandlerFunc(replyAtNoon))), auditlog.Settings{OnFailure: auditlog.Reject})
	others := b.limits.bodies.Pool().NewReservation(fairshare.Owner{}, nil)
	defer others.Shrink(b.limits.bodies.Total)
	for others.TryGrow(16 << 10) {
	}
	form := "--b\r\nContent-Disposition: form-data; name=\"prompt\"\r\n\r\n" + strings.Repeat("a", 100<<10) + "\r\n--b--\r\n"
	b.wantRecord(t, "POST /v1/audio/transcriptions "+form, map[string]string{httpStatusKey: "503", backendsKey: ""}, "Content-Type: multipart/form-data; boundary=b")
}

func TestQueuedRequestsTakeNoSpaceInTheAuditLog(t *testing.T) {
	const waiting = 10
	b := newAudited(t, queued(countingSnapshot(t)), auditlog.Settings{OnFailure: auditlog.Reject, BufferSize: 1 << 20})
	b.occupy(t)
	for i := range waiting { // Together, these prompts are larger than the buffer.
		b.enqueue(t, i+1, `{"model":"m","prompt":"`+strings.Repeat("z", 200<<10)+`"}`)
	}
	if state := b.audit.State(); state.Rejecting {
		t.Errorf("the state is %+v", state)
	}
}

func TestRejectStopsRequestsBeforeTheModel(t *testing.T) {
	var isExpired atomic.Bool
	isExpired.Store(true)
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if isExpired.Load() {
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	t.Cleanup(endpoint.Close)
	excluded, _ := auditlog.ParseNames("ai/b")
	big := func(w http.ResponseWriter, r *http.Request) {
		if isExpired.Load() {
			t.Error("the model got a request that has no record")
		}
		replyAtNoon(w, r)
	}
	b := newAudited(t, newHost(t).fallingBack("", "").served(big, replyAtNoon),
		auditlog.Settings{Endpoint: otlpsettings.Endpoint{URL: endpoint.URL}, OnFailure: auditlog.Reject, ExcludedModels: excluded})
	b.expectAnswers(t, map[string]string{auditedChat("big"): `^503 .*"audit_log_unavailable"`, auditedChat("small"): "^200 "})
	expectStatus(t, b.openWebSocket(t, "/v1/realtime?model=big", "rejected"), http.StatusServiceUnavailable)
	if state := b.audit.State(); state.Failure != auditlog.Unauthorized || !state.Rejecting {
		t.Errorf("the state is %+v", state)
	}
	isExpired.Store(false)
	gangwaytesting.Eventually(t, "a probe succeeds", func(context.Context) error { return gangwaytesting.Equal("", b.audit.State().Failure) })
	b.expectAnswers(t, map[string]string{auditedChat("big"): "^200 "})
}
