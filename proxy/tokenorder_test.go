package proxy

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// refuseAtOnce lets no request wait for the reservations of others, so that a test can see them.
func refuseAtOnce(o *Options) { o.reservationWait = -1 }

// awaitHeld returns when so many requests wait, for whatever reason.
func (b *bed) awaitHeld(t *testing.T, n float64) {
	t.Helper()
	awaitMetric(t, "requests are held back", b.metrics.models.Waiting, n)
}

func twoSlots(s *balancing.Settings) { s.Queue.RequestsPerServer = 2 }

func TestRequestsThatWaitForASlotHaveReservedNothing(t *testing.T) {
	store := redis.Start(t)
	shared := func(o *Options) { o.RateLimitStore = store.URL }
	// The limit has room for two reservations.
	s := addTokenPolicy(queued(countingSnapshot(t)), tokenpolicy.Config{TokensPerHour: 100})
	busy, idle := newBed(t, s, shared, refuseAtOnce), newBed(t, s, shared, refuseAtOnce)
	busy.occupy(t)
	for i := range 5 {
		busy.enqueue(t, i+1, endlessStream)
	}
	idle.expectChat(t, http.StatusOK, `{"max_tokens":200}`)

	// Now the limit is used up, which a request hears before the queue.
	if _, text := busy.expectChat(t, http.StatusTooManyRequests, "{}"); !strings.Contains(text, "is used up") {
		t.Errorf("the refusal is %s", text)
	}
}

func TestARequestThatWaitsForItsLimitHoldsNoSlot(t *testing.T) {
	b := newBed(t, addTokenPolicy(queued(countingSnapshot(t), twoSlots), tokenpolicy.Config{TokensPerHour: 50}, "alice", "bob"))
	first := b.occupy(t, asAlice)
	second := b.begin(t, "80", chatText("{}", asAlice))
	b.awaitHeld(t, 1)
	b.expectChat(t, http.StatusOK, "{}", asBob)
	_ = first.Close()
	expectStatus(t, second, http.StatusOK)
}

func TestARequestWaitsForTheReservationOfAnotherDataPlane(t *testing.T) {
	store := redis.Start(t)
	shared := func(o *Options) { o.RateLimitStore = store.URL }
	s := addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{TokensPerHour: 50})
	here, there := newBed(t, s, shared), newBed(t, s, shared)
	first := there.occupy(t)
	second := here.begin(t, "80", chatText("{}"))
	here.awaitHeld(t, 1)
	_ = first.Close()
	expectStatus(t, second, http.StatusOK)
}

func TestAFallbackIsNoWayAroundALimit(t *testing.T) {
	start := func(t *testing.T, limit int64, queue func(*balancing.Settings)) *observed {
		s := addProvider(t, queued(countingSnapshot(t), queue), countingServer)
		b := newProviderBed(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: limit}), refuseAtOnce)
		b.occupy(t)
		return b
	}
	t.Run("the queue is full", func(t *testing.T) {
		b := start(t, 100, oneMayWait)
		b.enqueue(t, 1, "{}")
		b.expectChat(t, http.StatusOK, `{"max_tokens":200}`)
		b.logged(t, http.StatusOK, "")
		b.expectChat(t, http.StatusTooManyRequests, "{}")
		b.logged(t, http.StatusTooManyRequests, "the limit of 100 tokens per hour is used up")
	})
	t.Run("the limit refuses a request with a slot", func(t *testing.T) {
		b := start(t, 50, twoSlots)
		b.expectChat(t, http.StatusTooManyRequests, "{}")
		if l := b.logged(t, http.StatusTooManyRequests, "the limit of 50 tokens per hour is reserved"); l.Fallback != "" {
			t.Errorf("the log has the fallback %q", l.Fallback)
		}
		gangwaytesting.Eventually(t, "its slot is free", func(context.Context) error {
			return gangwaytesting.Equal(1, b.limits.queues.Usage()["llm"].Used)
		})
	})
}

func TestTokensByClientAndModel(t *testing.T) {
	const name = "gangway_proxy_client_tokens_total"
	registry, limit := prometheus.NewRegistry(), tokenpolicy.Config{TokensPerHour: 1e6}
	s := addTokenPolicy(addTokenPolicy(countingSnapshot(t), limit, "alice", "bob"), limit)
	b := newBed(t, s, func(o *Options) { o.Registry = registry })
	b.expectChat(t, http.StatusOK, `{"model":"invented","max_tokens":3}`, asAlice)
	b.expectChat(t, http.StatusOK, `{"model":"another","max_tokens":4}`, asAlice)
	b.expectChat(t, http.StatusOK, "{}", asBob)

	// A request that outlives its client does not bring the series back.
	stream := b.occupy(t, asBob)
	b.apply(t, addTokenPolicy(countingSnapshot(t), limit, "alice"))
	_ = stream.Close()
	awaitMetric(t, "the stream ended", b.metrics.models.Requests, 0)
	text, err := testutil.CollectAndFormat(registry, expfmt.TypeTextPlain, name)
	_, got, _ := strings.Cut(strings.ReplaceAll(string(text), name, ""), "counter\n")
	const want = `{client="alice",model="llm",policy="ai/p0",type="cached"} 8
{client="alice",model="llm",policy="ai/p0",type="input"} 20
{client="alice",model="llm",policy="ai/p0",type="output"} 7
`
	if got != want {
		t.Errorf("got\n%swant\n%s%v", got, want, err)
	}

	withoutModel := addTokenPolicy(countingSnapshot(t), limit, "alice")
	withoutModel.Backends, withoutModel.Endpoints = nil, nil
	b.apply(t, withoutModel)
	if n := testutil.CollectAndCount(registry, name); n != 0 {
		t.Errorf("%d series outlast their model", n)
	}
}

func TestTheAccessLogNamesTheRequestedModel(t *testing.T) {
	long := strings.Repeat("a", 256)
	for _, c := range []struct {
		host, asked, want string
		status            int
	}{
		{"a", "a", "a", http.StatusOK},
		{"a", "unknown", "unknown", http.StatusNotFound},
		{defaultModel, "adapter", "adapter", http.StatusOK},
		{defaultModel, long + long, long + "...", http.StatusOK},
	} {
		b := newObserved(t, hostOfModels(t, c.host))
		b.expectChat(t, c.status, `{"prompt":"`+strings.Repeat("a", 100_000)+`","model":"`+c.asked+`"}`)
		if got := (<-b.records).Model; got != c.want {
			t.Errorf("the log has the model %q, want %q", got, c.want)
		}
	}
}
