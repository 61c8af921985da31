// Package concurrency estimates how much work a model server can really handle at once, so that the queue does not
// overload the server and the autoscaler knows its capacity.
//
// A command-line flag, or the engine itself, states an upper bound on concurrent sequences. Most engines are saturated
// long before that, because their KV cache is full or because they cannot process prompts any faster. When that happens
// depends on the traffic, and the only reliable sign is that requests keep waiting in an engine that is making
// progress. The package derives three numbers from that sign:
//
//   - The window limits the size of the prompts that the queue lets wait inside the engine. See window.go.
//   - The slots limit the number of sequences that the queue sends to the engine. They adapt to a single engine within
//     seconds, as described below.
//   - The size is the capacity that is reported to the autoscaler and in the status. It equals the stated bound, unless
//     traffic like the current traffic has saturated the servers. See siblings.go.
//
// The slots adapt much like TCP's congestion window. While requests keep waiting in the engine, the slots fall to the
// number of sequences that it runs. While no request waits there and all slots are in demand, the slots grow in steps
// that double. For an engine with --max-num-seqs 64 and a cache for 10 requests, a flood of requests gives 64, 64, 32,
// 16 and 10 slots in five seconds. From then on, the slots alternate between 10 and 11.
//
// The slots do not fall for an engine that is only busy processing prompts. Such an engine runs few sequences but has
// capacity for many, and chat traffic needs that capacity to generate its responses.
//
// Each proxy Pod computes these numbers independently. The Pods agree closely, because the engine's metrics count the
// requests of all of them.
package concurrency

import (
	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// fullReadings is how many consecutive readings must show waiting requests before the engine counts as saturated.
	// One reading is not enough, because every request waits for the end of the engine's current step.
	fullReadings = 3
	// firstStepDivisor determines the first growth step, which is the number of slots divided by this value.
	firstStepDivisor = 16
	// calmSeconds is how many seconds must pass without a reason to raise or lower the number of slots before that
	// number returns to its usual value.
	calmSeconds = 10
	// backlogReadings is roughly how many readings with waiting requests are averaged to decide what the engine is busy
	// with. These readings must span the processing of a long prompt, because the engine counts a prompt's tokens only
	// when it has finished that prompt.
	backlogReadings = 16
	// fullCache is the threshold for cacheNeed at which the KV cache counts as the bottleneck, even while the engine
	// mostly processes prompts.
	fullCache = 0.8
)

// Estimate tracks the estimated slots, size and prompt window of one server.
type Estimate struct {
	group *group
	// flag is the size that the container's command line states. stated is the size in effect after the engine's own
	// report has been taken into account.
	flag, stated demand.Size
	slots        int
	// step is the number of slots that the last reading added, or 0 if the slots are not growing.
	step int
	// backlogStreak counts the consecutive readings in which requests waited in the engine. secondsUntilReset counts
	// down to when the slots return to their usual number.
	backlogStreak, secondsUntilReset int
	// backlogTokens holds decaying sums of the input and output tokens of the readings in which requests waited.
	backlogTokens sample
	// cacheNeed is the fraction of the KV cache that would be full with one more sequence. It is a decaying maximum
	// over the readings in which requests waited. A single reading is not enough, because it can fall between the end
	// of one sequence and the start of the next.
	cacheNeed float64
	// last is the previous reading, or nil before the first.
	last   *loadmetrics.Reading
	window window
}

// Slots returns how many sequences the queue should currently send to the server. A server whose size is not yet known
// from a flag or a poll has one slot.
func (e *Estimate) Slots() int { return max(1, e.slots) }

// Size returns the server's capacity for this proxy Pod's load report.
func (e *Estimate) Size() demand.Size { return e.group.sizeOf(e.stated) }

