package proxy

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// roleCall is a request that a server with a role has got.
type roleCall struct {
	// server is its name in newRoles.
	server  string
	request *http.Request
	body    string
	balancing.Server
}

func (c *roleCall) get(path string) gjson.Result { return gjson.Get(c.body, path) }

// roles are the servers of a model with prefill and decode, behind a data plane.
type roles struct {
	*engines
	t        *testing.T
	snapshot *ir.Snapshot
	settings *balancing.PrefillDecode
	// addresses are those of the servers by name.
	addresses map[string]string

	mu    sync.Mutex
	calls []*roleCall
	// before can answer in place of a server, and reports whether it has.
	before func(w http.ResponseWriter, c *roleCall) bool
}

// roleEngine is what all servers of a test run.
type roleEngine interface {
	protocol() string
	serve(w http.ResponseWriter, c *roleCall)
	// unfinished describes what the servers still keep.
	unfinished() string
}

// newRoles starts servers with names such as "pa1": p or d for the role, the group, and a number. With the suffix "-", a
// server accepts no connections.
func newRoles(t *testing.T, engine roleEngine, names string, changes ...func(*ir.Snapshot)) *roles {
	t.Helper()
	return newRolesWith(t, func(*Options) {}, engine, names, changes...)
}

func newRolesWith(t *testing.T, option func(*Options), engine roleEngine, names string, changes ...func(*ir.Snapshot)) *roles {
	t.Helper()
	b := &roles{
		engines: &engines{registry: prometheus.NewRegistry()}, t: t, addresses: map[string]string{},
		settings: &balancing.PrefillDecode{Protocol: engine.protocol()},
	}
	s := snapshot()
	for i, name := range strings.Fields(names) {
		server := balancing.Server{Role: map[byte]string{'p': balancing.Prefill, 'd': balancing.Decode}[name[0]], Group: name[1:2], BootstrapPort: 9000 + i}
		var at ir.Endpoint
		if strings.HasSuffix(name, "-") {
			at = refusingBackend(t)
		} else {
			at = backend(t, b.handler(engine, name, server))
		}
		server.Address = net.JoinHostPort(at.Address, fmt.Sprint(at.Port))
		b.addresses[name], b.settings.Servers = server.Address, append(b.settings.Servers, server)
		if server.Role == balancing.Decode {
			s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, at)
		}
	}
	// A test that is slow must not see the end of an ejection.
	outliers := balancing.Outliers{Failures: 3, Interval: waitLimit, BaseEjection: waitLimit, MaxPercent: 50}
	s.Backends[0].Model, s.Backends[0].Balancing = true, &balancing.Settings{PrefillDecode: b.settings, Outliers: outliers}
	for _, change := range changes {
		change(s)
	}
	b.observed, b.snapshot = newObserved(t, &ir.Snapshot{}, option, func(o *Options) { o.Registry = b.registry }), s
	b.providers.Dial = dialProvider
	b.apply(t, s)
	t.Cleanup(func() { awaitIdle(t, engine) })
	return b
}

func awaitIdle(t *testing.T, engine roleEngine) {
	t.Helper()
	gangwaytesting.Eventually(t, "the engines keep nothing", func(context.Context) error { return gangwaytesting.Equal("", engine.unfinished()) })
}

func (b *roles) handler(engine roleEngine, name string, server balancing.Server) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		data, _ := io.ReadAll(r.Body)
		c := &roleCall{server: name, request: r, body: string(data), Server: server}
		b.mu.Lock()
		before := b.before
		isCheck := r.URL.Path == "/health" || asksForState(r)
		if !isCheck {
			b.calls = append(b.calls, c)
		}
		b.mu.Unlock()
		r.Body = io.NopCloser(bytes.NewReader(data))
		if intercepted := before != nil && before(w, c); !intercepted && !isCheck {
			engine.serve(w, c)
		}
	}
}

// asksForState reports whether a request is the data plane's own question about the size or the cache of an engine.
func asksForState(r *http.Request) bool {
	return r.UserAgent() == "gangway-health-check" && slices.ContainsFunc(loadmetrics.Signals, func(s loadmetrics.Signal) bool { return s.Path == r.URL.Path })
}

func (b *roles) intercept(f func(w http.ResponseWriter, c *roleCall) bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.before = f
}

// await waits until a channel is closed. It lets a test that has failed end, which waits for its handlers.
func (b *roles) await(c <-chan struct{}) {
	select {
	case <-c:
	case <-b.t.Context().Done():
	case <-time.After(waitLimit):
		b.t.Error("a step of the test has not come")
	}
}

