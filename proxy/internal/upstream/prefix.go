package upstream

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/proxy/internal/picking/peers"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// prefixAware chooses the server that is expected to give the first token soonest.
type prefixAware struct {
	work   *load.Backend
	caches *prefix.Model
	peers  *peers.Exchange
	// picker is large, so it is made for the first prompt.
	picker  *prefix.Picker
	servers []prefix.Server
}

func (b *prefixAware) choose(a queue.Affinity, candidates []candidate) *candidate {
	if a.Prompt == nil && b.picker == nil {
		return leastRequest{}.choose(a, candidates)
	}
	return &candidates[b.readyPicker().Pick(a.Prompt, b.describe(candidates))]
}

func (b *prefixAware) readyPicker() *prefix.Picker {
	if b.picker == nil {
		b.picker = &prefix.Picker{Model: b.caches}
	}
	b.picker.Informed = b.peers.Joined()
	return b.picker
}

// describe returns a list that is valid until the next call.
func (b *prefixAware) describe(candidates []candidate) []prefix.Server {
	now := time.Now()
	b.servers = b.servers[:0]
	for i := range candidates {
		c := &candidates[i]
		b.servers = append(b.servers, prefix.Server{
			ID: c.id, Ahead: b.work.PromptsAhead(c.state.load, c.slotWait, now), Load: c.load, Weight: c.weight,
			Failing: c.failing, Turn: c.state.turn, History: &c.state.history,
		})
	}
	return b.servers
}

// UsesPrompts reports whether the Prompt of a Request makes a difference with the present servers.
func (c *Cluster) UsesPrompts() bool {
	return c.IsPrefixAware() && (len(c.servers) > 1 || c.prefill != nil && len(c.prefill.servers) > 1)
}

// Estimate says why prefix-aware picking would choose a server, or why not.
type Estimate struct {
	Address string
	// Rank is nil unless the server is one data-parallel rank.
	Rank   *int
	Chosen bool
	// Ahead is the size of the uncached prompts that the server has to compute first.
	Ahead     int
	Sequences int
	// PassedOver says that it has just failed, or is far above the mean load.
	PassedOver bool
}

// Explain returns the estimates for a request with a name that no cache helps, and records nothing. They are those of the
// healthiest servers, and with pairs those of prefill. It returns nil unless UsesPrompts.
func (c *Cluster) Explain(name naming.Name) []Estimate {
	b, isPrefixAware := cmp.Or(c.prefill, c).balancer.(*prefixAware)
	if !isPrefixAware || !c.UsesPrompts() {
		return nil
	}
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	subset := c.names.Servers(name)
	candidates := c.candidates(scope{names: subset}, nil, now)
	if c.prefill != nil {
		c.prefill.mu.Lock()
		defer c.prefill.mu.Unlock()
		candidates = c.prefill.partnersOf(candidates, subset, nil, now)
	}
	if len(candidates) == 0 {
		return nil
	}
	servers := b.describe(candidates)
	best, passedOver := b.readyPicker().Explain(servers)
	all := make([]Estimate, len(candidates))
	for i, s := range candidates {
		all[i] = Estimate{
			Address: s.Address, Rank: s.state.globalRank(), Chosen: i == best,
			Ahead: int(servers[i].Ahead), Sequences: s.state.load.Sequences(), PassedOver: passedOver[i],
		}
	}
	return all
}
