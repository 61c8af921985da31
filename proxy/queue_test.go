package proxy

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const endlessStream = `{"stream":true,"max_tokens":1,"stall":true}`

// queued gives a model one slot on each server.
func queued(s *ir.Snapshot, changes ...func(*balancing.Settings)) *ir.Snapshot {
	settings := &balancing.Settings{Queue: balancing.Queue{RequestsPerServer: 1, MaxWaiting: 10, Timeout: time.Hour}}
	for _, change := range changes {
		change(settings)
	}
	s.Backends[0].Model, s.Backends[0].Balancing = true, settings
	return s
}

func oneMayWait(s *balancing.Settings) { s.Queue.MaxWaiting = 1 }

// occupy returns a stream that holds a slot until it is closed.
func (b *bed) occupy(t *testing.T, headers ...string) net.Conn {
	t.Helper()
	c := b.begin(t, "80", chatText(endlessStream, headers...))
	expectStatus(t, c, http.StatusOK)
	return c
}

// enqueue sends a request, and returns when it is one of so many that wait.
func (b *bed) enqueue(t *testing.T, waiting int, text string, headers ...string) net.Conn {
	t.Helper()
	c := b.begin(t, "80", chatText(text, headers...))
	b.awaitWaiting(t, waiting)
	return c
}

func (b *bed) awaitWaiting(t *testing.T, n int) {
	t.Helper()
	gangwaytesting.Eventually(t, fmt.Sprint(n, " requests wait"), func(context.Context) error {
		return gangwaytesting.Equal(n, b.limits.queues.Usage()["llm"].Waiting)
	})
}

func TestQueueServesByPriorityAndClient(t *testing.T) {
	const asCarol = "Authorization: Bearer sk-carol"
	s := addTokenPolicy(queued(countingSnapshot(t)), tokenpolicy.Config{Clients: map[string]tokenpolicy.Terms{
		"carol": {Priority: new(int32(5))}, "alice": {Priority: new(int32(0))},
	}}, "alice", "bob", "carol")
	// A policy further down cannot raise a priority.
	b := newBed(t, addTokenPolicy(s, tokenpolicy.Config{Clients: map[string]tokenpolicy.Terms{"alice": {Priority: new(int32(9))}}}))
	last := b.occupy(t, asAlice)
	alice := b.enqueue(t, 1, `{"priority":99,`+endlessStream[1:], asAlice, "Priority: u=0", "X-Forwarded-For: 192.0.2.1")
	bob, carol := b.enqueue(t, 2, endlessStream, asBob), b.enqueue(t, 3, endlessStream, asCarol)
	for i, next := range []net.Conn{carol, bob, alice} {
		_ = last.Close()
		expectStatus(t, next, http.StatusOK)
		b.awaitWaiting(t, 2-i)
		last = next
	}
	if n := testutil.CollectAndCount(b.metrics.models.QueueWait); n != 2 {
		t.Errorf("waits were counted for %d priorities", n)
	}
}

func TestRequestsThatReachNoServerCostNoTokens(t *testing.T) {
	b := newBed(t, addTokenPolicy(queued(countingSnapshot(t), func(s *balancing.Settings) { s.Queue.MaxWaiting = 2 }),
		tokenpolicy.Config{TokensPerHour: 1e6}, "alice", "bob"))
	first := b.occupy(t, asBob)
	leaving, newest := b.enqueue(t, 1, "{}", asAlice), b.enqueue(t, 2, "{}", asAlice)
	bob := b.begin(t, "80", chatText("{}", asBob))
	r := expectStatus(t, newest, http.StatusTooManyRequests)
	if r.Header.Get("Retry-After") == "" {
		t.Errorf("the refusal has the headers %v", r.Header)
	}
	awaitMetric(t, "it is counted", b.metrics.refused.WithLabelValues(request.LimitQueueFull), 1)
	_ = leaving.Close()
	b.awaitWaiting(t, 1)
	_ = first.Close()
	expectStatus(t, bob, http.StatusOK)
	awaitMetric(t, "all have ended", b.metrics.models.Requests, 0)
	for _, kind := range tokenTypes {
		if n := testutil.ToFloat64(b.policies.Metrics.Tokens.WithLabelValues("ai/p0", "alice", kind)); n != 0 {
			t.Errorf("Alice has paid %v tokens of %s", n, kind)
		}
	}
}

func TestAClientThatLeavesGivesUpItsPlace(t *testing.T) {
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		s := queued(countingSnapshot(t))
		s.Backends[0].Model = false // Then nothing but the queue reads the body.
		b, text := newBed(t, s), strings.Repeat(" ", 2*body.Small)
		b.occupy(t)
		for _, length := range []int{len(text), -1} {
			for _, header := range []http.Header{{}, {"Expect": {"100-continue"}}} {
				ctx, leave := context.WithCancel(t.Context())
				r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://a/v1/completions", strings.NewReader(text))
				r.ContentLength, r.Header = int64(length), header
				client := b.client(t, version)
				go func() {
					if response, err := client.Do(r); err == nil {
						_ = response.Body.Close()
					}
				}()
				b.awaitWaiting(t, 1)
				leave()
				b.awaitWaiting(t, 0)
			}
		}
	})
}

