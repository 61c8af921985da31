package proxy

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// keeping returns a policy with prices and budgets, which are given as JSON.
func keeping(t testing.TB, members string) tokenpolicy.Config {
	t.Helper()
	rules := &spending.Rules{Gateway: "ai/llm"}
	if err := json.Unmarshal([]byte("{"+members+"}"), rules); err != nil {
		t.Fatal(err)
	}
	return tokenpolicy.Config{Spending: rules}
}

// chatPrices make a request of countingServer cost 0.0064, and 0.01 for each token of its answer.
const chatPrices = `"prices":{"llm":{"input":"1000","cachedInput":"100","output":"10000"}}`

func withStore(server *redis.Server) func(*Options) {
	return func(o *Options) { o.RateLimitStore = server.URL }
}

// usageRows returns the usage since yesterday, so that a test can run at midnight.
func (b *bed) usageRows(ctx context.Context) ([]spending.Row, error) {
	now := time.Now().UTC()
	report, err := b.ledger.Read(ctx, spending.Query{
		Gateway: "ai/llm", From: now.AddDate(0, 0, -1).Format(time.DateOnly), To: now.Format(time.DateOnly), ByClient: true, ByModel: true,
	})
	return report.Rows, err
}

// expectUsage takes rows of policy, client, model, requests, input, cached, output and cost.
func (b *bed) expectUsage(t *testing.T, want ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the usage is complete", func(ctx context.Context) error {
		rows, err := b.usageRows(ctx)
		if err != nil {
			return err
		}
		var got []string
		for _, r := range rows {
			got = append(got, strings.TrimSpace(fmt.Sprintln(r.Policy, r.Client, r.Model, r.Requests, r.Input, r.Cached, r.Output, r.Cost)))
		}
		return gangwaytesting.Equal(strings.Join(want, "\n"), strings.Join(got, "\n"))
	})
}

// chatAs returns a successful answer. Unlike expectChat, it uses connections again.
func (b *bed) chatAs(ctx context.Context, c *http.Client, name, body string) (string, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+b.address("80")+"/v1/chat/completions", strings.NewReader(body))
	if err != nil {
		return "", err
	}
	r.Header.Set("Authorization", "Bearer sk-"+name)
	response, err := c.Do(r)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("got %s: %s", response.Status, answer)
	}
	return string(answer), err
}

// avoidMidnight keeps a test of budgets from running into the next period.
func avoidMidnight() {
	if left := time.Until(spending.Day.End(time.Now())); left < 30*time.Second {
		time.Sleep(left)
	}
}

func TestUsageHasWhatWasServedAtThePriceOfItsTime(t *testing.T) {
	s := addTokenPolicy(countingSnapshot(t), keeping(t, chatPrices), "alice", "bob")
	b := newBed(t, s)
	b.expectChat(t, http.StatusOK, `{"max_tokens":2}`, asAlice)
	b.expectChat(t, http.StatusOK, `{"max_tokens":3,"stream":true}`, asBob)
	b.expectChat(t, http.StatusUnprocessableEntity, `[`, asAlice)
	b.expectChat(t, http.StatusUnauthorized, `{}`)
	b.expectUsage(t, "ai/p0 alice llm 1 10 4 2 0.0264", "ai/p0 bob llm 1 10 4 3 0.0364")

	// The policy is deleted, and created again with another price.
	b.apply(t, countingSnapshot(t))
	b.expectChat(t, http.StatusOK, `{}`)
	b.apply(t, addTokenPolicy(countingSnapshot(t), keeping(t, `"prices":{"llm":{"output":"0.000001"}}`), "alice"))
	b.expectChat(t, http.StatusOK, `{"max_tokens":1}`, asAlice)
	b.expectUsage(t, "ai/p0 alice llm 2 20 8 3 0.026400000001", "ai/p0 bob llm 1 10 4 3 0.0364")
}

func TestACutStreamCountsWhatWasSentAtThePriceOfItsArrival(t *testing.T) {
	s := countingSnapshot(t)
	server := s.Endpoints[0].Addresses[0]
	b := newBed(t, addTokenPolicy(s, keeping(t, chatPrices), "alice"))
	c := b.begin(t, "80", chatText(`{"stream":true,"stall":true,"max_tokens":3}`, asAlice))
	if _, err := io.ReadFull(bufio.NewReader(expectStatus(t, c, http.StatusOK).Body), make([]byte, 3*len(tokenEvent))); err != nil {
		t.Fatal(err)
	}
	b.apply(t, addTokenPolicy(snapshot(server), keeping(t, ""), "alice"))
	_ = c.Close()
	b.expectUsage(t, "ai/p0 alice llm 1 11 0 3 0.041")
}

