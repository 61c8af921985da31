package main

import (
	"context"
	"encoding/hex"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	collectorv1 "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	commonv1 "go.opentelemetry.io/proto/otlp/common/v1"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// collector receives traces with both protocols of OTLP.
type collector struct {
	collectorv1.UnimplementedTraceServiceServer
	batches chan *collectorv1.ExportTraceServiceRequest
}

func (c *collector) Export(_ context.Context, r *collectorv1.ExportTraceServiceRequest) (*collectorv1.ExportTraceServiceResponse, error) {
	c.batches <- r
	return &collectorv1.ExportTraceServiceResponse{}, nil
}

func (c *collector) serveHTTP(t *testing.T) string {
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		batch := &collectorv1.ExportTraceServiceRequest{}
		if data, _ := io.ReadAll(r.Body); r.URL.Path != "/v1/traces" || proto.Unmarshal(data, batch) != nil {
			t.Errorf("%s got %q", r.URL, data)
		}
		c.batches <- batch
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func (c *collector) serveGRPC(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer()
	collectorv1.RegisterTraceServiceServer(s, c)
	go func() { _ = s.Serve(l) }()
	t.Cleanup(s.Stop)
	return "grpc://" + l.Addr().String()
}

// startTraced returns a data plane in front of a model, and a function that sends a chat with headers to it.
func startTraced(t *testing.T, flags ...string) (*program, func(headers ...string)) {
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "private") }))
	t.Cleanup(backend.Close)
	c, listener := newControlPlane(t), gangwaytesting.FreeAddress(t)
	c.publish(t, listener, backend.Listener.Addr())
	p := start(t, c.address, append(flags, "--access-log=off")...)
	gangwaytesting.Eventually(t, "the data plane is ready", returns("http://"+p.admin+"/readyz", http.StatusOK, "ok"))
	return p, func(headers ...string) {
		chat := strings.NewReader(`{"model":"qwen","messages":[{"role":"user","content":"private"}]}`)
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+listener+"/v1/chat/completions?key=private", chat)
		for header := range slices.Chunk(append(headers, "Authorization", "Bearer private"), 2) {
			r.Header.Set(header[0], header[1])
		}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		if answer, _ := io.ReadAll(response.Body); string(answer) != "private" {
			t.Fatalf("%s: %s", response.Status, answer)
		}
	}
}

func valueOf(attributes []*commonv1.KeyValue, key string) string {
	for _, a := range attributes {
		if a.GetKey() == key {
			return a.GetValue().GetStringValue()
		}
	}
	return "-"
}

func TestACollectorGetsTheTraces(t *testing.T) {
	const trace = "4bf92f3577b34da6a3ce929d0e0e4736"
	for name, serve := range map[string]func(*collector, *testing.T) string{"HTTP": (*collector).serveHTTP, "gRPC": (*collector).serveGRPC} {
		t.Run(name, func(t *testing.T) {
			c := &collector{batches: make(chan *collectorv1.ExportTraceServiceRequest, 10)}
			p, chat := startTraced(t, "--tracing-endpoint="+serve(c, t), "--tracing-sample-ratio=0")
			chat()
			// Protobuf refuses a whole batch for a text that is not UTF-8.
			chat("Traceparent", "00-"+trace+"-00f067aa0ba902b7-01", "User-Agent", "caf\xe9")
			p.terminate(t)
			p.wait(t)

			var got []string
			for range len(c.batches) {
				batch := <-c.batches
				if strings.Contains(batch.String(), "private") {
					t.Errorf("a prompt, an answer or a key is in %s", batch)
				}
				origin := batch.GetResourceSpans()[0]
				for _, s := range origin.GetScopeSpans()[0].GetSpans() {
					got = append(got, strings.Join([]string{
						valueOf(origin.GetResource().GetAttributes(), "gangway.gateway"), hex.EncodeToString(s.GetTraceId()), s.GetKind().String(), s.GetName(),
						valueOf(s.GetAttributes(), "gen_ai.request.model"), valueOf(s.GetAttributes(), "user_agent.original"),
					}, " "))
				}
			}
			want := []string{"llm " + trace + " SPAN_KIND_CLIENT attempt - -", "llm " + trace + " SPAN_KIND_SERVER chat qwen qwen caf\uFFFD"}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("the spans (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAHungCollectorHoldsNeitherRequestsNorTheProcess(t *testing.T) {
	exports := make(chan struct{}, 100)
	hung := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		exports <- struct{}{}
		<-r.Context().Done()
	}))
	t.Cleanup(hung.Close)
	// The first export outlasts the test.
	t.Setenv("OTEL_EXPORTER_OTLP_TIMEOUT", "3600000")
	t.Setenv("OTEL_BSP_EXPORT_TIMEOUT", "3600000")
	t.Setenv("OTEL_BSP_MAX_QUEUE_SIZE", "4")
	t.Setenv("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "2")
	p, chat := startTraced(t, "--tracing-endpoint="+hung.URL)
	chat()
	<-exports
	for range 20 {
		chat()
	}
	p.terminate(t)
	p.wait(t)
}
