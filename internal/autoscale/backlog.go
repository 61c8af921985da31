package autoscale

import (
	"math"
	"time"
)

const (
	// reserve is the factor by which growth counts for more than it needs. The surplus works off the backlog.
	reserve = 1.5
	// settling is how long a surge adds nothing, since the replicas that serve may work it off in that time.
	settling = 4 * time.Second
	// assumedDuration is the time in seconds that a request takes as long as no server has shown it.
	assumedDuration = 10.0
	// maxLoading is how long a backlog may wait for replicas. In a rollout, or with one that crashes, some never serve.
	maxLoading = 15 * time.Minute
	// A backlog is stuck if it has not shrunk for a third of its age although all replicas serve, within these limits.
	minPatience, maxPatience = 10 * time.Second, 2 * time.Minute
)

// backlog follows the requests from a surge until the serving replicas are enough for them. It is zero at other times.
type backlog struct {
	began, settles time.Time
	// first were the requests at that time, and trusted those of them that count. What has come since then is growth.
	first, trusted int
	// least is the number that counts in any case, and plateau one at which they have stood still while the surge settled.
	least, plateau int
	// served is the time in seconds for which some replica has served, and busy that of all requests at the servers.
	served, busy float64
	finished     float64
	// lowest is the least number of requests since all replicas serve, and progressed the time of that or of the last loading.
	lowest     int
	progressed time.Time
}

func (b backlog) exists() bool { return !b.began.IsZero() }

// chance returns by how much a number of requests can rise although the load is steady. That of independent clients varies by
// its square root, and the reports are rounded.
func chance(requests int) int {
	return min(max(int(3*math.Sqrt(float64(requests))), requests/5), requests/2)
}

// follow returns the backlog after one more Observation.
func (b backlog) follow(p Policy, last, o Observation) backlog {
	begin := func(trusted int) backlog {
		return backlog{began: o.Time, first: o.All(), trusted: trusted, lowest: o.All(), progressed: o.Time}
	}
	served, age, isNew := o.Serving*p.Target, o.Time.Sub(b.began), !b.exists()
	isLoading := o.Serving < o.Replicas && age < maxLoading
	switch {
	case o.All() <= served, isNew && o.All() <= served+chance(served):
		return backlog{}
	case !last.Complete && (isNew || o.Complete):
		return begin(served) // These requests may have piled up unseen.
	case isNew:
		if b = begin(o.All()); !last.Time.IsZero() {
			b.settles = o.Time.Add(settling)
		}
		return b
	case !o.Time.After(b.settles) && o.All() == last.All() && o.All() > b.first:
		// They may have come at once, but not in one report. A report can also pause in a rise, so this adds nothing to growth.
		b.plateau = o.All()
	case isLoading || o.All() < b.lowest:
		b.lowest, b.progressed = o.All(), o.Time
	case o.Time.Sub(b.progressed) >= min(max(age/3, minPatience), maxPatience):
		// The estimate was too low, or clients send their next request when the last has ended. Either way it is load.
		next := begin(max(served, b.counted(o, o.All())))
		next.least = 2 * o.Replicas * p.Target
		return next
	}
	if o.Serving > 0 {
		// Open requests can wait in the engines: all of a backlog without a queue in the Gateway, and first calls even with one.
		running, elapsed := served, o.Time.Sub(last.Time).Seconds()
		if o.Waiting > 0 {
			running = min(o.Open, 2*served)
		}
		b.served += elapsed
		b.busy += float64(running) * elapsed
		b.finished += o.Finished * elapsed
	}
	return b
}

// counted returns the requests that may add replicas. low is their lowest number in the last half minute.
func (b backlog) counted(o Observation, low int) int {
	if isWorkedOff := o.All() < max(b.first, b.plateau)*4/5; isWorkedOff || o.Time.Before(b.settles) {
		return 0
	}
	// By Little's law, the duration of a request is the time of all requests at the servers ÷ those that have finished.
	duration := max(b.served, assumedDuration)
	if b.finished > 0 {
		duration = min(duration, b.busy/b.finished)
	}
	part := func(growth int, in time.Duration) int {
		return int(float64(max(0, growth)) * reserve * duration / max(reserve*duration, in.Seconds()))
	}
	age := o.Time.Sub(b.began)
	growth := part(o.All()-b.first, age)
	if age > recently {
		// The mean over an old backlog would hide a second surge.
		growth = max(growth, part(o.All()-low-chance(low), recently))
	}
	return min(o.All(), max(b.least, b.plateau, b.trusted+growth))
}
