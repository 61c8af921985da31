package load

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// role has the work for the servers of one demand.Role.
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

// traffic counts work in one unit: requests or sequences.
type traffic struct {
	open, waiting gauge
	// finished counts from the last sample.
	finished int
	smoother demand.Smoother
}

// period is the time since the last sample.
type period struct {
	end     time.Time
	seconds float64
}

func (t *traffic) sample(p period) demand.Sample {
	s := demand.Sample{Open: t.open.mean(p), Waiting: t.waiting.mean(p), Finished: float64(t.finished) / p.seconds}
	t.finished = 0
	return s
}

// sampleRoles returns what to report for a period, and the whole load of the period before it was divided and smoothed.
func (b *Backend) sampleRoles(main, prefill *traffic, away unservedSum, p period) ([demand.Roles]demand.Requests, demand.Sample) {
	whole := main.sample(p)
	whole.TurnedAway, whole.Seconds = away.beside(whole), b.answerTime.mean.Seconds()
	samples := divide(whole, prefill.sample(p))
	return [...]demand.Requests{
		demand.Main:    main.smoother.Add(samples[demand.Main]),
		demand.Prefill: prefill.smoother.Add(samples[demand.Prefill]),
	}, whole
}

// divide gives each role its own load. A request has its place on a decode server from before its first call, so the main
// role has counted the first calls too. Waiting requests wait for the roles as much as these keep the slots, and
// the same goes for requests that were turned away.
func divide(main, prefill demand.Sample) [demand.Roles]demand.Sample {
	if prefill.Open > 0 {
		part := prefill.Open / max(main.Open, prefill.Open)
		prefill.Waiting += part * main.Waiting
		main.Open, main.Waiting = (1-part)*main.Open, (1-part)*main.Waiting
		prefill.TurnedAway, main.TurnedAway = part*main.TurnedAway, (1-part)*main.TurnedAway
	}
	return [...]demand.Sample{demand.Main: main, demand.Prefill: prefill}
}

// gauge is a number whose samples are means over time, so that short requests count for what they cost.
type gauge struct {
	value int
	// integral sums the value over time, from the last sample until changed.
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

// mean returns the mean value in a period, and begins the next period.
func (g *gauge) mean(p period) float64 {
	g.advance(p.end)
	mean := g.integral / p.seconds
	g.integral = 0
	return mean
}
