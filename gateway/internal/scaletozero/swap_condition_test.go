package scaletozero

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

func TestCombineReports(t *testing.T) {
	var never time.Time
	early := time.Date(2026, 1, 1, 0, 0, 0, 5, time.UTC)
	late := early.Add(time.Millisecond)
	says := func(use demand.Use, since time.Time) ProxyReport {
		return ProxyReport{State: demand.Active, Use: use.Since(since), Replica: "a", Configured: true}
	}
	released, disconnected := says(demand.Released, early), says(demand.Released, early)
	disconnected.Replica = ""
	lagging := func(state string) ProxyReport { return ProxyReport{State: state, Replica: "a", Configured: true} }
	for name, test := range map[string]struct {
		reports []ProxyReport
		want    swapping.Demand
	}{
		"all have released it":          {[]ProxyReport{says(demand.Released, late), released}, swapping.Demand{Use: demand.Released, Since: late}},
		"one has not confirmed":         {[]ProxyReport{released, says(demand.Spare, early)}, swapping.Demand{Use: demand.Spare, Since: early}},
		"one is busy":                   {[]ProxyReport{released, says(demand.Busy, never)}, swapping.Demand{Use: demand.Busy}},
		"the first request counts":      {[]ProxyReport{says(demand.Wanted, early), says(demand.Wanted, late), released}, swapping.Demand{Use: demand.Wanted, Since: early}},
		"a wish keeps its place":        {[]ProxyReport{says(demand.Diverted, early), says(demand.Wanted, late)}, swapping.Demand{Use: demand.Wanted, Since: early}},
		"one has a wish":                {[]ProxyReport{says(demand.Diverted, early), released}, swapping.Demand{Use: demand.Diverted, Since: early}},
		"no data plane":                 {nil, swapping.Demand{Use: demand.Quiet, LacksReports: true}},
		"one is not connected":          {[]ProxyReport{released, disconnected}, swapping.Demand{Use: demand.Quiet, LacksReports: true}},
		"a lagging one is idle":         {[]ProxyReport{released, lagging(demand.Idle)}, swapping.Demand{Use: demand.Quiet, LacksReports: true}},
		"a lagging one has a request":   {[]ProxyReport{released, lagging(demand.Active)}, swapping.Demand{Use: demand.Wanted, LacksReports: true}},
		"a lagging one reports nothing": {[]ProxyReport{released, lagging("")}, swapping.Demand{Use: demand.Quiet, LacksReports: true}},
	} {
		if got := combineReports(test.reports, time.Hour); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestTheStatusMentionsAnEarlierWaitOnlyIfThereWasOne(t *testing.T) {
	ended := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	for cause, want := range map[string]string{
		"":           "there was no capacity for it and no requests are waiting; ",
		"it is busy": "it was still waiting for GPUs when its last request or schedule ended at 2026-01-01T12:00:00Z (it is busy); ",
	} {
		d := swapping.Decision{IsAtZero: true, Swap: swapstate.State{Phase: swapstate.Unneeded, Began: ended, Cause: swapstate.Cause{Text: cause}}}
		if got := (SwappableModel{}).idleCondition(d, ended).Message; got != want+whenGPUsAreAvailable {
			t.Errorf("got %q, want %q", got, want+whenGPUsAreAvailable)
		}
	}
}
