// Package prefix sends a request to the server on which its first token is expected soonest.
//
// An engine computes prompts in turn, and skips the start of a prompt that it has in its cache. So the cost of a server is
//
//	the uncached prompts that are ahead there + ownWeight × the uncached part of the request's own prompt
//
// in bytes. A chat with 20 KB in the cache of one server waits there behind a prompt of 30 KB, but not behind one of 60 KB. The
// weight grows with the open sequences, and a server that stays far above their mean loses the advantage of its cache (loads).
//
// A data plane has a picture of each server's cache (Cache), from what it and its peers have sent there. The picture has the size
// that the engine states, as far as the answers agree (Model).
//
// The peers can be out of reach. So each prompt also has a home, which follows from a hash and is the same in all data planes
// (Forks). It decides between servers that are alike. Without the peers, a request also waits for its home, which
// may have got the prompt from them.
package prefix

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
)

const (
	// ownWeight is greater than 1 because computing a prompt again also delays later requests, and evicts other prompts.
	ownWeight = 2
	// That weight grows by 1 for each busyLoad of the mean load, since all running sequences are slower while a prompt is computed.
	// It also does for each busyStep that a request has to wait even at the freest server: when no server idles, only the work that
	// caches save can shorten the waits. The weight is the same for all servers, or long prompts would line up at those with few
	// sequences.
	busyLoad, busyStep = 8, 16 << 10
	// chanceAtHome is the chance that a prompt is in the cache of its home, while a data plane hears nothing of its peers.
	chanceAtHome = 0.5
	// sequenceCost is that of an open sequence. It is small, and decides between servers that are otherwise alike.
	sequenceCost = 256
	// sessionBonus keeps a conversation on its server even if that saves little work. It is about what an engine computes in one
	// pass, so a move for less would gain hardly any time.
	sessionBonus = 8 << 10
)

// Server is one that can get a request.
type Server struct {
	// ID is a hash of its address and its rank.
	ID uint64
	// Ahead is the size of the prompts that it computes before that of the request.
	Ahead float64
	// SlotWait is 0 if its engine has a free slot. Otherwise it is the wait for one, as the bytes that are computed in that time.
	SlotWait float64
	// Load is the number of its open sequences, with those of other data planes.
	Load float64
	// Weight is below 1 while it should get less than a full share.
	Weight float64
	// Failing says that its last request has just failed. The client's retry has the same prompt.
	Failing bool
	// TieBreaker decides between equal servers for a request without a prompt. The lowest is next.
	TieBreaker int64
	*History
}

// History is what a data plane keeps of one server from pick to pick. The zero value is that of a new server.
type History struct {
	Cache
	crowding crowding
}

// estimate is what a request can expect of a server.
type estimate struct {
	// uncached is the size of the part of the prompt that the server is not expected to have.
	uncached int
	// isHome says that the hash of the prompt selects the server.
	isHome bool
	// passedOver says that it has just failed, or has no free slot.
	passedOver bool
	// cost is in bytes. The server with the lowest cost is picked, of those that are not passed over.
	cost float64
	// saving is by how much less it costs than it would with an empty cache.
	saving float64

	// Between equal costs, the least share of a filled cache decides, then the home, and then the highest preference.
	share      float64
	preference float64
	hasSession bool
}

func (e *estimate) isBetterThan(other *estimate) bool {
	switch {
	case e.passedOver != other.passedOver:
		return other.passedOver
	case e.cost != other.cost:
		return e.cost < other.cost
	case e.share != other.share:
		return e.share < other.share
	case e.isHome != other.isHome:
		return e.isHome
	}
	return e.preference > other.preference
}

// Picker selects among the servers of one backend. It needs a Model, and is not safe for concurrent use.
type Picker struct {
	// Informed says that the data plane hears of the prompts of all its peers.
	Informed bool
	// Model is that of the Caches of the servers.
	Model *Model

	forks Forks
	// estimates and order are kept only to save allocations.
	estimates []estimate
	order     []int
}

// Pick returns the index of the server for a prompt, which can be nil. There must be a server. The caller adds the prompt to the
// Cache of the server that gets it in the end.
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
		p.estimates[i] = estimate{cost: (s.Ahead + s.SlotWait + sequenceCost*s.Load) / s.Weight, passedOver: loads.passesOver(s), preference: -float64(s.TieBreaker)}
	}
	if prompt != nil {
		p.addCostsOf(prompt, servers, loads)
	}
	p.passOverFull(servers)
	for i := range p.estimates {
		if p.estimates[i].isBetterThan(&p.estimates[best]) {
			best = i
		}
	}
	return best
}

// passOverFull leaves out each server without a free slot, if a server with one would give the first token sooner. Saving work is
// no reason to wait beside a slot that nobody uses.
func (p *Picker) passOverFull(servers []Server) {
	firstToken := func(i int) float64 { return servers[i].Ahead + servers[i].SlotWait + float64(p.estimates[i].uncached) }
	soonestFree := math.Inf(1)
	for i := range servers {
		if servers[i].SlotWait == 0 && !p.estimates[i].passedOver {
			soonestFree = min(soonestFree, firstToken(i))
		}
	}
	for i := range servers {
		if servers[i].SlotWait > 0 && firstToken(i) > soonestFree {
			p.estimates[i].passedOver = true
		}
	}
}

// addCostsOf adds those that depend on the prompt.
func (p *Picker) addCostsOf(prompt *Prompt, servers []Server, loads loads) {
	weight := ownWeight + loads.mean/busyLoad + loads.leastWait/busyStep
	place := p.forks.Place(prompt, len(servers))

	// unseen is the size of the part that no server is expected to have.
	unseen := prompt.size - place.common
	var found match
	for i := range servers {
		s, e := &servers[i], &p.estimates[i]
		found = s.match(prompt, found) // Most servers have the same part, such as the system prompt.
		e.uncached, e.preference = prompt.toCompute(found.cached), s.score(place.Shared)
		e.saving = weight * float64(prompt.size-e.uncached)
		e.hasSession = s.HasName(prompt.session)
		if e.hasSession || prompt.continues(found.cached, place) {
			e.saving += sessionBonus
		}
		if p.Informed {
			e.share = s.share
		}
		unseen = min(unseen, e.uncached)
	}

	home := &p.estimates[p.home(place, servers)]
	home.isHome = true
	// A common prefix costs nothing at home, since many requests will use it. Otherwise a new server would never get its first.
	home.saving += weight * float64(max(0, home.uncached-(prompt.size-place.common)))
	if !p.Informed {
		home.saving += weight * chanceAtHome * float64(unseen)
	}

	for i := range servers {
		s, e := &servers[i], &p.estimates[i]
		e.cost += weight*float64(prompt.size) - max(0, e.saving-loads.costOfCrowding(s))
		e.cost += costOfRoom(prompt, s.shareInUse(p.Model))
	}
}

// continues reports whether a prompt without a name is the next turn of a conversation, on a server that has a number of its
// checkpoints. It then adds to a start that is its own, unlike a repetition, or a prompt with a common start.
func (p *Prompt) continues(checkpoints int, place Placement) bool {
	cached := p.size - p.toCompute(checkpoints)
	// A short turn ends before the next checkpoint, so the checkpoints alone do not tell it from a repetition.
	hasGrown := checkpoints < len(p.checkpoints) || place.hasNewEnd
	return p.session == 0 && hasGrown && cached >= p.marks[0].size && cached > place.common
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
