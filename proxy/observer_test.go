package proxy

import (
	"bytes"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

func TestMetricsAndAccessLog(t *testing.T) {
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, "token")
		if r.URL.Path == "/fails" {
			w.(http.Flusher).Flush()
			panic(http.ErrAbortHandler)
		}
	}))
	closed := refusingBackend(t)
	s := withRoutes([]*ir.Route{
		{Name: "ai/llm/0/0", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/v1"}}, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}},
		{Name: "ai/llm/1/0", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/fails"}}, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}},
		{Name: "ai/old/0/0", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/old"}}, Backends: []ir.WeightedBackend{{Backend: "old", Weight: 1}}},
	}, server)
	s.Backends = append(s.Backends, ir.Backend{Name: "old", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "old", Addresses: []ir.Endpoint{closed}})
	var out bytes.Buffer
	accessLog, registry := NewAccessLog(&out), prometheus.NewRegistry()
	b := newBed(t, s, func(o *Options) { o.AccessLog, o.Registry = accessLog, registry })
	client := b.client(t)
	for _, path := range []string{"/v1/chat?key=secret", "/v1/models", "/old", "/other"} {
		do(t, client, "GET http://llm.example.com"+path, "Authorization: Bearer secret", "User-Agent: test")
	}
	response, err := client.Get("http://llm.example.com/fails") //nolint:noctx // On loopback.
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadAll(response.Body); err == nil {
		t.Error("the client does not notice that the response is incomplete")
	}
	b.Close()
	accessLog.Close()

	if strings.Contains(out.String(), "secret") {
		t.Errorf("the access log has credentials: %s", out.String())
	}
	var got []accesslog.Record
	for line := range strings.Lines(out.String()) {
		var r accesslog.Record
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			t.Fatal(err)
		}
		if r.Time.IsZero() || r.Duration <= 0 || (r.FirstByte > 0) != (r.Status == http.StatusOK) || r.FirstByte > r.Duration {
			t.Errorf("time %s, duration %f, first byte %f", r.Time, r.Duration, r.FirstByte)
		}
		got = append(got, r)
	}
	endpoint := net.JoinHostPort(server.Address, strconv.Itoa(int(server.Port)))
	want := []accesslog.Record{
		{Path: "/v1/chat", Status: 200, Bytes: 5, Route: "ai/llm/0/0", Cluster: "llm", Endpoint: endpoint, Attempts: 1, UserAgent: "test"},
		{Path: "/v1/models", Status: 200, Bytes: 5, Route: "ai/llm/0/0", Cluster: "llm", Endpoint: endpoint, Attempts: 1, UserAgent: "test"},
		{
			Path: "/old", Status: 503, Bytes: 51, Route: "ai/old/0/0", Cluster: "old", Endpoint: hostPort(closed), Attempts: 1, UserAgent: "test",
			Error: "no server is available\n" + hostPort(closed) + ": dial tcp " + hostPort(closed) + ": connect: connection refused",
		},
		{Path: "/other", Status: 404, Bytes: 60, UserAgent: "test"},
		{Path: "/fails", Status: 200, Bytes: 5, Route: "ai/llm/1/0", Cluster: "llm", Endpoint: endpoint, Attempts: 1, UserAgent: "Go-http-client/1.1", Error: errIncomplete.Error()},
	}
	for i := range want {
		want[i].Client = "127.0.0.1"
		want[i].Method, want[i].Host, want[i].Protocol = "GET", "llm.example.com", "HTTP/1.1"
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(accesslog.Record{}, "Time", "Duration", "RequestID", "FirstByte")); diff != "" {
		t.Errorf("access log (-want +got):\n%s", diff)
	}

	if err := testutil.GatherAndCompare(registry, strings.NewReader(`
# HELP gangway_proxy_active_requests Number of open requests.
# TYPE gangway_proxy_active_requests gauge
gangway_proxy_active_requests 0
# HELP gangway_proxy_requests_total `+requestsHelp+`
# TYPE gangway_proxy_requests_total counter
gangway_proxy_requests_total{code="2xx",route="ai/llm"} 3
gangway_proxy_requests_total{code="4xx",route=""} 1
gangway_proxy_requests_total{code="5xx",route="ai/old"} 1
# HELP gangway_proxy_upstream_connection_failures_total Number of failed attempts to connect to backend servers.
# TYPE gangway_proxy_upstream_connection_failures_total counter
gangway_proxy_upstream_connection_failures_total 1
# HELP gangway_proxy_upstream_ejections_total Number of times a server was temporarily ejected because it was unreachable or returned consecutive errors.
# TYPE gangway_proxy_upstream_ejections_total counter
gangway_proxy_upstream_ejections_total 1
`), "gangway_proxy_active_requests", "gangway_proxy_requests_total", "gangway_proxy_upstream_connection_failures_total", "gangway_proxy_upstream_ejections_total"); err != nil {
		t.Error(err)
	}
	later := make(chan prometheus.Metric, 10)
	b.metrics.requests.collect(later, time.Now().Add(2*idleRouteExpiry))
	if len(later) > 0 || testutil.CollectAndCount(b.metrics.requests) > 0 {
		t.Errorf("%d series without requests for two hours", len(later))
	}
}

// blocked is a stdout that nobody reads.
type blocked chan struct{}

func (b blocked) Write(p []byte) (int, error) {
	<-b
	return len(p), nil
}

func TestRequestsDoNotWaitForTheAccessLog(t *testing.T) {
	out := make(blocked)
	accessLog := NewAccessLog(out)
	const atLeast = 30_000
	written := 0
	for accessLog.add(&accesslog.Record{}) {
		written++
	}
	if written < atLeast {
		t.Errorf("%d records, want at least %d", written, atLeast)
	}
	close(out)
	accessLog.Close()
}
