package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const first, second = "10.0.0.1:8000", "[fd00::2]:8000"

func TestRequestsCountForTheirTimeAndRole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Counts
		b := c.Of("llm")
		for range 40 {
			b.Wait(demand.Main)
			b.Open(demand.Main, first)
		}
		for range 100 {
			b.Open(demand.Prefill, second)
		}
		time.Sleep(demand.Interval / 10)
		for range 100 {
			b.Close(demand.Prefill, second)
		}
		time.Sleep(demand.Interval * 9 / 10)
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
	b.Open(demand.Main, first)
	b.Open(demand.Prefill, second)
	read := b.HandOver(second)
	b.SetServers([]string{first})
	expect("with a request and its hand-over", map[string]int{"pod": 2})
	b.Close(demand.Prefill, second)
	expect("with the hand-over", map[string]int{"pod": 1})
	read()
	expect("at the end", map[string]int{"pod": 0})
	c.Advise(nil)
	expect("after the deletion", nil)
}

func TestManyRequestsOfADrainCauseFewReports(t *testing.T) {
	var d drain
	changes := map[int]bool{}
	for n := 1000; n >= 0; n-- {
		got := d.sample(n)
		if changes[got] = true; (got == 0) != (n == 0) {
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
	b.Open(demand.Main, first)
	b.Remove()
	if c.Prune(); c.Of("llm") != b {
		t.Error("it was dropped with an open request")
	}
	b.Close(demand.Main, first)
	if c.Prune(); len(c.all()) > 0 {
		t.Error("it was kept without requests")
	}
}

func BenchmarkCount(b *testing.B) {
	backend := new(Counts).Of("llm")
	b.ReportAllocs()
	for b.Loop() {
		backend.Open(demand.Main, first)
		backend.Close(demand.Main, first)
	}
}
