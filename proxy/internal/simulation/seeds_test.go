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

// These are the fractions of the -soak duration that each seeded test gets.
const soakOfLives, soakOfScenarios, soakOfEachRollout = 0.6, 0.19, 0.03

// seedsFor returns the seeds for a test. short and full are the numbers of seeds with and without -short, unless -seeds
// overrides them. It yields further seeds until the test's fraction of the -soak duration has passed.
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
