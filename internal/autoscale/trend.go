package autoscale

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// assumedSeconds is the time that a request takes as long as no server has shown it.
const assumedSeconds = 10.0

// trend has the latest Observations of a backlog, the oldest first. It is never empty.
type trend []Observation

func (t trend) oldest() Observation { return t[0] }

func (t trend) newest() Observation { return t[len(t)-1] }

func (t trend) length() time.Duration { return t.newest().Time.Sub(t.oldest().Time) }

// last drops the Observations that are not needed to cover a time.
func (t trend) last(d time.Duration) trend {
	for len(t) > 1 && t[1:].length() >= d {
		t = t[1:]
	}
	return t
}

func byRequests(a, b Observation) int { return cmp.Compare(a.All(), b.All()) }

func (t trend) highest() Observation { return slices.MaxFunc(t, byRequests) }

// noise returns the largest change of the requests that is no growth.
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

// overflows reports whether more than a stray request is turned away.
func (t trend) overflows() bool { return t.newest().TurnedAway > t.newest().Open/10 }

// isStanding reports whether a request arrives for each one that ends. A backlog also stops growing when its queue overflows,
// and when new replicas begin to serve, but that says nothing about the clients.
func (t trend) isStanding(p Policy) bool {
	o := t.newest()
	hasSameServers := o.Serving > 0 && o.Serving == t.oldest().Serving
	spread := t.highest().All() - slices.MinFunc(t, byRequests).All()
	return hasSameServers && !t.overflows() && spread <= t.noise(p)
}

// fallIn returns by how much the requests will fall in a time, at the speed at which they have fallen from their highest.
func (t trend) fallIn(d time.Duration) int {
	if !t.isShrinking() {
		return 0
	}
	from, to := t.highest(), t.newest()
	return int(float64(from.All()-to.All()) * d.Seconds() / max(1, to.Time.Sub(from.Time).Seconds()))
}

// offeredLoad returns how many requests would be open if there had always been enough servers: those that run, those that are
// turned away, and as many as the backlog gains in the time of one request (Little's law).
func (t trend) offeredLoad(p Policy) float64 {
	// Replicas that have just begun to serve are left out, since they may have got none of the backlog.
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
			// Few of the requests of a young backlog have finished, which would make them seem very long.
			seconds = min(running/finished, max(assumedSeconds, 3*t.length().Seconds()))
		}
	}
	growth := float64(t.newest().All()-t.oldest().All()) / max(1, t.length().Seconds())
	return (running+turnedAway)/float64(len(t)) + growth*seconds
}

// runningIn estimates the requests that the engines work on. Open requests can also wait in the engines: all of a backlog
// without a queue in the Gateway, and calls to prefill even with one.
func runningIn(o Observation, served int) int {
	if o.Waiting > 0 {
		return min(o.Open, 2*served)
	}
	return min(o.Open, served)
}
