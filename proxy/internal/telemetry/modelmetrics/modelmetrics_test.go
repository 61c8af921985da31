package modelmetrics

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
)

func TestSeriesOfIdleModelsMakeRoom(t *testing.T) {
	m := New(nil)
	m.Open("busy", "")
	idle := m.Open("idle", "")
	idle.Close()
	idle.lastEnd = time.Now().Add(-idleTime)
	m.Open("new", "")
	if n := testutil.CollectAndCount(m.FirstToken); n != 2 || m.series[idle.labels] != nil {
		t.Errorf("%d series of %v", n, m.series)
	}
}
