package simulation

import (
	"slices"
	"time"
)

// deployment is a running model: its engines, its open requests, and the simulation's independent count of its work.
type deployment struct {
	*model
	engines []*engine
	// provider simulates the external provider. It is nil unless the model's Fallback is set.
	provider *engine
	firstIP  int
	replicas
	rolloutHold
	// withoutWorker is the Pod that has lost its worker because of WorkerLoss, or nil.
	withoutWorker *engine
	// published is the state of the engines that was last sent to the proxy Pods.
	published publishedState
	// lastRestart is when the engine that crashed most recently accepts connections again.
	lastRestart time.Duration
	// crashes counts the engine crashes that each proxy Pod's requests have caused.
	crashes [planes]int
	// requests contains the requests that are open or have ended since the last check. arrivals contains the jobs that
	// have reached an engine since that check.
	requests []*request
	arrivals []*job
	// spent is the token cost, by account, of the finished requests that have been removed from requests.
	spent map[account]int
	// history contains the slot counts at each check.
	history []slotCounts
	story   story
}

func newDeployment(m *model, firstIP int) *deployment {
	d := &deployment{model: m, firstIP: firstIP, wanted: m.Engines, spent: map[account]int{}}
	if m.ScalesFromZero {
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

// load returns how many sequences of the selected requests are on all engines together.
func (d *deployment) load(selected func(*request) bool) (sequences int) {
	for _, e := range d.engines {
		sequences += e.load(selected)
	}
	return sequences
}

// priorities is the number of priority levels in slotCounts. The levels start at 0.
const priorities = 3

// slotCounts is a snapshot of a model's running and waiting work, which the simulation counts independently of the
// proxy.
type slotCounts struct {
	time time.Duration
	// open is the number of requests in each proxy Pod.
	open [planes]int
	// waiting contains the requests that wait only for a slot. It excludes requests that their client's own limits may
	// be delaying.
	waiting []*request
	// placed counts the sequences on healthy engines, by proxy Pod and priority.
	placed [planes][priorities]int
	// held counts the sequences on all engines, plus the empty slots that waiting requests with several sequences may
	// have collected. demand counts the sequences on all engines plus the sequences of waiting requests.
	held, demand [planes][priorities]int
	// neglected contains, for each proxy Pod, a request that waits although a healthy engine has free slots for it, or
	// nil.
	neglected [planes]*request
	// fitsBesideEvenPeer is true for a proxy Pod if a neglected request would also fit if the other Pod's work were
	// spread evenly.
	fitsBesideEvenPeer [planes]bool
}

func (c *slotCounts) placedBy(plane int) (sequences int) {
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

func (d *deployment) countSlots(now time.Duration) {
	c := slotCounts{time: now}
	healthy := d.healthyEngines(now)
	c.placed, c.held = sequencesOn(healthy), sequencesOn(d.engines)
	c.demand = c.held
	usage := d.usage()
	// Sequences that must start together need all their slots at once, and smaller requests must not starve them.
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
	// While a prompt list is isolated, the history must not record neglected requests either. They would count against
	// the first moment after the isolation.
	if !slotsOfIsolatedList.Applies(d.mayHaveIsolatedList(now)) {
		d.noteNeglected(&c, needed)
	}
	d.history = append(d.history, c)
}

// runsAPart reports whether an engine is currently working on part of the request, as happens with a split prompt list.
func (d *deployment) runsAPart(r *request) bool {
	return r.delivered > 0 && d.load(func(other *request) bool { return other == r }) > 0
}

// slotsToBegin returns how many slots on one engine a request needs at once. A prompt list that fits into an engine is
// not split, and each part of a longer list waits for a quarter of an engine's slots.
func (d *deployment) slotsToBegin(r *request) int {
	if r.sequences() <= d.Slots {
		return r.sequences()
	}
	return min(max(r.choices(), d.Slots/4), d.Slots)
}

// leftOutsideReserve returns how many more slots on the given engines are available to priorities that may not use the
// reserve.
func (d *deployment) leftOutsideReserve(engines []*engine) int {
	left := d.unreserved(len(engines))
	for _, e := range engines {
		left -= e.load(isBelowReserve)
	}
	return left
}

// unreserved returns how many slots on the given number of engines are outside the reserve, and so open to every
// priority.
func (m *model) unreserved(engines int) int {
	return max(1, engines*m.Slots*(100-m.ReservedPercent)/100)
}

func (c *client) mayUseReserve() bool { return c.Priority >= reservedForPriority }

func isBelowReserve(r *request) bool { return !r.mayUseReserve() }

// latest returns the most recent slot counts.
func (d *deployment) latest() *slotCounts { return &d.history[len(d.history)-1] }

// throughout reports whether a condition was true at every check in the last period. For any time before the first
// check, the model is treated as having had no work.
func (d *deployment) throughout(period time.Duration, holds func(*slotCounts) bool) bool {
	since := d.latest().time - period
	for i := len(d.history) - 1; i >= 0 && d.history[i].time >= since; i-- {
		if !holds(&d.history[i]) {
			return false
		}
	}
	return since >= 0 || holds(&slotCounts{})
}
