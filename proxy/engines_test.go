package proxy

import (
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const (
	streamedChat = `{"model":"chat","stream":true,"max_tokens":1,"messages":[{"role":"user","content":"hi"}]}`
	answered     = tokenEvent + doneEvent

	engineError = `{"error":{"message":"it broke","type":"InternalServerError","code":500}}`
	clientError = `{"error":{"message":"too long","type":"BadRequestError","code":400}}`
	deadEngine  = `{"error":{"message":"EngineCore encountered an issue.","type":"BadRequestError","code":400}}`
	fullQueue   = `{"error":{"message":"The request queue is full.","code":503}}`
)

func eventOf(data string) string { return "data: " + data + "\n\n" }

// streaming responds with status 200 and the events.
func streaming(events ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "text/event-stream")
		w.(http.Flusher).Flush()
		for _, e := range events {
			_, _ = io.WriteString(w, e)
			w.(http.Flusher).Flush()
		}
	}
}

// freezing is streaming without an end.
func freezing(events ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		streaming(events...)(w, r)
		<-r.Context().Done()
	}
}

// engines are two servers. The one that gets the first request is the home of the conversation, and then falls sick.
type engines struct {
	*observed
	registry *prometheus.Registry
	// sickRequests counts those of the sick server.
	sickRequests atomic.Int32
	sickness     atomic.Pointer[http.HandlerFunc]
}

func newEngines(t *testing.T, sick http.HandlerFunc, changes ...func(*ir.Snapshot)) *engines {
	t.Helper()
	b := &engines{registry: prometheus.NewRegistry()}
	var home atomic.Int32
	var servers []ir.Endpoint
	for _, number := range []int32{1, 2} {
		servers = append(servers, backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			home.CompareAndSwap(0, number)
			if home.Load() != number {
				streaming(answered)(w, r)
				return
			}
			b.sickRequests.Add(1)
			(*b.sickness.Load())(w, r)
		})))
	}
	b.sickness.Store(&sick)
	s := modelWith(balancing.ConsistentHash, servers)
	// A test that is slow must not see the end of an ejection.
	s.Backends[0].Balancing.Outliers = balancing.Outliers{Failures: 3, Interval: time.Hour, BaseEjection: time.Hour, MaxPercent: 50}
	for _, change := range changes {
		change(s)
	}
	b.observed = newObserved(t, s, func(o *Options) { o.Registry = b.registry })
	return b
}

func (b *engines) expectMetric(t *testing.T, name, line string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the metrics have "+line, func(context.Context) error {
		if got, err := testutil.CollectAndFormat(b.registry, expfmt.TypeTextPlain, name); !strings.Contains(string(got), line+"\n") {
			return errors.Join(errors.New(string(got)), err)
		}
		return nil
	})
}

func (b *engines) expectEjected(t *testing.T, n int) {
	t.Helper()
	b.expectMetric(t, "gangway_proxy_upstream_ejected_servers", fmt.Sprint("servers ", n))
}

func withTimeouts(timeouts balancing.Timeouts) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) { s.Backends[0].Balancing.Timeouts = timeouts }
}

// withOneServer leaves a request that fails nowhere to go.
func withOneServer(s *ir.Snapshot) { s.Endpoints[0].Addresses = s.Endpoints[0].Addresses[:1] }

