package ratelimit

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// The tests in this file have the clock of synctest, for which sleeping takes no time.

func request(limit Limit, rate, tokens int64) Request {
	r := Request{Key: Key{Owner: "alice"}, Tokens: tokens}
	r.Limits.Rates[limit] = rate
	return r
}

func admitted(t *testing.T, l *Limiter, r Request) *Reservation {
	t.Helper()
	res, d := l.Reserve(r)
	if res == nil {
		t.Fatalf("refused: %+v", d)
	}
	return res
}

func refused(t *testing.T, l *Limiter, r Request) time.Duration {
	t.Helper()
	res, d := l.Reserve(r)
	if res != nil || !d.Exceeded {
		t.Fatalf("admitted: %+v", d)
	}
	return d.RetryAfter
}

// await reserves after a wait in the line, if that is needed.
func await(ctx context.Context, l *Limiter, r Request, length int, timeout time.Duration) (*Reservation, Decision) {
	r.Rank = l.NewRank(0)
	res, d := l.Reserve(r)
	if res != nil {
		return res, d
	}
	place, deadline := l.Join(r, d, length), time.Now().Add(timeout)
	if place == nil {
		return nil, d
	}
	defer place.Leave()
	d = place.Await(ctx, func(d Decision) bool { return d.Earliest <= time.Until(deadline) })
	if d.Exceeded {
		return nil, d
	}
	return l.Reserve(r)
}

func TestDebtIsWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, r := NewLimiter(nil), request(TokensPerHour, 3600, 1e12)
		open := admitted(t, l, r)
		if wait := refused(t, l, r); wait != retryWhileOpen {
			t.Errorf("an estimate makes a client wait for %s", wait)
		}
		open.Settle(3699)
		if wait := refused(t, l, r); wait != 100*time.Second {
			t.Errorf("wait for %s", wait)
		}
		admitted(t, l, request(TokensPerHour, 3600, 0))
		admitted(t, l, request(TokensPerHour, 3700, 1)).Cancel()
		time.Sleep(99 * time.Second)
		refused(t, l, r)
		time.Sleep(time.Second)
		admitted(t, l, r)
	})
}

func TestOldEstimateErasesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, r := NewLimiter(nil), request(TokensPerMinute, 60, 60)
		long := admitted(t, l, r)
		time.Sleep(time.Hour)
		admitted(t, l, r).Settle(60)
		long.Settle(1)
		refused(t, l, r)
	})
}

func TestBurst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for burst, atOnce := range map[float64]int{0: 10, 1.5: 15, 0.01: 1} {
			l, r := NewLimiter(nil), request(RequestsPerMinute, 10, 0)
			r.Limits.Burst = burst
			for range atOnce {
				admitted(t, l, r).Settle(0)
			}
			if wait := refused(t, l, r); wait != 6*time.Second {
				t.Errorf("burst %v: wait for %s", burst, wait)
			}
		}
	})
}

func TestCountersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLimiter(nil)
		of := func(owner string, part int) Request {
			r := request(RequestsPerMinute, 1, 0)
			r.Key = Key{owner, strconv.Itoa(part)}
			return r
		}
		for part := range maxParts + 1 {
			admitted(t, l, of("alice", part))
		}
		refused(t, l, of("alice", -1))
		refused(t, l, of("alice", 0))
		admitted(t, l, of("bob", 0))
		admitted(t, l, of("bob", 1))
		time.Sleep(time.Minute)
		admitted(t, l, of("bob", 0))
		if len(l.counters) != 1 || len(l.parts) != 1 {
			t.Errorf("%d counters of %d owners are left", len(l.counters), len(l.parts))
		}
	})
}

func TestQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, r, start := NewLimiter(nil), request(RequestsPerMinute, 60, 0), time.Now()
		r.Limits.Burst = 0.01
		var wg sync.WaitGroup
		got := make([]string, 7)
		for i := range got {
			wg.Go(func() {
				patience := time.Hour
				if i == 2 {
					patience = time.Second / 2
				}
				ctx, cancel := context.WithTimeout(t.Context(), patience)
				defer cancel()
				res, _ := await(ctx, l, r, 5, 3500*time.Millisecond)
				got[i] = strconv.FormatBool(res != nil) + " " + time.Since(start).String()
			})
			synctest.Wait()
		}
		wg.Wait()
		want := []string{"true 0s", "true 1s", "false 500ms", "true 2s", "true 3s", "false 3s", "false 0s"}
		if !slices.Equal(got, want) || len(l.queues) > 0 || l.waiting.Load() > 0 {
			t.Errorf("got %q, want %q; %d still wait", got, want, l.waiting.Load())
		}
	})
}
