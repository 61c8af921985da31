package coldstart

import (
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

// request is open for some time, and returns for how long the servers were not to be trusted.
func (all *Models) request(open time.Duration) time.Duration {
	r := all.Begin("cluster")
	defer r.End()
	defer time.Sleep(open)
	return max(0, time.Until(r.ServersStableAt))
}

func TestDemand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := New()
		all.setReady(false)
		time.AfterFunc(10*idle, func() { all.setReady(true) })
		all.staysFor(t, demand.Unknown, 11*idle)

		stream := all.Begin("cluster")
		time.AfterFunc(time.Hour, stream.End)
		all.staysFor(t, demand.Active, time.Hour+idle)

		// The model loads for longer than its request waits, or never starts.
		all.setReady(false)
		all.request(holdTime)
		time.AfterFunc(10*idle, func() { all.setReady(true) })
		all.staysFor(t, demand.Active, 11*idle)
		all.setReady(false)
		all.request(holdTime)
		all.staysFor(t, demand.Active, demand.LoadTime)
	})
}

func TestRequestAsTheModelFallsAsleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := New()
		all.setReady(true)
		before := all.request(0)
		all.staysFor(t, demand.Active, idle)
		if got, want := [...]time.Duration{before, all.request(settleTime), all.request(0)}, [...]time.Duration{0, settleTime, 0}; got != want {
			t.Errorf("requests wait for %v, want %v", got, want)
		}
	})
}
