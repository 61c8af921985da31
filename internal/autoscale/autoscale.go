// Package autoscale decides how many replicas a model needs for its current requests. It is pure logic that reads
// neither a clock nor a cluster.
//
//	replicas = (open + waiting + turned away) ÷ Target, rounded up, and kept between Min and Max
//
// A surge adds replicas after 10 seconds. A rise that could be random variation adds them after 30 seconds or more.
// Replicas that are still loading count as present. The model scales down when fewer replicas would have been enough
// for the whole Delay, and at most half of the replicas are removed within one Delay.
//
// The hard part is that a replica takes minutes to load, so the current backlog says little about what will be needed
// by then. How much of a backlog counts depends on its trend. The examples assume a Target of 24, replicas that run 32
// requests at once, and requests that take 10 s:
//
//  1. A steady backlog consists of clients that each wait for their response, and it counts in full. A batch job that
//     keeps 240 connections busy gets 240 ÷ 24 = 10 replicas.
//  2. A growing backlog counts up to a limit, because a few more replicas will clear it. If 2 replicas get 19.2
//     requests a second, 192 requests would be open with enough servers. After 5 minutes, 3,888 have piled up, which
//     would call for 162 replicas. The limit is 192 ÷ 24 + 4 = 12.
//  3. A shrinking backlog counts only with the part that will be left after the loading time. If the backlog ends while
//     the replicas that were added for it are still loading, those replicas are removed at once.
//
// Split describes the rules for a model whose replicas serve different model names during a rollout.
package autoscale

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Policy holds the autoscaling settings for a model or a role. Min, Max, Target and Delay (the scale-down delay) are
// positive.
type Policy struct {
	Min, Max int
	// Scheduled is the minReplicas of the active schedule, and is included in Min. After the schedule ends, these
	// replicas stay for the Delay, as they do after the load drops.
	Scheduled int
	// Target is the desired number of concurrent requests per replica.
	Target int
	Delay  time.Duration
	// Unusable is the number of replicas that will not serve, such as a canary that does not fit on any node. The same
	// number of extra replicas is added to make up for them.
	Unusable int
	Split    Split
}

// DefaultTarget returns the default number of concurrent requests per replica, which is three quarters of a replica's
// slots. The remaining quarter absorbs the requests that arrive while a new replica loads.
func DefaultTarget(replica demand.Size) int { return max(1, replica.Slots*3/4) }

// replicasFor returns the number of replicas needed to keep the given requests at or below Target per replica, plus the
// Unusable replicas.
func (p Policy) replicasFor(requests int) int { return (requests+p.Target-1)/p.Target + p.Unusable }

// withMargin returns the number of requests increased by 25%.
func withMargin(requests int) int { return requests + requests/4 }

// fewerWouldDo reports whether fewer replicas than d.Replicas could handle the recent peak plus a 25% margin. The
// margin keeps the status from flapping when the load is on the boundary between two replica counts.
func (p Policy) fewerWouldDo(d Decision) bool {
	return max(p.Min, p.replicasFor(withMargin(d.Peak))) < d.Replicas
}

// Observation is a snapshot of the requests and replicas of a model, or of one of its roles. Decide expects an
// Observation about every second.
type Observation struct {
	Time time.Time
	demand.Requests
	// OnlyFor counts, for each Side of a rollout (the old or the new replicas), the requests within Demand that use a
	// model name which only that Side serves.
	OnlyFor [Sides]int
	// Complete is true if all proxy Pods have reported their requests.
	Complete bool
	// Replicas is the desired number of replicas, and Serving is how many of them serve requests.
	Replicas, Serving int
	// LacksCapacity is true if some replicas cannot be scheduled or created.
	LacksCapacity bool
	// ScaledToZero is true if the model has no serving replicas because it is idle.
	ScaledToZero bool
}

// Decision is the replica count that Decide chose, with the details that explain the choice.
type Decision struct {
	Replicas int
	// Backlogged is the number of requests that have piled up in a backlog and are not counted toward a scale-up.
	Backlogged int
	// Peak is the highest number of concurrent requests in the last 30 seconds.
	Peak int
	// AboveMax is true if the load has needed more than Max replicas within the last Delay.
	AboveMax bool
	// Falling is true if the load needs clearly fewer replicas than Replicas.
	Falling bool
	// Starved is true for a Side of a rollout (the old or the new replicas) if its requests need more replicas, but the
	// next replica would belong to the other Side.
	Starved [Sides]bool
	// KeptFor is true for a Side of a rollout if the total load needs clearly fewer replicas, but the requests that
	// only this Side can serve prevent a scale-down.
	KeptFor [Sides]bool
	// Cancelled is true if replicas are removed before they have loaded, because the burst that they were added for has
	// ended.
	Cancelled bool
	// LoadingTime is how long a new replica is expected to take to load.
	LoadingTime time.Duration
}

