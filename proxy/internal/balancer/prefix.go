package balancer

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// prefixAware is the Balancer that chooses the server with the lowest expected time to first token.
type prefixAware struct {
	work   *load.Backend
	caches *prefix.Model
	peers  *prefixsync.Exchange
	// picker is large, so it is allocated on first use.
	picker  *prefix.Picker
	servers []prefix.Server
}

func (a *prefixAware) Choose(_ uint64, prompt *prefix.Prompt, candidates []Candidate) *Candidate {
	hasCallsOfPeers := func(c Candidate) bool { return c.history.OfPeers() > 0 }
	if prompt == nil && a.picker == nil && !slices.ContainsFunc(candidates, hasCallsOfPeers) {
		return leastRequest{}.Choose(0, nil, candidates)
	}
	return &candidates[a.readyPicker().Pick(prompt, a.describe(candidates))]
}

func (a *prefixAware) readyPicker() *prefix.Picker {
	if a.picker == nil {
		a.picker = &prefix.Picker{Model: a.caches}
	}
	a.picker.Informed = a.peers.Joined()
	return a.picker
}

// describe converts the candidates into the input for prefix.Picker. The result is valid until the next call.
func (a *prefixAware) describe(candidates []Candidate) []prefix.Server {
	now := time.Now()
	a.servers = a.servers[:0]
	for i := range candidates {
		c := &candidates[i]
		a.servers = append(a.servers, prefix.Server{
			ID: c.ID, Ahead: a.work.PromptsAhead(c.Load, c.slotWait, now), Load: c.Busy + float64(c.history.OfPeers()), Weight: c.weight,
			SlotWait: a.engineWait(c, now), Failing: c.failing, TieBreaker: c.pickOrder, History: &c.history,
		})
	}
	return a.servers
}

// UsesPrompts reports whether Affinity.Prompt can affect the choice, which requires prefix-aware load balancing and
// more than one server in a role.
func (p *Picker) UsesPrompts() bool {
	prefill := p.config.Prefill
	return p.IsPrefixAware() && (len(p.config.Servers) > 1 || prefill != nil && len(prefill.config.Servers) > 1)
}

// Estimate explains why prefix-aware load balancing would or would not choose a server.
type Estimate struct {
	Address string
	// Rank is nil unless the server is one data-parallel rank.
	Rank   *int
	Chosen bool
	// Ahead is the size in bytes of the uncached prompts that the server must process before a new request.
	Ahead     int
	Sequences int
	// PassedOver is true if the server is skipped because it has just failed or has no free slot.
	PassedOver bool
}

// Explain returns an Estimate for each of the healthiest servers, for a request with no cached prefix. It does not
// record a pick. With prefill and decode, it describes the prefill servers. It returns nil unless UsesPrompts is true.
func (p *Picker) Explain(name modelrenames.Name) []Estimate {
	prefill := p.config.Prefill
	b, isPrefixAware := cmp.Or(prefill, p).balancer.(*prefixAware)
	if !isPrefixAware || !p.UsesPrompts() {
		return nil
	}
	now := time.Now()
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	subset := p.config.Names.Servers(name)
	candidates := p.avoidFailedVersion(p.candidates(scope{names: subset}, nil, now), 0, now)
	if prefill != nil {
		prefill.shared.mu.Lock()
		defer prefill.shared.mu.Unlock()
		candidates = prefill.partnersOf(candidates, subset, nil, now)
	}
	if len(candidates) == 0 {
		return nil
	}
	servers := b.describe(candidates)
	best, passedOver := b.readyPicker().Explain(servers)
	all := make([]Estimate, len(candidates))
	for i, s := range candidates {
		all[i] = Estimate{Address: s.Address, Chosen: i == best, Ahead: int(servers[i].Ahead), Sequences: s.Load.Sequences(), PassedOver: passedOver[i]}
		if rank, isRank := s.GlobalRank(); isRank {
			all[i].Rank = &rank
		}
	}
	return all
}
