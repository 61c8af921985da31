package balancer

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// minWeight is a server's weight at the beginning of its slow start.
const minWeight = 0.1

// Candidate is a server that is eligible for a request: the request has not tried it, and it is among the healthiest of
// the untried servers.
type Candidate struct {
	*Server
	// Busy is the server's load: the number of its open sequences plus its recent failures.
	Busy float64
	// weight is normally 1, and lower during the server's slow start.
	weight float64
	// failing is true if the server has failed requests recently.
	failing bool
	// index is the server's position in Config.Servers.
	index int32
	// slotWait is how long the request would wait in the queue for a slot on this server.
	slotWait time.Duration
	// The own field counts the sequences of this request that already hold slots on this server.
	own int
	// slotsByQueue is the engine's number of slots according to the queue. It is set only if other proxy Pods have
	// filled that engine.
	slotsByQueue int
}

// Pick returns the index of the best server that the request has not tried, or None. The caller holds the mutex.
func (p *Picker) Pick(r *Request, now time.Time) int {
	candidates := p.candidates(p.scopeOf(r.Affinity), r.Tried, now)
	if len(candidates) == 0 {
		return None
	}
	discountOwnWork(r, candidates)
	candidates = p.avoidFailedVersion(candidates, r.SlotsAt, now)
	if r.AvoidsFailing {
		// Servers that have just failed look idle, because they fail requests immediately.
		candidates = without(candidates, func(s Candidate) bool { return s.failing })
	}
	if first := withID(candidates, r.First); first != nil {
		return int(p.moveIfFull(p.balancer, r, first, candidates, now).index)
	}
	own := stickyCandidates(r.Affinity, candidates)
	if own == nil {
		if preferred := p.firstOf(r.Preferred, r.Tried, now); preferred != None {
			own = atPort(candidates, p.config.Servers[preferred].port.id)
			if own == nil {
				return preferred
			}
		}
	}
	switch {
	case len(own) == 1:
		return int(own[0].index)
	case own != nil:
		candidates = own
	default:
		candidates = inOtherReplicas(candidates, r.Tried)
	}
	// A retry holds queue slots although the queue has not chosen its server, and so does a request that skips prefill.
	// For these requests, prefer engines with a free slot.
	if r.SlotsAt != 0 && p.IsPrefixAware() {
		candidates = p.withFreeSlots(candidates, 1, now)
	}
	return int(p.choose(p.balancer, r.Affinity, candidates).index)
}

// candidates returns the untried servers within the scope that are in the best health tier. The slice is reused, so it
// is valid only until the next call or until the mutex is released.
func (p *Picker) candidates(within scope, tried []*Record, now time.Time) []Candidate {
	list, best, window := p.shared.scratch[:0], math.MaxInt, p.config.Settings.SlowStart
	for i := range p.config.Servers {
		s := &p.config.Servers[i]
		tier := s.tier(now)
		if tier > best || !within.has(s) || slices.Contains(tried, s.Record) {
			continue
		}
		if tier < best {
			list, best = list[:0], tier
		}
		weight := 1.0
		if window > 0 {
			weight = min(1, max(minWeight, float64(now.Sub(s.Health.ReadySince()))/float64(window)))
		}
		failures := s.Health.RecentFailures(now)
		busy := s.Load.Sequences() + failures
		if isDecode := p.config.Prefill != nil; isDecode { // A decode server is chosen by load alone, so count everything in its engine, including the sequences from other proxy Pods and ranks.
			busy += s.history.OfPeers() + s.overflowOfSiblings(now)
		}
		list = append(list, Candidate{Server: s, index: int32(i), Busy: float64(busy), weight: weight, failing: failures > 0})
	}
	p.shared.scratch = list
	return list
}

// tier ranks a server by health, and lower is better. Among equally healthy servers, draining or retired servers rank
// worse. Tier 0 is healthy and neither draining nor retired.
func (s *Server) tier(now time.Time) int {
	tier := 2 * int(s.Health.AvoidedFor(now))
	if s.Draining || s.Health.IsRetired() {
		tier++
	}
	return tier
}

func (s *Server) isHealthy(now time.Time) bool { return s.Health.AvoidedFor(now) == health.Healthy }

// without removes the unwanted candidates in place. If all are unwanted, it keeps them all.
func without(candidates []Candidate, isUnwanted func(Candidate) bool) []Candidate {
	if !slices.ContainsFunc(candidates, func(s Candidate) bool { return !isUnwanted(s) }) {
		return candidates
	}
	return slices.DeleteFunc(candidates, isUnwanted)
}

// withID returns the candidate with the given ID, or nil if there is none or id is 0.
func withID(candidates []Candidate, id uint64) *Candidate {
	for i := 0; id != 0 && i < len(candidates); i++ {
		if candidates[i].ID == id {
			return &candidates[i]
		}
	}
	return nil
}

// stickyCandidates returns the candidates at the address to which a session or a stored response ties a request, or
// nil. If one rank at that address is known to have generated the stored response and is not failing, it returns only
// that rank.
func stickyCandidates(a *Affinity, candidates []Candidate) []Candidate {
	ranks := atPort(candidates, cmp.Or(a.Pinned, a.Session))
	for i := 0; a.Response != 0 && i < len(ranks); i++ {
		if !ranks[i].failing && ranks[i].history.HasName(a.Response) {
			return ranks[i : i+1]
		}
	}
	return ranks
}

