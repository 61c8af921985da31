package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// role holds the load totals for the servers of one demand.Role.
type role struct {
	requests, sequences traffic
	calls               int
	speed               promptSpeed
}

func (r *role) open(requests, sequences int, now time.Time) {
	r.requests.open.add(requests, now)
	r.sequences.open.add(sequences, now)
}

func (r *role) finish(sequences int) {
	r.requests.finished++
	r.sequences.finished += sequences
}

// traffic counts open, waiting and finished work, measured either in requests or in sequences.
type traffic struct {
	open, waiting gauge
	// finished counts the work that has finished since the last sample.
	finished int
	smoother demand.Smoother
}

// period is the time span that one sample covers. It starts at the previous sample.
type period struct {
	end     time.Time
	seconds float64
}

func (t *traffic) sample(p period) demand.Sample {
	s := demand.Sample{Open: t.open.mean(p), Waiting: t.waiting.mean(p), Finished: float64(t.finished) / p.seconds}
	t.finished = 0
	return s
}

// sampleRoles returns each role's smoothed load for a period, for the load report. It also returns the main role's raw
// sample, from before the load was divided between the roles and smoothed.
func (b *Backend) sampleRoles(main, prefill *traffic, counts unservedSum, p period) ([demand.Roles]demand.Requests, demand.Sample) {
	whole := main.sample(p)
	whole.TurnedAway, whole.Seconds = counts.extraDemand(whole), b.responseTime.mean.Seconds()
	samples := divide(whole, prefill.sample(p))
	return [...]demand.Requests{
		demand.Main:    main.smoother.Add(samples[demand.Main]),
		demand.Prefill: prefill.smoother.Add(samples[demand.Prefill]),
	}, whole
}

// divide splits the load between the main (decode) role and the prefill role. A request is assigned to a decode server
// before its prefill call, so the main role's sample also includes the prefill calls. Waiting and unserved requests are
// attributed to each role in proportion to the time for which that role occupies the slots.
func divide(main, prefill demand.Sample) [demand.Roles]demand.Sample {
	if prefill.Open > 0 {
		part := prefill.Open / max(main.Open, prefill.Open)
		prefill.Waiting += part * main.Waiting
		main.Open, main.Waiting = (1-part)*main.Open, (1-part)*main.Waiting
		prefill.TurnedAway, main.TurnedAway = part*main.TurnedAway, (1-part)*main.TurnedAway
	}
	return [...]demand.Sample{demand.Main: main, demand.Prefill: prefill}
}

// gauge is a value that is sampled as a time-weighted mean, so that short requests count in proportion to their
// duration.
type gauge struct {
	value int
	// integral is the integral of value over time, in seconds, from the last sample until the time in changed.
	integral float64
	changed  time.Time
}

func (g *gauge) add(n int, now time.Time) {
	if n != 0 {
		g.advance(now)
		g.value += n
	}
}

func (g *gauge) advance(now time.Time) {
	if g.value != 0 {
		g.integral += float64(g.value) * now.Sub(g.changed).Seconds()
	}
	g.changed = now
}

// mean returns the gauge's time-weighted mean over a period, and starts the next period.
func (g *gauge) mean(p period) float64 {
	g.advance(p.end)
	mean := g.integral / p.seconds
	g.integral = 0
	return mean
}