func TestFailuresUnderStatus200(t *testing.T) {
	for name, tc := range map[string]struct {
		events []string
		// status and body are what the client gets, and failures how often before the server is ejected.
		status       int
		body         string
		failures     int
		logged, kind string
		output       int64
	}{
		"first":            {[]string{eventOf(engineError), doneEvent}, 500, engineError, 3, "the stream failed with status 500 (InternalServerError)", "5xx", 0},
		"after two tokens": {[]string{tokenEvent, tokenEvent, eventOf(engineError), doneEvent}, 200, "", 3, "the stream failed with status 500", "5xx", 2},
		"no event":         {nil, 502, request.ErrNoResponse.Message, 3, "127.0.0.1", "5xx", 0},
		"a dead engine":    {[]string{tokenEvent, eventOf(deadEngine), doneEvent}, 200, "", 1, "the stream failed with status 500", "5xx", 1},
		"a bad request":    {[]string{eventOf(clientError), doneEvent}, 200, "", 9, "the stream failed with status 400", "4xx", 0},
	} {
		t.Run(name, func(t *testing.T) {
			wouldMove := tc.status != http.StatusOK
			b := newEngines(t, streaming(tc.events...), func(s *ir.Snapshot) {
				addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6})
				if wouldMove {
					withOneServer(s)
				}
			})
			for range tc.failures {
				_, got := b.expectChat(t, tc.status, streamedChat)
				if tc.body == "" && got != strings.Join(tc.events, "") || !strings.Contains(got, tc.body) {
					t.Errorf("the client got %q", got)
				}
				if r := b.logged(t, tc.status, tc.logged); r.InputTokens != 0 || r.OutputTokens != tc.output || r.Attempts != 1 {
					t.Errorf("the log has %+v", r)
				}
			}
			b.expectMetric(t, "gen_ai_server_request_duration_seconds", fmt.Sprintf(`_count{error_type=%q,model="llm",route="all"} %d`, tc.kind, tc.failures))
			b.expectMetric(t, "gangway_proxy_requests_total", fmt.Sprintf(`{code=%q,route="all"} %d`, tc.kind, tc.failures))
			if wouldMove {
				return // TestAnyFailureBeforeOutputMovesTheRequestAndIsBlamedOnItsServer has the ejection.
			}
			if _, got := b.expectChat(t, http.StatusOK, streamedChat); (got == answered) != (tc.kind == "5xx") {
				t.Errorf("the next request got %q", got)
			}
		})
	}
}

func TestAnswersOfTheAPIServerDoNotExcuseItsEngine(t *testing.T) {
	b := newEngines(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/chat/completions":
			streaming(eventOf(engineError))(w, r)
		case "/v1/completions":
			answerWith(http.StatusBadRequest, clientError)(w, r)
		default:
			answerWith(http.StatusOK, `{"status":"queued"}`)(w, r)
		}
	})
	for range 3 {
		for _, request := range []string{"GET http://a/health", "POST http://a/tokenize", "POST http://a/v1/completions"} {
			do(t, b.client(t), request)
		}
		background := expectStatus(t, b.begin(t, "80", strings.Replace(chatText(`{"background":true}`), "chat/completions", "responses", 1)), http.StatusOK)
		_, _ = io.ReadAll(background.Body)
		b.expectChat(t, http.StatusOK, streamedChat) // The other server answers it.
	}
	b.expectEjected(t, 1)
}

func TestARequestLeavesADeadEngine(t *testing.T) {
	for name, dead := range map[string]http.HandlerFunc{
		"an event": streaming(eventOf(deadEngine), doneEvent),
		"a status": func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, deadEngine, http.StatusInternalServerError)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newEngines(t, dead)
			if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || b.logged(t, http.StatusOK, "").Attempts != 2 {
				t.Errorf("the client got %q", got)
			}
			b.expectEjected(t, 1)

			// A request that ends engines must not get to all of them.
			var reached atomic.Int32
			server := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { reached.Add(1); dead(w, r) })
			all := newObserved(t, modelWith("", []ir.Endpoint{backend(t, server), backend(t, server), backend(t, server)}))
			if _, got := all.expectChat(t, http.StatusInternalServerError, streamedChat); !strings.Contains(got, "EngineCore") {
				t.Errorf("the client got %q", got)
			}
			if n := reached.Load(); n != 2 {
				t.Errorf("%d servers got the request, want 2", n)
			}
		})
	}
}

func TestADeadEngineThatBlamesTheRequest(t *testing.T) {
	b := newEngines(t, answerWith(http.StatusBadRequest, deadEngine))
	for range 3 {
		b.expectEjected(t, 0) // A request can provoke this answer.
		if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || b.logged(t, http.StatusOK, "").Attempts != 2 {
			t.Errorf("the client got %q", got)
		}
	}
	b.expectEjected(t, 1)
}

func TestAStreamThatIsLeftBeforeItBeginsCostsNoOutput(t *testing.T) {
	t.Parallel()
	b := newEngines(t, freezing(), withTimeouts(balancing.Timeouts{FirstToken: time.Hour}), func(s *ir.Snapshot) {
		addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6})
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	request, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm/v1/chat/completions", strings.NewReader(streamedChat))
	if _, err := b.client(t).Do(request); err == nil {
		t.Fatal("the stream has begun")
	}
	if r := <-b.records; r.OutputTokens != 0 {
		t.Errorf("the log has %+v", r)
	}
}