// failFirst lets a handler answer the first call to a role.
func (b *roles) failFirst(role string, h http.HandlerFunc) {
	var once sync.Once
	b.intercept(func(w http.ResponseWriter, c *roleCall) (first bool) {
		if c.Role == role {
			once.Do(func() { first = true })
		}
		if first {
			h(w, c.request)
		}
		return first
	})
}

// take returns the calls since the last time, when they have the roles, such as "pd".
func (b *roles) take(want string) (calls []*roleCall) {
	b.t.Helper()
	gangwaytesting.Eventually(b.t, "the servers have got their calls", func(context.Context) error {
		b.mu.Lock()
		defer b.mu.Unlock()
		if len(b.calls) < len(want) {
			return fmt.Errorf("%d calls, want %s", len(b.calls), want)
		}
		calls, b.calls = b.calls, nil
		return nil
	})
	if b.settings.Protocol == balancing.SGLang { // They have no order.
		slices.SortStableFunc(calls, func(a, b *roleCall) int { return strings.Compare(b.Role, a.Role) })
	}
	var got string
	for _, c := range calls {
		got += c.Role[:1]
	}
	if got != want {
		b.t.Fatalf("the calls went to %s, want %s", got, want)
	}
	return calls
}

// post sends a body to a path under /v1, and checks the status.
func (b *roles) post(status int, path, body string, headers ...string) string {
	b.t.Helper()
	got := b.answer(b.t, "POST /v1/"+path+" "+body, append(headers, "Content-Type: application/json")...)
	if !strings.HasPrefix(got, fmt.Sprint(status, " ")) {
		b.t.Fatalf("%s %.200s: got %.500s, want status %d", path, body, got, status)
	}
	return got[4:]
}

func (b *roles) expectOutcome(outcome string, n int) {
	b.t.Helper()
	b.expectMetric(b.t, "gangway_proxy_prefill_decode_requests_total", fmt.Sprintf(`outcome=%q,route="all"} %d`, outcome, n))
}

// roleAnswer writes the answer of an operation as vLLM does, with the usage for 100 tokens of which some were cached.
func roleAnswer(w http.ResponseWriter, c *roleCall, cached int, members string) {
	usage, event := `{"prompt_tokens":100,"total_tokens":101,"completion_tokens":1,"prompt_tokens_details":null}`, `{"choices":[],"usage":%s}`
	if cached > 0 {
		usage = strings.Replace(usage, "null", fmt.Sprintf(`{"cached_tokens":%d}`, cached), 1)
	}
	reported := c.get("stream_options.include_usage").Bool()
	switch c.request.URL.Path {
	case "/v1/responses":
		usage = fmt.Sprintf(`{"input_tokens":100,"input_tokens_details":{"cached_tokens":%d},"output_tokens":1,"total_tokens":101}`, cached)
		event, reported = `{"type":"response.completed","response":{"usage":%s}}`, true
	case "/v1/messages":
		usage = fmt.Sprintf(`{"input_tokens":%d,"output_tokens":1,"cache_read_input_tokens":%d}`, 100-cached, cached)
		event, reported = `{"type":"message_delta","usage":%s}`, true
	}
	switch {
	case !c.get("stream").Bool():
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"id":"resp_%s","object":"response","text":"a","usage":%s%s}`, c.server, usage, members)
	case reported:
		streaming(tokenEvent, eventOf(fmt.Sprintf(event, usage)), doneEvent)(w, c.request)
	default:
		streaming(tokenEvent, doneEvent)(w, c.request)
	}
}

// pairedOperations have a body for each path, without its closing brace. No encoder would write it so.
var pairedOperations = map[string]string{
	"chat/completions": `{ "tools":[{"z":1.0,"a":"\u00e9"}], "messages":[{"role":"user","content":"hi"}], "max_completion_tokens":9`,
	"completions":      `{ "tools":[{"z":1.0,"a":"\u00e9"}], "prompt":[1,2,3], "max_tokens":9, "min_tokens":5`,
	"responses":        `{ "tools":[{"z":1.0,"type":"function","a":"\u00e9"}], "input":[{"role":"user","content":"hi"},{"role":"user","content":"there"}]`,
	"messages":         `{ "tools":[{"z":1.0,"a":"\u00e9"}], "messages":[{"role":"user","content":"hi"}], "max_tokens":9`,
}

const pairedChat = `{"model":"chat","messages":[{"role":"user","content":"hi"}]}`

func pairedChatWith(members string) string { return "{" + members + "," + pairedChat[1:] }
