package autoscale

import (
	"slices"
	"time"
)

// peaks are the values of a series that no later one has reached, the oldest and highest first.
type peaks []peak

type peak struct {
	time  time.Time
	value int
}

// add returns a copy with one more value, and without those that are older than keep.
func (ps peaks) add(now time.Time, value int, keep time.Duration) peaks {
	kept := slices.DeleteFunc(slices.Clone(ps), func(p peak) bool { return p.value <= value || now.Sub(p.time) > keep })
	return append(kept, peak{now, value})
}

// within returns the highest value that is not older than age.
func (ps peaks) within(now time.Time, age time.Duration) int {
	for _, p := range ps {
		if now.Sub(p.time) <= age {
			return p.value
		}
	}
	return 0
}
