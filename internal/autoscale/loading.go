package autoscale

import (
	"cmp"
	"time"
)

const (
	// assumedLoadingTime is used until a replica's loading time has been measured. It is deliberately short for a large
	// model. An estimate that is too long would prevent scale-ups, and without a scale-up the estimate would never be
	// corrected.
	assumedLoadingTime = 2 * time.Minute
	// maxLoadingTime caps the expected loading time, so that a replica that crashed for hours before it served is not
	// treated as typical.
	maxLoadingTime = 15 * time.Minute
)

// loading tracks a scale-up or a cold start until the first new replica serves, in order to measure the loading time.
type loading struct {
	// measured is the last measured loading time, or 0 if there is no measurement yet.
	measured time.Duration
	// began is when the tracked scale-up or cold start began, or zero if none is being tracked. from is the number of
	// replicas that were serving at that time.
	began time.Time
	from  int
	// mayCancel is true if all new replicas were added for what could be a single burst, so that they may be removed as
	// soon as the burst ends.
	mayCancel bool
}

// follow returns the state updated with the Observation o. If replicas were added since the last Observation, forBurst
// says whether they were added for what could be a single burst of requests.
func (l loading) follow(last, o Observation, forBurst bool) loading {
	idle := loading{measured: l.measured}
	wereAdded := !last.Time.IsZero() && o.Replicas > last.Replicas
	if l.began.IsZero() {
		isColdStart := last.ScaledToZero && !o.ScaledToZero
		// If other replicas are already loading, the time cannot be measured, because it is unknown which replica will
		// serve next.
		canBeTimed := isColdStart || wereAdded && last.Serving >= last.Replicas
		if !canBeTimed {
			return idle
		}
		l.began, l.from, l.mayCancel = last.Time, last.Serving, !isColdStart
	}
	switch {
	case o.Replicas <= l.from || o.LacksCapacity || o.ScaledToZero:
		return idle
	case o.Serving > l.from:
		return loading{measured: o.Time.Sub(l.began)}
	case wereAdded && !forBurst, o.Replicas < last.Replicas, o.Serving < l.from, !o.Complete:
		l.mayCancel = false
	}
	return l
}

// expected returns how long a replica that is added now is expected to take to load.
func (l loading) expected(now time.Time) time.Duration {
	expected := cmp.Or(l.measured, assumedLoadingTime)
	if !l.began.IsZero() {
		expected = max(expected, now.Sub(l.began))
	}
	return min(expected, maxLoadingTime)
}
