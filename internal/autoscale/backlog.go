package autoscale

import (
	"math"
	"slices"
	"time"
)

const (
	// minTrend and maxTrend bound the period over which a backlog's trend is measured. A backlog that is younger than
	// minTrend does not add replicas.
	minTrend, maxTrend = 8 * time.Second, time.Minute
	// reportRampUp is how long it takes for requests that arrive all at once to appear fully in the load reports. That
	// ramp-up must not be mistaken for a growing backlog.
	reportRampUp = 2 * time.Second
	// spareReplicas is how many replicas a growing backlog can add beyond those that the offered load needs. The spare
	// replicas clear the backlog, and are available if the load keeps rising while the replicas load.
	spareReplicas = 4
)

// backlog tracks a surge of requests from its beginning until the serving replicas can handle them. It is the zero
// value while there is no surge.
type backlog struct {
	began time.Time
	// settles is the time from which the backlog's trend counts as known.
	settles time.Time
	trend   trend
	// hasPiledUp is true if the backlog has, or may have, accumulated over time. It is false if the requests arrived
	// all at once.
	hasPiledUp bool
}

func (b backlog) exists() bool { return len(b.trend) > 0 }

// randomVariation returns how far a number of concurrent requests can rise while the load is steady. With independent
// clients, the number varies by its square root, and the load reports are also rounded.
func randomVariation(requests int) int {
	return min(max(int(3*math.Sqrt(float64(requests))), requests/5), requests/2)
}

// follow returns the backlog updated with the Observation o, where last is the previous Observation.
func (b backlog) follow(p Policy, last, o Observation) backlog {
	served, isNew := o.Serving*p.Target, !b.exists()
	switch {
	case o.Demand() <= served, isNew && o.Demand() <= served+randomVariation(served):
		return backlog{}
	case !last.Complete && (isNew || o.Complete):
		// The reports were incomplete, so these requests may have been piling up unobserved for a long time.
		return backlog{began: o.Time.Add(-3 * maxTrend), settles: o.Time.Add(minTrend), trend: trend{o}, hasPiledUp: true}
	case isNew && last.Time.IsZero():
		return backlog{began: o.Time, trend: trend{o}} // This is the first Observation of a History that Fresh has returned, so its requests count immediately.
	case isNew:
		return backlog{began: o.Time, settles: o.Time.Add(reportRampUp + minTrend), trend: trend{o}}
	}
	b.trend = append(slices.Clip(b.trend), o).last(b.trendLength(o.Time))
	if !o.Time.Before(b.settles) && (b.trend.isGrowing(p) || b.trend.overflows()) {
		b.hasPiledUp = true
	}
	return b
}

// trendLength returns the period over which the backlog's trend is measured. The period is as long as possible, because
// the reported numbers change in steps. It is shorter for a backlog that has piled up, so that the end of the growth is
// noticed quickly.
func (b backlog) trendLength(now time.Time) time.Duration {
	age := now.Sub(b.began)
	length := age - reportRampUp
	if b.hasPiledUp {
		length = age / 3
	}
	return min(max(length, minTrend), maxTrend)
}

// counted returns how many requests count toward a scale-up while the backlog exists. That depends on whether the
// backlog is steady, growing or shrinking.
func (b backlog) counted(p Policy, loadingTime time.Duration) int {
	o := b.trend.newest()
	remaining := max(0, o.Demand()-b.trend.fallIn(loadingTime))
	isSteady := b.trend.length() >= b.trendLength(o.Time) && b.trend.isSteady(p)
	switch {
	case o.Time.Before(b.settles):
		return 0
	case !b.hasPiledUp, isSteady:
		return remaining
	case b.trend.isShrinking():
		return 0 // The serving replicas finish requests faster than new requests arrive.
	}
	limit := int(b.trend.offeredLoad(p))
	// During a cold start, even the lightest load piles up, which does not mean that the model needs more replicas.
	if b.trend.oldest().Serving > 0 {
		limit += spareReplicas * p.Target
	}
	return min(remaining, max(0, limit))
}
