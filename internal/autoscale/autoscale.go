// Package autoscale decides how many replicas a model needs for its requests. It reads neither a clock nor a cluster.
//
//	replicas = (open + waiting + turned away) ÷ Target, rounded up, and kept between Min and Max
//
// A surge adds replicas after 10 seconds, and a rise that could be chance after 30 or more. Replicas that load count as
// present. A lower number applies when it has been enough for the whole Delay, and within one Delay at most half of them go.
//
// The hard part is that a replica loads for minutes, so that a backlog says little about what is needed by then. What counts
// of it depends on its trend. With Target 24, replicas that run 32 requests at once, and requests that take 10 s:
//
//  1. A backlog that stands still consists of clients that each await their answer, and counts in full. A batch job that keeps
//     240 connections busy gets 240 ÷ 24 = 10 replicas.
//  2. A backlog that grows counts up to a limit, because a few more replicas will work it off. If 2 replicas get 19.2 requests
//     a second, 192 would be open with enough servers. After 5 minutes 3,888 have piled up, which would be 162 replicas. The
//     limit is 192 ÷ 24 + 4 = 12.
//  3. Of a backlog that shrinks, only what will be left after the loading time counts. If it ends while the replicas that it
//     has caused are still loading, they are removed at once.
//
// Split has the rules for a model whose replicas know different names.
package autoscale

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Policy is what the user wants. Min, Max, Target and Delay are positive.
type Policy struct {
	Min, Max int
	// Scheduled is the minReplicas of the window that holds, and is included in Min. After the window, these replicas stay for the
	// Delay, as they do after a load.
	Scheduled int
	// Target is the number of requests for each replica.
	Target int
	Delay  time.Duration
	// Unusable is the number of replicas that will not serve, such as a canary that fits no node. Others take their place.
	Unusable int
	Split    Split
}

// DefaultTarget returns the Target for replicas of a size. The last quarter takes what arrives while a new replica loads.
func DefaultTarget(replica demand.Size) int { return max(1, replica.Slots*3/4) }

// replicasFor applies the formula.
func (p Policy) replicasFor(requests int) int { return (requests+p.Target-1)/p.Target + p.Unusable }

// amply returns a quarter more requests.
func amply(requests int) int { return requests + requests/4 }

// fewerWouldDo has a margin, which keeps a load at the edge between two numbers from changing the status again and again.
func (p Policy) fewerWouldDo(d Decision) bool {
	return max(p.Min, p.replicasFor(amply(d.Peak))) < d.Replicas
}

// Observation is the state of a model, or of one of its roles. Decide expects one about every second.
type Observation struct {
	Time time.Time
	demand.Requests
	// OnlyFor has those of the Demand whose name only one Side knows.
	OnlyFor [Sides]int
	// Complete says that all data planes have reported their requests.
	Complete bool
	// Replicas are those that were asked for, and Serving those of them that answer requests.
	Replicas, Serving int
	// LacksCapacity says that some replicas cannot be scheduled or created.
	LacksCapacity bool
	// ScaledToZero says that no replica serves because the model is idle.
	ScaledToZero bool
}

// Decision is the result of Decide.
type Decision struct {
	Replicas int
	// Backlogged counts the requests that add no replicas, because they have piled up.
	Backlogged int
	// Peak is the highest number of requests in the last half minute.
	Peak int
	// AboveMax says that the load has needed more than Max within the Delay.
	AboveMax bool
	// Falling says that the load needs clearly fewer replicas.
	Falling bool
	// Starved says that the requests of a Side need more replicas, and that the next one would belong to the other Side.
	Starved [Sides]bool
	// KeptFor says that the sum of the requests needs clearly fewer replicas, but those of a Side do not.
	KeptFor [Sides]bool
	// Cancelled says that replicas are removed before they have loaded, because their burst has ended.
	Cancelled bool
	// LoadingTime is how long a new replica is expected to load.
	LoadingTime time.Duration
}

// History is what Decide remembers from earlier Observations. A new leader starts with the zero value. It does not know how long the load
// has been low or a backlog has lasted, so it removes no replicas for one Delay, and does not trust a backlog at once.
type History struct {
	last Observation
	// highs has the numbers of requests, and lows their negatives. floors are the replicas that stay whatever the load.
	highs, lows, floors peaks
	// onlyFor has the same for Observation.OnlyFor.
	onlyFor [Sides]struct{ highs, lows peaks }
	backlog backlog
	loading loading
	// decided are the replicas of the last Decision.
	decided int
	// reported is the time of the last Observation that was Complete, and cancelled that of the last Cancelled Decision.
	reported, cancelled time.Time
}

// Fresh returns the History for a target that has never been scaled. All requests that it has at first count.
func Fresh() History { return History{last: Observation{Complete: true}} }

