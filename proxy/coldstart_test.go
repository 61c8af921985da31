package proxy

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func sleepingModel(hold time.Duration, endpoints ...ir.Endpoint) *ir.Snapshot {
	s := snapshot(endpoints...)
	s.Backends[0].Model, s.Backends[0].ScaleToZero = true, demand.Settings{Model: "llm", Idle: time.Hour, Hold: hold, MaxHeld: 100}
	return s
}

func TestHeldRequestsAreAnswered(t *testing.T) {
	terminating := backend(t, http.NotFoundHandler())
	terminating.Draining = true
	b, results := newBed(t, sleepingModel(time.Hour, terminating)), make(chan string, 101)
	c := b.client(t)
	for i := range cap(results) {
		go func() {
			prompt := fmt.Sprintf(`{"prompt":"%d"}`, i)
			r, err := modelserver.Request(t.Context(), c, http.MethodPost, "http://llm/v1/completions", prompt)
			results <- fmt.Sprint(r.Code, strings.Contains(string(r.Body), prompt), err)
		}()
	}
	if got := <-results; got != "503 false <nil>" || b.Demand()["llm"] != demand.Active {
		t.Fatalf("the request past the limit got %s, and the demand is %v", got, b.Demand())
	}
	b.apply(t, sleepingModel(time.Hour, backend(t, http.HandlerFunc(echo))))
	for range cap(results) - 1 {
		if got := <-results; got != "200 true <nil>" {
			t.Errorf("a held request got %s", got)
		}
	}
}

func TestHeldRequestsOutlastTheirListener(t *testing.T) {
	awake := sleepingModel(time.Hour, backend(t, http.HandlerFunc(echo)))
	for name, end := range map[string]func(*bed){
		"the proxy is shutting down": func(b *bed) {
			go b.Close()
			gangwaytesting.Eventually(t, "it stops", func(context.Context) error {
				b.Proxy.mu.Lock()
				defer b.Proxy.mu.Unlock()
				return gangwaytesting.Equal(true, b.stopping)
			})
			b.apply(t, awake)
		},
		"the listener is removed": func(b *bed) {
			moved := *awake
			moved.Listeners = []ir.Listener{{Port: 81, Chains: awake.Listeners[0].Chains}}
			b.apply(t, &moved)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, sleepingModel(time.Hour))
			held := b.begin(t, "80", chatText("{}"))
			awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
			end(b)
			expectStatus(t, held, http.StatusOK)
		})
	}
}

func TestHeldRequestsAreRefusedBeforeTheDrainEnds(t *testing.T) {
	t.Parallel()
	// The answer of a fallback would be cut.
	for _, s := range []*ir.Snapshot{sleepingModel(time.Hour), addProvider(t, sleepingModel(time.Hour), countingServer)} {
		b := newProviderBed(t, s)
		b.options.DrainTimeout = shortTimeout
		held := b.begin(t, "80", chatText("{}"))
		awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
		b.Close()
		expectStatus(t, held, http.StatusServiceUnavailable)
	}
}

func TestStrangerWakesNothing(t *testing.T) {
	s := sleepingModel(time.Millisecond)
	s.Filters = []ir.Filter{{Name: tokenpolicy.Filter, Policy: "a", Config: []byte(`{"apiKeys":true}`), Secret: []byte(`{"` + tokenpolicy.Hash("key") + `":"a"}`)}}
	s.Tables[0].Hosts[0].Routes[0].Filters = []ir.FilterRef{{Name: tokenpolicy.Filter, Policy: "a"}}
	b := newBed(t, s)
	if r, _ := do(t, b.client(t), "GET http://llm/"); r.StatusCode != http.StatusUnauthorized || b.Demand()["llm"] != demand.Unknown {
		t.Errorf("without a key: status %d, demand %v", r.StatusCode, b.Demand())
	}
	r, text := do(t, b.client(t), "GET http://llm/", "Authorization: Bearer key", "Accept: application/json")
	if r.Header.Get("Retry-After") == "" || !strings.Contains(text, `"code":"model_loading"`) || b.Demand()["llm"] != demand.Active {
		t.Errorf("with a key: %v %s, demand %v", r.Header, text, b.Demand())
	}
}

