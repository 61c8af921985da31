package proxy

import (
	"context"
	"io"
	"net/http"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func oneOpenRequest(s *ir.Snapshot) {
	addTokenPolicy(s, tokenpolicy.Config{MaxOpenRequests: 1}, "alice", "bob")
}

// holdFirst returns a function for a server that blocks its first call until finish is closed.
func (b *roles) holdFirst() (hold func(), arrived, finish chan struct{}) {
	var once sync.Once
	arrived, finish = make(chan struct{}), make(chan struct{})
	return func() {
		isFirst := false
		once.Do(func() { isFirst = true })
		if isFirst {
			close(arrived)
			b.await(finish)
		}
	}, arrived, finish
}

// expectWaitForAbandonedWork checks that the next request of Alice waits for her work until finish is closed, and only that one.
func (b *roles) expectWaitForAbandonedWork(finish chan struct{}) {
	t := b.t
	t.Helper()
	b.expectChat(t, http.StatusOK, pairedChat, asBob)
	next := b.begin(t, "80", chatText(pairedChat, asAlice))
	gangwaytesting.Eventually(t, "the request waits", func(context.Context) error {
		return gangwaytesting.Equal(1.0, testutil.ToFloat64(b.metrics.models.Waiting))
	})
	// This refusal also shows that the usual wait is over.
	b.expectChat(t, http.StatusTooManyRequests, pairedChat, asAlice)
	awaitMetric(t, "it still waits", b.metrics.models.Waiting, 1)
	close(finish)
	expectStatus(t, next, http.StatusOK)
}

func TestTheNextRequestWaitsForTheAbandonedCallsOfVLLM(t *testing.T) {
	for name, c := range map[string]struct{ role, request string }{
		"prefill":                       {balancing.Prefill, pairedChat},
		"decode before its first token": {balancing.Decode, streamedChat},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRoles(t, newNIXL(t), "pa1 da1", oneOpenRequest)
			hold, arrived, finish := b.holdFirst()
			b.intercept(func(_ http.ResponseWriter, call *roleCall) bool {
				if call.Role == c.role {
					hold()
				}
				return false
			})
			abandoned := b.begin(t, "80", chatText(c.request, asAlice))
			b.await(arrived)
			_ = abandoned.Close()
			b.expectWaitForAbandonedWork(finish)
		})
	}
}

func TestTheNextRequestWaitsForAPrefillOfSGLangThatOutlivesItsAnswer(t *testing.T) {
	engine := newBootstrap(t)
	b := newRoles(t, engine, "pa1 da1", oneOpenRequest)
	hold, arrived, finish := b.holdFirst()
	engine.afterMeeting = func(*roleCall) { hold() }
	if _, err := io.ReadAll(expectStatus(t, b.begin(t, "80", chatText(pairedChat, asAlice)), http.StatusOK).Body); err != nil {
		t.Fatal(err)
	}
	b.await(arrived)
	b.expectWaitForAbandonedWork(finish)
}
