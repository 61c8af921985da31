package autoscale

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// assumedSeconds is the request duration that is assumed until the servers have provided a measurement.
const assumedSeconds = 10.0

// trend holds the latest Observations of a backlog, oldest first. The trend of an existing backlog is never empty.
type trend []Observation

func (t trend) oldest() Observation { return t[0] }

func (t trend) newest() Observation { return t[len(t)-1] }

func (t trend) length() time.Duration { return t.newest().Time.Sub(t.oldest().Time) }

// last returns the shortest suffix of t that spans the duration d, or all of t if t spans less.
func (t trend) last(d time.Duration) trend {
	for len(t) > 1 && t[1:].length() >= d {
		t = t[1:]
	}
	return t
}

func byRequests(a, b Observation) int { return cmp.Compare(a.All(), b.All()) }

func (t trend) highest() Observation { return slices.MaxFunc(t, byRequests) }

// noise returns the largest change in the number of requests that does not count as growth.
func (t trend) noise(p Policy) int {
	o := t.newest()
	excess := max(0, o.All()-o.Serving*p.Target)
	return min(excess/10, int(3*math.Sqrt(float64(o.All()))))
}

func (t trend) isGrowing(p Policy) bool {
	return t.newest().All()-t.oldest().All() > t.noise(p) && !t.isShrinking()
}

func (t trend) isShrinking() bool {
	highest := t.highest().All()
	return float64(highest-t.newest().All()) > math.Sqrt(float64(highest))
}

// overflows reports whether a significant number of requests is being turned away, meaning more than a tenth of the
// open requests.
func (t trend) overflows() bool { return t.newest().TurnedAway > t.newest().Open/10 }

// isSteady reports whether a new request arrives for each request that ends. A backlog also stops growing when its
// queue overflows or when new replicas begin to serve, but those cases do not count, because they say nothing about the
// clients.
func (t trend) isSteady(p Policy) bool {
	o := t.newest()
	hasSameServers := o.Serving > 0 && o.Serving == t.oldest().Serving
	spread := t.highest().All() - slices.MinFunc(t, byRequests).All()
	return hasSameServers && !t.overflows() && spread <= t.noise(p)
}

// fallIn returns how far the number of requests will fall within d, if it keeps falling at the rate seen since its
// peak.
func (t trend) fallIn(d time.Duration) int {
	if !t.isShrinking() {
		return 0
	}
	from, to := t.highest(), t.newest()
	return int(float64(from.All()-to.All()) * d.Seconds() / max(1, to.Time.Sub(from.Time).Seconds()))
}

// offeredLoad estimates how many requests would be open if there had always been enough servers. It adds the running
// requests, the requests that are turned away, and the backlog's growth during the time that one request takes
// (Little's law).
func (t trend) offeredLoad(p Policy) float64 {
	// Replicas that have just begun to serve are left out, because they may not have received any of the backlog.
	served := t.oldest().Serving * p.Target
	var running, turnedAway, finished float64
	for _, o := range t {
		running += float64(runningIn(o, served))
		turnedAway += float64(o.TurnedAway)
		finished += o.Finished
	}
	seconds := t.newest().Seconds
	if seconds == 0 {
		seconds = assumedSeconds
		if finished > 0 && running > 0 {
			// Few requests of a new backlog have finished, which would make their duration seem very long, so the
			// estimate is capped.
			seconds = min(running/finished, max(assumedSeconds, 3*t.length().Seconds()))
		}
	}
	growth := float64(t.newest().All()-t.oldest().All()) / max(1, t.length().Seconds())
	return (running+turnedAway)/float64(len(t)) + growth*seconds
}

// runningIn estimates how many requests the engines are actually processing. The served argument is the number of
// requests that the serving replicas are meant to handle. Not all open requests count, because some can be waiting
// inside the engines. The whole backlog waits there if the Gateway has no queue, and prefill calls wait there even if
// it has a queue.
func runningIn(o Observation, served int) int {
	if o.Waiting > 0 {
		return min(o.Open, 2*served)
	}
	return min(o.Open, served)
}
