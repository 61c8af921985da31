package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// docs/metrics.md has a table of the metrics of data planes. Run this test with -update to write it.
func TestMetricsReferenceIsUpToDate(t *testing.T) {
	const paidPath = "/v1/chat/paid"
	paid := http.NewServeMux()
	paid.HandleFunc(paidPath, func(http.ResponseWriter, *http.Request) {})
	backend, prefill := httptest.NewServer(paid), httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(prefill.Close)
	t.Cleanup(backend.Close)
	c, listener, closing := newControlPlane(t), gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t)
	c.change = func(s *ir.Snapshot) {
		s.Filters = []ir.Filter{{Name: aiservice.Filter, Policy: "AIService/ai/unused", Config: []byte("{}")}}
		s.Backends[0].Balancing = &balancing.Settings{HealthCheck: balancing.HealthCheck{Generate: true, Interval: time.Hour}}
		s.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 8, MaxWaiting: 1, Timeout: time.Hour}
		guardChat(s)
		policy := &s.Filters[len(s.Filters)-1]
		policy.Config = append([]byte(`{"spending":{"gateway":"ai/llm","budget":{"per":"Month","tokens":1000000}},`), policy.Config[1:]...)
		disaggregate(s, balancing.VLLM, []string{prefill.Listener.Addr().String()}, []string{backend.Listener.Addr().String()})
	}
	c.publish(t, listener, backend.Listener.Addr(), closing)
	auditEndpoint := httptest.NewServer(&otlptest.Receiver{})
	t.Cleanup(auditEndpoint.Close)
	p := start(t, c.address, "--audit-log-endpoint="+auditEndpoint.URL)
	gangwaytesting.Eventually(t, "the backend responds", returns("http://"+listener, http.StatusNotFound, ""))
	gangwaytesting.Eventually(t, "a connection is closed", func(ctx context.Context) error {
		connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", closing)
		if err != nil {
			return err
		}
		defer connection.Close() //nolint:errcheck // Read only.
		_, err = io.Copy(io.Discard, connection)
		return err
	})
	chatWithAndWithoutKey(t, listener)
	gangwaytesting.Eventually(t, "the chats are counted", returns("http://"+p.admin+"/metrics", http.StatusOK, `{code="4xx",route="ai/chat"} 2`))
	gangwaytesting.Eventually(t, "a request counts for the budget", func(ctx context.Context) error {
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+listener+paidPath, strings.NewReader("{}"))
		if err != nil {
			return err
		}
		r.Header.Set("Authorization", "Bearer "+apiKey)
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			return err
		}
		return errors.Join(response.Body.Close(), returns("http://"+p.admin+"/metrics", http.StatusOK, "gangway_proxy_budget_spent_ratio{")(ctx))
	})
	var metrics string
	gangwaytesting.Eventually(t, "the request is counted", func(ctx context.Context) error {
		r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+p.admin+"/metrics", http.NoBody)
		if err != nil {
			return err
		}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			return err
		}
		defer response.Body.Close() //nolint:errcheck // Read only.
		body, err := io.ReadAll(response.Body)
		if metrics = string(body); err == nil && !strings.Contains(metrics, "\n"+`gangway_proxy_requests_total{code="4xx",route="ai/llm"} 1`) {
			return errors.New("the metrics have no such request")
		}
		return err
	})
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(metrics))
	if err != nil {
		t.Fatal(err)
	}
	served, meanings := map[string]gangwaytesting.Metric{}, map[string]string{}
	for name, family := range families {
		if gangwaytesting.IsOwnMetric(name) {
			m := gangwaytesting.Metric{Family: family}
			for _, l := range family.GetMetric()[0].GetLabel() {
				m.Labels = append(m.Labels, l.GetName())
			}
			served[name], meanings[name] = m, family.GetHelp()
		}
	}

	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "docs/metrics.md")
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text := gangwaytesting.ReplaceMetricsTable(t, string(page), "## Proxy metrics", served, meanings)
	gangwaytesting.Golden(t, file, []byte(text))
}

// disaggregate makes the backend one group with prefill and decode servers at the addresses.
func disaggregate(s *ir.Snapshot, protocol string, prefill, decode []string) {
	roles := &balancing.PrefillDecode{Protocol: protocol}
	for role, addresses := range map[string][]string{balancing.Prefill: prefill, balancing.Decode: decode} {
		for _, address := range addresses {
			roles.Servers = append(roles.Servers, balancing.Server{Address: address, Role: role})
		}
	}
	s.Backends[0].Balancing = cmp.Or(s.Backends[0].Balancing, &balancing.Settings{})
	s.Backends[0].Balancing.PrefillDecode = roles
}
