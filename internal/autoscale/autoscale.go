// Package autoscale decides how many replicas a model needs for its requests. It reads neither a clock nor a cluster.
//
//	replicas = (open + waiting) ÷ Target, rounded up, and kept between Min and Max
//
// A surge adds replicas after a few seconds, and a rise that could be chance after 30. Replicas that load count as present. A
// lower number applies when it has been enough for the whole Delay, and within one Delay at most half of the replicas go.
//
// The hard part is that a replica loads for minutes. Meanwhile requests pile up, and the formula would ask for a replica for
// each Target of them, although a few more replicas work them off. So of a growing backlog, only what arrives in one and a
// half times the duration of a request adds replicas: with enough servers, the older ones would have ended.
//
// Two cases with Target 24, Delay 5m, replicas that run 32 requests at once, and requests that take 10 s:
//
//  1. A batch job opens 240 connections to 1 replica, and gets 240 ÷ 24 = 10. It ends at 12:00. The model has 10
//     replicas until 12:05, 5 until 12:10, then 3, 2 and 1.
//  2. The rate for 2 replicas rises from 4.8 to 19.2 requests a second, which needs 192 ÷ 24 = 8. They finish 6.4, so the 48
//     requests grow by 12.8 a second. At 73 that is a surge. After 10 s they are 176: 8 replicas. When these have loaded,
//     they are 3,888, which would be 162 replicas. Only 73 + 12.8 × 15 = 265 of them count: 12 replicas.
package autoscale

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Policy is what the user wants. All numbers are positive.
type Policy struct {
	Min, Max int
	// Target is the number of requests for each replica.
	Target int
	Delay  time.Duration
}

// replicasFor applies the formula.
func (p Policy) replicasFor(requests int) int { return (requests + p.Target - 1) / p.Target }

// Observation is the state of a model, or of one of its roles. Decide expects one about every second.
type Observation struct {
	Time time.Time
	demand.Requests
	// Complete says that all data planes have reported their requests.
	Complete bool
	// Replicas are those that were asked for, and Serving those of them that answer requests.
	Replicas, Serving int
	// NoRoom says that some replicas cannot be scheduled or created.
	NoRoom bool
	// Asleep says that no replica serves because the model is idle.
	Asleep bool
}

// Decision is the result of Decide.
type Decision struct {
	Replicas int
	// Piled are the requests that add no replicas, because they have piled up.
	Piled int
	// Peak is the highest number of requests in the last half minute.
	Peak int
	// AboveMax says that the load has needed more than Max within the Delay.
	AboveMax bool
	// Falling says that the load needs clearly fewer replicas.
	Falling bool
}

// Memory is what Decide needs of earlier Observations. The zero value is that of a new leader. It does not know how calm the
// load has been, nor for how long a backlog has piled up, so it removes nothing for a Delay and takes no backlog at its word.
type Memory struct {
	last Observation
	// highs has the numbers of requests, and lows their negatives. floors are the replicas that stay whatever the load.
	highs, lows, floors peaks
	backlog             backlog
	// reported is the time of the last Observation that was Complete.
	reported time.Time
}

// Fresh returns the Memory for a target that has never been scaled. All requests that it has at first count.
func Fresh() Memory { return Memory{last: Observation{Complete: true}} }

const (
	// recently is how long a rise that could be chance must last.
	recently = 30 * time.Second
	// maxGap is the longest time without a complete Observation in which the load counts as known.
	maxGap = 15 * time.Second
)

// Decide returns the replicas to ask for, and the Memory for the next call. It does not change its arguments.
func Decide(p Policy, m Memory, o Observation) (Decision, Memory) {
	m = m.observe(p, o)
	isComplete, o := o.Complete, m.last
	d := Decision{Peak: m.highs.within(o.Time, recently)}
	rising := -m.lows.within(o.Time, recently)
	if m.backlog.exists() {
		rising = m.backlog.counted(o, rising)
		d.Piled = o.All() - rising
	}

	kept := max(p.replicasFor(m.highs.within(o.Time, p.Delay)), m.floors.within(o.Time, p.Delay))
	if d.Replicas = o.Replicas; isComplete {
		d.Replicas = min(d.Replicas, kept)
	}
	if !o.NoRoom {
		d.Replicas = max(d.Replicas, p.replicasFor(rising))
	}
	d.Replicas = min(max(d.Replicas, p.Min), p.Max)

	d.AboveMax = d.Replicas == p.Max && p.replicasFor(m.highs.within(o.Time, p.Delay)) > p.Max
	// The margin keeps a load at the edge between two numbers from changing the status again and again.
	d.Falling = max(p.Min, p.replicasFor(d.Peak+d.Peak/4)) < d.Replicas
	return d, m
}

// observe returns the Memory with one more Observation.
func (m Memory) observe(p Policy, o Observation) Memory {
	if !m.last.Time.IsZero() && o.Time.Sub(m.last.Time) > maxGap {
		m = Memory{}
	}
	if o.Complete {
		m.reported = o.Time
	} else if o.Time.Sub(m.reported) <= maxGap {
		// A data plane starts or connects again. If that began a new Delay, a large Gateway might never let a model shrink.
		if o.Complete = true; o.All() < m.last.All() {
			o.Requests = m.last.Requests
		}
	}
	// While all replicas load, requests fail at once, so their number says nothing. Those without room may never serve.
	isDown := o.Serving == 0 && !o.Asleep && !o.NoRoom
	// Replicas that are new to this Memory get a whole Delay to prove needless.
	floor := (o.Replicas + 1) / 2
	if !o.Complete || isDown || o.Replicas > m.last.Replicas {
		floor = o.Replicas
	}
	m.highs = m.highs.add(o.Time, o.All(), max(p.Delay, recently))
	m.lows = m.lows.add(o.Time, -o.All(), recently)
	m.floors = m.floors.add(o.Time, floor, p.Delay)
	m.backlog, m.last = m.backlog.follow(p, m.last, o), o
	return m
}
