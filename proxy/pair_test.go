package proxy

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func vLLMEngine(t *testing.T) roleEngine   { return newNIXL(t) }
func sgLangEngine(t *testing.T) roleEngine { return newBootstrap(t) }

func bothProtocols(t *testing.T, test func(t *testing.T, engine roleEngine)) {
	t.Helper()
	t.Run(balancing.VLLM, func(t *testing.T) { test(t, newNIXL(t)) })
	t.Run(balancing.SGLang, func(t *testing.T) { test(t, newBootstrap(t)) })
}

func TestAPairWithAnAliasAKeyAndALimit(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1", func(s *ir.Snapshot) {
			addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}, "alice")
			guard := s.Tables[0].Hosts[0].Routes[0].Filters
			addAlias(s, "chat", "qwen", "llm")
			alias := s.Tables[0].Hosts[0].Routes[0]
			alias.Filters = append(alias.Filters, guard...)
		})
		b.post(http.StatusUnauthorized, "chat/completions", streamedChat)
		if answer := b.post(http.StatusOK, "chat/completions", streamedChat, asAlice); answer != answered {
			t.Errorf("the client has not asked for the usage, and got %s", answer)
		}
		for _, c := range b.take("pd") {
			if c.get("model").Str != "qwen" || c.request.Header.Get("Authorization") != "" {
				t.Errorf("%s got %s with %v", c.server, c.body, c.request.Header)
			}
		}
		for kind, n := range map[string]int{"input": 100, "output": 1, "cached": 64} {
			b.expectMetric(t, "gangway_proxy_token_policy_tokens_total", fmt.Sprintf(`%q} %d`, kind, n))
		}
	})
}

func TestTheFallbackOfAPairGetsTheBodyOfTheClient(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1", func(s *ir.Snapshot) { addProvider(t, s, echo) })
		b.intercept(func(w http.ResponseWriter, c *roleCall) bool { // Decode alone fails too.
			answerWith(500, engineError)(w, c.request)
			return true
		})
		if answer := b.post(http.StatusOK, "chat/completions", pairedChat); !strings.Contains(answer, strings.Replace(pairedChat, "chat", "theirs", 1)) {
			t.Errorf("the provider got %s", answer)
		}
		lastPrefill := b.addresses["pa1"]
		if _, decodesAlone := engine.(*nixl); decodesAlone {
			lastPrefill = ""
		}
		if l := b.logged(t, http.StatusOK, ""); l.Fallback != "llm: status 500" || l.Prefill != lastPrefill {
			t.Errorf("the log has %+v", l)
		}
	})
}

func TestUnusualBodiesPassThroughAPair(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1")
		const start = "\r\n{ \"max_tokens\" : 500 ,\t\"prompt\":\"}\", \"max_tokens\":9\n"
		for encoding, body := range map[string]string{"identity": "\ufeff" + start + "} \n", "gzip": zip(start + "} \n")} {
			b.post(http.StatusOK, "completions", body, "Content-Encoding: "+encoding)
			if decode := b.take("pd")[1]; !strings.HasPrefix(decode.body, start+",") || decode.request.Header.Get("Content-Encoding") == "gzip" {
				t.Errorf("with %s, decode got %q and %v", encoding, decode.body, decode.request.Header)
			}
		}
		b.expectOutcome("transferred", 2)
	})
}

func TestARequestOutlivesOnePrefillServer(t *testing.T) {
	for _, c := range []struct {
		engine  func(*testing.T) roleEngine
		servers string
		crashes int32
		status  int
	}{
		{vLLMEngine, "pa1 pa2 da1", 1, http.StatusOK},
		{vLLMEngine, "pa1 da1", 1, http.StatusOK},
		{vLLMEngine, "pa1 pa2 pa3 da1", 2, http.StatusBadGateway}, // The request may be what ends them.
		{sgLangEngine, "pa1 da1 pb1 db1", 1, http.StatusOK},
		{sgLangEngine, "pa1 da1", 1, http.StatusBadGateway},
	} {
		b := newRoles(t, c.engine(t), c.servers)
		var calls atomic.Int32
		b.intercept(func(_ http.ResponseWriter, call *roleCall) bool {
			crashes := call.Role == balancing.Prefill && call.request.Method == http.MethodPost && calls.Add(1) <= c.crashes
			if crashes {
				panic(http.ErrAbortHandler)
			}
			return false
		})
		b.post(c.status, "chat/completions", pairedChat)
	}
}

