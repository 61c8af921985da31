// Package prefix implements prefix-aware load balancing: it sends a request to the server with the lowest expected time
// to first token.
//
// An engine computes prompts one after another, and skips the start of a prompt if it has that prefix in its cache. So
// the cost of a server is
//
//	the uncached prompts that are ahead there + ownWeight × the uncached part of the request's own prompt
//
// in bytes. A chat that has 20 KB in one server's cache waits there behind a prompt of 30 KB, but not behind a prompt
// of 60 KB. The weight grows with the number of open sequences, and a server that stays far above the mean load loses
// the advantage of its cache (see loads).
//
// Each proxy Pod keeps an estimate of each server's cache (Cache), based on what it and its peers have sent to that
// server. The estimate uses the cache size that the engine states, corrected by what the responses show (Model).
//
// The peers can be unreachable, so each prompt also has a home: a server that is selected by a hash and is the same in
// all proxy Pods (Forks). The home breaks ties between similar servers. Without information from the peers, a request
// also accepts a longer wait at its home, which may have received the prompt from them.
package prefix

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
)

const (
	// ownWeight is the weight of the request's own uncached prompt in a server's cost, relative to the prompts ahead of
	// it. It is greater than 1 because recomputing a prompt also delays later requests and evicts other prompts.
	ownWeight = 2
	// The weight of the request's own prompt grows by 1 for every busyLoad sequences of mean load, because all running
	// sequences slow down while a prompt is computed. It also grows by 1 for every busyStep bytes that a request must
	// wait even at the least busy server: when no server is idle, only the work that caches save can shorten the waits.
	// The weight is the same for all servers, because otherwise long prompts would pile up at the servers with few
	// sequences.
	busyLoad, busyStep = 8, 16 << 10
	// chanceAtHome is the assumed probability that a prompt is cached at its home server, while this proxy Pod has no
	// information from its peers.
	chanceAtHome = 0.5
	// sequenceCost is the cost in bytes of each open sequence on a server. It is small, and only decides between
	// servers that are otherwise similar.
	sequenceCost = 256
	// sessionBonus is a bonus, in bytes, that keeps a conversation on its server even if the cache there saves little
	// work. It is about what an engine computes in one pass, so moving the conversation for a smaller saving would gain
	// hardly any time.
	sessionBonus = 8 << 10
)

// Server is a candidate server for a request, with its current load.
type Server struct {
	// ID is a hash of the server's address and data-parallel rank.
	ID uint64
	// Ahead is the size of the prompts that the server will compute before this request's prompt.
	Ahead float64
	// SlotWait is the expected wait for a free slot, expressed as the bytes of prompt that are computed in that time.
	// It is 0 if the engine has a free slot.
	SlotWait float64
	// Load is the number of open sequences on the server, including those from other proxy Pods.
	Load float64
	// Weight is normally 1. It is lower while the server should get less than its full portion of the traffic.
	Weight float64
	// Failing is true if the server's last request has just failed. The client's retry has the same prompt, and would
	// otherwise be drawn to the same server.
	Failing bool
	// TieBreaker decides between equal servers for a request without a prompt. The server with the lowest value is
	// picked.
	TieBreaker int64
	*History
}

// History is the state that a proxy Pod keeps about one server between picks. The zero value describes a new server.
type History struct {
	Cache
	crowding crowding
}

// estimate is the predicted cost of sending a request to one server.
type estimate struct {
	// uncached is the size of the part of the prompt that the server is not expected to have cached.
	uncached int
	// isHome is true if the prompt's hash selects this server.
	isHome bool
	// passedOver is true if the server is skipped because it has just failed, or because it has no free slot.
	passedOver bool
	// cost is measured in bytes of prompt. Among the servers that are not passed over, the server with the lowest cost
	// is picked.
	cost float64
	// saving is how much lower the cost is than it would be with an empty cache.
	saving float64

	// fillFraction is how full the server's cache is. If costs are equal, the emptiest cache wins, then the prompt's
	// home server, and then the highest preference.
	fillFraction float64
	preference   float64
	hasSession   bool
}

func (e *estimate) isBetterThan(other *estimate) bool {
	switch {
	case e.passedOver != other.passedOver:
		return other.passedOver
	case e.cost != other.cost:
		return e.cost < other.cost
	case e.fillFraction != other.fillFraction:
		return e.fillFraction < other.fillFraction
	case e.isHome != other.isHome:
		return e.isHome
	}
	return e.preference > other.preference
}

// Picker selects a server of one backend for each request. Model must be set. A Picker is not safe for concurrent use.
type Picker struct {
	// Informed is true if this proxy Pod is told about the prompts of all its peers.
	Informed bool
	// Model holds the statistics that the servers' Caches share.
	Model *Model

	forks Forks
	// estimates and order are scratch buffers, which are kept only to avoid allocations.
	estimates []estimate
	order     []int
}

