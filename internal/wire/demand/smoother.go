package demand

import "math"

const (
	// patience is how many Intervals a level waits for a difference that is as large as the noise.
	patience = 4
	// constantSamples is how many samples with the same whole number make it exact.
	constantSamples = 15
	// rateSamples is about how many samples the rate of finished requests remembers.
	rateSamples = 10
)

// Sample is what happened to the requests of a role in one Interval.
type Sample struct {
	// Open and Waiting are means over time, and Finished is a rate: requests in a second.
	Open, Waiting, Finished float64
	// TurnedAway and Seconds are as in Requests.
	TurnedAway, Seconds float64
}

// Smoother turns samples, which change all the time, into Requests that change rarely: each change is a write to the API
// server. The zero value is ready for use.
type Smoother struct {
	open, waiting, turnedAway level
	finished                  float64
	// levels are those of the last report, which changes only with them.
	levels, reported Requests
}

// Add takes the next Sample, and returns what to report.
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

// level adds up how far its samples are beyond a tolerance, and follows them when that sum is more than chance explains (a
// CUSUM test). So it follows a step from 24 to 96 with the first sample, and one from 24 to 30 with the sixth. A number
// that stays constant is no chance, so it follows that however small the difference is.
type level struct {
	value int
	// above and below are the sums for both directions.
	above, below float64
	// same is the number of samples in a row that were close to the whole number constant.
	constant, same int
}

// tolerance is how far the truth can stay from the value of a level.
func tolerance(value int) float64 { return max(0.75, float64(value)/10) }

func (s *level) add(sample float64) int {
	// The number of requests of independent clients varies by its square root. For a long backlog that is far less than the
	// tolerance, and the autoscaler must see soon whether such a backlog grows or shrinks.
	noise := math.Sqrt(float64(max(1, s.value)))
	difference, slack := sample-float64(s.value), min(noise, tolerance(s.value))
	s.above, s.below = max(0, s.above+difference-slack), max(0, s.below-difference-slack)
	s.same++
	if math.Abs(sample-float64(s.constant)) > 0.1 {
		s.constant, s.same = int(math.Round(sample)), 1
	}
	if max(s.above, s.below) >= patience*noise || s.same >= constantSamples {
		s.value, s.above, s.below = int(math.Round(sample)), 0, 0
	}
	return s.value
}

// SlotClaimSmoother is a Smoother for the slots of a Claim. The zero value is ready for use.
type SlotClaimSmoother struct {
	level      level
	lastSample float64
}

// Add takes the mean number of slots in the last Interval, and returns how many to claim.
//
// While slots are scarce, each one that is claimed in vain stays empty although requests wait. Then the claim also follows
// a small change as soon as two samples show it, and is rounded down.
func (s *SlotClaimSmoother) Add(sample float64, scarce bool) int {
	// A client that sends one request after another leaves short gaps, and still needs a whole slot.
	const gaps = 0.2
	low, high := min(sample, s.lastSample), max(sample, s.lastSample)
	s.lastSample = sample
	claimed := float64(s.level.add(sample))
	if high == 0 {
		// Otherwise a small claim would outlast its requests by many seconds, and hold up a flood in another data plane.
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
