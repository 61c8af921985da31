package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"
	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	clientTrace = "4bf92f3577b34da6a3ce929d0e0e4736"
	clientSpan  = "00f067aa0ba902b7"
	traceparent = "00-" + clientTrace + "-" + clientSpan + "-01"
)

// traced is a data plane that records its spans.
type traced struct {
	*observed
	spans *tracetest.SpanRecorder
}

func newTraced(t *testing.T, s *ir.Snapshot, options ...sdk.TracerProviderOption) *traced {
	t.Helper()
	spans := tracetest.NewSpanRecorder()
	otel.SetTracerProvider(sdk.NewTracerProvider(append(options, sdk.WithSpanProcessor(spans))...))
	defer otel.SetTracerProvider(noop.NewTracerProvider())
	s.Backends[0].Model = true
	return &traced{newProviderBed(t, s), spans}
}

// expectSpans compares the spans of one request, which is the last, by their names, failures and some attributes.
func (b *traced) expectSpans(t *testing.T, keys []attribute.Key, want ...string) []sdk.ReadOnlySpan {
	t.Helper()
	var spans []sdk.ReadOnlySpan
	gangwaytesting.Eventually(t, "the span of the request has ended", func(context.Context) error {
		spans = b.spans.Ended()
		return gangwaytesting.Equal(true, len(spans) > 0 && spans[len(spans)-1].SpanKind() == trace.SpanKindServer)
	})
	var got []string
	request := spans[len(spans)-1]
	for _, s := range spans {
		line, values := s.Name(), attribute.NewSet(s.Attributes()...)
		for _, key := range append(keys, "gangway.wait.reason", "error.type") {
			if value, ok := values.Value(key); ok {
				line += " " + value.String()
			}
		}
		if s.Status().Code == codes.Error {
			line += " failed"
		}
		got = append(got, line)
		if s.SpanKind() != trace.SpanKindServer && s.Parent().SpanID() != request.SpanContext().SpanID() {
			t.Errorf("%s is no child of the request", line)
		}
		if all := fmt.Sprint(s.Name(), s.Status(), s.Events(), values.Encoded(attribute.DefaultEncoder())); strings.Contains(all, "private") || strings.Contains(all, "sk-") {
			t.Errorf("a span has a prompt or a key: %s", all)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" || len(b.spans.Started()) != len(spans) {
		t.Errorf("%d spans began; those that ended (-want +got):\n%s", len(b.spans.Started()), diff)
	}
	return spans
}

const privateChat = `{"model":"qwen","stream":true,"max_tokens":3,"messages":[{"role":"user","content":"private"}]}`

var statusKey = []attribute.Key{"http.response.status_code"}

func TestATraceFollowsAChatThroughItsWait(t *testing.T) {
	parents := make(chan string, 1)
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		parents <- r.Header.Get("Traceparent") + " " + r.Header.Get("Tracestate")
		countingServer(w, r)
	}))
	limited := func(s *ir.Snapshot) *ir.Snapshot {
		return addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}, "alice")
	}
	b := newTraced(t, limited(sleepingModel(time.Hour)))
	held := b.begin(t, "80", chatText(privateChat, asAlice, "Traceparent: "+traceparent, "Tracestate: a=b"))
	awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
	b.apply(t, limited(sleepingModel(time.Hour, server)))
	_, _ = io.Copy(io.Discard, expectStatus(t, held, http.StatusOK).Body)

	spans := b.expectSpans(t, []attribute.Key{
		"server.address", "gangway.api_client", "gen_ai.operation.name", "gen_ai.provider.name", "gen_ai.request.model",
		"gen_ai.usage.input_tokens", "gen_ai.usage.output_tokens", "gen_ai.usage.cache_read.input_tokens",
	}, "wait cold_start", "attempt 127.0.0.1", "chat qwen a alice chat openai qwen 10 3 4")
	if parent := spans[2].Parent(); parent.TraceID().String() != clientTrace || parent.SpanID().String() != clientSpan {
		t.Errorf("the parent of the request is %v", parent)
	}
	if !slices.ContainsFunc(spans[2].Attributes(), func(a attribute.KeyValue) bool { return a.Key == "gen_ai.response.time_to_first_chunk" }) {
		t.Error("the span has no time to the first token")
	}
	if got, want := <-parents, fmt.Sprintf("00-%s-%s-01 a=b", clientTrace, spans[1].SpanContext().SpanID()); got != want {
		t.Errorf("the server got %s, want %s", got, want)
	}
	if l := b.logged(t, http.StatusOK, ""); l.TraceID != clientTrace {
		t.Errorf("the log has the trace %q", l.TraceID)
	}
}