// History is what Decide remembers from earlier Observations. A new leader starts with the zero value. That leader does
// not know how long the load has been low or how long a backlog has lasted, so it does not remove replicas for one
// Delay, and waits before it acts on a backlog.
type History struct {
	last Observation
	// highs tracks the recent maximum of the request count, and lows tracks the minimum by storing negated counts.
	// floors tracks the number of replicas that must stay regardless of the load.
	highs, lows, floors peaks
	// onlyFor tracks the recent maximum and minimum of Observation.OnlyFor for each Side of a rollout. The highs and
	// lows fields above do the same for all requests.
	onlyFor [Sides]struct{ highs, lows peaks }
	backlog backlog
	loading loading
	// decided is the replica count of the last Decision.
	decided int
	// reported is the time of the last Complete Observation, and cancelled is the time of the last Cancelled Decision.
	reported, cancelled time.Time
}

// Fresh returns the History for a model or role that has never been autoscaled. Unlike with the zero History, all
// requests in the first Observation count immediately.
func Fresh() History { return History{last: Observation{Complete: true}} }

const (
	// recentWindow and maxStabilizationTime are the lower and upper bounds of stabilizationTime. recentWindow is also
	// the period that Decision.Peak covers.
	recentWindow, maxStabilizationTime = 30 * time.Second, 2 * time.Minute
	// maxGap is how long the load still counts as known without a complete Observation.
	maxGap = 15 * time.Second
	// burstEnd is how long there must be no backlog before a burst counts as ended.
	burstEnd = 10 * time.Second
)

// Decide returns the desired number of replicas after a new Observation, and the History to pass to the next call. It
// does not modify its arguments.
func Decide(p Policy, m History, o Observation) (Decision, History) {
	m = m.observe(p, o)
	isComplete, o := o.Complete, m.last
	d := Decision{Peak: m.highs.within(o.Time, recentWindow), LoadingTime: m.loading.expected(o.Time)}
	rising := -m.lows.within(o.Time, stabilizationTime(o))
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
		d.Replicas = min(o.Replicas, max(o.Serving, p.replicasFor(withMargin(m.highs.within(o.Time, keep)))))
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
		d = m.applySplit(p, d, rising, keep)
	}
	if burstHasEnded && d.Replicas < o.Replicas {
		d.Cancelled, m.cancelled = true, o.Time
	}
	m.decided = d.Replicas
	return d, m
}

// stabilizationTime returns how long a rise in requests must last before the autoscaler adds replicas, if the rise
// could be random variation. The time follows the average request duration, because requests that overlap by chance
// keep the request count high for that long.
func stabilizationTime(o Observation) time.Duration {
	if o.Finished == 0 {
		return recentWindow
	}
	seconds := min(float64(o.Open)/o.Finished, maxStabilizationTime.Seconds())
	return max(recentWindow, time.Duration(seconds)*time.Second)
}

// burstHasEnded reports whether the replicas that are loading were added for a backlog that the serving replicas have
// since cleared.
func (m History) burstHasEnded(p Policy) bool {
	o := m.last
	return m.loading.mayCancel && m.highs.within(o.Time, burstEnd) <= o.Serving*p.Target
}

// observe returns a copy of the History that includes the Observation o.
func (m History) observe(p Policy, o Observation) History {
	if !m.last.Time.IsZero() && o.Time.Sub(m.last.Time) > maxGap {
		m = History{loading: loading{measured: m.loading.measured}}
	}
	if o.Complete {
		m.reported = o.Time
	}
	// Reports are briefly incomplete whenever a proxy Pod starts or reconnects. If that restarted the scale-down Delay,
	// a model behind a large Gateway might never scale down.
	isShortGap := !o.Complete && o.Time.Sub(m.reported) <= maxGap
	lacksRequests := isShortGap && o.Demand() < m.last.Demand()
	o.Complete = o.Complete || isShortGap
	if lacksRequests {
		o.Requests, o.OnlyFor = m.last.Requests, m.last.OnlyFor
	}
	// While all replicas are loading, requests fail immediately, so the number of requests says nothing about the load.
	// The model does not count as down if its replicas lack capacity, because they may never serve.
	isDown := o.Serving == 0 && !o.ScaledToZero && !o.LacksCapacity
	// At most half of the replicas are removed within one Delay. Replicas that are new to this History are all kept for
	// a whole Delay before they can count as unnecessary.
	floor := (o.Replicas + 1) / 2
	if !o.Complete || isDown || o.Replicas > m.last.Replicas {
		floor = o.Replicas
	}
	m.highs = m.highs.add(o.Time, o.Demand(), max(p.Delay, recentWindow))
	m.lows = m.lows.add(o.Time, -o.Demand(), maxStabilizationTime)
	m.floors = m.floors.add(o.Time, max(floor, p.Scheduled), p.Delay)
	for side, requests := range o.OnlyFor {
		h := &m.onlyFor[side]
		h.highs, h.lows = h.highs.add(o.Time, requests, max(p.Delay, recentWindow)), h.lows.add(o.Time, -requests, maxStabilizationTime)
	}

	// Bursts that recur within the Delay are the model's normal load. If the scale-up for each burst were cancelled, no
	// replica would ever finish loading.
	isFirstBurst := m.backlog.exists() && o.Time.Sub(m.cancelled) > p.Delay
	isOwnChange := o.Replicas <= m.decided
	m.loading = m.loading.follow(m.last, o, isFirstBurst && isOwnChange)
	if !lacksRequests {
		m.backlog = m.backlog.follow(p, m.last, o)
	}
	m.last = o
	return m
}
