package concurrency

import (
	"math"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// The reported size is the number of sequences that the servers ran when they were last saturated. It stays valid as
// long as the traffic resembles the traffic that saturated them. Time alone cannot decide that, because the autoscaler
// keeps the servers from being saturated again. A size that expired after a fixed time would take replicas away from a
// job that is still running. A size that never expired would keep the replicas after the job has ended.
//
// All servers with the same flag are analyzed together, because they share the traffic and a new server has not seen
// any of it yet.

const (
	// fullSeconds is the period for detecting saturation: the servers count as full if they were full in more than half
	// of the last fullSeconds seconds.
	fullSeconds = 10
	// The current traffic is measured over the last presentSeconds seconds that had work. After endSeconds seconds
	// without any work, the traffic counts as ended.
	presentSeconds, endSeconds = 20, 60
	// maxExcess allows for random variation. The same traffic can give a server up to this many times the sequences and
	// output that the server had when it was saturated.
	maxExcess = 1.5
	// maxChange is the factor by which the same traffic can temporarily appear lighter.
	maxChange = 3
	// stepSeconds is the typical duration of an engine step whose batch is full of prompts.
	stepSeconds = 0.1
)

// Siblings groups the servers of a model by the concurrency limit that their command-line flag states. The servers of a
// group share one measurement of their capacity.
type Siblings map[demand.Size]*group

// NewEstimate returns the Estimate for a new server. The flag argument is the size that the server's command line
// states, or zero if it states none. The Estimate starts with the size of the other servers with the same flag value,
// because otherwise the queue would send its whole backlog to each new replica.
func (all Siblings) NewEstimate(flag demand.Size) *Estimate {
	g := all[flag]
	if g == nil || g.isAbandoned() {
		g = &group{stated: flag, watched: time.Now()}
		all[flag] = g
	}
	g.mu.Lock()
	e := &Estimate{group: g, flag: flag, stated: g.stated, window: window{byEngine: FirstWindow}}
	g.mu.Unlock()
	e.slots = g.usualSlots(e.stated)
	return e
}

// group holds the capacity measurement that a model's servers share if their command-line flags state the same size.
type group struct {
	mu sync.Mutex
	// The stated field is the size that was most recently stated by any server of the group. mostRunning is the highest
	// number of sequences that a single server has run.
	stated      demand.Size
	mostRunning int
	// watched is the last time at which the group had a server.
	watched time.Time

	// The seconds field holds one sample for each recent second that had readings, oldest first. It therefore does not
	// change while all servers are frozen or broken. The next field accumulates the sample for the current second,
	// whose Unix time is nextSecond.
	seconds    []sample
	next       sample
	nextSecond int64
	// The full field is the size that was measured when the servers were last saturated, or zero if no measurement is
	// still valid. The fitting field is that size adjusted to the current traffic.
	full, fitting demand.Size
}

func (g *group) noteServer() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.watched = time.Now()
}

// isAbandoned reports whether the group has been without servers for so long that its data says nothing about the
// current traffic, as after the model was scaled to zero.
func (g *group) isAbandoned() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return time.Since(g.watched) > endSeconds*time.Second
}

func (g *group) setStated(size demand.Size) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if size.IsKnown() && size != g.stated {
		g.stated, g.mostRunning = size, 0
	}
}

// sizeOf returns the size to report for a server with the given stated size: the measured size if there is one and it
// is lower, and otherwise the upper bound.
func (g *group) sizeOf(stated demand.Size) demand.Size {
	g.mu.Lock()
	defer g.mu.Unlock()
	size := g.upperBound(stated)
	if g.fitting.IsKnown() && g.fitting.Slots < size.Slots {
		return g.fitting
	}
	return size
}

// usualSlots returns the number of slots for a server in which no requests are waiting. It is normally the size that
// sizeOf returns. If prompt processing was the bottleneck when that size was measured, it is the stated size instead.
func (g *group) usualSlots(stated demand.Size) int {
	if size := g.sizeOf(stated); size.Traffic.Prompt <= promptsPerOutput {
		return size.Slots
	}
	return stated.Slots
}

// upperBound returns the stated size. If the stated size is only a default and a server has run more sequences, it
// returns that observed number, up to the ceiling.
func (g *group) upperBound(stated demand.Size) demand.Size {
	if most := min(g.mostRunning, ceiling(stated)); most > stated.Slots {
		return demand.Size{Slots: most, Origin: demand.Measured}
	}
	return stated
}

// inherit adopts a size that another proxy Pod has measured, unless the group already has a measured or inherited size.
// Otherwise, restarting the proxy Pods would make the autoscaler trust the flag again and remove replicas that are
// needed.
func (g *group) inherit(size demand.Size) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if size.IsKnown() && !g.full.IsKnown() {
		g.full, g.mostRunning = size, max(g.mostRunning, size.Slots)
		g.fit()
	}
}

