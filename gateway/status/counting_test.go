package status

import (
	"testing"
	"time"
)

func TestCounting(t *testing.T) {
	start := time.Now()
	for name, test := range map[string]struct {
		// interval is the time between changes.
		interval time.Duration
		changes  int
		writes   int
	}{
		"one":             {time.Hour, 1, 1},
		"many at once":    {time.Millisecond, 1000, 1},
		"many in 50s":     {50 * time.Millisecond, 1000, 10},
		"single changes":  {2 * countSettle, 5, 5},
		"steady, then no": {countSettle / 2, 10, 1},
	} {
		t.Run(name, func(t *testing.T) {
			now, writes, written := start, 0, int32(0)
			var pending *pendingRouteCounts
			lastChange := start.Add(time.Duration(test.changes-1) * test.interval)
			for written != int32(test.changes) {
				count := int32(min(test.changes, int(now.Sub(start)/test.interval)+1))
				if count != written {
					if pending == nil {
						pending = &pendingRouteCounts{}
					}
					if pending.wait([]int32{count}, now) <= 0 {
						writes, written, pending = writes+1, count, nil
					}
				}
				if written != int32(test.changes) {
					now = now.Add(time.Millisecond)
				}
			}
			if delay := now.Sub(lastChange); writes != test.writes || delay > countSettle {
				t.Errorf("%d writes, the last one %s after the last change; want %d and at most %s", writes, delay, test.writes, countSettle)
			}
		})
	}
}
