// Package concurrency finds how much work a server really takes at once.
//
// A flag, or the engine itself, states an upper bound on its sequences. Most engines are full long before that, because their cache
// is, or because they cannot read prompts any faster. When that happens depends on the traffic, and the only sure sign is that
// requests keep waiting in an engine that makes progress. Three numbers follow from that:
//
//   - The window limits the prompts that the queue lets wait in the engine. See window.go.
//   - The slots limit the sequences that the queue gives the engine. They follow one engine within seconds, as this file describes.
//   - The size is for the autoscaler and the status. It is the stated one, unless the servers were full with traffic like the
//     present one. See siblings.go.
//
// The slots are found much as TCP finds its window. While requests keep waiting in the engine, the slots fall to the sequences that
// it runs. While none waits there and all slots are wanted, they grow, in steps that double. For an engine with --max-num-seqs 64
// and a cache for 10 requests, a flood gives 64, 64, 32, 16, 10 slots in five seconds. From then on they alternate between 10
// and 11.
//
// The slots do not fall for an engine that is only busy with prompts. Such an engine runs few sequences but has room for many, and a
// chat needs that room for its answers.
//
// Each data plane does all this for itself. They agree closely, because the engine counts the requests of all of them.
package concurrency

import (
	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// Requests keep waiting if this many readings in a row show some. Any request waits for the end of the engine's step.
	fullReadings = 3
	// The first step of growth is the slots divided by this.
	firstStepDivisor = 16
	// calmSeconds is how long the slots must have had no reason to change before they return to their usual number.
	calmSeconds = 10
	// jamReadings is about how many readings with waiting requests show what the engine is busy with. They must span a long prompt,
	// which the engine counts only at its end.
	jamReadings = 16
	// fullCache is the cacheNeed from which the cache is the limit even while the engine mostly reads prompts.
	fullCache = 0.8
)

// Estimate is what is known of one server.
type Estimate struct {
	group *group
	// flag is what the container states, and stated what holds after the engine has had its say.
	flag, stated demand.Size
	slots        int
	// step is the last growth of slots, or 0.
	step int
	// jammed counts the readings in a row in which requests waited, and restless the seconds until the server is calm.
	jammed, restless int
	// jam has fading sums of the input and output of the readings in which requests waited.
	jam sample
	// cacheNeed is a fading maximum of the part of the cache that one more sequence would have filled in these readings. A single
	// reading can fall between the end of one sequence and the start of the next.
	cacheNeed float64
	// last is the previous reading, or nil.
	last   *loadmetrics.Reading
	window window
}

// Slots returns those that a queue should fill now. A server without a flag has one until it has been asked.
func (e *Estimate) Slots() int { return max(1, e.slots) }

// Size returns the one to report.
func (e *Estimate) Size() demand.Size { return e.group.sizeOf(e.stated) }

// state takes the size that an engine reports or is believed to have. Only a report outranks a flag: SGLang lowers the
// value of its flag to what its memory allows.
func (e *Estimate) state(size demand.Size) {
	contradictsFlag := size.Origin == demand.Reported && size.Slots != e.flag.Slots
	if e.flag.IsKnown() && !contradictsFlag {
		size = e.flag
	}
	if size != e.stated {
		e.group.state(size)
		e.stated, e.slots = size, e.group.roomOf(size)
	}
}

// ceiling returns the most that a server can run. The default of vLLM is higher on large GPUs.
func ceiling(stated demand.Size) int {
	if stated.Origin == demand.VLLMDefault {
		return stated.Slots * loadmetrics.VLLMLargeGPUFactor
	}
	return stated.Slots
}

// add takes the next reading. wantsMore says that the queue has a use for more slots on this server, and holdsRequests that the
// window keeps requests in the queue.
func (e *Estimate) add(r loadmetrics.Reading, wantsMore, holdsRequests bool) {
	before, last := e.slots, e.last
	e.state(r.Size)
	e.last = &r
	if last == nil {
		last = &r
	} else if r.StalledSince(*last) {
		return // What waits in a frozen engine says nothing about its size.
	}
	wantsMore = wantsMore && e.slots == before // The queue has not tried a new size yet.
	did := sampleOf(r, *last)
	switch {
	case r.Waiting > 0:
		e.followJam(r, did)
	case wantsMore || r.Running >= e.slots:
		e.grow()
	default:
		e.calmDown()
	}
	e.slots = min(max(1, e.slots, r.Running), ceiling(e.stated))
	if holdsRequests {
		did.withWaiting = 1 // Without the window, these requests would wait in the engine.
	}
	e.group.add(did)
}

// addIdle stands for a second in which a server works, and shows no requests.
func (e *Estimate) addIdle() {
	e.group.add(sample{readings: 1})
	e.calmDown()
}

// followJam is for a reading in which requests wait.
func (e *Estimate) followJam(r loadmetrics.Reading, did sample) {
	e.jammed, e.step, e.restless = e.jammed+1, 0, calmSeconds
	e.jam.input += did.input - e.jam.input/jamReadings
	e.jam.output += did.output - e.jam.output/jamReadings
	withOneMore := r.Cache + r.Cache/float64(max(1, r.Running))
	e.cacheNeed = max(withOneMore, e.cacheNeed-e.cacheNeed/jamReadings)
	switch {
	case e.jammed < fullReadings:
	case e.jam.isMostlyPrompts() && e.cacheNeed < fullCache:
		e.slots = max(e.slots, e.stated.Slots)
	default:
		// This at most halves what the engine has. Requests that end within one step hardly ever show as running, so their slots
		// must stop falling as soon as the waiting does.
		e.slots = max(r.Running, min(e.slots, r.Running+r.Waiting)/2)
	}
}

func (e *Estimate) grow() {
	e.jammed, e.restless = 0, calmSeconds
	e.step = min(e.slots, max(1, e.slots/firstStepDivisor, 2*e.step))
	e.slots += e.step
}

func (e *Estimate) calmDown() {
	e.jammed, e.step, e.restless = 0, 0, max(0, e.restless-1)
	if e.restless == 0 {
		e.slots, e.jam, e.cacheNeed = e.group.roomOf(e.stated), sample{}, 0
	}
}