func TestAFallbackCostsThePriceOfItsProvider(t *testing.T) {
	policy := keeping(t, `"prices":{"llm":{"input":"7"},"provider0":{"input":"3","cachedInput":"3","output":"15"}}`)
	b := newProviderBed(t, addTokenPolicy(addProvider(t, snapshot(ownModel(t, 503)), countingServer), policy, "alice"))
	b.expectChat(t, http.StatusOK, `{"stream":true,"max_tokens":2}`, asAlice)
	b.expectUsage(t, "ai/p1 alice provider0 1 10 4 2 0.00006")
}

func TestPrefillAndDecodeCountOnce(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1", func(s *ir.Snapshot) { addTokenPolicy(s, keeping(t, chatPrices), "alice") })
	for path, start := range pairedOperations {
		b.post(http.StatusOK, path, start+"}", asAlice)
		b.post(http.StatusOK, path, start+`,"stream":true}`, asAlice)
	}
	b.expectUsage(t, "ai/p0 alice llm 8 800 512 8 0.4192")
}

func TestAnthropicsCacheIsPartOfTheInput(t *testing.T) {
	const answer = `{"usage":{"input_tokens":1,"cache_creation_input_tokens":20,"cache_read_input_tokens":300,"output_tokens":4}}`
	b := newBed(t, addTokenPolicy(snapshot(backend(t, answerWith(http.StatusOK, answer))), keeping(t, chatPrices), "alice"))
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.expectUsage(t, "ai/p0 alice llm 1 321 300 4 0.091")
}

func TestSeveralPoliciesRecordARequestOnce(t *testing.T) {
	const dear = `"prices":{"llm":{"input":"1000000","cachedInput":"1000000"}}`
	none := tokenpolicy.Config{}
	for name, tc := range map[string]struct {
		upper, lower         tokenpolicy.Config
		upperKeys, lowerKeys []string
		want                 string
	}{
		"a route cannot change the bill": {keeping(t, chatPrices), keeping(t, dear), []string{"alice"}, []string{"alice"}, "ai/p0 alice llm 1 10 4 0 0.0064"},
		"only the route keeps usage":     {none, keeping(t, dear), []string{"alice"}, nil, "ai/p0 alice llm 1 10 4 0 10"},
		"only the route has keys":        {keeping(t, chatPrices), none, nil, []string{"alice"}, "ai/p1 alice llm 1 10 4 0 0.0064"},
		"prices come from above":         {keeping(t, chatPrices), keeping(t, ""), nil, []string{"alice"}, "ai/p1 alice llm 1 10 4 0 0.0064"},
		"nobody has keys":                {keeping(t, ""), keeping(t, dear), nil, nil, "ai/p0  llm 1 10 4 0 0"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, addTokenPolicy(addTokenPolicy(countingSnapshot(t), tc.upper, tc.upperKeys...), tc.lower, tc.lowerKeys...))
			b.expectChat(t, http.StatusOK, `{}`, asAlice)
			b.expectUsage(t, tc.want)
		})
	}
}

