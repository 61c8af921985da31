package upstream

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// A model with prefill and decode has a Cluster for each role, so that health, ejections and checks count within a role. That of
// decode is the one that routes name. A request that goes to both gets two servers of one pool.

// partner is what a server needs to be one of a pair.
type partner struct {
	// pool numbers the servers that can read each other's cache.
	pool          int
	bootstrapPort int
}

// serversOf returns the servers of a role, without their states.
func serversOf(all []balancing.Server, role string) (servers []server) {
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
	pools := map[key]int{}
	for _, s := range all {
		// Health plays no part: a server that fails for a moment is no reason to mix revisions.
		k := key{group: s.Group}
		if matched[s.Group] {
			k.revision = s.Revision
		}
		if _, known := pools[k]; !known {
			pools[k] = len(pools)
		}
		if s.Role == role {
			servers = append(servers, server{Server: routing.Server{Address: s.Address, Draining: s.Draining}, partner: partner{pools[k], s.BootstrapPort}})
		}
	}
	return servers
}

// withPrefill returns the clusters together with those of their prefill servers.
func withPrefill(clusters map[string]*Cluster) map[string]*Cluster {
	all := maps.Clone(clusters)
	for name, c := range clusters {
		if c.prefill != nil {
			all[name+" "+balancing.Prefill] = c.prefill
		}
	}
	return all
}

func (c *Cluster) countedAs() demand.Role {
	if c.role == balancing.Prefill {
		return demand.Prefill
	}
	return demand.Main
}

// pickPair returns the lease of a decode server with that of its prefill server.
func (c *Cluster) pickPair(d *Delivery, first uint64) (*lease, error) {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isOverloaded() {
		return nil, ErrOverloaded
	}
	c.prefill.mu.Lock()
	defer c.prefill.mu.Unlock()
	prefill, decode := c.pairCandidates(d, first, now)
	if len(prefill) == 0 {
		return nil, c.noServerFor(d)
	}
	chosen := withID(prefill, first)
	if chosen == nil {
		chosen = c.prefill.choose(c.prefill.balancer, d.request.Affinity, inOtherReplicas(prefill, d.triedPrefill))
	}
	ofPrefill := c.prefill.lease(chosen, d, now)
	ofPrefill.beginPrompt(d, now)
	decode = slices.DeleteFunc(decode, func(s candidate) bool { return s.pool != ofPrefill.pool })
	partner := withID(decode, d.request.Ticket.Server())
	if partner == nil {
		partner = c.choose(leastRequest{}, queue.Affinity{}, inOtherReplicas(decode, d.tried))
	}
	l := c.lease(partner, d, now)
	l.prefill = ofPrefill
	return l, nil
}

// pairCandidates returns the best decode servers, and the best prefill servers that have a partner among them. The caller holds
// both mutexes.
func (c *Cluster) pairCandidates(d *Delivery, first uint64, now time.Time) (prefill, decode []candidate) {
	subset := c.serversFor(d)
	for skipped := slices.Clip(d.tried); ; {
		decode = c.candidates(scope{names: subset}, skipped, now)
		if len(decode) == 0 {
			return nil, nil
		}
		discountOwnWork(d, decode)
		if i := slices.IndexFunc(decode, func(s candidate) bool { return s.id == first }); i >= 0 {
			decode = decode[i : i+1]
		} else if own := ownOf(d.request.Affinity, decode); own != nil {
			decode = own
		}
		prefill = c.prefill.partnersOf(decode, subset, d.triedPrefill, now)
		// Decode alone is better than a prefill server that fails, or that can exit before its cache is read.
		switch needed := d.request.Pair.NeedsPair(); {
		case len(prefill) > 0 && (needed || prefill[0].tier(now) == 0):
			return prefill, decode
		case !needed:
			return nil, nil
		}
		for _, s := range decode {
			skipped = append(skipped, s.state)
		}
	}
}

// partnersOf returns the candidates that have a pool with one of the decode servers. Their load includes the mean of those:
// the choice of a prefill server is also that of its group.
func (c *Cluster) partnersOf(decode []candidate, among *naming.Subset, tried []*state, now time.Time) []candidate {
	pools := make([]struct {
		servers, working int
		load             float64
	}, len(c.settings.Balancing.PrefillDecode.Servers))
	for _, d := range decode {
		p := &pools[d.pool]
		p.servers++
		p.load += d.load
		if !d.failing {
			p.working++
		}
	}
	skipped := slices.Clip(tried)
	for _, s := range c.servers {
		if pools[s.pool].servers == 0 {
			skipped = append(skipped, s.state)
		}
	}
	prefill := c.candidates(scope{names: among}, skipped, now)
	for i := range prefill {
		s, p := &prefill[i], pools[prefill[i].pool]
		s.load, s.failing = s.load+p.load/float64(p.servers), s.failing || p.working == 0
	}
	return prefill
}

// hasPair reports whether a request has an untried pair left, and whether both of its servers are healthy.
func (c *Cluster) hasPair(d *Delivery) (found, isHealthy bool) {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.prefill.mu.Lock()
	defer c.prefill.mu.Unlock()
	prefill, decode := c.pairCandidates(d, 0, now)
	found = len(prefill) > 0
	return found, found && prefill[0].state.avoidedFor(now) == healthy && decode[0].state.avoidedFor(now) == healthy
}

// pickPartner leases a decode server of a pool, or returns nil. No limit applies, because nothing may wait between the two calls.
func (c *Cluster) pickPartner(d *Delivery, pool int, tried []*state) *lease {
	now, skipped := time.Now(), slices.Clip(tried)
	for _, s := range c.servers {
		if s.pool != pool {
			skipped = append(skipped, s.state)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if decode := c.candidates(c.scopeOf(d), skipped, now); len(decode) > 0 {
		return c.lease(c.choose(leastRequest{}, queue.Affinity{}, decode), d, now)
	}
	return nil
}