// Without a stream, the death of a decode server looks like the end of a kept-alive connection. The engines fail the test if
// they get a hand-over or a room again.
func TestAHandOverIsNotResentWhenAConnectionEnds(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1")
		var connections sync.Map
		var ended atomic.Bool
		b.intercept(func(_ http.ResponseWriter, c *roleCall) bool {
			if _, reused := connections.LoadOrStore(c.request.RemoteAddr+c.Role, true); reused && c.Role == balancing.Decode && !ended.Swap(true) {
				engine.serve(httptest.NewRecorder(), c)
				panic(http.ErrAbortHandler)
			}
			return false
		})
		gangwaytesting.Eventually(t, "a request takes a kept-alive connection", func(context.Context) error {
			b.post(http.StatusOK, "chat/completions", pairedChat)
			return gangwaytesting.Equal(true, ended.Load())
		})
	})
}

func TestThePromptPicksThePrefillServer(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 pa2 pa3 pa4 da1")
		used, history := map[string]bool{}, `{"role":"user","content":"`+strings.Repeat("a long text ", 200)+`"}`
		for range 8 {
			history += `,{"role":"user","content":"go on"}`
			b.post(http.StatusOK, "chat/completions", `{"messages":[`+history+"]}")
			used[b.take("pd")[0].server] = true
			b.expectMetric(t, "gangway_proxy_role_open_requests", `role="prefill",route="all"} 0`)
		}
		if len(used) > 2 { // Sustained load on one server can move a conversation.
			t.Errorf("the turns of a chat went to %v", used)
		}
	})
}

func TestASessionKeepsItsDecodeServer(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1 da2 pb1 db1", func(s *ir.Snapshot) {
			s.Backends[0].Balancing.Session = balancing.Session{Name: "X-Session", Header: true, Seed: "uid"}
		})
		header, _ := b.expectChat(t, http.StatusOK, pairedChat)
		first := b.take("pd")[1].server
		for range 4 {
			b.expectChat(t, http.StatusOK, pairedChat, "X-Session: "+header.Get("X-Session"))
			if b.take("pd")[1].server != first {
				t.Errorf("the session has left %s", first)
			}
		}
	})
}

func TestTheDecodeServerOfAPairHasTheStoredResponse(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1 da2 pb1 db1", func(s *ir.Snapshot) { storing(s) })
	id := gjson.Get(b.post(http.StatusOK, "responses", `{"input":"hi"}`), "id").Str
	home := b.take("pd")[1].server
	for _, request := range []string{"GET /v1/responses/" + id, `POST /v1/responses {"input":"more","previous_response_id":"` + id + `"}`} {
		b.expectAnswers(t, map[string]string{request: "^200"})
		if c := b.take("d")[0]; c.server != home || !strings.Contains(c.request.URL.Path+c.body, "resp_"+home) {
			t.Errorf("%s went to %s as %s %s, and %s has the response", request, c.server, c.request.URL, c.body, home)
		}
	}
}

func TestARequestWaitsUntilAPairHasWoken(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		var all []balancing.Server
		b := newRoles(t, engine, "da1 pa1", func(s *ir.Snapshot) {
			s.Backends[0].ScaleToZero = demand.Settings{Model: "llm", Idle: time.Hour, Hold: time.Hour, MaxHeld: 1}
			roles := s.Backends[0].Balancing.PrefillDecode
			all, roles.Servers = roles.Servers, nil
			if engine.protocol() == balancing.SGLang {
				roles.Servers = all[:1] // It cannot serve alone.
			}
		})
		held := b.begin(t, "80", chatText(pairedChat))
		awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
		b.settings.Servers = all
		b.apply(t, b.snapshot)
		expectStatus(t, held, http.StatusOK)
		b.take("pd")
	})
}

func TestATraceHasBothCalls(t *testing.T) {
	spans := tracetest.NewSpanRecorder()
	otel.SetTracerProvider(sdk.NewTracerProvider(sdk.WithSpanProcessor(spans)))
	defer otel.SetTracerProvider(noop.NewTracerProvider())
	b := newRoles(t, newNIXL(t), "pa1 da1")
	b.post(http.StatusOK, "chat/completions", privateChat)
	got := (&traced{b.observed, spans}).expectSpans(t, []attribute.Key{"gangway.role", "gen_ai.usage.cache_read.input_tokens"},
		"attempt prefill", "attempt decode", "chat qwen 64")
	for i, c := range b.take("pd") {
		if parent := c.request.Header.Get("Traceparent"); !strings.Contains(parent, got[i].SpanContext().SpanID().String()) {
			t.Errorf("%s continues %q", c.server, parent)
		}
	}
}

