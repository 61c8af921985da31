package autoscale

import (
	"math"
	"slices"
	"time"
)

const (
	// These limit the time over which the trend of a backlog is taken. A younger backlog adds no replicas.
	minTrend, maxTrend = 8 * time.Second, time.Minute
	// rampOfReports is how long requests that come at once take to show in full, which must not look like growth.
	rampOfReports = 2 * time.Second
	// A growing backlog counts up to the offered load plus spareReplicas. The surplus works off the backlog,
	// and is there if the load goes on rising while the replicas load.
	spareReplicas = 4
)

// backlog follows the requests from a surge until the serving replicas are enough for them. It is zero at other times.
type backlog struct {
	began time.Time
	// settles is when its trend is known.
	settles time.Time
	trend   trend
	// hasPiledUp is false for requests that have come at once.
	hasPiledUp bool
}

func (b backlog) exists() bool { return len(b.trend) > 0 }

// chance returns by how much a number of requests can rise although the load is steady. That of independent clients varies by
// its square root, and the reports are rounded.
func chance(requests int) int {
	return min(max(int(3*math.Sqrt(float64(requests))), requests/5), requests/2)
}

// follow returns the backlog after one more Observation.
func (b backlog) follow(p Policy, last, o Observation) backlog {
	served, isNew := o.Serving*p.Target, !b.exists()
	switch {
	case o.Demand() <= served, isNew && o.Demand() <= served+chance(served):
		return backlog{}
	case !last.Complete && (isNew || o.Complete):
		// These requests may have piled up unseen, and for a long time.
		return backlog{began: o.Time.Add(-3 * maxTrend), settles: o.Time.Add(minTrend), trend: trend{o}, hasPiledUp: true}
	case isNew && last.Time.IsZero():
		return backlog{began: o.Time, trend: trend{o}} // See Fresh.
	case isNew:
		return backlog{began: o.Time, settles: o.Time.Add(rampOfReports + minTrend), trend: trend{o}}
	}
	b.trend = append(slices.Clip(b.trend), o).last(b.trendLength(o.Time))
	if !o.Time.Before(b.settles) && (b.trend.isGrowing(p) || b.trend.overflows()) {
		b.hasPiledUp = true
	}
	return b
}

// trendLength is as long as possible, since reports change in steps. For a backlog that has piled up it is shorter, so that
// the end of the growth shows soon.
func (b backlog) trendLength(now time.Time) time.Duration {
	age := now.Sub(b.began)
	length := age - rampOfReports
	if b.hasPiledUp {
		length = age / 3
	}
	return min(max(length, minTrend), maxTrend)
}

// counted returns the requests that may add replicas.
func (b backlog) counted(p Policy, loadingTime time.Duration) int {
	o := b.trend.newest()
	remaining := max(0, o.Demand()-b.trend.fallIn(loadingTime))
	isStanding := b.trend.length() >= b.trendLength(o.Time) && b.trend.isStanding(p)
	switch {
	case o.Time.Before(b.settles):
		return 0
	case !b.hasPiledUp, isStanding:
		return remaining
	case b.trend.isShrinking():
		return 0 // The replicas take all that arrives, and more.
	}
	limit := int(b.trend.offeredLoad(p))
	// While a model wakes, the lightest load piles up. That is no sign that it needs more replicas.
	if b.trend.oldest().Serving > 0 {
		limit += spareReplicas * p.Target
	}
	return min(remaining, max(0, limit))
}
