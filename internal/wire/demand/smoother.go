package demand

import "math"

const (
	// detectionIntervals sets how quickly a smoothed count follows a change. If the samples exceed the count's
	// tolerance by as much as the expected noise, the count adopts the new value after this many Intervals.
	detectionIntervals = 4
	// constantSamples lets a smoothed count follow even a small change. After this many consecutive samples near the
	// same whole number, the count adopts that number.
	constantSamples = 15
	// rateSamples is the approximate number of samples over which the rate of finished requests is averaged.
	rateSamples = 10
)

// Sample contains the unsmoothed request measurements for one role during one Interval.
type Sample struct {
	// Open and Waiting are time-averaged request counts. Finished is a rate in requests per second.
	Open, Waiting, Finished float64
	// TurnedAway and Seconds have the same meaning as the fields of Requests with these names.
	TurnedAway, Seconds float64
}

// Smoother converts constantly changing samples into Requests values that rarely change, because every change causes a
// write to the API server. The zero value is ready for use.
type Smoother struct {
	open, waiting, turnedAway level
	finished                  float64
	// The levels field holds the smoothed counts from which the reported field was computed. The reported field is
	// updated only when these counts change.
	levels, reported Requests
}

// Add records the next Sample, and returns the Requests to report.
func (s *Smoother) Add(sample Sample) Requests {
	s.finished += (sample.Finished - s.finished) / rateSamples
	levels := Requests{Open: s.open.add(sample.Open), Waiting: s.waiting.add(sample.Waiting), TurnedAway: s.turnedAway.add(sample.TurnedAway)}
	if levels == s.levels {
		return s.reported
	}
	s.levels, s.reported = levels, levels
	if levels.All() > 0 {
		s.reported.Finished = math.Round(100*s.finished) / 100
	}
	if levels.Waiting > 0 {
		s.reported.Seconds = math.Ceil(100*sample.Seconds) / 100
	}
	return s.reported
}

// level smooths one count with a CUSUM test. It accumulates how far the samples deviate beyond a tolerance, and adopts
// the latest sample when that sum is more than chance can explain. For example, it follows a step from 24 to 96 at the
// first sample, and a step from 24 to 30 at the sixth. A value that stays constant is not noise, so level adopts it
// however small the difference is.
type level struct {
	value int
	// above and below are the accumulated upward and downward deviations.
	above, below float64
	// The constant field is a whole number, and the same field counts the consecutive samples that were close to that
	// number.
	constant, same int
}

// tolerance returns how far the true count can be from a smoothed value without causing an update.
func tolerance(value int) float64 { return max(0.75, float64(value)/10) }

func (l *level) add(sample float64) int {
	// The number of requests from independent clients fluctuates by about the square root of that number. For a long
	// backlog, this noise is far less than the tolerance. The smaller of the two is used, because the autoscaler must
	// quickly see whether such a backlog is growing or shrinking.
	noise := math.Sqrt(float64(max(1, l.value)))
	difference, slack := sample-float64(l.value), min(noise, tolerance(l.value))
	l.above, l.below = max(0, l.above+difference-slack), max(0, l.below-difference-slack)
	l.same++
	if math.Abs(sample-float64(l.constant)) > 0.1 {
		l.constant, l.same = int(math.Round(sample)), 1
	}
	if max(l.above, l.below) >= detectionIntervals*noise || l.same >= constantSamples {
		l.value, l.above, l.below = int(math.Round(sample)), 0, 0
	}
	return l.value
}

// SlotClaimSmoother smooths the number of slots in a Claim, so that the Claim rarely changes. The zero value is ready
// for use.
type SlotClaimSmoother struct {
	level      level
	lastSample float64
}

// Add records the mean number of slots that were needed in the last Interval, and returns how many slots to claim.
//
// While slots are scarce, a slot that is claimed needlessly stays empty although requests are waiting. So if scarce is
// true, the claimed number is rounded down, and it follows even a small change as soon as two samples show that change.
func (s *SlotClaimSmoother) Add(sample float64, scarce bool) int {
	// A client that sends requests one after another leaves short gaps between them, but still needs a whole slot.
	const gaps = 0.2
	low, high := min(sample, s.lastSample), max(sample, s.lastSample)
	s.lastSample = sample
	claimed := float64(s.level.add(sample))
	if high == 0 {
		// Drop the claim after two empty samples. Otherwise a small claim would outlast its requests by many seconds,
		// and slow down a burst of requests in another proxy Pod.
		s.level = level{}
		return 0
	}
	if !scarce {
		return s.level.value
	}
	slack := max(2*gaps, claimed/20)
	if low+gaps >= claimed+max(1, slack) {
		s.level = level{value: int(low + gaps)}
	} else if high < claimed-slack {
		s.level = level{value: int(high + gaps)}
	}
	return s.level.value
}
