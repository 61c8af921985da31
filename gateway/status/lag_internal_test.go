package status

import (
	"slices"
	"strconv"
	"testing"
	"time"
)

func TestOnlyADataPlaneThatKeepsItsVersionLags(t *testing.T) {
	var l lag
	start := time.Now()
	for second := range 100 {
		now := start.Add(time.Duration(second) * time.Second)
		l = l.update([]outdatedDataPlane{{"stuck", "0"}, {"following", strconv.Itoa(second)}}, now)
		want, wantNext := []string{"stuck"}, 30*time.Second
		if second < 30 {
			want, wantNext = nil, time.Duration(30-second)*time.Second
		}
		if got, next := l.overdue(now); !slices.Equal(got, want) || next != wantNext {
			t.Fatalf("after %d s, %q lag and the next check is in %s, want %q and %s", second, got, next, want, wantNext)
		}
	}
}
