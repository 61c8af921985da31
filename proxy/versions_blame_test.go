package proxy

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// withoutEjections keeps a failing server in the rotation, so that a test decides how many requests it gets.
func withoutEjections(s *ir.Snapshot) { s.Backends[0].Balancing.Outliers.Failures = 1000 }

func TestOneServerIsSuspectOnlyIfAnotherServesTheSameKindOfRequest(t *testing.T) {
	withTools := pairedChatWith(`"stream":true,"tools":[{"type":"function","function":{"name":"f"}}]`)
	for name, tc := range map[string]struct {
		failing   string
		isSuspect bool
	}{
		"the same kind": {streamedChat, true},
		"another kind":  {withTools, false},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRollout(t, always(answerWith(500, engineError)), always(streaming(answered)), withoutEjections)
			servers := b.snapshot.Endpoints[0].Addresses
			// Each body reaches only one of the new servers, as it would with affinity.
			for away, body := range map[int]string{firstNew: streamedChat, secondNew: tc.failing} {
				servers[firstNew].Draining, servers[secondNew].Draining = away == firstNew, away == secondNew
				b.apply(t, b.snapshot)
				for range 16 {
					b.ask(t, "alice", "", body)
					<-b.records
				}
			}
			e := b.awaitEvidence(t, func(e *revisionerrors.Evidence) bool { return e.IsEnough() && (len(e.Suspects()) == 1) == tc.isSuspect })
			if tc.isSuspect && e.Suspects()[0].Address != sortedAddresses(servers[firstNew])[0] || !tc.isSuspect && len(e.Servers) != 1 {
				t.Errorf("the evidence is %+v", e)
			}
		})
	}
}

func TestAPinnedUserWhoseRequestsFailAnywhereIsNoEvidence(t *testing.T) {
	var mu sync.Mutex
	random := rand.New(rand.NewPCG(1, 1))
	b := newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
		mu.Lock()
		fails := c.Method == http.MethodPost && random.Float64() < 0.3
		mu.Unlock()
		if fails {
			answerWith(500, engineError)(w, c.Request)
			return
		}
		streaming(answered)(w, c.Request)
	}, withoutEjections, func(s *ir.Snapshot) {
		s.Backends[0].Balancing.Type, s.Backends[0].Balancing.HashKey = balancing.ConsistentHash, balancing.KeySourceIP
	})
	ask := func(i int) {
		b.ask(t, "alice", "", strings.Replace(streamedChat, "hi", strings.Repeat(fmt.Sprint(i, " "), 200), 1))
		<-b.records
	}
	ask(0)
	pinned := b.snapshot.Endpoints[0].Addresses[b.takeReached()[0]]
	b.snapshot.Backends[0].Balancing.Versions = &balancing.Versions{Comparison: "next", New: sortedAddresses(pinned)}
	b.apply(t, b.snapshot)
	// The test ends when the totals alone would hold the rollout.
	for i := range 1000 {
		ask(i)
		switch e := b.evidence(); {
		case e.IsEnough():
			t.Fatalf("the evidence holds the rollout: %+v", e)
		case e != nil && (&revisionerrors.Evidence{New: e.New, Old: e.Old}).IsEnough():
			return
		}
	}
	t.Errorf("the failures were not counted: %+v", b.evidence())
}

