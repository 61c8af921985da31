// Package prefix sends a request to the server on which its first token is expected soonest.
//
// An engine computes prompts in turn, and skips the start of a prompt that it has in its cache. So the cost of a server is
//
//	the uncached prompts that are ahead there + ownWeight × the uncached part of the request's own prompt
//
// in bytes. A chat with 20 KB in the cache of one server waits there behind a prompt of 50 KB, but not behind one of 100 KB.
//
// A data plane remembers what was sent to each server, by itself and by its peers (Memory). That is never complete: a cache can
// outlast the Memory, and the peers can be out of reach. So each prompt also has a home, which follows from a hash and is the same
// in all data planes (Forks). The more the traffic repeats itself, the likelier the home has a prompt that the data plane does not
// remember (reuse), and the longer a request waits for its home.
package prefix

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
)

const (
	// ownWeight is greater than 1 because computing a prompt again also delays later requests, and evicts other prompts.
	ownWeight = 3
	// That weight grows by 1 for each busyStep of prompts that even the freest server has ahead. When no server idles, only the
	// work that caches save can shorten the waits.
	busyStep = 32 << 10
	// sequenceCost is that of an open sequence. It is small, and decides between servers that are otherwise alike.
	sequenceCost = 128
	// sessionBonus keeps a named conversation on its server even if that saves no work.
	sessionBonus = 8 << 10
)

// Server is one that can get a request.
type Server struct {
	// ID is a hash of its address.
	ID uint64
	// Ahead is the size of the prompts that it computes before that of the request.
	Ahead float64
	// Load is the number of its open sequences.
	Load float64
	// Weight is below 1 while it should get less than a full share.
	Weight float64
	// Failing says that its last request has just failed. The client's retry has the same prompt.
	Failing bool
	// Turn decides between equal servers for a request without a prompt. The lowest is next.
	Turn int64
	*History
}

// History is what a data plane keeps of one server from pick to pick. The zero value is that of a new server.
type History struct {
	Memory
	crowding crowding
}

// estimate is what a request can expect of a server.
type estimate struct {
	// uncached is the size of the part of the prompt that the server is not known to have got.
	uncached int
	// isHome says that the hash of the prompt selects the server.
	isHome bool
	// passedOver says that it has just failed, or is far above the mean load.
	passedOver bool
	// cost is in bytes. The server with the lowest cost is picked, of those that are not passed over.
	cost float64

	// preference decides between equal costs. The highest wins.
	preference float64
	hasSession bool
}

func (e *estimate) isBetterThan(other *estimate) bool {
	switch {
	case e.passedOver != other.passedOver:
		return other.passedOver
	case e.cost != other.cost:
		return e.cost < other.cost
	case e.isHome != other.isHome:
		return e.isHome
	}
	return e.preference > other.preference
}

// Picker selects among the servers of one backend. Its zero value is ready, and it is not safe for concurrent use.
type Picker struct {
	// Informed says that the data plane hears of the prompts of all its peers.
	Informed bool

	forks Forks
	reuse reuse
	// estimates and order are kept only to save allocations.
	estimates []estimate
	order     []int
}

// Pick returns the index of the server for a prompt, which can be nil. There must be a server. The caller adds the prompt to the
// Memory of the server that gets it in the end.
func (p *Picker) Pick(prompt *Prompt, servers []Server) int {
	loads := loadsOf(servers)
	best := p.estimate(prompt, servers, loads)
	loads.noteCrowding(servers)
	return best
}

// Explain returns what Pick would return without a prompt, and the servers that it passes over. It changes no later pick.
func (p *Picker) Explain(servers []Server) (best int, passedOver []bool) {
	best = p.estimate(nil, servers, loadsOf(servers))
	for _, e := range p.estimates {
		passedOver = append(passedOver, e.passedOver)
	}
	return best, passedOver
}

// estimate fills p.estimates, and returns the index of the best.
func (p *Picker) estimate(prompt *Prompt, servers []Server, loads loads) (best int) {
	p.estimates = slices.Grow(p.estimates[:0], len(servers))[:len(servers)]
	for i := range servers {
		s := &servers[i]
		p.estimates[i] = estimate{cost: (s.Ahead + sequenceCost*s.Load) / s.Weight, passedOver: loads.passesOver(s), preference: -float64(s.Turn)}
	}
	if prompt != nil {
		p.addCostsOf(prompt, servers, loads)
	}
	for i := range p.estimates {
		if p.estimates[i].isBetterThan(&p.estimates[best]) {
			best = i
		}
	}
	return best
}

// addCostsOf adds those that depend on the prompt.
func (p *Picker) addCostsOf(prompt *Prompt, servers []Server, loads loads) {
	weight := ownWeight + loads.leastAhead/busyStep
	place := p.forks.Place(prompt, len(servers))
	p.reuse.add(place.Shared, prompt.size-place.everywhere)

	// unseen is the size of the part that no server is known to have got.
	unseen := prompt.size - place.common
	known := 0
	for i := range servers {
		s, e := &servers[i], &p.estimates[i]
		known = s.known(prompt, known) // Most servers have the same part, such as the system prompt.
		e.uncached, e.preference = prompt.sizeAfter(known), s.score(place.Shared)
		e.cost += weight*float64(e.uncached) + loads.costOfCrowding(s)
		e.hasSession = prompt.session != 0 && s.has(prompt.session)
		if e.hasSession {
			e.cost -= sessionBonus
		}
		unseen = min(unseen, e.uncached)
	}

	home := &p.estimates[p.home(place, servers)]
	home.isHome = true
	// A common prefix costs nothing at home, since many requests will use it. Otherwise a new server would never get its first.
	missingCommon := max(0, home.uncached-(prompt.size-place.common))
	home.cost -= weight * (float64(missingCommon) + p.reuse.chanceAtHome(p.Informed)*float64(unseen))
}

// home returns the index of the server that a Placement selects. The servers that have had the session come first.
func (p *Picker) home(place Placement, servers []Server) int {
	isKnownSession := slices.ContainsFunc(p.estimates, func(e estimate) bool { return e.hasSession })
	p.order = p.order[:0]
	for i := range p.estimates {
		if p.estimates[i].hasSession || !isKnownSession {
			p.order = append(p.order, i)
		}
	}
	bySharedKey := func(a, b int) int { return cmp.Compare(p.estimates[b].preference, p.estimates[a].preference) }
	if place.Width == 1 {
		return slices.MinFunc(p.order, bySharedKey)
	}
	slices.SortFunc(p.order, bySharedKey)
	byOwnKey := func(a, b int) int { return cmp.Compare(servers[b].score(place.Own), servers[a].score(place.Own)) }
	return slices.MinFunc(p.order[:min(place.Width, len(p.order))], byOwnKey)
}

// score is that of weighted rendezvous hashing, in which a key belongs to the server with the highest.
func (s *Server) score(key uint64) float64 {
	uniform := float64(affinity.Score(key, s.ID)>>11) / (1 << 53)
	return math.Pow(uniform, 1/s.Weight)
}
