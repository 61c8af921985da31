package proxy

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

const (
	responsesPath = "/v1/responses"
	// agentRequest has the tools that Codex sends by default.
	agentRequest = `{"input":"hi","stream":true,"store":true,"background":false,"previous_response_id":null,` +
		`"tools":[{"type":"function"},{"type":"namespace","tools":[{"type":"custom"}]},{"type":"web_search","external_web_access":false}]}`
	backgroundRequest = `{"input":"hi","background":true}`
	mcpRequest        = `{"input":"hi","stream":true,"tools":[{"type":"mcp"}]}`
)

var (
	failedCreated  = eventOf(`{"type":"response.created","response":{"id":"resp_failed"}}`)
	responseFailed = eventOf(`{"type":"response.failed","response":{"id":"resp_failed","error":{"code":"server_error","message":"it broke"}}}`)
	servedResponse = eventOf(`{"type":"response.created","response":{"id":"resp_served"}}`) +
		eventOf(`{"type":"response.output_text.delta","delta":"hello"}`) + eventOf(`{"type":"response.completed","response":{"id":"resp_served"}}`)
)

// responseFailures are the ways in which engines fail a Responses request before any output.
var responseFailures = map[string]http.HandlerFunc{
	"500":                 answerWith(http.StatusInternalServerError, engineError),
	"response.failed":     streaming(failedCreated, responseFailed),
	"an error event":      streaming(failedCreated, eventOf(engineError)),
	"a closed connection": inTurn(streaming(failedCreated), closing),
}

// withResponseIDs makes the proxy seal response IDs, as it does behind every Gateway.
func withResponseIDs(s *ir.Snapshot) { storing(s) }

func expectServedResponse(t *testing.T, r *http.Response, got string) {
	t.Helper()
	if r.StatusCode != http.StatusOK || got != servedResponse {
		t.Errorf("the client got status %d and %q", r.StatusCode, got)
	}
}

func TestAFailedResponsesRequestIsEvidence(t *testing.T) {
	for name, fail := range responseFailures {
		t.Run(name, func(t *testing.T) {
			b := newRollout(t, always(fail), always(streaming(servedResponse)))
			r, got := b.ask(t, "alice", responsesPath, agentRequest)
			expectServedResponse(t, r, got)
			b.expectReached(t, firstNew, onlyOld)
			b.expectContradictions(t, 1)
		})
	}
}

func TestACrashAfterResponseCreatedIsNoEvidence(t *testing.T) {
	b := newRollout(t, func(w http.ResponseWriter, c fleetCall) {
		_ = c.server.Listener.Close()
		inTurn(streaming(failedCreated), closing)(w, c.Request)
	}, always(streaming(servedResponse)))
	r, got := b.ask(t, "alice", responsesPath, agentRequest)
	expectServedResponse(t, r, got)
	b.expectReached(t, firstNew, onlyOld)
	b.expectContradictions(t, 0)
}

func TestEveryAPIWithoutSideEffectsGivesEvidence(t *testing.T) {
	for path := range strings.FieldsSeq(`/v1/responses /v1/responses/compact /v1/completions /v1/messages /v1/rerank /v1/score /classify /pooling
		/v1/audio/speech /v1/audio/transcriptions /v1/images/generations /generate /invocations /completion /infill /api/chat /api/embed`) {
		t.Run(path, func(t *testing.T) {
			b := newRollout(t, always(responseFailures["500"]), always(answerWith(http.StatusOK, "{}")))
			b.ask(t, "alice", path, `{"input":"hi"}`)
			b.expectReached(t, firstNew, onlyOld)
			b.expectContradictions(t, 1)
		})
	}
}

// newSickPair starts two servers. The first one gets the next request.
func newSickPair(t *testing.T, first, second http.HandlerFunc, changes ...func(*ir.Snapshot)) *fleet {
	return newFleet(t, 2, func(w http.ResponseWriter, c fleetCall) {
		if c.URL.Path != "/health" {
			[]http.HandlerFunc{first, second}[c.number](w, c.Request)
		}
	}, changes...).orderTurns(t)
}

