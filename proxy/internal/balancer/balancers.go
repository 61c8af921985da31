package balancer

import (
	"math/rand/v2"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Balancer is a load balancing algorithm. An instance is kept when the backend's servers change, and the Picker's mutex
// guards it.
type Balancer interface {
	// Choose returns one of the candidates, which must not be empty. It must not retain the slice. key is 0 if the
	// request has no hash key, and prompt is nil if it has no prompt.
	Choose(key uint64, prompt *prefix.Prompt, candidates []Candidate) *Candidate
}

// IsPrefixAware reports whether the backend uses PrefixAware load balancing, which is the default for models.
func (p *Picker) IsPrefixAware() bool {
	kind := p.config.Settings.Type
	return kind == balancing.PrefixAware || kind == "" && p.config.IsModel
}

func (p *Picker) newBalancer() Balancer {
	if p.IsPrefixAware() {
		return &prefixAware{work: p.shared.load, caches: &p.shared.caches, peers: p.config.Peers}
	}
	switch p.config.Settings.Type {
	case balancing.RoundRobin:
		return roundRobin{}
	case balancing.Random:
		return randomChoice{p.random}
	case balancing.ConsistentHash:
		return consistentHash{}
	default:
		return leastRequest{}
	}
}

// leastRequest chooses the server with the lowest load relative to its weight. Ties are broken in round-robin order.
type leastRequest struct{}

func (leastRequest) Choose(_ uint64, _ *prefix.Prompt, candidates []Candidate) *Candidate {
	best := &candidates[0]
	for i := range candidates {
		c := &candidates[i]
		if own, least := c.Busy*best.weight, best.Busy*c.weight; own < least || own == least && c.pickOrder < best.pickOrder {
			best = c
		}
	}
	return best
}

type roundRobin struct{}

func (roundRobin) Choose(_ uint64, _ *prefix.Prompt, candidates []Candidate) *Candidate {
	best := &candidates[0]
	for i := range candidates {
		if candidates[i].pickOrder < best.pickOrder {
			best = &candidates[i]
		}
	}
	return best
}

type randomChoice struct{ *rand.Rand }

func (r randomChoice) Choose(_ uint64, _ *prefix.Prompt, candidates []Candidate) *Candidate {
	for {
		if c := &candidates[r.IntN(len(candidates))]; r.Float64() < c.weight {
			return c
		}
	}
}

type consistentHash struct{}

func (consistentHash) Choose(key uint64, _ *prefix.Prompt, candidates []Candidate) *Candidate {
	if key == 0 {
		return leastRequest{}.Choose(0, nil, candidates)
	}
	// Score the address first and the rank second. That way, a key maps to the same server Pod here as it does in proxy
	// Pods that do not know about data-parallel ranks.
	best, highest := &candidates[0], uint64(0)
	for i := range candidates {
		c := &candidates[i]
		score := affinity.Score(key, c.port.id)
		if score > highest || score == highest && affinity.Score(key, c.ID) > affinity.Score(key, best.ID) {
			best, highest = c, score
		}
	}
	return best
}
