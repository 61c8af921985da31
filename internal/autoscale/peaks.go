package autoscale

import (
	"slices"
	"time"
)

// peaks tracks the maximum of a time series over a sliding window. It keeps only the values that are higher than all
// later values, so the first entry is both the oldest and the highest.
type peaks []peak

type peak struct {
	time  time.Time
	value int
}

// add returns a copy of ps that includes the new value, and omits the values that are older than keep.
func (ps peaks) add(now time.Time, value int, keep time.Duration) peaks {
	kept := slices.DeleteFunc(slices.Clone(ps), func(p peak) bool { return p.value <= value || now.Sub(p.time) > keep })
	return append(kept, peak{now, value})
}

// within returns the highest value that is not older than age, or 0 if there is none.
func (ps peaks) within(now time.Time, age time.Duration) int {
	for _, p := range ps {
		if now.Sub(p.time) <= age {
			return p.value
		}
	}
	return 0
}