func TestCopiesOfAHeldBodyCount(t *testing.T) {
	s := addTokenPolicy(sleepingModel(time.Millisecond), tokenpolicy.Config{TokensPerHour: 1e9})
	b := newBed(t, s, func(o *Options) { o.BodyBufferBudget = maxBuffered })
	// A stream gets a copy that asks for the usage.
	for stream, want := range map[bool]string{
		false: "the model is scaling up from zero and is not ready yet; try again",
		true:  "the model is scaling up from zero and too many requests are waiting for it; try again",
	} {
		b.awaitFreeBudget(t)
		prompt := fmt.Sprintf(`{"stream":%t,"prompt":%q}`, stream, strings.Repeat("x", maxBuffered/3))
		if _, got := b.expectChat(t, http.StatusServiceUnavailable, prompt); !strings.Contains(got, want) {
			t.Errorf("stream %t: got %s", stream, got)
		}
	}
}

func TestReserveOfASleepingModel(t *testing.T) {
	b := newProviderBed(t, addProvider(t, sleepingModel(time.Millisecond), echo))
	wantAnswer(t, b.startChat(t, providerQuestion), "theirs")
	r, got := do(t, b.client(t), "POST http://llm/tokenize", "Accept: application/json")
	if r.Header.Get("Retry-After") == "" || !strings.Contains(got, "model_loading") {
		t.Errorf("with an operation that the reserve does not have: %v %s", r.Header, got)
	}
}

func TestAColdStartThatWaitsForQuotaSaysSo(t *testing.T) {
	for retryAfter, settings := range map[string]func(*demand.Settings){
		"1": func(*demand.Settings) {},
		"60": func(z *demand.Settings) {
			z.Yield, z.HoldsRequests, z.WaitsForTurn, z.Unschedulable, z.RetryAfter = time.Second, true, true, true, time.Minute
		},
	} {
		s := sleepingModel(time.Millisecond)
		s.Backends[0].ScaleToZero.WaitsForQuota = true
		settings(&s.Backends[0].ScaleToZero)
		r, got := do(t, newBed(t, s).client(t), "GET http://llm/", "Accept: application/json")
		if r.StatusCode != http.StatusServiceUnavailable || r.Header.Get("Retry-After") != retryAfter || !strings.Contains(got, `"code":"model_waiting_for_quota"`) {
			t.Errorf("got %d %v %s, want Retry-After: %s", r.StatusCode, r.Header, got, retryAfter)
		}
	}
}

func TestModelThatGivesWayGetsNoNewRequest(t *testing.T) {
	s := sleepingModel(time.Millisecond, backend(t, http.HandlerFunc(echo)))
	z := &s.Backends[0].ScaleToZero
	z.Yield, z.HoldsRequests, z.WaitsForTurn = time.Second, true, true
	for retryAfter, want := range map[time.Duration]string{0: "1", time.Minute: "60"} {
		z.RetryAfter = retryAfter
		header, got := newBed(t, s).expectChat(t, http.StatusServiceUnavailable, "{}")
		if !strings.Contains(got, "in use by a busy model") || header.Get("Retry-After") != want {
			t.Errorf("got %s with the headers %v, want Retry-After: %s", got, header, want)
		}
	}
}

func TestOnlyARequestThatGoesElsewhereLeavesAWish(t *testing.T) {
	s := sleepingModel(time.Millisecond)
	z := &s.Backends[0].ScaleToZero
	z.Yield, z.HoldsRequests, z.WaitsForTurn, z.FailsToStart = time.Second, true, true, true
	awaitUse := func(b *bed, want demand.Use) {
		gangwaytesting.Eventually(t, "the request has ended", func(context.Context) error {
			got, _ := demand.ParseUse(b.Demand()[demand.UseKey("llm")])
			return gangwaytesting.Equal(want, got)
		})
	}
	alone := newBed(t, s)
	if _, got := alone.expectChat(t, http.StatusServiceUnavailable, "{}"); !strings.Contains(got, "failed to start") {
		t.Errorf("got %s", got)
	}
	awaitUse(alone, demand.Quiet)

	withFallback := newProviderBed(t, addProvider(t, s, echo))
	wantAnswer(t, withFallback.startChat(t, providerQuestion), "theirs")
	awaitUse(withFallback.bed, demand.Diverted)
}
