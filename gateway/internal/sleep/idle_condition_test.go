package sleep

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestIdleCondition(t *testing.T) {
	reports := func(state string) Witness { return Witness{State: state, Replica: "a", Configured: true} }
	idle := reports(demand.Idle)
	for name, tc := range map[string]struct {
		planes            []Witness
		ifAwake, ifAsleep string
	}{
		"all are idle":             {[]Witness{idle, idle}, reasonIdle, reasonIdle},
		"one has a request":        {[]Witness{idle, {}, reports(demand.Active)}, reasonActive, reasonActive},
		"one is new":               {[]Witness{idle, reports(demand.Unknown)}, reasonReportMissing, reasonIdle},
		"one has never connected":  {[]Witness{idle, {}}, reasonReportMissing, reasonIdle},
		"one is disconnected":      {[]Witness{idle, {State: demand.Idle, Configured: true}}, reasonReportMissing, reasonIdle},
		"one has just reconnected": {[]Witness{idle, {Replica: "b"}}, reasonReportMissing, reasonIdle},
		"one is too old to report": {[]Witness{idle, reports("")}, reasonReportMissing, reasonReportMissing},
		"none runs":                {nil, reasonReportMissing, reasonIdle},
	} {
		for asleep, want := range map[bool]string{false: tc.ifAwake, true: tc.ifAsleep} {
			if c := idleCondition(tc.planes, asleep, time.Minute); c.Reason != want {
				t.Errorf("%s, asleep %t: got %s (%s), want %s", name, asleep, c.Reason, c.Message, want)
			}
		}
	}
}
