package hold

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const idle, holdTime = time.Minute, 5 * time.Minute

func (all *Models) setReady(ready bool) {
	all.Configure(map[string]Backend{"cluster": {demand.Settings{Model: "llm", Idle: idle, Hold: holdTime, MaxHeld: 2}, ready}})
}

// staysFor checks that the model has a state for just this time, and is then reported as idle.
func (all *Models) staysFor(t *testing.T, state string, want time.Duration) {
	t.Helper()
	start := time.Now()
	for all.Demand()["llm"] == state {
		<-all.Changed()
	}
	if got, next := time.Since(start), all.Demand()["llm"]; got != want || next != demand.Idle {
		t.Errorf("%s for %s and then %s, want %s", state, got, next, want)
	}
}

func (all *Models) send(ctx context.Context, size int64) error {
	r, wait := all.Begin("cluster")
	defer r.End()
	if wait {
		return r.Wait(ctx, size)
	}
	return nil
}

func (all *Models) expect(t *testing.T, size int64, after time.Duration, want error) {
	t.Helper()
	start := time.Now()
	if err := all.send(t.Context(), size); !errors.Is(err, want) || time.Since(start) != after {
		t.Errorf("got %v after %s, want %v after %s", err, time.Since(start), want, after)
	}
}

func TestDemand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := New(100)
		all.setReady(false)
		time.AfterFunc(10*idle, func() { all.setReady(true) })
		all.staysFor(t, demand.Unknown, 11*idle)

		stream, _ := all.Begin("cluster")
		time.AfterFunc(time.Hour, stream.End)
		all.staysFor(t, demand.Active, time.Hour+idle)

		// The model loads for longer than its request waits, or never starts.
		all.setReady(false)
		all.expect(t, 0, holdTime, ErrTimeout)
		time.AfterFunc(10*idle, func() { all.setReady(true) })
		all.staysFor(t, demand.Active, 11*idle)
		all.setReady(false)
		all.expect(t, 0, holdTime, ErrTimeout)
		all.staysFor(t, demand.Active, loadTime)
	})
}

func TestRequestAsTheModelFallsAsleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := New(100)
		all.setReady(true)
		all.expect(t, 0, 0, nil)
		all.staysFor(t, demand.Active, idle)
		all.expect(t, 0, settleTime, nil)
		all.expect(t, 0, 0, nil)

		all.staysFor(t, demand.Active, idle)
		time.AfterFunc(settleTime/2, func() { all.setReady(false) })
		time.AfterFunc(2*time.Minute, func() { all.setReady(true) })
		all.expect(t, 0, 2*time.Minute, nil)
	})
}

func TestLimits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := New(100)
		all.setReady(false)
		ctx, leave := context.WithCancel(t.Context())
		go func() { _ = all.send(ctx, 60) }()
		synctest.Wait()
		all.expect(t, 41, 0, ErrFull)
		go func() { _ = all.send(ctx, 0) }()
		synctest.Wait()
		all.expect(t, 0, 0, ErrFull)

		leave()
		synctest.Wait()
		time.AfterFunc(time.Second, func() { all.Configure(nil) })
		all.expect(t, 100, time.Second, nil)
		all.setReady(false)
		time.AfterFunc(time.Second, all.Stop)
		all.expect(t, 100, time.Second, ErrStopped)
	})
}
