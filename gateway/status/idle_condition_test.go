package status

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestIdleCondition(t *testing.T) {
	reports := func(state string) witness { return witness{state: state, replica: "a", configured: true} }
	idle := reports(demand.Idle)
	for name, tc := range map[string]struct {
		planes            []witness
		ifAwake, ifAsleep string
	}{
		"all are idle":             {[]witness{idle, idle}, reasonIdle, reasonIdle},
		"one has a request":        {[]witness{idle, {}, reports(demand.Active)}, reasonActive, reasonActive},
		"one is new":               {[]witness{idle, reports(demand.Unknown)}, reasonReportMissing, reasonIdle},
		"one has never connected":  {[]witness{idle, {}}, reasonReportMissing, reasonIdle},
		"one is disconnected":      {[]witness{idle, {state: demand.Idle, configured: true}}, reasonReportMissing, reasonIdle},
		"one has just reconnected": {[]witness{idle, {replica: "b"}}, reasonReportMissing, reasonIdle},
		"one is too old to report": {[]witness{idle, reports("")}, reasonReportMissing, reasonReportMissing},
		"none runs":                {nil, reasonReportMissing, reasonIdle},
	} {
		for asleep, want := range map[bool]string{false: tc.ifAwake, true: tc.ifAsleep} {
			if c := idleCondition(tc.planes, asleep, time.Minute); c.Reason != want {
				t.Errorf("%s, asleep %t: got %s (%s), want %s", name, asleep, c.Reason, c.Message, want)
			}
		}
	}
}