func TestABudgetIsForEachClientWhateverTheScope(t *testing.T) {
	avoidMidnight()
	policy := keeping(t, chatPrices+`,"budget":{"per":"Month","cost":"0.0528"},"clientBudgets":{"bob":{"per":"Day","tokens":25}}`)
	policy.Scope = tokenpolicy.ScopeUser
	registry := prometheus.NewRegistry()
	b := newObserved(t, addTokenPolicy(countingSnapshot(t), policy, "alice", "bob"), func(o *Options) { o.Registry = registry })
	metrics := &engines{registry: registry}

	b.expectChat(t, http.StatusOK, `{"max_tokens":2,"user":"a"}`, asAlice)
	metrics.expectMetric(t, "gangway_proxy_budget_spent_ratio", `{client="alice",policy="ai/p0"} 0.5`)
	b.expectChat(t, http.StatusOK, `{"max_tokens":2,"user":"b"}`, asAlice)
	h, text := b.expectChat(t, http.StatusTooManyRequests, `{"user":"c"}`, asAlice)
	want := `{"error":{"code":"insufficient_quota","message":"the budget of 0.0528 per month is spent; wait until it resets on ` +
		spending.Month.End(time.Now()).Format(time.DateOnly) + ` at 00:00 UTC, or ask for a higher budget","type":"insufficient_quota"}}` + "\n"
	if text != want || h.Get("X-Should-Retry") != "false" || h.Get("Retry-After") != "" {
		t.Errorf("got %v %s", h, text)
	}
	if r, _ := do(t, b.client(t), "GET http://a/v1/models", asAlice); r.StatusCode != http.StatusOK {
		t.Errorf("a request that runs no model got %s", r.Status)
	}

	b.expectChat(t, http.StatusOK, `{"max_tokens":14}`, asBob)
	b.expectChat(t, http.StatusOK, `{"max_tokens":16}`, asBob)
	if _, text := b.expectChat(t, http.StatusTooManyRequests, `{}`, asBob); !strings.Contains(text, "25 tokens per day") {
		t.Errorf("got %s", text)
	}
	metrics.expectMetric(t, "gangway_proxy_budget_spent_ratio", `{client="bob",policy="ai/p0"} 2`)
	metrics.expectMetric(t, "gangway_proxy_token_policy_actions_total", `{action="rejected",client="bob",policy="ai/p0"} 1`)
}

func TestABudgetThatOnlyWarns(t *testing.T) {
	avoidMidnight()
	b := newObserved(t, addTokenPolicy(countingSnapshot(t), keeping(t, `"budget":{"per":"Day","tokens":1,"onLimit":"warn"}`), "alice"))
	for _, want := range []string{"", "ai/p0: budget of 1 token per day"} {
		b.expectChat(t, http.StatusOK, `{}`, asAlice)
		if got := b.logged(t, http.StatusOK, "").Limit; got != want {
			t.Errorf("the access log has %q, want %q", got, want)
		}
	}
}

func TestABudgetOfARouteHasThePricesOfTheGatewayAndKnowsThePast(t *testing.T) {
	avoidMidnight()
	withBudget := func(members string) *ir.Snapshot {
		return addTokenPolicy(addTokenPolicy(countingSnapshot(t), keeping(t, chatPrices), "alice", "bob"), keeping(t, members))
	}
	b := newBed(t, withBudget(""))
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.apply(t, withBudget(`"budget":{"per":"Month","cost":"0.0064"}`))
	b.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
	b.expectChat(t, http.StatusOK, `{}`, asBob)
	b.apply(t, withBudget(`"budget":{"per":"Day","cost":"0.006401"}`))
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
}

func TestOpenRequestsExceedABudgetAndOtherDataPlanesLearnOfIt(t *testing.T) {
	avoidMidnight()
	const open = 5
	var arrived sync.WaitGroup
	arrived.Add(open)
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		arrived.Done()
		arrived.Wait()
		countingServer(w, r)
	}))
	s, store := addTokenPolicy(snapshot(server), keeping(t, `"budget":{"per":"Month","tokens":1}`), "alice"), redis.Start(t)
	a, other := newBed(t, s, withStore(store)), newBed(t, s, withStore(store), ownRegistry)
	defer a.Close() // They would wait for the store, which ends before the cleanups.
	defer other.Close()
	var requests sync.WaitGroup
	for range open {
		requests.Go(func() { a.expectChat(t, http.StatusOK, `{}`, asAlice) })
	}
	requests.Wait()
	a.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
	metrics := &engines{registry: other.options.Registry.(*prometheus.Registry)}
	metrics.expectMetric(t, "gangway_proxy_budget_spent_ratio", `{client="alice",policy="ai/p0"} 50`)
	other.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
}

