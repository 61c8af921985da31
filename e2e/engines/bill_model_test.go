package engines

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy"
)

// billedModel is vLLM behind a data plane that has a price for it.
type billedModel struct {
	engine  *server
	gateway *dataPlane
	logFile string
	// sent counts the requests to the data plane.
	sent int
}

const (
	pricedPolicy = `{"spending":{"gateway":"ai/llm","prices":{"llm":{"input":"0.20","cachedInput":"0.02","output":"0.80"}}}}`
	// hurried is the query parameter that selects a route with a timeout.
	hurried = "hurried"
)

// tokens are counted by the engine or by the data plane. cached is a part of input.
type tokens struct{ input, cached, output int64 }

func (a tokens) plus(b tokens) tokens {
	return tokens{a.input + b.input, a.cached + b.cached, a.output + b.output}
}

func (a tokens) minus(b tokens) tokens { return a.plus(tokens{-b.input, -b.cached, -b.output}) }

// picos returns the cost under the pricedPolicy, in trillionths.
func (a tokens) picos() int64 {
	return (a.input-a.cached)*200_000 + a.cached*20_000 + a.output*800_000
}

func withPrice(t *testing.T, vllm *server, changes ...func(*ir.Snapshot)) *billedModel {
	const policy = "TokenPolicy/ai/prices"
	config := configurationFor(t, vllm)
	config.Filters = []ir.Filter{
		{Name: tokenpolicy.Filter, Policy: policy, Config: []byte(pricedPolicy)},
		{Name: balancing.ResponsesFilter, Policy: "Gateway/ai/llm", Secret: []byte("uid")},
	}
	host := &config.Tables[0].Hosts[0]
	host.Routes[0].Filters = []ir.FilterRef{{Name: tokenpolicy.Filter, Policy: policy}}
	withTimeout := *host.Routes[0]
	withTimeout.Name, withTimeout.RequestTimeout = hurried, 500*time.Millisecond
	withTimeout.Match.Query = []ir.NamedValue{{Name: hurried, Value: ir.Value{Kind: ir.Exact, Value: "true"}}}
	host.Routes = slices.Insert(host.Routes, 0, &withTimeout)
	for _, change := range changes {
		change(config)
	}

	file, err := os.Create(filepath.Join(t.TempDir(), "access.log"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	log := proxy.NewAccessLog(file)
	t.Cleanup(log.Close)
	return &billedModel{engine: vllm, gateway: startLoggingDataPlane(t, config, log), logFile: file.Name()}
}

// accessLog waits for a line for each request. The data plane has then charged them all.
func (b *billedModel) accessLog(t *testing.T) []string {
	t.Helper()
	var log string
	gangwaytesting.Eventually(t, "each request is in the access log", func(context.Context) error {
		log = readAbsolute(t, b.logFile)
		return gangwaytesting.Equal(b.sent, strings.Count(log, "\n"))
	})
	return strings.Split(log, "\n")
}

// usage returns the sums that kubectl gangway usage would show. The test can run over midnight.
func (b *billedModel) usage(t *testing.T) (sum spending.Row) {
	t.Helper()
	now := time.Now().UTC()
	query := adminapi.UsageValues(spending.Query{Gateway: "ai/llm", From: now.AddDate(0, 0, -1).Format(time.DateOnly), To: now.Format(time.DateOnly)})
	response := httptest.NewRecorder()
	b.gateway.proxy.ServeUsage(response, httptest.NewRequest(http.MethodGet, adminapi.UsagePath+"?"+query.Encode(), http.NoBody))
	var usage adminapi.Usage
	if err := json.Unmarshal(response.Body.Bytes(), &usage); err != nil {
		t.Fatalf("%v: %s", err, response.Body)
	}
	for _, row := range usage.Rows {
		sum.Add(row)
	}
	return sum
}

// counters waits until vLLM is idle, and returns its own sums.
func (b *billedModel) counters(t *testing.T) tokens {
	t.Helper()
	var metrics string
	total := func(name string) int64 { return sumOf(t, `(?m)^vllm:`+name+`\{.*\} (\S+)$`, metrics) }
	gangwaytesting.Eventually(t, "vLLM is idle", func(context.Context) error {
		metrics = b.engine.metrics(t)
		return gangwaytesting.Equal(int64(0), total("num_requests_running")+total("num_requests_waiting"))
	})
	return tokens{total("prompt_tokens_total"), total("prompt_tokens_cached_total"), total("generation_tokens_total")}
}

// flush returns when vLLM's metrics show all earlier requests. It sends a request past the data plane, and returns its tokens.
func (b *billedModel) flush(t *testing.T) tokens {
	t.Helper()
	answer := b.engine.ask(t, http.MethodPost, "/v1/completions", `{"prompt":[70],"max_tokens":1}`)
	if answer.Status != http.StatusOK {
		t.Fatalf("%+v", answer)
	}
	return tokens{input: 1, output: 1}
}