// atPort returns the candidates whose address has the hash id, or nil. The result is a subslice of candidates, in which
// the ranks of one address are adjacent.
func atPort(candidates []Candidate, id uint64) []Candidate {
	for first := 0; id != 0 && first < len(candidates); first++ {
		if p := candidates[first].port; p.id == id {
			end := first + 1
			for p.hasRanks() && end < len(candidates) && candidates[end].port == p {
				end++
			}
			return candidates[first:end]
		}
	}
	return nil
}

// firstOf returns the index of the first untried, healthy server in addresses. If there is none, it returns the first
// untried server that is neither Lost nor Silent, or None.
func (p *Picker) firstOf(addresses []string, tried []*Record, now time.Time) int {
	servers, fallback := p.config.Servers, None
	for _, address := range addresses {
		i := slices.IndexFunc(servers, func(s Server) bool { return s.Address == address })
		if i < 0 || slices.Contains(tried, servers[i].Record) {
			continue
		}
		switch f := servers[i].Health.AvoidedFor(now); {
		case f == health.Healthy:
			return i
		case f != health.Lost && f != health.Silent && fallback == None:
			fallback = i
		}
	}
	return fallback
}

// inOtherReplicas removes the candidates in the role replicas that a request has already tried, unless that would leave
// none. The ranks of a mixture-of-experts model hang and crash together.
func inOtherReplicas(candidates []Candidate, tried []*Record) []Candidate {
	if len(tried) == 0 {
		return candidates
	}
	return without(candidates, func(s Candidate) bool {
		return slices.ContainsFunc(tried, func(other *Record) bool { return other.Health.SharesReplica(s.Health) })
	})
}

// discountOwnWork subtracts a request's own sequences from the load of the server where it holds queue slots. Otherwise
// the request would avoid that server because of its own reservation.
func discountOwnWork(r *Request, candidates []Candidate) {
	for i := range candidates {
		if s := &candidates[i]; s.ID == r.SlotsAt {
			s.own = r.Work.SequencesAt(s.Load)
			s.Busy -= float64(s.own)
		}
	}
}

// choose selects a candidate with balancer b, and moves the selected server to the back of the round-robin order. The
// caller holds the mutex.
func (p *Picker) choose(b Balancer, a *Affinity, candidates []Candidate) *Candidate {
	chosen := p.sampleForNewVersion(b.Choose(a.Key, a.Prompt, candidates), a.Prompt, candidates)
	p.shared.picks++
	// A server with a lower weight skips some rounds.
	chosen.pickOrder = p.shared.picks + int64((1/chosen.weight-1)*float64(len(candidates)-1))
	return chosen
}

// HasAlternative reports whether a request has a healthy server left to try. If an endpoint picker has named servers, only
// these count, since the others may not suit the request.
func (p *Picker) HasAlternative(r *Request) bool {
	now, within := time.Now(), p.scopeOf(r.Affinity)
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	return slices.ContainsFunc(p.config.Servers, func(s Server) bool {
		return s.isHealthy(now) && within.has(&s) && !slices.Contains(r.Tried, s.Record) &&
			(len(r.Preferred) == 0 || slices.Contains(r.Preferred, s.Address))
	})
}

// HasHealthyServer reports whether any server that is neither draining nor retired is healthy or due for a recovery
// probe.
func (p *Picker) HasHealthyServer() bool {
	now := time.Now()
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	return slices.ContainsFunc(p.config.Servers, func(s Server) bool { return s.tier(now) == 0 })
}

// HasTriedAll reports whether a request has tried every server that could serve it, whether healthy or not.
func (p *Picker) HasTriedAll(r *Request) bool {
	within := p.scopeOf(r.Affinity)
	return !slices.ContainsFunc(p.config.Servers, func(s Server) bool { return within.has(&s) && !slices.Contains(r.Tried, s.Record) })
}

// Continues reports whether a session can stay on its server: the server is healthy, is not being removed, and does not
// run a failed version. session is the value of Affinity.Session.
func (p *Picker) Continues(session uint64) bool {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	return slices.ContainsFunc(p.config.Servers, func(s Server) bool {
		return s.port.id == session && s.tier(time.Now()) == 0 && s.Version != balancing.FailedVersion
	})
}

// PickAny returns the index of a random server that is not draining, or None. It prefers an available server to an
// unhealthy server.
func (p *Picker) PickAny() int {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	fallback := None
	for _, i := range p.random.Perm(len(p.config.Servers)) {
		s := &p.config.Servers[i]
		if s.Draining {
			continue
		}
		if s.Health.IsAvailable() {
			return i
		}
		fallback = i
	}
	return fallback
}

// CanSpread reports whether all data-parallel ranks at this server's address are healthy, so that the engine may spread
// a request's sequences among them. The caller holds the mutex.
func (r *Record) CanSpread(now time.Time) bool {
	return !slices.ContainsFunc(r.port.records, func(rank *Record) bool { return rank.Health.AvoidedFor(now) != health.Healthy })
}
