package concurrency

import (
	"math"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// promptsPerOutput is the least number of tokens that an engine which is busy with prompts reads for each that it generates. A
// pass reads 2,048 or more, so with a lower number the engine runs hundreds of sequences.
const promptsPerOutput = 10

// sample is a sum of readings.
type sample struct {
	// withWork counts the readings with sequences or output, and withWaiting those in which requests waited.
	readings, withWork, withWaiting int
	running                         int
	// worked is running, but at least 1 for a reading with output: a request that ends within one step never shows as running.
	worked               float64
	cache, input, output float64
}

func sampleOf(r, previous loadmetrics.Reading) sample {
	s := sample{readings: 1, running: r.Running, worked: float64(r.Running), cache: r.Cache}
	// A counter begins at 0 again when its engine restarts.
	s.input, s.output = max(0, r.Input-previous.Input), max(0, r.Output-previous.Output)
	if r.Waiting > 0 {
		s.withWaiting = 1
	}
	if s.output > 0 {
		s.worked = max(1, s.worked)
	}
	s.withWork = int(min(1, s.worked))
	return s
}

func sum(samples ...sample) (all sample) {
	for _, s := range samples {
		all.readings += s.readings
		all.withWork += s.withWork
		all.withWaiting += s.withWaiting
		all.running += s.running
		all.worked += s.worked
		all.input += s.input
		all.output += s.output
		all.cache += s.cache
	}
	return all
}

// isFull reports whether requests waited in most servers. If they wait only in a few, the others have room for them.
func (s sample) isFull() bool { return 2*s.withWaiting > s.readings }

// fillsCache asks only for half, since one long prompt can wait beside a cache that is half empty.
func (s sample) fillsCache() bool { return 2*s.cache > float64(s.readings) }

// isMostlyPrompts tells engines that are busy with prompts from those that run few sequences for another reason, such as a
// limit in a file that Gangway cannot read.
func (s sample) isMostlyPrompts() bool { return s.input > promptsPerOutput*s.output }

func (s sample) isIdle() bool { return s.withWork+s.withWaiting == 0 }

// meanRunning and meanOutput count only the readings with work, so that a quiet time does not hide what follows it.
func (s sample) meanRunning() float64 { return float64(s.running) / float64(max(1, s.withWork)) }

func (s sample) meanOutput() float64 { return s.output / float64(max(1, s.withWork)) }

// trafficPerServer returns a sample with only the numbers for traffic, as one server has them.
func (s sample) trafficPerServer() sample {
	n := float64(s.readings)
	return sample{worked: s.worked / n, input: s.input / n, output: s.output / n}
}

func (s sample) traffic() demand.Traffic {
	return demand.Traffic{Pace: ratio(s.output, s.worked), Prompt: ratio(s.input, s.output)}
}

// ratio returns a number that is short and valid in a report, whatever an engine has sent.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return math.Round(100*min(a/b, demand.MaxSlots)) / 100
}
