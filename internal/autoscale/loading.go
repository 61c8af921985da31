package autoscale

import (
	"cmp"
	"time"
)

const (
	// assumedLoadingTime applies until a replica has been seen to load. It is short for a large model, because too long a time
	// would add no replicas, and so never be corrected.
	assumedLoadingTime = 2 * time.Minute
	// maxLoadingTime keeps a replica that has crashed for hours from being taken for the usual case.
	maxLoadingTime = 15 * time.Minute
)

// loading follows a scale-up, or a model that wakes, until the first of the new replicas serves.
type loading struct {
	// measured is how long that took the last time, or 0.
	measured time.Duration
	// began is zero at other times. from is the number of replicas that served then.
	began time.Time
	from  int
	// mayCancel says that all new replicas were added for what could be a single burst.
	mayCancel bool
}

// follow returns the state after one more Observation. forBurst says why replicas were added, if any were.
func (l loading) follow(last, o Observation, forBurst bool) loading {
	idle := loading{measured: l.measured}
	wereAdded := !last.Time.IsZero() && o.Replicas > last.Replicas
	if l.began.IsZero() {
		wakes := last.ScaledToZero && !o.ScaledToZero
		// With replicas that load already, it would not be known which of them is the next to serve.
		canBeTimed := wakes || wereAdded && last.Serving >= last.Replicas
		if !canBeTimed {
			return idle
		}
		l.began, l.from, l.mayCancel = last.Time, last.Serving, !wakes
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

// expected returns how long a replica would load if it was added now.
func (l loading) expected(now time.Time) time.Duration {
	expected := cmp.Or(l.measured, assumedLoadingTime)
	if !l.began.IsZero() {
		expected = max(expected, now.Sub(l.began))
	}
	return min(expected, maxLoadingTime)
}
