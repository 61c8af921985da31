package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestReportsRestrictedRequestsByName(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counts
		b := c.Of("llm")
		b.NoteResponseTime(time.Minute)
		expect := func(when string, want map[string]int) {
			t.Helper()
			var l demand.Load
			for range 20 { // Small changes take a while to be reported.
				time.Sleep(demand.Interval)
				l = c.Sample()["llm"]
			}
			if diff := cmp.Diff(want, l.ByName); diff != "" {
				t.Errorf("%s (-want +got):\n%s", when, diff)
			}
		}
		waiting := b.NewWork(Weight{Sequences: 4})
		waiting.Wait(Slots{})
		expect("on an ordinary day", nil)

		old := Weight{Sequences: 6, RestrictedTo: "first"}
		decode, prefill := b.NewWork(old), b.NewWork(old)
		decode.BeginCall(b.Server(demand.Main, first))
		prefill.BeginCall(b.Server(demand.Prefill, second))
		expect("with a request at prefill", map[string]int{"first": 6})

		waiting.RestrictTo("second")
		b.NoteRefusal(Weight{Sequences: 2, RestrictedTo: "second"}, 0)
		b.NoteFallback(Weight{RestrictedTo: "second"})
		expect("with requests that wait or were turned away", map[string]int{"first": 6, "second": 7})

		waiting.Release()
		decode.EndCall(true)
		prefill.EndCall(true)
		time.Sleep(time.Minute)
		expect("at the end", nil)
		if b.names.byName != nil {
			t.Errorf("the backend keeps %v", b.names.byName)
		}
	})
}

// The sum and the name follow the samples at different times, since only the sum has a history.
func TestANameWithAllRequestsLeavesNoneForOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counts
		b := c.Of("llm")
		before, after := b.NewWork(Weight{Sequences: 200}), b.NewWork(Weight{Sequences: 190, RestrictedTo: "first"})
		before.Wait(Slots{})
		time.Sleep(demand.Interval)
		c.Sample()
		before.Release()
		after.Wait(Slots{})
		time.Sleep(demand.Interval)
		if l := c.Sample()["llm"]; l.Demand() != 200 || l.ByName["first"] != 200 {
			t.Errorf("%+v, want the smoothed 200 sequences in all and for the name", l)
		}
	})
}
