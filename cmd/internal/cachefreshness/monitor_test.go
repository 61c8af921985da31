package cachefreshness

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
)

// bed is a Monitor on a simulated clock. The tests of cmd/gangway and cmd/gangway-gateway have a real API server.
type bed struct {
	*Monitor
	t               *testing.T
	client          *http.Client
	status, latency atomic.Int64
	pending         atomic.Value
}

func simulate(t *testing.T, test func(*bed)) {
	synctest.Test(t, func(t *testing.T) {
		b := &bed{Monitor: New(logr.Discard()), t: t}
		b.client = &http.Client{Transport: b.Transport(b)}
		b.probe = func(ctx context.Context) error { return probe(ctx, b.client, "http://api.test") }
		b.pending.Store(time.Time{})
		b.PendingSince = func() time.Time { return b.pending.Load().(time.Time) }
		b.answer(http.StatusOK, 0)
		go func() { _ = b.Start(t.Context()) }()
		time.Sleep(time.Minute + time.Millisecond)
		test(b)
	})
}

func (b *bed) answer(status int64, latency time.Duration) {
	b.status.Store(status)
	b.latency.Store(int64(latency))
}

func (b *bed) RoundTrip(r *http.Request) (*http.Response, error) {
	select {
	case <-r.Context().Done():
		return nil, r.Context().Err()
	case <-time.After(time.Duration(b.latency.Load())):
		return &http.Response{StatusCode: int(b.status.Load()), Body: http.NoBody}, nil
	}
}

// watch opens the watch of an informer that runs until ctx ends.
func (b *bed) watch(ctx context.Context) (end func()) {
	response, err := b.client.Transport.RoundTrip(httptest.NewRequestWithContext(ctx, http.MethodGet, "/api/v1/pods?watch=true", http.NoBody))
	if err != nil {
		b.t.Fatal(err)
	}
	return func() { response.Body.Close() }
}

const fresh, stale = "fresh", "stale"

func (b *bed) after(d time.Duration, want string) {
	b.t.Helper()
	time.Sleep(d)
	if err := b.Err(); (err == nil) != (want == fresh) {
		b.t.Fatalf("after %s, the error is %v, want a %s replica", d, err, want)
	}
}

func (b *bed) outage() {
	b.t.Helper()
	b.answer(http.StatusUnauthorized, 0)
	b.after(time.Minute, stale)
	b.answer(http.StatusOK, 0)
}

func TestWhatMakesAReplicaStale(t *testing.T) {
	for name, tc := range map[string]struct {
		status  int64
		latency time.Duration
		want    string
	}{
		"invalid token":  {http.StatusUnauthorized, 0, stale},
		"no permissions": {http.StatusForbidden, 0, stale},
		"no etcd":        {http.StatusInternalServerError, 0, stale},
		"silence":        {http.StatusOK, time.Hour, stale},
		"overload":       {http.StatusTooManyRequests, 0, fresh},
		"slow answers":   {http.StatusOK, 9 * time.Second, fresh},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(b *bed) {
				b.answer(tc.status, tc.latency)
				b.after(19*time.Second, fresh)
				b.after(6*time.Second, tc.want)
				b.after(75*time.Second, tc.want)
				if got, want := int(b.StaleSeconds()), map[string]int{stale: 100}[tc.want]; got != want {
					b.t.Errorf("it is stale for %d s, want %d", got, want)
				}
			})
		})
	}
}

func TestLatencyAroundTheTimeoutChangesNoState(t *testing.T) {
	simulate(t, func(b *bed) {
		// Every other probe times out.
		waver := func(want string) {
			for range 20 {
				b.answer(http.StatusOK, 9*time.Second)
				b.after(probeInterval+9*time.Second, want)
				b.answer(http.StatusOK, 11*time.Second)
				b.after(probeInterval+probeTimeout, want)
			}
		}
		waver(fresh)
		b.outage()
		waver(stale)
		b.answer(http.StatusOK, 9*time.Second)
		b.after(time.Hour, stale)
	})
}

func TestSuspendedProcessIsNotStaleAfterOneTimeout(t *testing.T) {
	m := New(logr.Discard())
	m.recordSuccess(time.Now().Add(-time.Hour))
	m.recordFailure(context.DeadlineExceeded)
	if err := m.Err(); err != nil {
		t.Error(err)
	}
}

func TestReplicaIsStaleUntilItsWatchesWorkAgain(t *testing.T) {
	simulate(t, func(b *bed) {
		b.watch(b.t.Context())()
		b.outage()
		b.after(10*time.Second, stale)
		// The API server accepts a watch from a version that it no longer has, and ends it at once.
		b.watch(b.t.Context())()
		b.after(10*time.Second, stale)
		b.watch(b.t.Context())
		b.after(3*time.Second, fresh)
	})
}

func TestReplicaIsStaleUntilItHasProcessedWhatItMissed(t *testing.T) {
	simulate(t, func(b *bed) {
		b.pending.Store(time.Now())
		b.outage()
		b.after(20*time.Second, stale)
		b.pending.Store(time.Time{})
		b.after(3*time.Second, fresh)
	})
}

func TestWatchThatNeverResumesKeepsNoReplicaStale(t *testing.T) {
	simulate(t, func(b *bed) {
		informer, stop := context.WithCancel(b.t.Context())
		b.watch(informer)()
		b.after(time.Hour, fresh)
		b.outage()
		b.after(catchUpLimit+probeInterval, fresh)
		stop()
		b.outage()
		b.after(5*time.Second, fresh)
	})
}

func TestInformerLearnsOfAFailureWhenTheAPIServerIsBack(t *testing.T) {
	simulate(t, func(b *bed) {
		b.answer(http.StatusUnauthorized, 0)
		time.Sleep(probeInterval)
		time.AfterFunc(time.Minute, func() { b.answer(http.StatusOK, 0) })
		start := time.Now()
		b.watch(b.t.Context())
		if waited := time.Since(start); waited < time.Minute || waited > time.Minute+3*time.Second {
			b.t.Errorf("the watch failed after %s, want just over a minute", waited)
		}
	})
}

func TestConfirmNeedsANewAnswerAndWorkingWatches(t *testing.T) {
	simulate(t, func(b *bed) {
		confirms := func(want bool) {
			b.t.Helper()
			time.Sleep(time.Millisecond)
			ctx, cancel := context.WithTimeout(b.t.Context(), 100*time.Millisecond)
			defer cancel()
			if err := b.Confirm(ctx); (err == nil) != want {
				b.t.Errorf("the error is %v, want a confirmation: %t", err, want)
			}
		}
		end := b.watch(b.t.Context())
		confirms(true)
		end()
		confirms(false)
		b.watch(b.t.Context())
		time.Sleep(replayTime)
		confirms(true)
		b.answer(http.StatusOK, time.Hour)
		confirms(false)
	})
}