const (
	// recently and maxChanceTime are the limits of chanceTime.
	recently, maxChanceTime = 30 * time.Second, 2 * time.Minute
	// maxGap is the longest time without a complete Observation in which the load counts as known.
	maxGap = 15 * time.Second
	// burstEnd is the time without a backlog after which a burst has ended.
	burstEnd = 10 * time.Second
)

// Decide returns the replicas to ask for, and the History for the next call. It does not change its arguments.
func Decide(p Policy, m History, o Observation) (Decision, History) {
	m = m.observe(p, o)
	isComplete, o := o.Complete, m.last
	d := Decision{Peak: m.highs.within(o.Time, recently), LoadingTime: m.loading.expected(o.Time)}
	rising := -m.lows.within(o.Time, chanceTime(o))
	if m.backlog.exists() {
		rising = m.backlog.counted(p, d.LoadingTime)
		d.Backlogged = o.Demand() - rising
	}

	burstHasEnded, keep := m.burstHasEnded(p), p.Delay
	switch {
	case !isComplete:
		d.Replicas = o.Replicas
	case burstHasEnded:
		keep = burstEnd
		d.Replicas = min(o.Replicas, max(o.Serving, p.replicasFor(amply(m.highs.within(o.Time, keep)))))
	default:
		kept := max(p.replicasFor(m.highs.within(o.Time, p.Delay)), m.floors.within(o.Time, p.Delay))
		d.Replicas = min(o.Replicas, kept)
	}
	if !o.LacksCapacity {
		d.Replicas = max(d.Replicas, p.replicasFor(rising))
	}
	d.Replicas = min(max(d.Replicas, p.Min), p.Max)

	d.AboveMax = d.Replicas == p.Max && p.replicasFor(m.highs.within(o.Time, p.Delay)) > p.Max
	d.Falling = p.fewerWouldDo(d)
	if p.Split.Divide != nil {
		d = m.followNames(p, d, rising, keep)
	}
	if burstHasEnded && d.Replicas < o.Replicas {
		d.Cancelled, m.cancelled = true, o.Time
	}
	m.decided = d.Replicas
	return d, m
}

// chanceTime returns how long a rise that could be chance must last. Requests that meet by chance stay for as long as a
// request takes.
func chanceTime(o Observation) time.Duration {
	if o.Finished == 0 {
		return recently
	}
	seconds := min(float64(o.Open)/o.Finished, maxChanceTime.Seconds())
	return max(recently, time.Duration(seconds)*time.Second)
}

// burstHasEnded reports whether the replicas that load were added for a backlog which the others have worked off.
func (m History) burstHasEnded(p Policy) bool {
	o := m.last
	return m.loading.mayCancel && m.highs.within(o.Time, burstEnd) <= o.Serving*p.Target
}

// observe returns the History with one more Observation.
func (m History) observe(p Policy, o Observation) History {
	if !m.last.Time.IsZero() && o.Time.Sub(m.last.Time) > maxGap {
		m = History{loading: loading{measured: m.loading.measured}}
	}
	if o.Complete {
		m.reported = o.Time
	}
	// A data plane starts or connects again. If that began a new Delay, a large Gateway might never let a model shrink.
	isShortGap := !o.Complete && o.Time.Sub(m.reported) <= maxGap
	lacksRequests := isShortGap && o.Demand() < m.last.Demand()
	o.Complete = o.Complete || isShortGap
	if lacksRequests {
		o.Requests, o.OnlyFor = m.last.Requests, m.last.OnlyFor
	}
	// While all replicas load, requests fail at once, so their number says nothing. Those without room may never serve.
	isDown := o.Serving == 0 && !o.ScaledToZero && !o.LacksCapacity
	// Replicas that are new to this History get a whole Delay to prove needless.
	floor := (o.Replicas + 1) / 2
	if !o.Complete || isDown || o.Replicas > m.last.Replicas {
		floor = o.Replicas
	}
	m.highs = m.highs.add(o.Time, o.Demand(), max(p.Delay, recently))
	m.lows = m.lows.add(o.Time, -o.Demand(), maxChanceTime)
	m.floors = m.floors.add(o.Time, max(floor, p.Scheduled), p.Delay)
	for side, requests := range o.OnlyFor {
		h := &m.onlyFor[side]
		h.highs, h.lows = h.highs.add(o.Time, requests, max(p.Delay, recently)), h.lows.add(o.Time, -requests, maxChanceTime)
	}

	// Bursts that return within the Delay are the model's load. If each was cancelled, no replica would ever finish loading.
	isFirstBurst := m.backlog.exists() && o.Time.Sub(m.cancelled) > p.Delay
	isOwnChange := o.Replicas <= m.decided
	m.loading = m.loading.follow(m.last, o, isFirstBurst && isOwnChange)
	if !lacksRequests {
		m.backlog = m.backlog.follow(p, m.last, o)
	}
	m.last = o
	return m
}
