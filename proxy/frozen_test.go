package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Package health has the tests of when an engine counts as frozen. These show what the client gets then.

func watchingClosely(o *Options) { o.minWatchPeriod = 100 * time.Millisecond }

// frozenAPI answers as the API server of a frozen vLLM does. start is what a request for tokens gets before the silence.
func frozenAPI(start http.HandlerFunc, hasMetrics bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/metrics" && hasMetrics:
			fmt.Fprintln(w, "vllm:generation_tokens_total 7")
		case r.Method == http.MethodGet:
			http.NotFound(w, r)
		case r.UserAgent() == "gangway-health-check":
			<-r.Context().Done()
		default:
			start(w, r)
			<-r.Context().Done()
		}
	}
}

// newFrozenFleet has two servers, of which the first to get a request is frozen.
func newFrozenFleet(t *testing.T, frozen http.HandlerFunc, changes ...func(*ir.Snapshot)) *fleet {
	var first atomic.Pointer[replica]
	return newFleetWith(t, watchingClosely, 2, func(w http.ResponseWriter, c fleetCall) {
		if c.Method == http.MethodPost {
			first.CompareAndSwap(nil, c.replica)
		}
		switch {
		case first.Load() == c.replica:
			frozen(w, c.Request)
		case strings.Contains(c.body, `"prompt":[`):
			c.Body = io.NopCloser(strings.NewReader(c.body))
			new(listEngine).ServeHTTP(w, c.Request)
		default:
			streaming(answered)(w, c.Request)
		}
	}, append(changes, withKeepAlives)...)
}

func TestARequestWithKeepAlivesLeavesAFrozenEngine(t *testing.T) {
	unchanged := func(*ir.Snapshot) {}
	for variant, tc := range map[string]struct {
		path, body string
		change     func(*ir.Snapshot)
	}{
		"a chat":     {"", streamedChat, unchanged},
		"a message":  {"/v1/messages", streamedChat, unchanged},
		"a response": {"/v1/responses", `{"model":"chat","stream":true,"input":"hi"}`, unchanged},
		"a queue":    {"", streamedChat, withEightSlots},
		"a list":     {"/v1/completions", listOf(-1, `"stream":true`), withEightSlots},
	} {
		for name, start := range map[string]http.HandlerFunc{"before its headers": readsBody, "after its headers": streaming()} {
			t.Run(variant+"/"+name, func(t *testing.T) {
				b := newFrozenFleet(t, frozenAPI(start, true), tc.change)
				if _, got := b.ask(t, "alice", tc.path, tc.body); !strings.HasSuffix(got, doneEvent) || strings.Contains(got, "error") {
					t.Errorf("the client got %q", got[max(0, len(got)-300):])
				}
				if !b.hasEjected(t) {
					t.Error("the frozen server was not ejected")
				}
			})
		}
	}
}

func TestAStreamThatFreezesEndsWithAnError(t *testing.T) {
	b := newFrozenFleet(t, frozenAPI(streaming(tokenEvent), true))
	if _, got := b.ask(t, "alice", "", streamedChat); !strings.Contains(got, tokenEvent) || !strings.Contains(got, `"engine_timeout"`) {
		t.Errorf("the client got %q", strings.ReplaceAll(got, keepAliveComment, ""))
	}
	b.expectMetric(t, "gangway_proxy_upstream_ejection_reasons_total", `{reason="silent"} 1`)
	report := httptest.NewRecorder()
	b.ServeBacklogs(report, httptest.NewRequest(http.MethodGet, adminapi.LoadPath+"?backend=llm", http.NoBody))
	if got := report.Body.String(); strings.Count(got, `"ejectedFor":"silent"`) != 1 {
		t.Errorf("the admin port says %s", got)
	}
}

func TestRequestsThatWaitForTheOnlyServerDoNotHangEither(t *testing.T) {
	b := newFrozenFleet(t, frozenAPI(streaming(), true), withOneServer, func(s *ir.Snapshot) { queued(s) })
	for _, r := range []*http.Response{b.open(t, "alice", "", streamedChat), b.open(t, "bob", "", streamedChat)} {
		if got, _ := io.ReadAll(r.Body); !strings.Contains(string(got), "timeout") {
			t.Errorf("the client got %q", strings.ReplaceAll(string(got), keepAliveComment, ""))
		}
	}
}

func TestKeepAlivesStopInTheQueueOfAFrozenModel(t *testing.T) {
	reached := make(chan struct{}, 2)
	frozen := frozenAPI(func(http.ResponseWriter, *http.Request) { reached <- struct{}{} }, true)
	b := newFrozenFleet(t, frozen, withOneServer, func(s *ir.Snapshot) { queued(s) })
	// The first request reveals the freeze. The second does not stream, so it then occupies the only slot indefinitely.
	b.ask(t, "alice", "", streamedChat)
	<-reached
	var occupant sync.WaitGroup
	defer occupant.Wait()
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	occupant.Go(func() {
		if r, err := b.send(ctx, t, "alice", "", `{"model":"chat"}`); err == nil {
			_ = r.Body.Close()
		}
	})
	<-reached
	time.AfterFunc(200*time.Millisecond, giveUp)
	if r, err := b.send(ctx, t, "bob", "", streamedChat); err == nil {
		_ = r.Body.Close()
		t.Error("the queued request got a keep-alive")
	}
}

func TestWithoutMetricsKeepAlivesStop(t *testing.T) {
	b := newFrozenFleet(t, frozenAPI(streaming(), false))
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	// Like an SDK, the client gives up after some time without a byte. That time begins only with the ejection.
	timeout := time.AfterFunc(waitLimit, giveUp)
	r, err := b.send(ctx, t, "alice", "", streamedChat)
	if err == nil {
		defer r.Body.Close()
		b.expectEjected(t, 1)
		for deadline := time.Now().Add(waitLimit); err == nil && time.Now().Before(deadline); {
			timeout.Reset(500 * time.Millisecond)
			_, err = r.Body.Read(make([]byte, 1<<10))
		}
	}
	if ctx.Err() == nil {
		t.Fatalf("the client's timeout has not expired; its error is %v", err)
	}
	if _, got := b.ask(t, "alice", "", streamedChat); !strings.HasSuffix(got, answered) {
		t.Errorf("the retry got %q", got)
	}
}

func TestARequestWithKeepAlivesLeavesAFrozenServerOfAPair(t *testing.T) {
	for _, role := range []string{balancing.Prefill, balancing.Decode} {
		t.Run(role, func(t *testing.T) {
			b := newRolesWith(t, watchingClosely, newBootstrap(t), "pa1 da1 pb1 db1", withKeepAlives)
			var frozenGroup atomic.Value
			frozenGroup.Store("")
			b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
				if c.request.Method == http.MethodPost {
					frozenGroup.CompareAndSwap("", c.Group)
				}
				isFrozenGroup, isQuestion := frozenGroup.Load() == c.Group, c.request.UserAgent() == "gangway-health-check"
				switch {
				case isFrozenGroup && c.Role == role:
					frozenAPI(streaming(), true)(w, c.request)
				case isQuestion:
					fmt.Fprint(w, "{}")
				case isFrozenGroup: // It waits for its partner.
					freezing()(w, c.request)
				default:
					return false
				}
				return true
			})
			if got := b.post(http.StatusOK, "chat/completions", streamedChat); !strings.HasSuffix(got, doneEvent) {
				t.Errorf("the client got %q", strings.ReplaceAll(got, keepAliveComment, ""))
			}
		})
	}
}
