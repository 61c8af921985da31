package source

import (
	"testing"
	"testing/synctest"
	"time"
)

// run adds changes at these times and returns when they were translated together, and how many there were.
func run(t *testing.T, urgentAt time.Duration, at ...time.Duration) (after time.Duration, count int) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c, start := newChanges(20*time.Millisecond, 500*time.Millisecond), time.Now()
		go func() {
			for _, offset := range at {
				time.Sleep(time.Until(start.Add(offset)))
				c.add(offset == urgentAt)
			}
		}()
		b, err := c.next(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		after, count = time.Since(start), b.count
		if b.first.Sub(start) != at[0] {
			t.Errorf("the first change was at %s, want %s", b.first.Sub(start), at[0])
		}
		synctest.Wait()
		time.Sleep(time.Minute) // the other changes
	})
	return after, count
}

func TestChangesSettle(t *testing.T) {
	const ms = time.Millisecond
	churn := make([]time.Duration, 100)
	for i := range churn {
		churn[i] = time.Duration(i) * 10 * ms
	}
	for name, test := range map[string]struct {
		at       []time.Duration
		urgentAt time.Duration
		after    time.Duration
		count    int
	}{
		"one change":          {[]time.Duration{5 * ms}, -1, 25 * ms, 1},
		"several at once":     {[]time.Duration{0, 1 * ms, 15 * ms}, -1, 35 * ms, 3},
		"one after the delay": {[]time.Duration{0, 30 * ms}, -1, 20 * ms, 1},
		"steady changes":      {churn, -1, 500 * ms, 50},
		"urgent":              {[]time.Duration{0, 1 * ms, 2 * ms}, 1 * ms, 1 * ms, 2},
	} {
		t.Run(name, func(t *testing.T) {
			after, count := run(t, test.urgentAt, test.at...)
			if after != test.after || count < test.count || count > test.count+1 {
				t.Errorf("%d changes were translated after %s, want %d after %s", count, after, test.count, test.after)
			}
		})
	}
}

func TestChangeIsPendingThroughFailedTranslations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, first := newChanges(0, 0), time.Now()
		for range 2 {
			c.add(true)
			before := c.pendingSince()
			c.take()
			if after := c.pendingSince(); !before.Equal(first) || !after.Equal(first) {
				t.Errorf("pending since %s, then since %s, want %s", before, after, first)
			}
			time.Sleep(time.Second)
		}
		c.done()
		if since := c.pendingSince(); !since.IsZero() {
			t.Errorf("pending since %s after the translation", since)
		}
	})
}
