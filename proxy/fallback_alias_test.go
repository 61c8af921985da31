package proxy

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// withCanary has the model old, whose fallback is small, and its canary.
func withCanary(h *host, fieldsOfCanary string) *host {
	return h.sharing("weight: 1, fallback: small", fieldsOfCanary).model("c", "models: [small]")
}

func TestACanaryTakesNoFallbackAway(t *testing.T) {
	for _, canary := range []string{"weight: 1", "weight: 0", "weight: 1, fallback: old", "weight: 1, fallback: chat", "weight: 1, fallback: typo"} {
		for _, status := range []int{429, 500, 503} {
			newBed(t, withCanary(newHost(t), canary).served(nil, failsWith(status))).expectAnswerers(t, "200 small")
		}
	}
	// The endpoints do not show yet that the first model is down.
	newBed(t, withCanary(newHost(t), "weight: 0").served(failsWith(503), failsWith(429))).expectAnswerers(t, "200 small")

	b := newBed(t, withCanary(newHost(t), "weight: 1, fallback: old").served(failsWith(429), failsWith(429)))
	b.expectAnswerers(t, "200 small")
	b.expectAnswerer(t, "new", "429 new") // This client has not asked for the first model.
	b.awaitFreeBudget(t)
}

func TestACanaryWithASmallerContextTakesNoFallbackAway(t *testing.T) {
	tooLong := inTurn(readsBody, answerWith(http.StatusBadRequest, `{"error":{"message":"This model's maximum context length is 2048 tokens."}}`))
	for _, first := range []http.HandlerFunc{nil, failsWith(503)} {
		newBed(t, withCanary(newHost(t), "weight: 0, fallback: old").served(first, tooLong)).expectAnswerers(t, "200 small")
	}
	newBed(t, withCanary(newHost(t), "weight: 1, fallback: old").served(tooLong, tooLong)).expectAnswerers(t, "400 new, 400 old")
}

func TestAFullCanaryLeavesARequestToTheModelThatSleeps(t *testing.T) {
	s := withCanary(newHost(t), "weight: 1").served(nil, failsWith(429))
	s.Backends[0].ScaleToZero = demand.Settings{Model: "a", Idle: time.Hour, Hold: time.Millisecond, MaxHeld: 1}
	newBed(t, s).expectAnswerers(t, "200 small")
}

func TestTheFallbackOfAPeerIsNoWayAroundAGuard(t *testing.T) {
	private := newBed(t, withCanary(hostWithKeys(t), "weight: 1").tokenPolicy("HTTPRoute", "a", onlyAlice).served(nil, failsWith(429)))
	private.expectAnswerers(t, "200 small", asAlice)
	private.expectAnswerers(t, "429 new", asBob)

	newBed(t, withCanary(newHost(t), "weight: 0").served(failsWith(503), failsWith(400))).expectAnswerer(t, "chat", "400 new")

	for _, guarded := range []string{"ai/a/", "ai/b/"} {
		s := withCanary(newHost(t), "weight: 1").served(nil, failsWith(429))
		addProbe(t, s, "guard", guarded)
		if got := newBed(t, s).whoAnswers(t, turnOf("chat", 0, 0), "X-Do: reply"); !strings.HasPrefix(got, "403") {
			t.Errorf("with a plugin of %s that refuses the request, it got %q", guarded, got)
		}
	}
}

func TestAPluginRunsAgainAfterARequestWasTakenBack(t *testing.T) {
	s := withCanary(newHost(t), "weight: 0").served(failsWith(503), failsWith(429))
	addProbe(t, s, "both", "ai/b/", "ai/c/")
	if got := newBed(t, s).startChat(t, turnOf("chat", 0, 0)).Header["X-Seen"]; !slices.Equal(got, []string{"both200"}) {
		t.Errorf("the response has passed %v", got)
	}
}

func TestAModelThatFailsEachRequestLosesItsShare(t *testing.T) {
	var works atomic.Bool
	b := newBed(t, newHost(t).sharing("weight: 0", "weight: 1").served(countingServer, func(w http.ResponseWriter, r *http.Request) {
		map[bool]http.HandlerFunc{true: countingServer, false: failsWith(500)}[works.Load()](w, r)
	}))
	for _, want := range []string{"500 new", "500 new", "200 old", "200 old"} {
		b.expectAnswerer(t, "chat", want)
	}
	works.Store(true)
	b.expectAnswerers(t, "200 new")
}

