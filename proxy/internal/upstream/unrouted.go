package upstream

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// A server that fails its probe gets no requests, but may hang. So it keeps its state and its checks, apart from the servers
// that balancers, the queue and the count of ejections see.

// unrouted returns the checked servers of a role that are not among the routed ones, without their states.
func unrouted(checked *balancing.Checked, role string, routed []server) (servers []server) {
	if checked == nil {
		return nil
	}
	isRouted := addressesOf(routed)
	for _, s := range checked.Servers {
		if s.Role == role && !isRouted[s.Address] {
			servers = append(servers, server{Server: routing.Server{Address: s.Address}})
		}
	}
	return servers
}

func addressesOf(servers []server) map[string]bool {
	addresses := make(map[string]bool, len(servers))
	for _, s := range servers {
		addresses[s.Address] = true
	}
	return addresses
}

// checked returns the servers that get health checks.
func (c *Cluster) checked() []server { return append(slices.Clip(c.servers), c.unrouted...) }

// startSlowly begins the slow start of the unrouted servers that the next version routes to, as if they were new.
func (c *Cluster) startSlowly(next []server, since time.Time) {
	if len(c.unrouted) == 0 {
		return
	}
	isRouted := addressesOf(next)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.unrouted {
		if isRouted[s.Address] {
			s.state.since = since
			s.state.callLog.noteWork(s.state.callLog.calls.Last + 1) // It is Ready again, so it is no longer dead.
		}
	}
}
