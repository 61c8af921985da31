// Package sizing finds how many sequences a server really runs at once.
//
// A flag, or the engine itself, states an upper bound. Most engines are full long before it, because their cache is, or because
// they cannot read prompts any faster. When that happens depends on the traffic, and the only sure sign is that requests keep
// waiting in an engine that makes progress. Two numbers follow from that:
//
//   - The slots are for the queue. They follow one engine within seconds, as this file describes.
//   - The size is for the autoscaler and the status. It is the stated one, unless the servers were full with traffic like the
//     present one. See siblings.go.
//
// The slots are found much as TCP finds its window. While requests keep waiting in the engine, they fall to those that it runs.
// While none waits there and all slots are wanted, they grow, in steps that double. Otherwise they return to the size. For an
// engine with --max-num-seqs 64 and a cache for 10 requests, a flood gives 64, 64, 32, 16, 10 slots in five seconds. From then
// on they alternate between 10 and 11.
//
// The highest priority is exempt while prompts are the limit. See Estimate.TopSlots.
//
// Each data plane does this for itself. They agree closely, because the engine counts the requests of all of them.
package sizing

import (
	"github.com/gangway-serving/gangway/internal/inference/occupancy"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// Requests keep waiting if this many readings in a row show some. Any request waits for the end of the engine's step.
	fullReadings = 3
	// The first step of growth is the slots divided by this.
	firstStepDivisor = 16
	// calmSeconds is how long the slots must have had no reason to change before they return to the size.
	calmSeconds = 10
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
	// last is the previous reading, or nil.
	last *occupancy.Reading
}

// Slots returns those that a queue should fill now. A server without a flag has one until it has been asked.
func (e *Estimate) Slots() int { return max(1, e.slots) }

// TopSlots returns those for the highest priority. An engine that is busy with prompts runs few sequences, but has room for
// many. A chat needs that room for its answers, and would starve on an equal share of the few. So the few bind only the requests
// that a higher priority may want to pass.
func (e *Estimate) TopSlots() int { return max(e.Slots(), e.group.roomBesidePrompts(e.stated)) }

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
		e.stated, e.slots = size, e.group.sizeOf(size).Slots
	}
}

// ceiling returns the most that a server can run. The default of vLLM is higher on large GPUs.
func ceiling(stated demand.Size) int {
	if stated.Origin == demand.VLLMDefault {
		return stated.Slots * occupancy.VLLMLargeGPUFactor
	}
	return stated.Slots
}

// add takes the next reading. wantsMore says that the queue has a use for more slots on this server.
func (e *Estimate) add(r occupancy.Reading, wantsMore bool) {
	before, last := e.slots, e.last
	e.state(r.Size)
	e.last = &r
	if last == nil {
		last = &r
	} else if r.StandsStillSince(*last) {
		return // What waits in a frozen engine says nothing about its size.
	}
	wantsMore = wantsMore && e.slots == before // The queue has not tried a new size yet.
	switch {
	case r.Waiting > 0:
		e.shrink(r)
	case wantsMore || r.Running >= e.slots:
		e.grow()
	default:
		e.calmDown()
	}
	e.slots = min(max(1, e.slots, r.Running), ceiling(e.stated))
	e.group.add(sampleOf(r, *last, e.slots))
}

// addIdle stands for a second in which a server works, and shows no requests.
func (e *Estimate) addIdle() {
	e.group.add(sample{readings: 1})
	e.calmDown()
}

// shrink at most halves what the engine has. Requests that end within one step, such as embeddings, hardly ever show as
// running, so their slots must stop falling as soon as the waiting does.
func (e *Estimate) shrink(r occupancy.Reading) {
	e.jammed, e.step, e.restless = e.jammed+1, 0, calmSeconds
	if e.jammed >= fullReadings {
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
		e.slots = e.Size().Slots
	}
}