func TestAModelThatSeemsDownGetsWhatItsFallbackCannotTake(t *testing.T) {
	const token = `{"choices":[{"index":0,"delta":{"content":"a"}}]}`
	for _, tc := range []struct {
		small http.HandlerFunc
		want  string
	}{
		{countingServer, "200 small"}, {failsWith(400), "200 big"}, {nil, "200 big"}, {failsWith(429), "503 big"}, {failsWith(500), "503 big"},
	} {
		var requests atomic.Int32
		// A request that comes back to its model counts there once.
		s := newHost(t).fallingBack("", "").tokenPolicy("Gateway", "llm", "scope: model, requestsPerMinute: 2").served(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost && requests.Add(1) == 1 {
				inTurn(readsBody, streaming(eventOf(token)+eventOf(`{"error":{"message":"no","code":500}}`)))(w, r)
				return
			}
			countingServer(w, r)
		}, tc.small)
		s.Backends[0].Balancing = &balancing.Settings{Outliers: balancing.Outliers{Failures: 1, Interval: time.Hour, BaseEjection: time.Hour, MaxPercent: 50}}
		b := newBed(t, s)
		b.expectAnswerer(t, "big", "200 big")
		b.expectAnswerer(t, "big", tc.want)
		b.awaitFreeBudget(t)
	}
}

func TestAResponseThatFailsBeforeItsFirstTokenFallsBack(t *testing.T) {
	for message, wantsFallback := range map[string]bool{
		"The engine has failed.": true,
		"Input length (9021 tokens) exceeds the maximum allowed length (8186 tokens).": false,
	} {
		events := eventOf(`{"type":"response.created","response":{"id":"resp_1"}}`) +
			eventOf(`{"type":"response.failed","response":{"error":{"code":"server_error","message":"`+message+`"}}}`)
		b := newBed(t, newHost(t).fallingBack("", "").served(inTurn(readsBody, streaming(events)), namesItsModel))
		got := b.answer(t, `POST /v1/responses {"model":"big","stream":true}`)
		if !strings.HasPrefix(got, "200 ") || strings.Contains(got, `"small"`) != wantsFallback {
			t.Errorf("after %q, the client got %s", message, got)
		}
	}
}

func TestAPeerRefusesWhatHasCrashedAnotherModel(t *testing.T) {
	h := newHost(t).sharing("weight: 0", "weight: 1")
	withNewServer := func() *ir.Snapshot {
		return h.served(countingServer, inTurn(readsBody, streaming(eventOf(deadEngine))))
	}
	b := newBed(t, withNewServer())
	for _, want := range []string{"200 old", "500 new", "422 new"} {
		b.expectAnswerer(t, "chat", want)
		b.apply(t, withNewServer())
	}
	b.apply(t, h.served(countingServer, nil))
	b.expectAnswerer(t, "chat", "422 old")
}

func TestFallbacksToModelsAreCounted(t *testing.T) {
	const metric = "gangway_proxy_fallbacks_total"
	registry := prometheus.NewRegistry()
	b := newObserved(t, newHost(t).fallingBack("", "").served(nil, countingServer), func(o *Options) { o.Registry = registry })
	b.expectAnswerer(t, "big", "200 small")
	b.expectAnswerer(t, "small", "200")
	byModel := valuesByModel(t, registry, metric)
	if byModel["ai/a"] != 0 || byModel["ai/b"] != 1 {
		t.Errorf("the fallbacks are %v", byModel)
	}
	b.apply(t, newHost(t).model("a", "").snapshot())
	if series, err := testutil.GatherAndCount(registry, metric); series != 1 {
		t.Errorf("one model is left, and %d series: %v", series, err)
	}
}

func TestTheQueueOfAModelThatGoesDownEmptiesIntoItsFallback(t *testing.T) {
	registry := prometheus.NewRegistry()
	isWaiting := func() bool { return valuesByModel(t, registry, "gangway_proxy_model_waiting_requests")["ai/a"] > 0 }
	s := newHost(t).fallingBack("", "").served(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodPost:
			countingServer(w, r)
		case isWaiting():
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}, countingServer)
	b := newObserved(t, queued(s, func(s *balancing.Settings) {
		s.HealthCheck = balancing.HealthCheck{Path: "/health", Interval: 10 * time.Millisecond, Timeout: time.Minute, HealthyThreshold: 1, UnhealthyThreshold: 1}
	}), func(o *Options) { o.Registry = registry })
	b.bed.startChat(t, `{"model":"big","stream":true,"stall":true,"max_tokens":1}`)
	b.expectAnswerer(t, "big", "200 small")
	if line := b.logged(t, http.StatusOK, ""); !strings.Contains(line.Fallback, "unresponsive or failing") {
		t.Errorf("the access log has %+v", line)
	}
}

// valuesByModel returns the values of a counter or a gauge.
func valuesByModel(t *testing.T, registry *prometheus.Registry, metric string) map[string]float64 {
	families, err := registry.Gather()
	if err != nil {
		t.Error(err)
	}
	values := map[string]float64{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			for _, label := range m.GetLabel() {
				if family.GetName() == metric && label.GetName() == "model" {
					values[label.GetValue()] += m.GetCounter().GetValue() + m.GetGauge().GetValue()
				}
			}
		}
	}
	return values
}
