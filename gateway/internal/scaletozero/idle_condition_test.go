package scaletozero

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestIdleCondition(t *testing.T) {
	reporting := func(state string) ProxyReport { return ProxyReport{State: state, Replica: "a", Configured: true} }
	idle := reporting(demand.Idle)
	for name, tc := range map[string]struct {
		reports           []ProxyReport
		ifAwake, ifAsleep string
	}{
		"all are idle":             {[]ProxyReport{idle, idle}, reasonIdle, reasonIdle},
		"one has a request":        {[]ProxyReport{idle, {}, reporting(demand.Active)}, reasonActive, reasonActive},
		"one is new":               {[]ProxyReport{idle, reporting(demand.Unknown)}, reasonReportMissing, reasonIdle},
		"one has never connected":  {[]ProxyReport{idle, {}}, reasonReportMissing, reasonIdle},
		"one is disconnected":      {[]ProxyReport{idle, {State: demand.Idle, Configured: true}}, reasonReportMissing, reasonIdle},
		"one has just reconnected": {[]ProxyReport{idle, {Replica: "b"}}, reasonReportMissing, reasonIdle},
		"one lacks the model":      {[]ProxyReport{idle, reporting("")}, reasonReportMissing, reasonReportMissing},
		"none runs":                {nil, reasonReportMissing, reasonIdle},
	} {
		for asleep, want := range map[bool]string{false: tc.ifAwake, true: tc.ifAsleep} {
			if c := idleCondition(tc.reports, asleep, time.Minute); c.Reason != want {
				t.Errorf("%s, asleep %t: got %s (%s), want %s", name, asleep, c.Reason, c.Message, want)
			}
		}
	}
}

func TestAnOutdatedProxyPodDoesNotScaleUpAModel(t *testing.T) {
	reports := reportsOn("model", []fleet.Plane{{Replica: "a", Report: &discovery.Report{Healthy: new(true), IsOutdated: true}}})
	if c := idleCondition(reports, true, time.Minute); c.Reason != reasonIdle {
		t.Errorf("a model at zero gets the condition %+v", c)
	}
	if use := combineReports(reports, time.Minute).Use; use.NeedsServer() {
		t.Errorf("a model with yieldSeconds is %s", use)
	}
}
