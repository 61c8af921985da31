package simulation

import (
	"flag"
	"iter"
	"testing"
	"time"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the first seed of the tests with seeds")
	seeds     = flag.Uint64("seeds", 0, "how many seeds they run at least; 0: their own number, which is lower with -short")
	soak      = flag.Duration("soak", 0, "how long the tests with seeds run at least, in total")
)

// The tests with seeds divide the time of a soak in these fractions.
const soakOfLives, soakOfScenarios, soakOfEachRollout = 0.6, 0.19, 0.03

// seedsFor returns the seeds of a test that has so many with and without -short, and that gets a fraction of a soak.
func seedsFor(short, full uint64, fractionOfSoak float64) iter.Seq[uint64] {
	count, began := full, time.Now()
	if testing.Short() {
		count = short
	}
	if *seeds > 0 {
		count = *seeds
	}
	return func(yield func(uint64) bool) {
		for n := uint64(0); n < count || time.Since(began).Seconds() < fractionOfSoak*soak.Seconds(); n++ {
			if !yield(*firstSeed + n) {
				return
			}
		}
	}
}
