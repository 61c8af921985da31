package simulation

import (
	"slices"
	"time"
)

// deployment is a running model, with the simulation's own count of its work.
type deployment struct {
	*model
	engines []*engine
	// provider is nil without a Fallback.
	provider *engine
	firstIP  int
	replicas
	hold
	// withoutWorker is the Pod that the WorkerLoss has hit, or nil.
	withoutWorker *engine
	// published is what the data planes know of the engines.
	published standing
	// lastRestart is when the last engine that has crashed is back.
	lastRestart time.Duration
	// deaths counts the engines that the requests of each data plane have crashed.
	deaths [planes]int
	// requests are open, or have ended since the last check. arrivals have reached an engine since then.
	requests []*request
	arrivals []*job
	// spent has the tokens of the requests before those.
	spent map[account]int
	// history has a census for each check.
	history []census
	story   story
}

func newDeployment(m *model, firstIP int) *deployment {
	d := &deployment{model: m, firstIP: firstIP, replicas: replicas{wanted: m.Engines}, spent: map[account]int{}}
	if m.Sleeps {
		d.wanted = 0
	}
	for range d.wanted {
		d.addEngine(0).isRouted = true
	}
	if m.Fallback {
		d.provider = newProvider(m)
	}
	return d
}

func (d *deployment) generate(now time.Duration) {
	d.causeTroubles(now)
	for _, e := range d.engines {
		for _, server := range e.servers() {
			if !server.isFrozen(now) {
				server.generate(now)
			}
		}
	}
	if d.provider != nil {
		d.provider.generate(now)
	}
}

func (d *deployment) forgetChecked() {
	for _, r := range d.requests {
		if r.result != nil {
			d.spent[d.accountOf(r)] += r.cost()
		}
	}
	d.requests = slices.DeleteFunc(d.requests, func(r *request) bool { return r.result != nil })
	d.arrivals = nil
}

func (d *deployment) healthyEngines(now time.Duration) []*engine {
	return slices.DeleteFunc(slices.Clone(d.engines), func(e *engine) bool { return !e.isHealthy(now) })
}

// load returns the sequences that all engines have of the selected requests.
func (d *deployment) load(selected func(*request) bool) (sequences int) {
	for _, e := range d.engines {
		sequences += e.load(selected)
	}
	return sequences
}

// priorities is the number of those that clients can have, from 0 on.
const priorities = 3

// census is the work of a model at one moment.
type census struct {
	time time.Duration
	// open is the number of requests in each data plane.
	open [planes]int
	// waiting are the requests that need nothing but a slot. Those that their client's own limits may hold are left out.
	waiting []*request
	// placed are the sequences on healthy engines, by data plane and priority.
	placed [planes][priorities]int
	// held has also those on the other engines, and the empty slots that heavy requests can have collected. demand has the
	// sequences on all engines and those of waiting requests.
	held, demand [planes][priorities]int
	// neglected has for each data plane a waiting request for which a healthy engine has room, or nil.
	neglected [planes]*request
	// fitsBesideEvenPeer says that such a request would also have room if the other data plane's work were spread evenly.
	fitsBesideEvenPeer [planes]bool
}

func (c *census) placedBy(plane int) (sequences int) {
	for _, n := range c.placed[plane] {
		sequences += n
	}
	return sequences
}

func sequencesOn(engines []*engine) (sequences [planes][priorities]int) {
	for _, e := range engines {
		for _, j := range e.jobs {
			if r := j.request; r != nil {
				sequences[r.plane][r.Priority] += len(j.sequences)
			}
		}
	}
	return sequences
}

func (d *deployment) takeCensus(now time.Duration) {
	c := census{time: now}
	healthy := d.healthyEngines(now)
	c.placed, c.held = sequencesOn(healthy), sequencesOn(d.engines)
	c.demand = c.held
	usage := d.usage()
	// Sequences that must begin together need all their slots at once, and smaller requests must not starve them.
	needed := 1
	for _, r := range d.requests {
		c.open[r.plane]++
		if r.undelivered() == 0 || d.runsAPart(r) {
			continue
		}
		needed = max(needed, d.slotsToBegin(r))
		if !d.mayBeAtLimit(r, usage[d.accountOf(r)]) {
			c.waiting = append(c.waiting, r)
			c.demand[r.plane][r.Priority] += r.undelivered()
			c.held[r.plane][r.Priority] += d.slotsToBegin(r) - 1
		}
	}
	// A trial must not enter the history either, or it would count against the first moment after it.
	if !slotsOfListOnTrial.Applies(d.mayHaveListOnTrial(now)) {
		d.noteNeglected(&c, needed)
	}
	d.history = append(d.history, c)
}

// runsAPart reports whether a list of prompts is being served.
func (d *deployment) runsAPart(r *request) bool {
	return r.delivered > 0 && d.load(func(other *request) bool { return other == r }) > 0
}

// slotsToBegin returns how many slots of one engine a request needs at once. A list that fits into an engine is not split,
// and a part of a longer one waits for a quarter of an engine.
func (d *deployment) slotsToBegin(r *request) int {
	if r.sequences() <= d.Slots {
		return r.sequences()
	}
	return min(max(r.choices(), d.Slots/4), d.Slots)
}

// leftOutsideReserve returns how many more slots the priorities below the reserve may use on all these engines together.
func (d *deployment) leftOutsideReserve(engines []*engine) int {
	left := d.unreserved(len(engines))
	for _, e := range engines {
		left -= e.load(isBelowReserve)
	}
	return left
}

// unreserved returns how many slots of so many engines any priority may use.
func (m *model) unreserved(engines int) int {
	return max(1, engines*m.Slots*(100-m.ReservedPercent)/100)
}

func (c *client) mayUseReserve() bool { return c.Priority >= reservedForPriority }

func isBelowReserve(r *request) bool { return !r.mayUseReserve() }

// latest returns the last census.
func (d *deployment) latest() *census { return &d.history[len(d.history)-1] }

// throughout reports whether a condition has held for some time. Before its first census, a model has had no work.
func (d *deployment) throughout(period time.Duration, holds func(*census) bool) bool {
	since := d.latest().time - period
	for i := len(d.history) - 1; i >= 0 && d.history[i].time >= since; i-- {
		if !holds(&d.history[i]) {
			return false
		}
	}
	return since >= 0 || holds(&census{})
}