func TestSpansShowWhatHasFailed(t *testing.T) {
	engine := func(h http.HandlerFunc) *ir.Snapshot { return snapshot(backend(t, h)) }
	failure := `{"error":{"message":"private","code":500}}`
	token := `{"choices":[{"delta":{"content":"private"}}]}`
	slow := engine(neverAnswers)
	slow.Tables[0].Hosts[0].Routes[0].RequestTimeout = 20 * time.Millisecond
	provider := func(w http.ResponseWriter, r *http.Request) {
		if r.Header["Traceparent"] != nil {
			t.Error("the provider got the IDs of the trace")
		}
		countingServer(w, r)
	}
	for name, c := range map[string]struct {
		*ir.Snapshot
		want []string
	}{
		"a fallback answers": {
			addProvider(t, snapshot(refusingBackend(t)), provider),
			[]string{"attempt no_connection failed", "attempt 200", "chat qwen 200"},
		},
		"a bad request":     {engine(answerWith(400, "private")), []string{"attempt 400 400 failed", "chat qwen 400 4xx"}},
		"an error event":    {engine(streaming(eventOf(token), eventOf(failure))), []string{"attempt 200 500 failed", "chat qwen 200 5xx failed"}},
		"a timeout":         {slow, []string{"attempt timeout failed", "chat qwen 504 5xx failed"}},
		"an unknown secret": {addTokenPolicy(snapshot(), tokenpolicy.Config{}, "bob"), []string{"POST 401 invalid_api_key"}},
		"a cut response": {
			engine(answerWith(200, "private", "Content-Length", "100")),
			[]string{"attempt 200 incomplete failed", "chat qwen 200 incomplete failed"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newTraced(t, c.Snapshot)
			_, _ = io.Copy(io.Discard, b.begin(t, "80", chatText(privateChat, asAlice, "Traceparent: "+traceparent, "Connection: close")))
			b.expectSpans(t, statusKey, c.want...)
		})
	}
}

func TestTracingDoesNotHoldBackAnUpload(t *testing.T) {
	began := make(chan struct{})
	b := newTraced(t, snapshot(backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		close(began)
		_, _ = io.Copy(io.Discard, r.Body)
	}))))
	c := b.begin(t, "80", "POST /upload HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n")
	select {
	case <-began:
	case <-time.After(waitLimit):
		t.Fatal("the server gets nothing before the end of the body")
	}
	_, _ = io.WriteString(c, "0\r\n\r\n")
	expectStatus(t, c, http.StatusOK)
}

func TestAWebSocketIsTraced(t *testing.T) {
	b := newTraced(t, snapshot(backend(t, websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) }))))
	c := b.webSocket(t)
	echoes(t, c)
	c.Close()
	b.expectSpans(t, statusKey, "attempt 101", "GET 101")
}

func TestTheDecisionNotToSampleReachesTheServer(t *testing.T) {
	b := newTraced(t, snapshot(backend(t, http.HandlerFunc(echo))))
	_, got := b.expectChat(t, http.StatusOK, "{}", "Traceparent: "+strings.TrimSuffix(traceparent, "1")+"0")
	if l := b.logged(t, http.StatusOK, ""); l.TraceID != "" || len(b.spans.Started()) > 0 || !strings.Contains(got, clientTrace) || !strings.Contains(got, "-00") {
		t.Errorf("%d spans, the trace %q in the log, and the server got %s", len(b.spans.Started()), l.TraceID, got)
	}
}

func TestWithoutTracingTheServerContinuesTheTraceOfTheClient(t *testing.T) {
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(echo))))
	if _, got := b.expectChat(t, http.StatusOK, "{}", "Traceparent: "+traceparent); !strings.Contains(got, traceparent) {
		t.Errorf("the server got %s", got)
	}
}

func TestOnlyTheRatioSamplesARequestWithoutAKey(t *testing.T) {
	for _, ratio := range []float64{0, 1} {
		s := addTokenPolicy(snapshot(backend(t, http.HandlerFunc(echo))), tokenpolicy.Config{}, "alice")
		b := newTraced(t, s, sdk.WithSampler(sdk.ParentBased(sdk.TraceIDRatioBased(ratio))))
		b.expectChat(t, http.StatusUnauthorized, "{}", "Traceparent: "+traceparent)
		refused := b.logged(t, http.StatusUnauthorized, "the request has no API key")
		if exported := len(b.spans.Ended()); exported != int(ratio) || refused.TraceID == clientTrace {
			t.Errorf("ratio %v: %d spans, in the trace %q", ratio, exported, refused.TraceID)
		}
		b.expectChat(t, http.StatusOK, "{}", asAlice, "Traceparent: "+traceparent)
		if served := b.logged(t, http.StatusOK, ""); served.TraceID != clientTrace {
			t.Errorf("ratio %v: a client with a key has the trace %q", ratio, served.TraceID)
		}
	}
}
