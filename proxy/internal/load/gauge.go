package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// requests are those of one role.
type requests struct {
	open, waiting gauge
	// finished is their number since they were sampled.
	finished int
	sampled  time.Time
	smoother demand.Smoother
}

// sample returns what has happened since the last call.
func (r *requests) sample(now time.Time) demand.Sample {
	elapsed := max(now.Sub(r.sampled), time.Nanosecond).Seconds()
	s := demand.Sample{Open: r.open.take(now) / elapsed, Waiting: r.waiting.take(now) / elapsed, Finished: float64(r.finished) / elapsed}
	r.finished, r.sampled = 0, now
	return s
}

// divide gives each role its own load. A request has its place on a decode server from before its first call, so the main
// role has counted the first calls too. Waiting requests wait for the roles as much as these keep the slots.
func divide(main, prefill demand.Sample) [demand.Roles]demand.Sample {
	if prefill.Open > 0 {
		part := prefill.Open / max(main.Open, prefill.Open)
		prefill.Waiting += part * main.Waiting
		main.Open, main.Waiting = (1-part)*main.Open, (1-part)*main.Waiting
	}
	return [...]demand.Sample{demand.Main: main, demand.Prefill: prefill}
}

// gauge is a number of requests. Its samples are means over time, so that short requests count for what they cost.
type gauge struct {
	now int
	// seconds is the sum of the times of all requests until changed.
	seconds float64
	changed time.Time
}

func (g *gauge) add(n int, now time.Time) {
	g.seconds += float64(g.now) * now.Sub(g.changed).Seconds()
	g.now, g.changed = g.now+n, now
}

// take returns the seconds since the last call.
func (g *gauge) take(now time.Time) (seconds float64) {
	g.add(0, now)
	seconds, g.seconds = g.seconds, 0
	return seconds
}

// drain is the number of requests that was last reported for a Pod that is being drained.
type drain struct{ reported int }

// sample returns the number to report. It is 0 exactly if there are no requests, and otherwise changes only by a quarter or
// more: a Pod with 1000 streams must not cause 1000 writes.
func (d *drain) sample(requests int) int {
	if difference := max(requests-d.reported, d.reported-requests); 4*difference >= d.reported {
		d.reported = requests
	}
	return d.reported
}
