package ttlcache

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestCallersShareOneLoad(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var loads atomic.Int32
		c := New(t.Context(), func(context.Context, string) (int32, error) {
			time.Sleep(time.Second)
			return loads.Add(1), nil
		})
		for want := range int32(3) {
			var tabs sync.WaitGroup
			for range 10 {
				tabs.Go(func() {
					if got, err := c.Get(t.Context(), "a", 5*time.Second); got != want+1 || err != nil {
						t.Errorf("got load %d and %v, want load %d", got, err, want+1)
					}
				})
			}
			tabs.Wait()
			time.Sleep(5 * time.Second)
		}
		time.Sleep(keep)
		c.mu.Lock()
		defer c.mu.Unlock()
		if len(c.entries) > 0 {
			t.Error("an unused value stays in memory")
		}
	})
}

func TestTheLastValueOutlastsASlowOrFailingSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		failure, results := errors.New("gone"), make(chan error)
		c := New(t.Context(), func(context.Context, string) (string, error) {
			if err := <-results; err != nil {
				return "", err
			}
			return "value", nil
		})
		expect := func(want string, wantErr error) {
			t.Helper()
			synctest.Wait()
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if got, err := c.Get(ctx, "a", time.Minute); got != want || !errors.Is(err, wantErr) {
				t.Fatalf("got %q and %v, want %q and %v", got, err, want, wantErr)
			}
		}
		expect("", ErrPending)
		results <- nil
		expect("value", nil)
		time.Sleep(time.Minute)
		expect("value", nil)
		results <- failure
		expect("value", failure)
		time.Sleep(retryAfter)
		expect("value", failure)
		results <- nil
		expect("value", nil)
	})
}
