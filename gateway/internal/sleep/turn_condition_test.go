package sleep

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestSumOfUses(t *testing.T) {
	var never time.Time
	early := time.Date(2026, 1, 1, 0, 0, 0, 5, time.UTC)
	late := early.Add(time.Millisecond)
	says := func(use demand.Use, since time.Time) Witness {
		return Witness{State: demand.Active, Use: use.Since(since), Replica: "a", Configured: true}
	}
	released, disconnected := says(demand.Released, early), says(demand.Released, early)
	disconnected.Replica = ""
	old := func(state string) Witness { return Witness{State: state, Replica: "a", Configured: true} }
	for name, test := range map[string]struct {
		planes []Witness
		want   sharing.Reports
	}{
		"all have released it":       {[]Witness{says(demand.Released, late), released}, sharing.Reports{Use: demand.Released, Since: late}},
		"one has not confirmed":      {[]Witness{released, says(demand.Spare, early)}, sharing.Reports{Use: demand.Spare, Since: early}},
		"one is busy":                {[]Witness{released, says(demand.Busy, never)}, sharing.Reports{Use: demand.Busy}},
		"the first request counts":   {[]Witness{says(demand.Wanted, early), says(demand.Wanted, late), released}, sharing.Reports{Use: demand.Wanted, Since: early}},
		"a wish keeps its place":     {[]Witness{says(demand.Wished, early), says(demand.Wanted, late)}, sharing.Reports{Use: demand.Wanted, Since: early}},
		"one has a wish":             {[]Witness{says(demand.Wished, early), released}, sharing.Reports{Use: demand.Wished, Since: early}},
		"no data plane":              {nil, sharing.Reports{Use: demand.Quiet, AreMissing: true}},
		"one is not connected":       {[]Witness{released, disconnected}, sharing.Reports{Use: demand.Quiet, AreMissing: true}},
		"an old one is idle":         {[]Witness{released, old(demand.Idle)}, sharing.Reports{Use: demand.Quiet, AreMissing: true}},
		"an old one has a request":   {[]Witness{released, old(demand.Active)}, sharing.Reports{Use: demand.Wanted, AreMissing: true}},
		"an old one reports nothing": {[]Witness{released, old("")}, sharing.Reports{Use: demand.Wanted, AreMissing: true}},
	} {
		if got := sumOfUses(test.planes, time.Hour); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}