func TestBothRolesHaveHealthChecks(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 pa2 da1 da2")
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		isCheck := c.request.URL.Path == "/health"
		if isCheck && strings.HasSuffix(c.server, "1") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		return isCheck
	})
	b.snapshot.Backends[0].Balancing.HealthCheck = balancing.HealthCheck{
		Path: "/health", Interval: 20 * time.Millisecond, Timeout: waitLimit, HealthyThreshold: 1, UnhealthyThreshold: 1,
	}
	b.apply(t, b.snapshot)
	b.expectEjected(t, 2)
	for range 4 {
		b.post(http.StatusOK, "chat/completions", pairedChat)
		if l := b.logged(t, http.StatusOK, ""); l.Prefill != b.addresses["pa2"] || l.Endpoint != b.addresses["da2"] {
			t.Errorf("the request went to %s and %s, of %v", l.Prefill, l.Endpoint, b.addresses)
		}
	}
}

func TestAMirrorCanBeAPair(t *testing.T) {
	bothProtocols(t, func(t *testing.T, engine roleEngine) {
		b := newRoles(t, engine, "pa1 da1", func(s *ir.Snapshot) {
			route := addModel(s, exactly("chat"), "plain", backend(t, http.HandlerFunc(echo)))
			route.Mirrors = []ir.Mirror{{Backend: "llm", Numerator: 1, Denominator: 1}}
		})
		b.post(http.StatusOK, "chat/completions", pairedChatWith(`"bootstrap_host":"elsewhere"`))
		if slices.ContainsFunc(b.take("pd"), func(c *roleCall) bool { return strings.Contains(c.body, "elsewhere") }) {
			t.Error("a server got the transfer parameters of the client")
		}
		awaitIdle(t, engine)
	})
}

func TestADataPlaneThatStopsEndsItsHandOvers(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1")
	computed, closed := make(chan struct{}), make(chan string, 1)
	b.intercept(func(http.ResponseWriter, *roleCall) bool {
		b.await(computed)
		return false
	})
	client := b.begin(t, "80", chatText(pairedChat))
	b.take("p")
	_ = client.Close()
	b.logged(t, statusDisconnected, request.ErrDisconnected.Error())
	go func() {
		b.Close()
		closed <- engine.unfinished()
	}()
	select {
	case <-closed:
		t.Error("it has stopped while prefill works")
	case <-time.After(200 * time.Millisecond):
		defer func() {
			if left := <-closed; left != "" {
				t.Errorf("it has left %s", left)
			}
		}()
	}
	close(computed)
}

func TestPrefillKeepsTheSlotOfAClientThatHasLeft(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1", func(s *ir.Snapshot) {
		s.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 1, MaxWaiting: 1, Timeout: time.Hour}
	})
	computed := make(chan struct{})
	b.intercept(func(http.ResponseWriter, *roleCall) bool {
		b.await(computed)
		return false
	})
	first := b.begin(t, "80", chatText(pairedChat))
	b.take("p")
	_ = first.Close()
	b.logged(t, statusDisconnected, request.ErrDisconnected.Error())
	second := b.begin(t, "80", chatText(pairedChat))
	awaitMetric(t, "the second request waits", b.metrics.models.Waiting, 1)
	close(computed)
	expectStatus(t, second, http.StatusOK)
	b.take("dpd")
}

// Each change of a Pod changes the cluster. With other settings for TLS, its connections and what is known of its servers would go.
func TestAChangeOfTheServersKeepsTheSettingsForTLS(t *testing.T) {
	s, roles := snapshot(), &balancing.PrefillDecode{Protocol: balancing.VLLM}
	s.Backends[0].TLS, s.Backends[0].Balancing = &ir.BackendTLS{Unverified: true}, &balancing.Settings{PrefillDecode: roles}
	b := newBed(t, s)
	first := b.config.Table.Clusters["llm"].TLS
	roles.Servers = []balancing.Server{{Address: "127.0.0.1:1", Role: balancing.Prefill}}
	b.apply(t, s)
	if b.config.Table.Clusters["llm"].TLS != first {
		t.Error("a new server has changed the settings")
	}
	s.Backends[0].TLS = nil
	b.apply(t, s)
	if b.config.Table.Clusters["llm"].TLS != nil {
		t.Error("the settings have outlasted their policy")
	}
}
