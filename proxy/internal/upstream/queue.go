package upstream

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/queue"
)

// QueueServers returns the servers as the queue of the Cluster sees them.
func (c *Cluster) QueueServers() queue.Servers { return queueServers{c} }

// queueServers implements queue.Servers.
type queueServers struct{ *Cluster }

func (c queueServers) Usable(yield func(id uint64, onTrial bool)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	for _, s := range c.candidates(nil, now) {
		yield(s.id, s.state.ejectedFor != healthy && s.state.avoidedFor(now) == healthy)
	}
}

func (c queueServers) Choose(a queue.Affinity, load func(id uint64) (requests int, full bool)) (id uint64, only bool) {
	if c.prefill != nil { // The attempt picks a pair, and moves the slot to its decode server.
		return 0, false
	}
	if a.Pinned != 0 {
		return a.Pinned, true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	candidates := c.candidates(nil, time.Now())
	if withID(candidates, a.Session) != nil {
		return a.Session, true
	}
	for i := range candidates {
		// The queue also knows the requests that are about to begin, and those that wait for a server.
		requests, _ := load(candidates[i].id)
		candidates[i].load += float64(requests - candidates[i].state.active)
	}
	if _, byPrompt := c.balancer.(*prefixAware); a.Key == 0 && (a.Prompt == nil || !byPrompt) {
		candidates = slices.DeleteFunc(candidates, func(s candidate) bool { _, full := load(s.id); return full })
	}
	if len(candidates) == 0 {
		return 0, false
	}
	return c.choose(c.balancer, &Attempts{Key: a.Key, Prompt: a.Prompt}, candidates).id, a.Key != 0
}