func TestOnlyResponsesRequestsWithoutSideEffectsAreRetried(t *testing.T) {
	failures := map[string]http.HandlerFunc{"a dead engine": streaming(eventOf(deadEngine)), "a full queue": answerWith(503, fullQueue)}
	maps.Copy(failures, responseFailures)
	const conversation = `{"input":"hi","stream":true,"conversation":"c"}`
	for _, body := range []string{agentRequest, backgroundRequest, conversation, mcpRequest} {
		for name, fail := range failures {
			for _, isRollout := range []bool{false, true} {
				t.Run(fmt.Sprint(body, "/", name, "/rollout=", isRollout), func(t *testing.T) {
					b := newSickPair(t, fail, streaming(servedResponse), func(s *ir.Snapshot) {
						if isRollout {
							withOneOldServer(s)
						}
					})
					r, got := b.ask(t, "alice", responsesPath, body)
					if isRetried := body == agentRequest || name == "a full queue" && body != mcpRequest; !isRetried {
						b.expectReached(t, 0)
						return
					}
					expectServedResponse(t, r, got)
					b.expectReached(t, 0, 1)
				})
			}
		}
	}
}

func TestAResponsesStreamThatFailsEverywhereKeepsItsErrorEvent(t *testing.T) {
	fail := responseFailures["response.failed"]
	b := newSickPair(t, fail, fail)
	if r, got := b.ask(t, "alice", responsesPath, agentRequest); r.StatusCode != http.StatusOK || got != failedCreated+responseFailed {
		t.Errorf("the client got status %d and %q", r.StatusCode, got)
	}
	b.expectReached(t, 0, 1)
}

func TestAResponsesStreamThatMovesAfterItsHeadersGetsTheIDOfItsNewServer(t *testing.T) {
	t.Parallel()
	for name, fail := range map[string]http.HandlerFunc{"response.failed": streaming(responseFailed), "a closed connection": closing} {
		for _, body := range []string{agentRequest, mcpRequest} {
			t.Run(name+"/"+body, func(t *testing.T) {
				t.Parallel()
				hasHeaders := make(pause)
				b := newSickPair(t, inTurn(streaming(failedCreated), hasHeaders.serve, fail), streaming(servedResponse), withResponseIDs)
				r := b.open(t, "alice", responsesPath, body)
				close(hasHeaders)
				got, _ := io.ReadAll(r.Body) // The stream of mcpRequest can break.
				if body == mcpRequest {
					b.expectReached(t, 0)
					return
				}
				id := regexp.MustCompile(`resp_gw[^"]+`).Find(got)
				if strings.ReplaceAll(string(got), string(id), "resp_served") != servedResponse {
					t.Fatalf("the client got %q", got)
				}
				b.ask(t, "alice", responsesPath, `{"input":"more","previous_response_id":"`+string(id)+`"}`)
				b.expectReached(t, 0, 1, 1)
			})
		}
	}
}

func TestSideEffectsAreFoundInCompressedAndLargeBodies(t *testing.T) {
	compress := func(body string) string {
		var compressed bytes.Buffer
		w := gzip.NewWriter(&compressed)
		_, _ = io.WriteString(w, body) // A Buffer never fails.
		_ = w.Close()
		return compressed.String()
	}
	const limit = 1 << 20
	pad := func(body string, size int) string { return strings.Replace(body, "hi", strings.Repeat("a", size), 1) }
	for name, tc := range map[string]struct {
		body, encoding string
		reached        []int
	}{
		"gzip":                    {compress(agentRequest), "gzip", []int{0, 1}},
		"gzip with a server tool": {compress(mcpRequest), "gzip", []int{0}},
		"an unknown encoding":     {compress(agentRequest), "zstd", []int{0}},
		"large":                   {pad(agentRequest, limit/2), "identity", []int{0, 1}},
		"large with a tool":       {pad(mcpRequest, limit/2), "identity", []int{0}},
		"too large to buffer":     {pad(agentRequest, 2*limit), "identity", []int{0}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newFleetWith(t, func(o *Options) { o.MaxBufferedBodySize = limit }, 2, func(w http.ResponseWriter, c fleetCall) {
				if c.number == 0 && c.Method == http.MethodPost {
					responseFailures["500"](w, c.Request)
				}
			}, withResponseIDs).orderTurns(t)
			request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm:80"+responsesPath, strings.NewReader(tc.body))
			request.Header = http.Header{"Authorization": {"Bearer sk-alice"}, "Content-Encoding": {tc.encoding}}
			r, err := b.client(t).Do(request)
			if err != nil {
				t.Fatal(err)
			}
			_ = r.Body.Close()
			b.expectReached(t, tc.reached...)
		})
	}
}

