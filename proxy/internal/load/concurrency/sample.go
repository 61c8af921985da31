package concurrency

import (
	"math"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// promptsPerOutput is the ratio of prompt tokens to generated tokens above which an engine counts as busy with prompts.
// One forward pass reads 2,048 prompt tokens or more, so a lower ratio means that the engine is running hundreds of
// sequences.
const promptsPerOutput = 10

// sample is the sum of one or more readings of engine metrics.
type sample struct {
	// readings is the number of readings in the sum. withWork counts the readings that showed running sequences or
	// output, and withWaiting counts the readings that showed waiting requests.
	readings, withWork, withWaiting int
	running                         int
	// The worked field sums the running sequences, as the running field does, but counts at least 1 for a reading with
	// output. That is needed because a request that finishes within one engine step never appears as running.
	worked               float64
	cache, input, output float64
}

func sampleOf(r, previous loadmetrics.Reading) sample {
	s := sample{readings: 1, running: r.Running, worked: float64(r.Running), cache: r.Cache}
	// The engine's counters start from 0 again when it restarts.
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

// isFull reports whether most servers had waiting requests, which means more than half of the readings in the sample.
// Waiting requests on only a few servers do not count, because the other servers still have capacity for them.
func (s sample) isFull() bool { return 2*s.withWaiting > s.readings }

// fillsCache reports whether the KV cache was more than half full on average. Half is enough, because one long prompt
// may have to wait while the cache is half empty.
func (s sample) fillsCache() bool { return 2*s.cache > float64(s.readings) }

// isMostlyPrompts reports whether the engines mainly processed prompts instead of generating output. This distinguishes
// engines that run few sequences because they are busy with prompts from engines that do so for another reason, such as
// a limit in a file that Gangway cannot read.
func (s sample) isMostlyPrompts() bool { return s.input > promptsPerOutput*s.output }

func (s sample) isIdle() bool { return s.withWork+s.withWaiting == 0 }

// meanRunning returns the mean number of running sequences. Like meanOutput, it averages over only the readings with
// work, so that a quiet period does not hide the traffic that follows it.
func (s sample) meanRunning() float64 { return float64(s.running) / float64(max(1, s.withWork)) }

func (s sample) meanOutput() float64 { return s.output / float64(max(1, s.withWork)) }

// trafficPerServer returns a sample that contains only the fields that the traffic method needs, averaged per reading
// so that they describe a single server.
func (s sample) trafficPerServer() sample {
	n := float64(s.readings)
	return sample{worked: s.worked / n, input: s.input / n, output: s.output / n}
}

func (s sample) traffic() demand.Traffic {
	return demand.Traffic{Pace: ratio(s.output, s.worked), Prompt: ratio(s.input, s.output)}
}

// ratio returns a/b, capped and rounded to two decimals, or 0 if b is 0. This keeps the number short and valid in a
// load report, whatever values an engine has sent.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return math.Round(100*min(a/b, demand.MaxSlots)) / 100
}
