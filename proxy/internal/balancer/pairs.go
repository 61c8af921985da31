package balancer

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// A model with disaggregated prefill and decode has one Picker for each role. A request that uses both roles gets a
// prefill server and a decode server from the same pool, which is a set of servers that can read each other's KV cache.

// Pools returns the Server.Pool number for each server of a model with prefill and decode. Each revision in a
// ServingGroup is a separate pool. If no revision in the group has both roles, the whole group is one pool.
func Pools(all []balancing.Server) []int {
	type key struct{ group, revision string }
	prefills, matched := map[key]bool{}, map[string]bool{}
	for _, s := range all {
		if s.Role == balancing.Prefill && !s.Draining {
			prefills[key{s.Group, s.Revision}] = true
		}
	}
	for _, s := range all {
		if s.Role == balancing.Decode && !s.Draining && prefills[key{s.Group, s.Revision}] {
			matched[s.Group] = true
		}
	}
	numbers, pools := map[key]int{}, make([]int, len(all))
	for i, s := range all {
		// Health is ignored here, because a briefly failing server is no reason to mix revisions.
		k := key{group: s.Group}
		if matched[s.Group] {
			k.revision = s.Revision
		}
		if _, known := numbers[k]; !known {
			numbers[k] = len(numbers)
		}
		pools[i] = numbers[k]
	}
	return pools
}

// PickPair returns the indexes of a prefill server and a decode server, or None for both. needsPair is true if a decode
// server cannot serve the request alone. The caller holds the mutexes of both roles.
func (p *Picker) PickPair(r *Request, needsPair bool, now time.Time) (prefillIndex, decodeIndex int) {
	prefill, decode := p.pairCandidates(r, needsPair, now)
	if len(prefill) == 0 {
		return None, None
	}
	chosen := withID(prefill, r.First)
	if chosen == nil {
		chosen = p.config.Prefill.choose(p.config.Prefill.balancer, r.Affinity, inOtherReplicas(prefill, r.TriedPrefill))
	}
	decode = slices.DeleteFunc(decode, func(s Candidate) bool { return s.Pool != chosen.Pool })
	partner := withID(decode, r.SlotsAt)
	if partner == nil {
		partner = p.choose(leastRequest{}, r.Affinity, inOtherReplicas(decode, r.Tried))
	} else {
		partner = p.moveIfFull(leastRequest{}, r, partner, decode, now)
	}
	return int(chosen.index), int(partner.index)
}

// pairCandidates returns the best decode servers, and the best prefill servers that share a pool with one of them. Both
// are nil if there is no suitable pair. The caller holds the mutexes of both roles.
func (p *Picker) pairCandidates(r *Request, needsPair bool, now time.Time) (prefill, decode []Candidate) {
	subset := p.serversForName(r.Affinity)
	for skipped := slices.Clip(r.Tried); ; {
		decode = p.candidates(scope{names: subset}, skipped, now)
		if len(decode) == 0 {
			return nil, nil
		}
		discountOwnWork(r, decode)
		decode = p.avoidFailedVersion(decode, r.SlotsAt, now)
		if i := slices.IndexFunc(decode, func(s Candidate) bool { return s.ID == r.First }); i >= 0 {
			decode = decode[i : i+1]
		} else if own := stickyCandidates(r.Affinity, decode); own != nil {
			decode = own
		}
		prefill = p.config.Prefill.partnersOf(decode, subset, r.TriedPrefill, now)
		// If possible, use a decode server alone rather than a prefill server that is failing, or that may exit before
		// its cache is read.
		switch {
		case len(prefill) > 0 && (needsPair || prefill[0].tier(now) == 0):
			return prefill, decode
		case !needsPair:
			return nil, nil
		}
		for _, s := range decode {
			skipped = append(skipped, s.Record)
		}
	}
}

// partnersOf returns the prefill candidates that share a pool with one of the decode servers. Each candidate's load
// includes the mean load of the decode servers in its pool, because choosing a prefill server also chooses the pool.
func (p *Picker) partnersOf(decode []Candidate, among *modelrenames.Subset, tried []*Record, now time.Time) []Candidate {
	pools := make([]struct {
		servers, working int
		load             float64
	}, len(p.config.Settings.PrefillDecode.Servers))
	for _, d := range decode {
		pool := &pools[d.Pool]
		pool.servers++
		pool.load += d.Busy
		if !d.failing {
			pool.working++
		}
	}
	skipped := slices.Clip(tried)
	for _, s := range p.config.Servers {
		if pools[s.Pool].servers == 0 {
			skipped = append(skipped, s.Record)
		}
	}
	prefill := p.candidates(scope{names: among}, skipped, now)
	if !slices.ContainsFunc(decode, hasFailedVersion) {
		prefill = p.avoidFailedVersion(prefill, 0, now)
	}
	for i := range prefill {
		s, pool := &prefill[i], pools[prefill[i].Pool]
		s.Busy, s.failing = s.Busy+pool.load/float64(pool.servers), s.failing || pool.working == 0
	}
	return prefill
}

// HasPair reports whether a request has an untried prefill and decode pair left, and whether both servers of that pair
// are healthy.
func (p *Picker) HasPair(r *Request, needsPair bool) (found, isHealthy bool) {
	now := time.Now()
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	p.config.Prefill.shared.mu.Lock()
	defer p.config.Prefill.shared.mu.Unlock()
	prefill, decode := p.pairCandidates(r, needsPair, now)
	found = len(prefill) > 0
	return found, found && prefill[0].isHealthy(now) && decode[0].isHealthy(now)
}

// PickInPool returns the index of the least busy decode server of a pool, or None. The caller holds the mutex.
func (p *Picker) PickInPool(a *Affinity, pool int, tried []*Record, now time.Time) int {
	skipped := slices.Clip(tried)
	for _, s := range p.config.Servers {
		if s.Pool != pool {
			skipped = append(skipped, s.Record)
		}
	}
	decode := p.avoidFailedVersion(p.candidates(p.scopeOf(a), skipped, now), 0, now)
	if len(decode) == 0 {
		return None
	}
	return int(p.choose(leastRequest{}, a, decode).index)
}
