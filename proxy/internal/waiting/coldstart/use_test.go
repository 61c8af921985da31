package coldstart

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestUse(t *testing.T) {
	const yield = 10 * time.Second
	synctest.Test(t, func(t *testing.T) {
		all := New()
		configure := func(ready, holds bool) {
			all.Configure(map[string]Backend{"cluster": {demand.Settings{Model: "llm", Idle: idle, Yield: yield, HoldsRequests: holds}, ready}})
		}
		expect := func(after time.Duration, want demand.Use, since time.Time) {
			t.Helper()
			time.Sleep(after)
			synctest.Wait()
			if got := all.Demand()[demand.UseKey("llm")]; got != want.Since(since) {
				t.Fatalf("got %q, want %q", got, want.Since(since))
			}
		}
		var never time.Time
		configure(false, false)
		expect(idle, demand.Quiet, never)

		first, asked := all.Begin("cluster"), time.Now()
		time.Sleep(time.Second)
		all.Begin("cluster").End()
		expect(time.Hour, demand.Wanted, asked)
		configure(true, false)
		expect(time.Hour, demand.Busy, never)
		first.End()
		ended := time.Now()
		expect(yield-time.Millisecond, demand.Busy, never)
		expect(time.Millisecond, demand.Spare, ended)

		if wait := all.request(0); wait != 0 {
			t.Errorf("a request waits for %s, although nobody has asked the model to give way", wait)
		}
		ended = time.Now()
		expect(yield, demand.Spare, ended)
		configure(true, true)
		expect(0, demand.Released, ended)
		all.staysFor(t, demand.Active, idle-yield)

		// A stream that has begun just before the question is never taken for released.
		configure(true, false)
		stream := all.Begin("cluster")
		configure(true, true)
		expect(time.Hour, demand.Wanted, time.Now())
		stream.End()
		expect(0, demand.Quiet, never)

		// The idle time does not run while the model loads again.
		configure(false, false)
		expect(2*yield, demand.Quiet, never)
		configure(true, false)
		expect(0, demand.Busy, never)
	})
}

func TestARequestThatAnotherModelAnswersGoesOnAsking(t *testing.T) {
	for hold, lasts := range map[time.Duration]time.Duration{time.Second: time.Minute, time.Hour: time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			all, settings := New(), demand.Settings{Model: "llm", Idle: idle, Yield: time.Second, Hold: hold}
			all.Configure(map[string]Backend{"cluster": {Settings: settings}})
			asksAfter := func(wait time.Duration) bool {
				time.Sleep(wait)
				synctest.Wait()
				use, _ := demand.ParseUse(all.Demand()[demand.UseKey("llm")])
				return use.NeedsServer()
			}
			request, want := all.Begin("cluster"), demand.Diverted.Since(time.Now())
			time.Sleep(hold)
			request.Divert()
			request.End()
			if got := all.Demand()[demand.UseKey("llm")]; got != want {
				t.Errorf("got %q, want %q, which keeps the place in the line", got, want)
			}
			if !asksAfter(lasts-time.Millisecond) || asksAfter(time.Millisecond) {
				t.Errorf("with a hold of %s, the wish does not last for %s", hold, lasts)
			}
			all.Activate("cluster")
			if !asksAfter(0) {
				t.Error("a request for an alias leaves no wish")
			}
			all.Configure(map[string]Backend{"cluster": {Settings: settings, Ready: true}})
			if asksAfter(0) {
				t.Error("the wish outlasts the start of the model")
			}
		})
	}
}