func TestACompressedStreamFailsAsAnyOther(t *testing.T) {
	b := newEngines(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		w.Header().Set("Content-Encoding", "gzip")
		z := gzip.NewWriter(w)
		_, _ = io.WriteString(z, eventOf(engineError))
		_ = z.Close()
	}, withOneServer)
	if h, got := b.expectChat(t, http.StatusInternalServerError, streamedChat); got != engineError || h["Content-Encoding"] != nil {
		t.Errorf("got %v %q", h, got)
	}
}

func TestAStreamThatHasNotBegunIsRetriedOrFallsBack(t *testing.T) {
	for name, sick := range map[string]http.HandlerFunc{"an error": streaming(eventOf(engineError), doneEvent), "no event": streaming()} {
		t.Run(name, func(t *testing.T) {
			b := newEngines(t, sick, func(s *ir.Snapshot) {
				s.Tables[0].Hosts[0].Routes[0].Retry = &ir.Retry{Attempts: 1, Statuses: []int{500}}
			})
			if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || b.logged(t, http.StatusOK, "").Attempts != 2 {
				t.Errorf("with a retry: %q", got)
			}

			// The own model, the first provider and the first attempt at the second one fail alike.
			var calls atomic.Int32
			s := addProvider(t, modelWith("", []ir.Endpoint{backend(t, sick)}), sick)
			fallback := newProviderBed(t, addProvider(t, s, func(w http.ResponseWriter, r *http.Request) {
				[]http.HandlerFunc{sick, streaming(answered)}[calls.Add(1)-1](w, r)
			}, func(c *aiservice.Config) { c.Retries = 1 }))
			if _, got := fallback.expectChat(t, http.StatusOK, streamedChat); got != answered || fallback.logged(t, http.StatusOK, "").Attempts != 4 {
				t.Errorf("with fallbacks: %q", got)
			}
		})
	}
}

func TestErrorEventsOfAnthropic(t *testing.T) {
	const overloaded = "event: error\ndata: " + `{"type":"error","error":{"type":"overloaded_error","message":"Overloaded"}}` + "\n\n"
	b := newProviderBed(t, onlyProvider(t, streaming(overloaded), anthropicFormat))
	if _, got := b.expectChat(t, http.StatusServiceUnavailable, streamedChat); !strings.Contains(got, `"type":"server_error"`) {
		t.Errorf("first: %s", got)
	}
	b = newProviderBed(t, onlyProvider(t, streaming(eventOf(`{"type":"message_start"}`), overloaded), anthropicFormat))
	b.expectChat(t, http.StatusServiceUnavailable, streamedChat)
	text := eventOf(`{"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"a"}}`)
	b = newProviderBed(t, onlyProvider(t, streaming(eventOf(`{"type":"message_start"}`), text, overloaded), anthropicFormat))
	b.expectChat(t, http.StatusOK, streamedChat)
	b.logged(t, http.StatusOK, "the stream failed with status 503 (overloaded_error)")
}

func TestAFullEngineKeepsItsConversations(t *testing.T) {
	for name, full := range map[string]http.HandlerFunc{
		"503": answerWith(503, fullQueue), "429": answerWith(429, ""), "an event": streaming(eventOf(fullQueue), doneEvent),
	} {
		t.Run(name, func(t *testing.T) {
			b := newEngines(t, streaming(answered), func(s *ir.Snapshot) {
				s.Backends[0].Balancing.Session = balancing.Session{Name: "X-Session", Header: true, Seed: "a"}
			})
			h, _ := b.expectChat(t, http.StatusOK, streamedChat)
			session := "X-Session: " + h.Get("X-Session")
			b.sickness.Store(&full)
			for path := range strings.FieldsSeq("chat/completions responses messages completions responses") {
				r := expectStatus(t, b.begin(t, "80", strings.Replace(chatText(streamedChat, session), "chat/completions", path, 1)), http.StatusOK)
				if got, _ := io.ReadAll(r.Body); string(got) != answered || r.Header["X-Session"] != nil {
					t.Errorf("%s: got %v %q", path, r.Header, got)
				}
			}
			if n := b.sickRequests.Load(); n != 6 {
				t.Errorf("the full server got %d of 6 requests first", n)
			}
		})
	}
}

