package simulation

import (
	"flag"
	"iter"
	"testing"
	"time"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the first seed of TestLives and TestRandomScenarios")
	seeds     = flag.Uint64("seeds", 0, "how many seeds they run at least; 0: their own number, which is lower with -short")
	soak      = flag.Duration("soak", 0, "how long each of them goes on with further seeds")
)

// seedsFor returns the seeds of a test that has so many with and without -short.
func seedsFor(short, full uint64) iter.Seq[uint64] {
	count, began := full, time.Now()
	if testing.Short() {
		count = short
	}
	if *seeds > 0 {
		count = *seeds
	}
	return func(yield func(uint64) bool) {
		for n := uint64(0); n < count || time.Since(began) < *soak; n++ {
			if !yield(*firstSeed + n) {
				return
			}
		}
	}
}