// Pick returns the index of the best server for a prompt. prompt can be nil, but servers must not be empty. The caller
// must add the prompt to the Cache of the server that finally gets the request.
func (p *Picker) Pick(prompt *Prompt, servers []Server) int {
	loads := loadsOf(servers)
	best := p.estimate(prompt, servers, loads)
	loads.noteCrowding(servers)
	return best
}

// Explain returns the server that Pick would select for a request without a prompt, and which servers it would skip. It
// does not affect later picks.
func (p *Picker) Explain(servers []Server) (best int, passedOver []bool) {
	best = p.estimate(nil, servers, loadsOf(servers))
	for _, e := range p.estimates {
		passedOver = append(passedOver, e.passedOver)
	}
	return best, passedOver
}

// estimate fills p.estimates with each server's cost, and returns the index of the best server.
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

// passOverFull skips each server without a free slot if a server with a free slot would have a lower time to first
// token. The work that a cache hit saves is no reason to wait while a slot is unused.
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

// addCostsOf adds the costs and savings that depend on the prompt to each server's estimate.
func (p *Picker) addCostsOf(prompt *Prompt, servers []Server, loads loads) {
	weight := ownWeight + loads.mean/busyLoad + loads.leastWait/busyStep
	placement := p.forks.Place(prompt, len(servers))

	// unseen is the size of the part of the prompt that no server is expected to have cached.
	unseen := prompt.size - placement.common
	var found match
	for i := range servers {
		s, e := &servers[i], &p.estimates[i]
		found = s.match(prompt, found) // Pass the previous server's match as a guess that can avoid a search. Most servers have cached the same part of the prompt, such as the system prompt.
		e.uncached, e.preference = prompt.toCompute(found.cached), s.score(placement.Shared)
		e.saving = weight * float64(prompt.size-e.uncached)
		e.hasSession = s.HasName(prompt.session)
		if e.hasSession || prompt.continues(found.cached, placement) {
			e.saving += sessionBonus
		}
		if p.Informed {
			e.fillFraction = s.fillFraction
		}
		unseen = min(unseen, e.uncached)
	}

	home := &p.estimates[p.home(placement, servers)]
	home.isHome = true
	// A common prefix counts as free on the prompt's home (its preferred server), because many requests will use it.
	// Otherwise a new server would never get its first request with that prefix.
	home.saving += weight * float64(max(0, home.uncached-(prompt.size-placement.common)))
	if !p.Informed {
		home.saving += weight * chanceAtHome * float64(unseen)
	}

	for i := range servers {
		s, e := &servers[i], &p.estimates[i]
		e.cost += weight*float64(prompt.size) - max(0, e.saving-loads.costOfCrowding(s))
		e.cost += costOfCacheSpace(prompt, s.fractionInUse(p.Model))
	}
}

// continues reports whether a prompt without a session name looks like the next turn of a conversation, on a server
// that has cached the given number of its checkpoints. Such a prompt adds text to a cached prefix that other
// conversations do not share. A repeated prompt adds nothing, and a prompt whose cached prefix is common to many
// requests does not count either.
func (p *Prompt) continues(checkpoints int, placement Placement) bool {
	cached := p.size - p.toCompute(checkpoints)
	// A short conversation turn ends before the next checkpoint (a hashed prefix), so the checkpoints alone cannot
	// distinguish it from a repeated prompt.
	hasGrown := checkpoints < len(p.checkpoints) || placement.hasNewEnd
	return p.session == 0 && hasGrown && cached >= p.marks[0].size && cached > placement.common
}

// home returns the index of the server that a Placement selects. If some servers have already handled the prompt's
// session, it chooses among these servers only.
func (p *Picker) home(placement Placement, servers []Server) int {
	isKnownSession := slices.ContainsFunc(p.estimates, func(e estimate) bool { return e.hasSession })
	p.order = p.order[:0]
	for i := range p.estimates {
		if p.estimates[i].hasSession || !isKnownSession {
			p.order = append(p.order, i)
		}
	}
	bySharedKey := func(a, b int) int { return cmp.Compare(p.estimates[b].preference, p.estimates[a].preference) }
	if placement.Width == 1 {
		return slices.MinFunc(p.order, bySharedKey)
	}
	slices.SortFunc(p.order, bySharedKey)
	byOwnKey := func(a, b int) int {
		return cmp.Compare(servers[b].score(placement.Own), servers[a].score(placement.Own))
	}
	return slices.MinFunc(p.order[:min(placement.Width, len(p.order))], byOwnKey)
}

// score returns the server's score for a key under weighted rendezvous hashing. A key belongs to the server with the
// highest score.
func (s *Server) score(key uint64) float64 {
	uniform := float64(affinity.Score(key, s.ID)>>11) / (1 << 53)
	return math.Pow(uniform, 1/s.Weight)
}