// setStated records the size that an engine reports or is assumed to have, and resets the slots if that changes the
// stated size. A size from the engine's flag takes precedence over an assumed size, but not over a reported size,
// because SGLang lowers the value of its flag to what its memory allows.
func (e *Estimate) setStated(size demand.Size) {
	contradictsFlag := size.Origin == demand.Reported && size.Slots != e.flag.Slots
	if e.flag.IsKnown() && !contradictsFlag {
		size = e.flag
	}
	if size != e.stated {
		e.group.setStated(size)
		e.stated, e.slots = size, e.group.usualSlots(size)
	}
}

// ceiling returns the maximum number of sequences that a server with the stated size can run. It exceeds the stated
// size if that is vLLM's default, because vLLM uses a higher default on large GPUs.
func ceiling(stated demand.Size) int {
	if stated.Origin == demand.VLLMDefault {
		return stated.Slots * loadmetrics.VLLMLargeGPUFactor
	}
	return stated.Slots
}

// add adapts the slots to the next reading. wantsMore is true if the queue could use more slots on this server.
// queuesRequests is true if the server's prompt window is keeping requests in the proxy's queue.
func (e *Estimate) add(r loadmetrics.Reading, wantsMore, queuesRequests bool) {
	before, last := e.slots, e.last
	e.setStated(r.Size)
	e.last = &r
	if last == nil {
		last = &r
	} else if r.StalledSince(*last) {
		return // Requests that wait in a frozen engine say nothing about its capacity.
	}
	wantsMore = wantsMore && e.slots == before // If the slots have just changed, the queue has not tried them yet.
	did := sampleOf(r, *last)
	switch {
	case r.Waiting > 0:
		e.adaptToBacklog(r, did)
	case wantsMore || r.Running >= e.slots:
		e.grow()
	default:
		e.calmDown()
	}
	e.slots = min(max(1, e.slots, r.Running), ceiling(e.stated))
	if queuesRequests {
		did.withWaiting = 1 // Count this reading as having waiting requests. Without the prompt window, the queued requests would be waiting in the engine.
	}
	e.group.add(did)
}

// addIdle records a second without a reading, in which the server is assumed to be healthy and idle.
func (e *Estimate) addIdle() {
	e.group.add(sample{readings: 1})
	e.calmDown()
}

// adaptToBacklog handles a metrics reading that shows requests waiting in the engine. Once this backlog has lasted for
// fullReadings readings, it moves the number of slots closer to the number of running sequences, unless the engine is
// only busy processing prompts.
func (e *Estimate) adaptToBacklog(r loadmetrics.Reading, did sample) {
	e.backlogStreak, e.step, e.secondsUntilReset = e.backlogStreak+1, 0, calmSeconds
	e.backlogTokens.input += did.input - e.backlogTokens.input/backlogReadings
	e.backlogTokens.output += did.output - e.backlogTokens.output/backlogReadings
	withOneMore := r.Cache + r.Cache/float64(max(1, r.Running))
	e.cacheNeed = max(withOneMore, e.cacheNeed-e.cacheNeed/backlogReadings)
	switch {
	case e.backlogStreak < fullReadings:
	case e.backlogTokens.isMostlyPrompts() && e.cacheNeed < fullCache:
		e.slots = max(e.slots, e.stated.Slots)
	default:
		// One metrics reading can at most halve the number of sequences in the engine. Requests that finish within one
		// engine step rarely appear as running. For such traffic, the number of slots must therefore stop falling as
		// soon as requests stop waiting.
		e.slots = max(r.Running, min(e.slots, r.Running+r.Waiting)/2)
	}
}

func (e *Estimate) grow() {
	e.backlogStreak, e.secondsUntilReset = 0, calmSeconds
	e.step = min(e.slots, max(1, e.slots/firstStepDivisor, 2*e.step))
	e.slots += e.step
}

func (e *Estimate) calmDown() {
	e.backlogStreak, e.step, e.secondsUntilReset = 0, 0, max(0, e.secondsUntilReset-1)
	if e.secondsUntilReset == 0 {
		e.slots, e.backlogTokens, e.cacheNeed = e.group.usualSlots(e.stated), sample{}, 0
	}
}
