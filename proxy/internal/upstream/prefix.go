package upstream

import (
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// prefixAware chooses the server that has the start of a prompt in its cache.
type prefixAware struct {
	// picker is large, so it is made for the first prompt.
	picker  *prefix.Picker
	servers []prefix.Server
}

func (b *prefixAware) choose(request *Attempts, candidates []candidate) *candidate {
	if request.Prompt == nil {
		return leastRequest{}.choose(request, candidates)
	}
	if b.picker == nil {
		b.picker = new(prefix.Picker)
	}
	b.servers = b.servers[:0]
	for _, c := range candidates {
		b.servers = append(b.servers, prefix.Server{ID: c.id, Load: c.load, Weight: c.weight, Failing: c.failing})
	}
	return &candidates[b.picker.Pick(request.Prompt, b.servers)]
}

// UsesPrompts reports whether Attempts.Prompt makes a difference.
func (c *Cluster) UsesPrompts() bool {
	_, aware := c.balancer.(*prefixAware)
	return aware && (len(c.servers) > 1 || c.prefill != nil && len(c.prefill.servers) > 1)
}