func TestARetryOfTheClientAvoidsASilentServer(t *testing.T) {
	for name, frozen := range map[string]http.HandlerFunc{
		"no headers": stalling, "no event": freezing(), "no further token": freezing(tokenEvent),
		"only its API server": freezing(eventOf(`{"type":"response.created"}`), ": ping\n\n"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newEngines(t, frozen)
			// The second request to the server shows that it is not cut.
			patient := b.begin(t, "80", chatText(streamedChat))
			gangwaytesting.Eventually(t, "a client that gives up has ejected the server", func(ctx context.Context) error {
				ctx, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				request, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm/v1/chat/completions", strings.NewReader(streamedChat))
				r, err := b.client(t).Do(request)
				if err == nil {
					defer r.Body.Close()
					_, err = io.ReadAll(r.Body)
				}
				return err
			})
			b.expectEjected(t, 1)
			b.expectMetric(t, "gangway_proxy_model_open_requests", "} 1")
			_ = patient.Close()
		})
	}
}

func TestTimeoutsForTokens(t *testing.T) {
	t.Parallel()
	for name, frozen := range map[string]http.HandlerFunc{"no headers": stalling, "only the role": freezing(eventOf(`{"choices":[{"delta":{"role":"a"}}]}`))} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newEngines(t, frozen, withTimeouts(balancing.Timeouts{FirstToken: shortTimeout}))
			if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || b.logged(t, http.StatusOK, "").Attempts != 2 {
				t.Errorf("got %q", got)
			}
			b.expectEjected(t, 1)
		})
	}
	t.Run("no other server", func(t *testing.T) {
		s := modelWith("", []ir.Endpoint{backend(t, freezing())})
		withTimeouts(balancing.Timeouts{FirstToken: time.Millisecond})(s)
		b := newObserved(t, s)
		b.expectChat(t, http.StatusGatewayTimeout, streamedChat)
		if r := b.logged(t, http.StatusGatewayTimeout, "127.0.0.1"); !strings.HasSuffix(r.Error, "timeouts.firstToken of the BackendLBPolicy (1ms) has expired") {
			t.Errorf("the log has %q", r.Error)
		}
	})
	t.Run("no stream", func(t *testing.T) {
		b := newEngines(t, countingServer, withTimeouts(balancing.Timeouts{FirstToken: time.Nanosecond, BetweenTokens: time.Nanosecond}))
		b.expectChat(t, http.StatusOK, "{}")
	})
	t.Run("in the background", func(t *testing.T) {
		b := newEngines(t, freezing(eventOf(`{"type":"response.created"}`)), withTimeouts(balancing.Timeouts{FirstToken: time.Nanosecond}))
		expectStatus(t, b.begin(t, "80", strings.Replace(chatText(`{"stream":true,"background":true}`), "chat/completions", "responses", 1)), http.StatusOK)
	})
	t.Run("between tokens", func(t *testing.T) {
		b := newEngines(t, freezing(tokenEvent), withTimeouts(balancing.Timeouts{BetweenTokens: time.Millisecond}))
		for range 3 {
			if _, got := b.expectChat(t, http.StatusOK, streamedChat); !strings.HasPrefix(got, tokenEvent+`data: {"error":{"code":"betweenTokens_timeout"`) {
				t.Errorf("got %q", got)
			}
			b.logged(t, http.StatusOK, "the stream failed with status 504 (betweenTokens_timeout)")
		}
		b.expectEjected(t, 1)
	})
}

// The timeout of an attempt is for the headers of the server, which the data plane then holds.
func TestHeldHeadersUseNoTimeOfTheRoute(t *testing.T) {
	t.Parallel()
	b := newEngines(t, freezing(), withTimeouts(balancing.Timeouts{FirstToken: shortTimeout + time.Second}), func(s *ir.Snapshot) {
		route := s.Tables[0].Hosts[0].Routes[0]
		route.BackendTimeout, route.Retry = shortTimeout, &ir.Retry{Attempts: 1}
		withOneServer(s)
	})
	b.begin(t, "80", chatText(streamedChat))
	if r := b.logged(t, http.StatusGatewayTimeout, "127.0.0.1"); !strings.Contains(r.Error, "firstToken") {
		t.Errorf("the log has %q", r.Error)
	}
}