func TestTheCacheThatACrashedPrefillServerLosesIsNoEvidence(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1 pb1 db1", withoutEjections)
	settings, group := b.snapshot.Backends[0].Balancing, slices.Sorted(slices.Values([]string{b.addresses["pa1"], b.addresses["da1"]}))
	settings.Type, settings.Versions = balancing.RoundRobin, &balancing.Versions{Comparison: "next", New: group}
	settings.Timeouts.FirstToken = time.Hour // A pair is not retried after its headers.
	b.apply(t, b.snapshot)

	// The new decode server returns 500 while its prefill server is down. Later it returns 502, which must be the only evidence.
	var isBack atomic.Bool
	var checks atomic.Int32
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		switch {
		case c.server == "pa1" && c.request.URL.Path == "/health" && !isBack.Load():
			checks.Add(1)
			w.WriteHeader(http.StatusServiceUnavailable)
		case c.server == "da1" && c.request.Method == http.MethodPost && !c.get("cache_salt").Exists():
			engine.serve(httptest.NewRecorder(), c)
			answerWith(map[bool]int{false: 500, true: 502}[isBack.Load()], "it broke")(w, c.request)
		default:
			return false
		}
		return true
	})
	chatUntil := func(what string, isDone func() bool) {
		gangwaytesting.Eventually(t, what, func(context.Context) error {
			b.post(http.StatusOK, "chat/completions", streamedChat)
			b.logged(t, http.StatusOK, "")
			return gangwaytesting.Equal(true, isDone())
		})
	}
	chatUntil("the proxy has checked the prefill server", func() bool { return checks.Load() >= 3 })
	if e := b.evidence(); e != nil {
		t.Fatalf("the crash has produced the evidence %+v", e)
	}
	isBack.Store(true)
	chatUntil("a failure after the restart counts", func() bool { e := b.evidence(); return e != nil && slices.Contains(e.Statuses, 502) })
}

func TestAnEjectedNewServerStillProducesEvidence(t *testing.T) {
	b := newRollout(t, always(answerWith(500, engineError)), always(streaming(answered)))
	// The ejection after three failures lasts for an hour, and a verdict needs five.
	for range 200 {
		if r, got := b.ask(t, "alice", "", streamedChat); r.StatusCode != http.StatusOK || got != answered {
			t.Fatalf("the client got status %d and %q", r.StatusCode, got)
		}
		<-b.records
		if b.evidence().IsEnough() {
			return
		}
	}
	t.Errorf("the evidence is %+v", b.evidence())
}

// The probe of a server that refused connections can be a request that fails on every server. It must still end the ejection.
func TestANewServerThatStartedLateStillProducesEvidence(t *testing.T) {
	late := refusingBackend(t)
	b := newFleet(t, 2, func(w http.ResponseWriter, c fleetCall) {
		if strings.Contains(c.body, "marker") {
			answerWith(500, engineError)(w, c.Request)
			return
		}
		streaming(answered)(w, c.Request)
	}, func(s *ir.Snapshot) { s.Endpoints[0].Addresses[0] = late }, withOneOldServer)
	ask := func(client, body string) {
		b.ask(t, client, "", body)
		<-b.records
	}
	for !b.hasEjected(t) {
		ask("alice", streamedChat)
	}

	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", sortedAddresses(late)[0])
	if err != nil {
		t.Fatal(err)
	}
	var isProbed atomic.Bool
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			isProbed.Store(true)
			answerWith(500, engineError)(w, r)
		}
	})}}
	server.Start()
	t.Cleanup(server.Close)
	gangwaytesting.Eventually(t, "a request that fails everywhere takes the probe", func(context.Context) error {
		ask("bob", markerChat)
		return gangwaytesting.Equal(true, isProbed.Load())
	})
	for range 200 {
		if ask("alice", streamedChat); b.evidence().IsEnough() {
			return
		}
	}
	t.Errorf("the evidence is %+v", b.evidence())
}

func TestInvalidRequestsDoNotDiluteTheEvidence(t *testing.T) {
	for _, allErrors := range []bool{false, true} {
		refusing := always(answerWith(400, clientError))
		b := newRollout(t, refusing, refusing, func(s *ir.Snapshot) { s.Backends[0].Balancing.Versions.AllErrors = allErrors })
		b.ask(t, "alice", "", pairedChatWith(`"stream":true,"stream_options":{"include_usage":true}`))
		b.expectContradictions(t, 0)
		e := b.evidence()
		// The only other requests are those with which expectContradictions causes its contradiction.
		if i := slices.IndexFunc(e.Senders, func(s revisionerrors.Sender) bool { return s.Conversation == 0 }); e.New != e.Senders[i].New {
			t.Errorf("with AllErrors=%t, the evidence is %+v", allErrors, e)
		}
	}
}
