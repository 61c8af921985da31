package proxy

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func isCallOfClient(r *http.Request) bool {
	return r.Method == http.MethodPost && r.UserAgent() != "gangway-health-check"
}

// askDuringLoss sends a request to the first of two servers, and then says that this server has lost a worker. With leaves,
// the server has left the endpoints in an earlier configuration.
func askDuringLoss(t *testing.T, option func(*Options), first http.HandlerFunc, body string, leaves bool) (b *fleet, answer string) {
	t.Helper()
	arrived := make(chan struct{}, 1)
	b = newFleetWith(t, option, 2, func(w http.ResponseWriter, c fleetCall) {
		if c.number > 0 {
			streaming(answered)(w, c.Request)
			return
		}
		if isCallOfClient(c.Request) {
			arrived <- struct{}{}
		}
		first(w, c.Request)
	}).orderTurns(t)
	s := b.snapshot
	request := b.begin(t, "80", chatText(body, asAlice))
	<-arrived
	lost := sortedAddresses(s.Endpoints[0].Addresses[0])
	if leaves {
		s.Endpoints[0].Addresses = s.Endpoints[0].Addresses[1:]
		b.apply(t, s)
	}
	s.Backends[0].Balancing.LostWorkers = &balancing.LostWorkers{Servers: lost}
	b.apply(t, s)
	text, _ := io.ReadAll(expectStatus(t, request, http.StatusOK).Body) // The text shows whether the stream was cut.
	return b, string(text)
}

func TestRequestsLeaveAServerThatHasLostAWorker(t *testing.T) {
	for name, tc := range map[string]struct {
		engine     http.HandlerFunc
		body, want string
	}{
		"no stream":                   {frozenAPI(readsBody, true), pairedChat, answered},
		"an engine without metrics":   {frozenAPI(readsBody, false), pairedChat, answered},
		"a stream without output":     {frozenAPI(streaming(), true), streamedChat, answered},
		"a stream with only its role": {frozenAPI(streaming(roleEvent), true), streamedChat, answered},
		"a stream with output":        {frozenAPI(streaming(tokenEvent), true), streamedChat, tokenEvent + `data: {"error":{"code":"engine_timeout"`},
	} {
		for _, leaves := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/left the endpoints=", leaves), func(t *testing.T) {
				b, got := askDuringLoss(t, watchingClosely, tc.engine, tc.body, leaves)
				if !strings.HasPrefix(got, tc.want) {
					t.Errorf("the client got %q", got)
				}
				if !leaves && !b.hasEjected(t) {
					t.Error("the next request would wait at that server too")
				}
			})
		}
	}
}

// The node of the worker may only be cut off from the API server of Kubernetes.
func TestAnEngineThatStillWorksKeepsItsRequests(t *testing.T) {
	t.Parallel()
	var checks atomic.Int32
	examinedTwice := make(pause)
	// A check that a busy machine delays beyond the short period of the other tests would look like a frozen engine.
	patiently := func(o *Options) { o.minWatchPeriod = shortTimeout }
	b, got := askDuringLoss(t, patiently, func(w http.ResponseWriter, r *http.Request) {
		if isCallOfClient(r) {
			inTurn(examinedTwice.serve, answerWith(http.StatusOK, "late"))(w, r)
			return
		}
		fmt.Fprint(w, "{}")
		if r.Method != http.MethodPost {
			return
		}
		count := checks.Add(1)
		if count == 2 {
			close(examinedTwice)
		}
	}, pairedChat, false)
	if got != "late" || b.hasEjected(t) {
		t.Errorf("the client got %q", got)
	}
}