func TestAReportSaysThatAFullStoreLacksUsage(t *testing.T) {
	store := redis.Start(t)
	b := newBed(t, addTokenPolicy(countingSnapshot(t), keeping(t, chatPrices), "alice"), withStore(store))
	defer b.Close()
	from := time.Now().UTC()
	read := func() string {
		q := spending.Query{Gateway: "ai/llm", From: from.Format(time.DateOnly), To: from.AddDate(0, 0, 1).Format(time.DateOnly)}
		w := httptest.NewRecorder()
		b.ServeUsage(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/?"+adminapi.UsageValues(q).Encode(), http.NoBody))
		var u adminapi.Usage
		if err := json.Unmarshal(w.Body.Bytes(), &u); err != nil || len(u.Rows) != 1 {
			return w.Body.String()
		}
		return fmt.Sprint(u.Rows[0].Requests, u.Problems)
	}
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.expectUsage(t, "ai/p0 alice llm 1 10 4 0 0.0064")
	store.Do(t, "CONFIG", "SET", "maxmemory", "1")
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	gangwaytesting.Eventually(t, "the report says what it lacks", func(context.Context) error {
		return gangwaytesting.Equal("1 [recent usage is missing, because it cannot be written to Valkey: "+valkeyerror.Explain(valkeyerror.OutOfMemory)+"]", read())
	})
	store.Do(t, "CONFIG", "SET", "maxmemory", "0")
	gangwaytesting.Eventually(t, "the report is complete", func(context.Context) error { return gangwaytesting.Equal("2 []", read()) })
}

func TestAPolicyWithoutUsageSendsTheStoreNothingNew(t *testing.T) {
	store := redis.Start(t)
	b := newBed(t, addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{TokensPerHour: 1e6}, "alice"), withStore(store))
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.Close()
	if got := store.Do(t, "INFO", "commandstats"); strings.Contains(got, "cmdstat_h") || strings.Contains(got, "cmdstat_info") {
		t.Errorf("got %s", got)
	}
}

func TestUsageEqualsWhatClientsWereToldWhileADataPlaneIsReplacedAndTheStoreRestarts(t *testing.T) {
	requests := int64(10_000)
	if testing.Short() {
		requests = 1000
	}
	store := redis.Start(t, "--appendonly", "yes")
	policy := keeping(t, chatPrices+`,"budget":{"per":"Month","cost":"1000000"}`)
	policy.TokensPerHour = 1e12
	s := addTokenPolicy(countingSnapshot(t), policy, "alice", "bob")

	// A request holds the lock for reading, as a load balancer lets it end before its data plane leaves.
	var balancer sync.RWMutex
	planes := []*bed{newBed(t, s, withStore(store)), newBed(t, s, withStore(store))}
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 8}}
	var mu sync.Mutex
	told := map[string]spending.Totals{}
	send := func(n int64) {
		name, body := []string{"alice", "bob"}[n/2%2], fmt.Sprintf(`{"max_tokens":%d,"stream":%t,"stream_options":{"include_usage":true}}`, n%7, n%3 == 0)
		balancer.RLock()
		defer balancer.RUnlock()
		answer, err := planes[n%2].chatAs(t.Context(), client, name, body)
		if err != nil {
			t.Errorf("request %d: %v", n, err)
			return
		}
		_, after, _ := strings.Cut(answer, `"usage":`)
		u := gjson.Parse(after)
		input, cached, output := u.Get("prompt_tokens").Int(), u.Get("prompt_tokens_details.cached_tokens").Int(), u.Get("completion_tokens").Int()
		cost := spending.Money{Picos: (1000*(input-cached) + 100*cached + 10000*output) * 1e6}
		mu.Lock()
		defer mu.Unlock()
		told[name] = told[name].Plus(spending.Totals{Requests: 1, Input: input, Cached: cached, Output: output, Cost: cost})
	}
	var sent atomic.Int64
	// during sends a fifth of the requests while something happens.
	during := func(event func()) {
		var senders sync.WaitGroup
		for range 8 {
			senders.Go(func() {
				for range requests / 5 / 8 {
					send(sent.Add(1))
				}
			})
		}
		event()
		senders.Wait()
	}
	var stopping sync.WaitGroup
	during(func() {})
	during(func() { _, _ = planes[0].usageRows(t.Context()) }) // It makes the store have something to lose.
	during(store.Kill)
	during(func() {
		successor := newBed(t, s, withStore(store))
		balancer.Lock()
		defer balancer.Unlock()
		client.CloseIdleConnections()
		stopping.Go(planes[0].Close)
		planes[0] = successor
	})
	during(func() { store.Restart(t) })
	stopping.Wait()

	var want []string
	for _, name := range []string{"alice", "bob"} {
		sum := told[name]
		want = append(want, fmt.Sprint("ai/p0 ", name, " llm ", requests/2, sum.Input, sum.Cached, sum.Output, " ", sum.Cost))
	}
	planes[0].expectUsage(t, want...)
	client.CloseIdleConnections()
	for _, b := range planes {
		b.Close()
	}
}