func TestAFallbackDoesNotRepeatSideEffects(t *testing.T) {
	for name, tc := range map[string]struct {
		big     http.HandlerFunc
		members string
		want    string
	}{
		"no side effects":         {failsWith(500), `"input":"hi"`, "^200 "},
		"a job may have started":  {failsWith(500), `"background":true`, "^500 "},
		"a tool may have run":     {failsWith(500), `"tools":[{"type":"mcp"}]`, "^500 "},
		"the model rejects it":    {failsWith(429), `"background":true`, "^200 "},
		"the model has no server": {nil, `"tools":[{"type":"mcp"}]`, "^200 "},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, newHost(t).fallingBack("", "").served(tc.big, countingServer))
			b.expectAnswers(t, map[string]string{`POST /v1/responses {"model":"big",` + tc.members + `}`: tc.want})
		})
	}
}

func TestAPairRetriesAFailedResponsesStream(t *testing.T) {
	for protocol, newEngine := range map[string]func(*testing.T) roleEngine{
		balancing.SGLang: func(t *testing.T) roleEngine {
			engine := newBootstrap(t)
			engine.current = true
			return engine
		},
		balancing.VLLM: func(t *testing.T) roleEngine { return newNIXL(t) },
	} {
		for _, failing := range []string{"pa1", "da1"} {
			for kind, fail := range responseFailures {
				// SGLang reports errors in events. It closes the connection only when it crashes, and a crash is not evidence.
				if protocol == balancing.SGLang && kind == "a closed connection" {
					continue
				}
				t.Run(protocol+"/"+failing+"/"+kind, func(t *testing.T) { testFailedResponsesAtPair(t, newEngine(t), failing, fail) })
			}
		}
	}
}

func testFailedResponsesAtPair(t *testing.T, engine roleEngine, failing string, fail http.HandlerFunc) {
	b := newRoles(t, engine, "pa1 da1 pb1 db1")
	settings, group := b.snapshot.Backends[0].Balancing, slices.Sorted(slices.Values([]string{b.addresses["pa1"], b.addresses["da1"]}))
	settings.Type, settings.Versions = balancing.RoundRobin, &balancing.Versions{Comparison: "next", New: group}
	settings.Timeouts.FirstToken = time.Hour // This holds the headers even on a slow machine.
	b.apply(t, b.snapshot)
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		onlyFreesBlocks := c.get("cache_salt").Exists()
		fails := c.server == failing && c.request.Method == http.MethodPost && !onlyFreesBlocks
		if fails && c.get("kv_transfer_params.do_remote_prefill").Bool() {
			engine.serve(httptest.NewRecorder(), c) // Decode reads the blocks before it fails.
		}
		switch {
		case fails && c.get("stream").Bool():
			fail(w, c.request)
		case fails: // vLLM's prefill does not stream.
			responseFailures["500"](w, c.request)
		}
		return fails
	})
	for range 2 { // Either group can get the first request.
		if got := b.post(http.StatusOK, "responses", agentRequest); strings.Contains(got, "failed") {
			t.Fatalf("the client got %q", got)
		}
	}
	b.awaitEvidence(t, func(e *revisionerrors.Evidence) bool { return e.New.Contradictions > 0 })
}

func TestASecondProviderDoesNotRepeatSideEffects(t *testing.T) {
	for name, tc := range map[string]struct {
		first         http.HandlerFunc
		members, want string
	}{
		"no side effects":            {answerWith(502, ""), `"input":"hi"`, "^200 "},
		"a tool may have run":        {answerWith(502, ""), `"tools":[{"type":"mcp"}]`, "^502 "},
		"the connection is closed":   {closing, `"background":true`, "^502 "},
		"the provider is overloaded": {answerWith(503, ""), `"tools":[{"type":"mcp"}]`, "^200 "},
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, addProvider(t, addProvider(t, snapshot(), tc.first), echo))
			b.expectAnswers(t, map[string]string{`POST /v1/responses {"model":"chat",` + tc.members + `}`: tc.want})
		})
	}
}
