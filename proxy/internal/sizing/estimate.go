// Package sizing finds how many sequences a server really runs at once.
//
// A flag, or the engine itself, states an upper bound. Most engines are full long before it, because their cache is, and
// when that happens depends on the lengths of the prompts. The only sure sign is that requests keep waiting in the engine.
// So the slots of a server are found much as TCP finds its window:
//
//   - While requests keep waiting in the engine, the slots fall to those that it runs.
//   - While none waits there and all slots are wanted, they grow, in steps that double.
//   - Otherwise they stay. If they grew in a quiet minute, the next flood would pass the queue and pile up in the engine.
//
// For an engine with --max-num-seqs 64 and a cache for 10 requests, a flood gives 64, 64, 32, 16, 10 slots in five seconds.
// From then on they alternate between 10 and 11.
//
// Each data plane does this for itself. They agree closely, because the engine counts the requests of all of them.
package sizing

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/inference/occupancy"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// Requests keep waiting if this many readings in a row show some. Any request waits for the end of the engine's step.
	fullReadings = 3
	// The first step of growth is the slots divided by this.
	firstStepDivisor = 16
	// periodReadings is how many readings make one measurement of the lasting size.
	periodReadings = 10
)

// Estimate is what is known of the size of one server. A copy is independent of the original.
type Estimate struct {
	// flag is what the container states, and stated what holds after the engine has had its say.
	flag, stated demand.Size
	// slots follows the engine within seconds, for the queue. lasting ignores short jams, for the autoscaler and the status.
	slots, lasting int
	// step is the last growth of slots, or 0.
	step int
	// jammed counts the readings in a row in which requests waited.
	jammed int
	// period has the readings since the last measurement.
	period readings
	// hasMeasurement says that the server has been found full, by this data plane or an earlier one.
	hasMeasurement bool
	// cacheWhenFull is how much of the cache a sequence took when lasting was measured.
	cacheWhenFull float64
}

// readings sums up some of them.
type readings struct {
	count, withWaiting       int
	mostRunning, fewestSlots int
	running, cache           float64
}

func (all *readings) add(r occupancy.Reading, slots int) {
	all.count++
	if r.Waiting > 0 {
		all.withWaiting++
	}
	all.mostRunning = max(all.mostRunning, r.Running)
	all.fewestSlots = min(cmp.Or(all.fewestSlots, slots), slots)
	all.running += float64(r.Running)
	all.cache += r.Cache
}

func (all *readings) cachePerSequence() float64 { return all.cache / max(1, all.running) }

// NewEstimate returns that of a new server, whose flag can be zero. It begins with what is known of a sibling with the same
// flag. Otherwise the queue would pour its backlog into each new replica.
func NewEstimate(flag demand.Size, sibling *Estimate) Estimate {
	if sibling != nil && sibling.flag == flag {
		return Estimate{
			flag: flag, stated: sibling.stated, slots: sibling.lasting, lasting: sibling.lasting,
			hasMeasurement: sibling.hasMeasurement, cacheWhenFull: sibling.cacheWhenFull,
		}
	}
	return Estimate{flag: flag, stated: flag, slots: flag.Slots, lasting: flag.Slots}
}

// Slots returns those that a queue should fill now. A server without a flag has one until it has been asked.
func (e *Estimate) Slots() int { return max(1, e.slots) }

// Size returns the lasting size.
func (e *Estimate) Size() demand.Size {
	if e.lasting == e.stated.Slots {
		return e.stated
	}
	return demand.Size{Slots: e.lasting, Origin: demand.Measured}
}

// state takes the size that an engine reports or is believed to have. Only a report outranks a flag: SGLang lowers the
// value of its flag to what its memory allows.
func (e *Estimate) state(size demand.Size) {
	contradictsFlag := size.Origin == demand.Reported && size.Slots != e.flag.Slots
	if e.flag.IsKnown() && !contradictsFlag {
		size = e.flag
	}
	if size != e.stated {
		*e = Estimate{flag: e.flag, stated: size, slots: size.Slots, lasting: size.Slots}
	}
}

// inherit takes a size that another data plane has measured, unless that is 0 or this one has its own. Otherwise a restart of
// the data planes would make the autoscaler believe the flag again, and remove replicas that are needed.
func (e *Estimate) inherit(slots int) {
	if slots == 0 || e.hasMeasurement {
		return
	}
	e.slots = min(slots, e.ceiling())
	e.lasting, e.period, e.hasMeasurement = e.slots, readings{}, true
}

func (e *Estimate) ceiling() int {
	if e.stated.Origin == demand.VLLMDefault {
		return e.stated.Slots * occupancy.VLLMLargeGPUFactor
	}
	return e.stated.Slots
}

// add takes the next reading. wantsMore says that the queue has a use for more slots on this server.
func (e *Estimate) add(r occupancy.Reading, wantsMore bool) {
	before := e.slots
	e.state(r.Size)
	wantsMore = wantsMore && e.slots == before // The queue has not tried a new size yet.
	switch {
	case r.Waiting > 0:
		e.step = 0
		e.shrink(r)
	case wantsMore || r.Running >= e.slots:
		e.jammed = 0
		e.step = min(e.slots, max(1, e.slots/firstStepDivisor, 2*e.step))
		e.slots += e.step
	default:
		e.jammed, e.step = 0, 0
	}
	e.slots = min(max(1, e.slots, r.Running), e.ceiling())

	e.period.add(r, e.slots)
	if e.period.count == periodReadings {
		e.measure()
		e.period = readings{}
	}
}

// shrink at most halves what the engine has. Requests that end within one step, such as embeddings, hardly ever show as
// running, so their slots must stop falling as soon as the waiting does.
func (e *Estimate) shrink(r occupancy.Reading) {
	e.jammed++
	if e.jammed >= fullReadings {
		e.slots = max(r.Running, min(e.slots, r.Running+r.Waiting)/2)
	}
}

// measure ends a period.
func (e *Estimate) measure() {
	p := &e.period
	proven := min(max(p.mostRunning, p.fewestSlots), e.ceiling())
	wasFull := 2*p.withWaiting > p.count
	if wasFull {
		e.lasting, e.cacheWhenFull, e.hasMeasurement = proven, p.cachePerSequence(), true
		return
	}
	e.lasting = max(e.lasting, proven)
	if p.withWaiting >= fullReadings {
		return
	}
	isRepresentative := p.running/periodReadings > float64(e.lasting)/4
	if isRepresentative {
		e.followCache(p.cachePerSequence())
	}
	e.slots = max(e.slots, e.lasting)
}

// followCache raises the lasting size when the prompts have become much shorter. An autoscaler keeps the servers from filling
// again, so only their caches show that.
func (e *Estimate) followCache(perSequence float64) {
	e.cacheWhenFull = cmp.Or(e.cacheWhenFull, perSequence) // An inherited size comes without it.
	if 2*perSequence < e.cacheWhenFull {
		e.lasting = min(2*e.lasting, max(e.lasting, e.stated.Slots))
		e.cacheWhenFull /= 2
	}
}

// Siblings has, for each flag, the Estimate that a new server begins with. It outlasts the servers, for a model that wakes.
type Siblings map[demand.Size]*Estimate

// Note keeps the latest Estimate, but one of a server that was never full does not replace a measurement.
func (s Siblings) Note(e Estimate) {
	last := s[e.flag]
	losesMeasurement := last != nil && last.hasMeasurement && !e.hasMeasurement
	if e.Size().IsKnown() && !losesMeasurement {
		s[e.flag] = &e
	}
}
