package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const first, second = "10.0.0.1:8000", "[fd00::2]:8000"

// call begins one of a request without a queue.
func call(b *Backend, role demand.Role, address string) (end func()) {
	w := b.NewWork(Weight{})
	w.BeginCall(b.Server(role, address))
	return func() { w.EndCall(true) }
}

func TestRequestsCountForTheirTimeAndRole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counts
		b := c.Of("llm")
		for range 40 {
			new(b.NewWork(Weight{})).Wait(Slots{})
			call(b, demand.Main, first)
		}
		for range 100 {
			time.AfterFunc(demand.Interval/10, call(b, demand.Prefill, second))
		}
		time.Sleep(demand.Interval)
		c.Of("idle")
		want := demand.Report{"llm": {Requests: [demand.Roles]demand.Requests{{Open: 30, Waiting: 30}, {Open: 10, Waiting: 10, Finished: 10}}}}
		if diff := cmp.Diff(want, c.Sample()); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestADrainIsConfirmedOnlyForAServerThatGetsNoRequests(t *testing.T) {
	var c Counts
	b := c.Of("llm")
	expect := func(when string, want map[string]int) {
		t.Helper()
		if diff := cmp.Diff(want, c.Sample()["llm"].Draining); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	b.SetServers([]string{first, second})
	c.Advise(demand.Advice{"llm": {Draining: map[string][]string{"pod": {"10.0.0.2", "fd00::2"}}}})
	expect("before the endpoints have changed", nil)
	call(b, demand.Main, first)
	end := call(b, demand.Prefill, second)
	read := b.HandOver(b.Server(demand.Prefill, second))
	b.SetServers([]string{first})
	expect("with a request and its hand-over", map[string]int{"pod": 2})
	end()
	expect("with the hand-over", map[string]int{"pod": 1})
	read()
	expect("at the end", map[string]int{"pod": 0})
	c.Advise(nil)
	expect("after the deletion", nil)
}

func TestOneRecordFeedsAllCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counts
		b := c.Of("llm")
		from, to := b.Server(demand.Main, first), b.Server(demand.Main, second)
		b.SetCapacity(&demand.Capacity{Servers: []uint64{from.ID()}, PerServer: 8})
		c.Advise(demand.Advice{"llm": {Draining: map[string][]string{"pod": {"fd00::2"}}}})
		type counts struct{ Requests, Open, Waiting, Claimed, SlotsFrom, SlotsTo, SequencesTo, Draining int }
		expect := func(when string, want counts) {
			t.Helper()
			var l demand.Load
			for range 20 { // Small changes take a while to be reported.
				time.Sleep(demand.Interval)
				l = c.Sample()["llm"]
			}
			sequences := l.InSequences()[demand.Main]
			got := counts{l.Requests[demand.Main].All(), sequences.Open, sequences.Waiting, 0, from.Slots(), to.Slots(), to.Sequences(), l.Draining["pod"]}
			for _, claim := range l.Claims {
				got.Claimed += claim.Slots
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s (-want +got):\n%s", when, diff)
			}
		}
		w, slots := b.NewWork(Weight{Sequences: 12, LaterSequences: 30}), Slots{Count: 8}
		w.Wait(slots)
		expect("while it waits", counts{Requests: 1, Waiting: 42, Claimed: 8})
		w.HoldSlots(slots, from)
		expect("with its slots", counts{Requests: 1, Open: 12, Waiting: 30, Claimed: 8, SlotsFrom: 8})
		w.BeginCall(to)
		expect("at another server", counts{Requests: 1, Open: 12, Waiting: 30, Claimed: 8, SlotsTo: 8, SequencesTo: 12, Draining: 1})
		w.Finish()
		expect("while its answer is read", counts{Requests: 1, Open: 12, Waiting: 30, SequencesTo: 12, Draining: 1})
		w.EndCall(true)
		expect("at the end", counts{})
	})
}

func TestManyRequestsOfADrainCauseFewReports(t *testing.T) {
	var d drain
	changes := map[int]bool{}
	for n := 1000; n >= 0; n-- {
		got := d.sample(n)
		changes[got] = true
		if (got == 0) != (n == 0) {
			t.Fatalf("%d requests are reported as %d", n, got)
		}
	}
	if len(changes) > 25 {
		t.Errorf("%d different reports", len(changes))
	}
}

func TestARemovedClusterIsKeptForItsRequests(t *testing.T) {
	var c Counts
	b := c.Of("llm")
	end := call(b, demand.Main, first)
	b.Remove()
	c.Prune()
	if c.Of("llm") != b {
		t.Error("it was dropped with an open request")
	}
	end()
	c.Prune()
	if len(c.all()) > 0 {
		t.Error("it was kept without requests")
	}
}
