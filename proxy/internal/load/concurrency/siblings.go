package concurrency

import (
	"math"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// The size is what the servers ran when they were last full, for as long as their traffic is like the one that filled them.
// Time alone cannot tell: the autoscaler keeps the servers from filling again, so a size that expired would take the replicas
// of a job that still runs, and one that stayed would keep them after it. All servers with the same flag are judged together,
// since they share the traffic, and a new one has seen none of it.

const (
	// The servers are full if they were in most of the last fullSeconds.
	fullSeconds = 10
	// The present traffic is that of the last presentSeconds with work. After endSeconds without any, it has ended.
	presentSeconds, endSeconds = 20, 60
	// maxExcess is by how much chance can let a server exceed what it did when it was full.
	maxExcess = 1.5
	// maxChange is by how much the same traffic can seem lighter at times.
	maxChange = 3
	// stepSeconds is the usual time of a step that is full of prompts.
	stepSeconds = 0.1
)

// Siblings has the servers of a model by their flag.
type Siblings map[demand.Size]*group

// NewEstimate returns the Estimate of a new server, whose flag can be zero. It begins with the size of its siblings, or the queue would
// pour its backlog into each new replica.
func (all Siblings) NewEstimate(flag demand.Size) *Estimate {
	g := all[flag]
	if g == nil || g.isAbandoned() {
		g = &group{stated: flag, watched: time.Now()}
		all[flag] = g
	}
	g.mu.Lock()
	e := &Estimate{group: g, flag: flag, stated: g.stated, window: window{byEngine: FirstWindow}}
	g.mu.Unlock()
	e.slots = g.roomOf(e.stated)
	return e
}

// group is what is known of the servers with one flag.
type group struct {
	mu sync.Mutex
	// stated is the size of the latest server, and most the most sequences that one has run.
	stated demand.Size
	most   int
	// watched is when it last had a server.
	watched time.Time

	// seconds has a sample for each that had readings, the oldest first. So it stays as it is while all servers are frozen or
	// broken. next is the sample of the second with the number nextSecond, which is not over yet.
	seconds    []sample
	next       sample
	nextSecond int64
	// full is the measurement that still holds, or zero. fitting is what it means for the present traffic.
	full, fitting demand.Size
}

func (g *group) noteServer() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.watched = time.Now()
}

// isAbandoned reports whether it has had no server for so long that nothing is known of the present traffic, as after a sleep.
func (g *group) isAbandoned() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return time.Since(g.watched) > endSeconds*time.Second
}

func (g *group) state(size demand.Size) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if size.IsKnown() && size != g.stated {
		g.stated, g.most = size, 0
	}
}

// sizeOf returns the size to report for a server that states a size.
func (g *group) sizeOf(stated demand.Size) demand.Size {
	g.mu.Lock()
	defer g.mu.Unlock()
	size := g.upperBound(stated)
	if g.fitting.IsKnown() && g.fitting.Slots < size.Slots {
		return g.fitting
	}
	return size
}

// roomOf returns the slots of a server in which no requests wait. They are its size, unless prompts were the limit of that size.
func (g *group) roomOf(stated demand.Size) int {
	if size := g.sizeOf(stated); size.Traffic.Prompt <= promptsPerOutput {
		return size.Slots
	}
	return stated.Slots
}

// upperBound returns the stated size, unless that is a default which a server has exceeded.
func (g *group) upperBound(stated demand.Size) demand.Size {
	if most := min(g.most, ceiling(stated)); most > stated.Slots {
		return demand.Size{Slots: most, Origin: demand.Measured}
	}
	return stated
}

// inherit takes what another data plane has measured, unless this one has a measurement. Otherwise a restart of the data
// planes would make the autoscaler believe the flag again, and remove replicas that are needed.
func (g *group) inherit(size demand.Size) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if size.IsKnown() && !g.full.IsKnown() {
		g.full, g.most = size, max(g.most, size.Slots)
		g.fit()
	}
}

// add takes the sample of one reading.
func (g *group) add(s sample) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if second := time.Now().Unix(); second != g.nextSecond {
		if g.next.readings > 0 {
			g.addSecond(g.next)
		}
		g.next, g.nextSecond = sample{}, second
	}
	g.next, g.most = sum(g.next, s), max(g.most, s.running)
}

func (g *group) addSecond(s sample) {
	g.seconds = last(endSeconds, append(g.seconds, s))
	if size, isFull := measure(last(fullSeconds, g.seconds)); isFull {
		// What came before was other traffic, since it did not fill the servers.
		g.seconds = last(fullSeconds, g.seconds)
		g.full, g.fitting = size, size
	} else if g.full.IsKnown() {
		g.fit()
	}
}

func last(n int, samples []sample) []sample { return samples[max(0, len(samples)-n):] }

// present returns the sum of the last seconds with work.
func (g *group) present() sample {
	withWork := slices.DeleteFunc(slices.Clone(g.seconds), sample.isIdle)
	return sum(last(presentSeconds, withWork)...)
}

// fit compares the measurement with the present traffic, and forgets it if it no longer holds.
func (g *group) fit() {
	if len(g.seconds) < fullSeconds {
		g.fitting = g.full // A new data plane has seen too little to judge what it has inherited.
		return
	}
	now := g.present()
	g.fitting = sizeFor(now, g.full)
	hasEnded := now.isIdle() && len(g.seconds) == endSeconds
	if hasEnded || !g.fitting.IsKnown() || g.fitting.Slots >= g.upperBound(g.stated).Slots {
		g.full, g.fitting = demand.Size{}, demand.Size{}
	}
}

// measure returns the size that the full seconds show, if the servers were full in most of the seconds.
func measure(seconds []sample) (_ demand.Size, isFull bool) {
	// Each second counts the same for the traffic. New replicas read prompts before they have output, and would outweigh the rest.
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
		// Requests that end within one step, such as embeddings, hardly ever show as running. Each counts as one output.
		mostRunning = max(mostRunning, stepSeconds*all.meanOutput())
	}
	size := demand.Size{Slots: max(1, int(math.Round(min(mostRunning, demand.MaxSlots)))), Origin: demand.Measured}
	if !all.fillsCache() {
		size.Traffic = perServer.traffic()
	}
	return size, true
}

// sizeFor returns what a measurement says of the present traffic, or zero.
func sizeFor(now sample, full demand.Size) demand.Size {
	switch {
	case now.isIdle():
		return full
	case full.Traffic != demand.Traffic{}:
		if isAlike(now, full) {
			return full
		}
	case now.cache > 0:
		// Few sequences that share a prefix make the cache seem smaller than it is. If it really is, it will be full again.
		full.Slots = max(full.Slots, int(min(float64(now.running)/now.cache, demand.MaxSlots)))
		return full
	}
	return demand.Size{}
}

// isAlike reports whether the present traffic could be the one with whose prompts the servers could not keep up.
func isAlike(now sample, full demand.Size) bool {
	mostRunning, then := maxExcess*float64(full.Slots), full.Traffic
	switch {
	case now.meanRunning() > mostRunning, now.meanOutput() > mostRunning*then.Pace:
		return false
	case then.Prompt > 0:
		return maxChange*now.traffic().Prompt >= then.Prompt
	default:
		// Without a count of prompts, the pace has to tell. More replicas raise it too, but not that much: a server has no more
		// output than when it is full, and the autoscaler keeps it over a third full.
		return now.traffic().Pace <= maxChange*then.Pace
	}
}