func TestQueueTimeoutAndThatOfTheRoute(t *testing.T) {
	s := queued(countingSnapshot(t))
	b := newBed(t, s)
	b.occupy(t)
	s.Backends[0].Balancing.Queue.Timeout, s.Tables[0].Hosts[0].Routes[0].RequestTimeout = 1500*time.Millisecond, time.Second
	b.apply(t, s)
	if _, got := b.expectChat(t, http.StatusTooManyRequests, "{}", "Content-Type: application/json"); !strings.Contains(got, `"code":"queue_timeout"`) {
		t.Errorf("got %s", got)
	}
}

func TestAFullQueueFallsBack(t *testing.T) {
	b := newProviderBed(t, addProvider(t, queued(countingSnapshot(t), oneMayWait), echo))
	first, second := b.occupy(t), b.enqueue(t, 1, "{}")
	wantAnswer(t, b.startChat(t, providerQuestion), "theirs")
	_ = first.Close()
	expectStatus(t, second, http.StatusOK)
}

func TestAReserveHoldsNoSlot(t *testing.T) {
	failing := snapshot(backend(t, answerWith(http.StatusInternalServerError, "")))
	b := newProviderBed(t, addProvider(t, queued(failing), freezing(tokenEvent)))
	b.occupy(t)
	b.occupy(t)
}

func TestOnlyRequestsThatRunTheModelTakeSlots(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("/", countingServer)
	mux.Handle("/{$}", websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) }))
	s := queued(snapshot(backend(t, mux)))
	s.Backends[0].Model = false // A queue also works for a plain Service.
	b := newBed(t, s)
	socket := b.webSocket(t)
	b.occupy(t)
	b.enqueue(t, 1, "{}")
	echoes(t, socket)
	echoes(t, b.webSocket(t))
	expectStatus(t, b.begin(t, "80", "GET /health HTTP/1.1\r\nHost: a\r\n\r\n"), http.StatusOK)
	expectStatus(t, b.begin(t, "80", strings.Replace(chatText("{}"), "v1/chat/completions", "tokenize", 1)), http.StatusOK)
}

func TestANewServerTakesWaitingRequests(t *testing.T) {
	s, added := queued(countingSnapshot(t)), backend(t, freezing(eventOf(`{"new":1}`)))
	b := newBed(t, s)
	b.occupy(t)
	second, _ := b.enqueue(t, 1, endlessStream), b.enqueue(t, 2, endlessStream)
	s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, added)
	b.apply(t, s)
	if got, _ := io.ReadAll(io.LimitReader(expectStatus(t, second, http.StatusOK).Body, 15)); string(got) != `data: {"new":1}` {
		t.Errorf("got %s", got)
	}
	b.awaitWaiting(t, 1)
}

func TestARetryHasItsSlotWhereItRuns(t *testing.T) {
	b := newBed(t, queued(snapshot(refusingBackend(t), backend(t, http.HandlerFunc(countingServer)))))
	b.occupy(t)
	b.occupy(t)
	if usage := b.limits.queues.Usage()["llm"]; usage.Used != 2 {
		t.Errorf("got %+v", usage)
	}
}

func TestABrokenStreamFreesItsSlot(t *testing.T) {
	b := newBed(t, queued(snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		streaming(tokenEvent)(w, r)
		panic(http.ErrAbortHandler) // The handler of the data plane then ends with a panic too.
	})))))
	for range 3 {
		b.occupy(t)
	}
}

func TestAModelThatCannotBeScheduledSaysSo(t *testing.T) {
	s := sleepingModel(time.Millisecond)
	s.Backends[0].ScaleToZero.Unschedulable = true
	if _, got := newBed(t, s).expectChat(t, http.StatusServiceUnavailable, "{}"); !strings.Contains(got, "cannot be scheduled") {
		t.Errorf("got %s", got)
	}
}

func TestMaxOpenRequests(t *testing.T) {
	start := func(onLimit string) (*bed, net.Conn) {
		s := countingSnapshot(t)
		s.Backends[0].Model = true
		b := newBed(t, addTokenPolicy(s, tokenpolicy.Config{
			OnLimit: onLimit, QueueLength: 1, QueueSeconds: 600,
			MaxOpenRequests: 1, Clients: map[string]tokenpolicy.Terms{"bob": {MaxOpenRequests: 2}},
		}, "alice", "bob"))
		b.occupy(t, asBob)
		b.occupy(t, asBob)
		ofAlice := b.occupy(t, asAlice)
		return b, ofAlice
	}
	b, _ := start(tokenpolicy.Reject)
	if h, got := b.expectChat(t, http.StatusTooManyRequests, "{}", asAlice); !strings.Contains(got, "1 open request is") || h.Get("Retry-After") == "" {
		t.Errorf("got %v %s", h, got)
	}
	expectStatus(t, b.begin(t, "80", "GET /v1/models HTTP/1.1\r\nHost: a\r\n"+asAlice+"\r\n\r\n"), http.StatusOK)

	b, _ = start(tokenpolicy.Warn)
	b.expectChat(t, http.StatusOK, "{}", asAlice)
	awaitMetric(t, "it is reported", b.policies.Metrics.Actions.WithLabelValues("ai/p0", "alice", "warned"), 1)

	b, first := start(tokenpolicy.Queue)
	second := b.begin(t, "80", chatText("{}", asAlice))
	awaitMetric(t, "it waits", b.metrics.models.Waiting, 1)
	_ = first.Close()
	expectStatus(t, second, http.StatusOK)
}
