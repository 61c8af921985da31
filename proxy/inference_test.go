package proxy

import (
	"compress/gzip"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

func TestClientsGetWhatTheyAskedForAndPayTheUsage(t *testing.T) {
	compressing := func(w http.ResponseWriter, r *http.Request) {
		plain := httptest.NewRecorder()
		countingServer(plain, r)
		maps.Copy(w.Header(), plain.Header())
		w.Header().Set("Content-Encoding", "gzip")
		z := gzip.NewWriter(w)
		_, _ = plain.Body.WriteTo(z)
		_ = z.Close()
	}
	direct := newBed(t, countingSnapshot(t))
	for _, server := range []http.HandlerFunc{countingServer, compressing} {
		b := newObserved(t, addTokenPolicy(snapshot(backend(t, server)), tokenpolicy.Config{TokensPerHour: 1e6}, "alice"))
		for _, members := range []string{`"stream":false`, `"stream":true`, `"stream":true,"stream_options":{"include_usage":true}`} {
			body := `{"max_tokens":300,` + members + "}"
			_, want := direct.expectChat(t, http.StatusOK, body)
			if h, got := b.expectChat(t, http.StatusOK, body, asAlice, "Accept-Encoding: gzip"); got != want || h.Get("Content-Encoding") != "" {
				t.Errorf("%s: got %v %s", body, h, got)
			}
			if r := b.logged(t, http.StatusOK, ""); r.APIClient != "alice" || r.InputTokens != 10 || r.OutputTokens != 300 || r.CachedTokens != 4 {
				t.Errorf("%s: the log has %+v", body, r)
			}
		}
	}
}

func TestAClientThatLeavesPays(t *testing.T) {
	b := newObserved(t, addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{TokensPerHour: 1e6}))
	const body = `{"stream":true,"stall":true,"max_tokens":30}`
	c := b.begin(t, "80", chatText(body))
	if _, err := io.CopyN(io.Discard, expectStatus(t, c, http.StatusOK).Body, int64(30*len(tokenEvent))); err != nil {
		t.Fatal(err)
	}
	_ = c.Close()
	if r := b.logged(t, http.StatusOK, request.ErrDisconnected.Error()); r.InputTokens != int64(len(body)/4) || r.OutputTokens != 30 {
		t.Errorf("during a stream: %+v", r)
	}

	c = b.begin(t, "80", chatText(`{"stall":true}`))
	awaitMetric(t, "the request is open", b.metrics.models.Requests, 1)
	_ = c.Close()
	if r := b.logged(t, statusDisconnected, request.ErrDisconnected.Error()); r.InputTokens != 4 {
		t.Errorf("before the response: %+v", r)
	}
}

func TestOperationsCostWhatTheyMakeTheModelDo(t *testing.T) {
	const counts = `{"prompt_tokens":10,"completion_tokens":5}`
	for request, tc := range map[string]struct {
		answer string
		tokens int64
	}{
		"POST /tokenize":                 {`{"tokens":[1,2]}`, 0},
		"POST /apply-template":           {`{"prompt":"a"}`, 0},
		"POST /v1/messages/count_tokens": {`{"input_tokens":10}`, 0},
		"POST /invocations":              {`{"usage":` + counts + `}`, 15},
		"PUT /generate":                  {`[{"meta_info":` + counts + `},{"meta_info":` + counts + `}]`, 30},
		"PUT /files/a":                   {`{"usage":` + counts + `}`, 0},
	} {
		s := modelWith("", []ir.Endpoint{backend(t, answerWith(http.StatusOK, tc.answer))})
		b := newObserved(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6, RequestsPerMinute: 5}))
		h := expectStatus(t, b.begin(t, "80", strings.Replace(chatText(`{"text":"a"}`), "POST /v1/chat/completions", request, 1)), http.StatusOK).Header
		r := b.logged(t, http.StatusOK, "")
		if reserved := h.Get("X-Ratelimit-Remaining-Tokens") != "1000000"; r.InputTokens+r.OutputTokens != tc.tokens || reserved != (tc.tokens > 0) ||
			h.Get("X-Ratelimit-Remaining-Requests") != "4" {
			t.Errorf("%s: the log has %+v, and the response %v", request, r, h)
		}
	}
}

func TestMetricsOfAModelWithoutAPolicy(t *testing.T) {
	const cluster = "Service/ai/chat/80"
	s, registry := countingSnapshot(t), prometheus.NewRegistry()
	route := s.Tables[0].Hosts[0].Routes[0]
	route.Name, route.Backends[0].Backend, s.Endpoints[0].Backend = "ai/route/0/0", cluster, cluster
	s.Backends[0].Name, s.Backends[0].Model = cluster, true
	b := newBed(t, s, func(o *Options) { o.Registry = registry })
	do(t, b.client(t), "GET http://a/health")
	b.expectChat(t, http.StatusOK, `{"max_tokens":1,"model":"invented"}`)
	b.expectChat(t, http.StatusOK, `{"max_tokens":20,"stream":true,"stream_options":{"include_usage":true}}`)
	b.expectChat(t, http.StatusOK, `{"max_tokens":300,"stream":true}`)
	b.expectChat(t, http.StatusUnprocessableEntity, "{")
	awaitMetric(t, "all have ended", b.metrics.models.Requests, 0)

	for _, want := range [][3]string{
		{"gen_ai_client_token_usage", `_sum{gen_ai_token_type="input",`, "20"},
		{"gen_ai_client_token_usage", `_sum{gen_ai_token_type="cached",`, "8"},
		{"gen_ai_client_token_usage", `_sum{gen_ai_token_type="output",`, "321"},
		{"gen_ai_server_time_to_first_token_seconds", "_count{", "2"},
		{"gen_ai_server_time_per_output_token_seconds", "_count{", "2"},
		{"gen_ai_server_request_duration_seconds", `_count{error_type="",`, "3"},
		{"gen_ai_server_request_duration_seconds", `_count{error_type="4xx",`, "1"},
	} {
		line := want[0] + want[1] + `model="ai/chat",route="ai/route"} ` + want[2] + "\n"
		if got, err := testutil.CollectAndFormat(registry, expfmt.TypeTextPlain, want[0]); !strings.Contains(string(got), line) {
			t.Errorf("%s is not in\n%s%v", line, got, err)
		}
	}
}

func TestTheAnswerOfAFallbackCountsForItAndForTheClient(t *testing.T) {
	b := newProviderBed(t, addTokenPolicy(addProvider(t, snapshot(), countingServer), tokenpolicy.Config{TokensPerHour: 5}))
	if _, got := b.expectChat(t, http.StatusOK, `{"stream":true,"max_tokens":1}`); got != tokenEvent+doneEvent {
		t.Errorf("got %q", got)
	}
	r := b.logged(t, http.StatusOK, "")
	got, err := testutil.CollectAndFormat(b.metrics.models.Tokens, expfmt.TypeTextPlain, "gen_ai_client_token_usage")
	if r.Fallback == "" || !strings.Contains(string(got), `_sum{gen_ai_token_type="input",model="`+xdsname.Model(r.Cluster)+`",route="all"} 10`) {
		t.Errorf("%+v has the metrics\n%s%v", r, got, err)
	}
	b.expectChat(t, http.StatusTooManyRequests, "{}") // The client's own limit is no reason to fall back.
}