// add adds the sample of one reading to the current second. If a new second has begun, it first evaluates the previous
// second.
func (g *group) add(s sample) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if second := time.Now().Unix(); second != g.nextSecond {
		if g.next.readings > 0 {
			g.addSecond(g.next)
		}
		g.next, g.nextSecond = sample{}, second
	}
	g.next, g.mostRunning = sum(g.next, s), max(g.mostRunning, s.running)
}

func (g *group) addSecond(s sample) {
	g.seconds = last(endSeconds, append(g.seconds, s))
	if size, isFull := measure(last(fullSeconds, g.seconds)); isFull {
		// Drop the earlier seconds. They did not saturate the servers, so they belong to different traffic.
		g.seconds = last(fullSeconds, g.seconds)
		g.full, g.fitting = size, size
	} else if g.full.IsKnown() {
		g.fit()
	}
}

func last(n int, samples []sample) []sample { return samples[max(0, len(samples)-n):] }

// present returns the current traffic: the sum of the last presentSeconds samples that are not idle.
func (g *group) present() sample {
	withWork := slices.DeleteFunc(slices.Clone(g.seconds), sample.isIdle)
	return sum(last(presentSeconds, withWork)...)
}

// fit adjusts the measured size to the current traffic, and discards the measurement if it no longer applies.
func (g *group) fit() {
	if len(g.seconds) < fullSeconds {
		g.fitting = g.full // A new proxy Pod has seen too little traffic to check the size that it inherited.
		return
	}
	now := g.present()
	g.fitting = sizeFor(now, g.full)
	hasEnded := now.isIdle() && len(g.seconds) == endSeconds
	if hasEnded || !g.fitting.IsKnown() || g.fitting.Slots >= g.upperBound(g.stated).Slots {
		g.full, g.fitting = demand.Size{}, demand.Size{}
	}
}

// measure computes a server's size (its number of slots) from the one-second samples in which the servers were
// saturated. isFull is false, and the size is zero, unless they were saturated for more than half of fullSeconds.
func measure(seconds []sample) (_ demand.Size, isFull bool) {
	// Sum the traffic per server, so that each second has the same weight in the description of the traffic. New
	// replicas process prompts before they produce output, and the seconds with such replicas would otherwise outweigh
	// the other seconds.
	var all, perServer sample
	count, mostRunning := 0, 0.0
	for _, s := range seconds {
		if s.isFull() {
			all, perServer, count = sum(all, s), sum(perServer, s.trafficPerServer()), count+1
			mostRunning = max(mostRunning, s.meanRunning())
		}
	}
	if 2*count <= fullSeconds {
		return demand.Size{}, false
	}
	if all.meanRunning() < 1 {
		// Requests that finish within one step, such as embeddings, rarely appear as running. Each of them counts as
		// one output, so derive the size from the output.
		mostRunning = max(mostRunning, stepSeconds*all.meanOutput())
	}
	size := demand.Size{Slots: max(1, int(math.Round(min(mostRunning, demand.MaxSlots)))), Origin: demand.Measured}
	if !all.fillsCache() {
		size.Traffic = perServer.traffic()
	}
	return size, true
}

// sizeFor adjusts a size that was measured at saturation (the full argument) to the current traffic. It returns zero if
// the measurement does not apply to that traffic.
func sizeFor(now sample, full demand.Size) demand.Size {
	switch {
	case now.isIdle():
		return full
	case full.Traffic != demand.Traffic{}:
		if isAlike(now, full) {
			return full
		}
	case now.cache > 0:
		// A few sequences that share a prefix make the cache seem smaller than it is, so the size is never lowered
		// here. If the cache really holds fewer sequences, it will fill up again and be measured anew.
		full.Slots = max(full.Slots, int(min(float64(now.running)/now.cache, demand.MaxSlots)))
		return full
	}
	return demand.Size{}
}

// isAlike reports whether the current traffic could be the same as the traffic whose prompts saturated the servers. The
// full argument is the size that was measured at that time.
func isAlike(now sample, full demand.Size) bool {
	mostRunning, then := maxExcess*float64(full.Slots), full.Traffic
	switch {
	case now.meanRunning() > mostRunning, now.meanOutput() > mostRunning*then.Pace:
		return false
	case then.Prompt > 0:
		return maxChange*now.traffic().Prompt >= then.Prompt
	default:
		// The engine does not count prompt tokens, so compare the pace (tokens per second per sequence). More replicas
		// also raise the pace, but by less than maxChange: a server produces no more output than when it is saturated,
		// and the autoscaler keeps it more than a third full.
		return now.traffic().Pace <= maxChange*then.Pace
	}
}
