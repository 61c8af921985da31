package upstream

import (
	"math"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/proxy/internal/picking/ranks"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// minWeight is that of a server at the beginning of its slow start.
const minWeight = 0.1

// pick leases the best server that the request has not tried yet. first is the ID of one that goes before its equals, or 0.
func (c *Cluster) pick(d *Delivery, first uint64) (*lease, error) {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isOverloaded() {
		return nil, ErrOverloaded
	}
	candidates := c.candidates(c.scopeOf(d), d.tried, now)
	if len(candidates) == 0 {
		return nil, c.noServerFor(d)
	}
	if len(d.suspects) > 0 {
		candidates = withoutFailing(candidates)
	}
	s := withID(candidates, first)
	if s == nil {
		s = c.chooseFor(d, candidates, now)
	}
	l := c.lease(s, d, now)
	l.beginPrompt(d, now)
	return l, nil
}

// chooseFor asks the balancer, unless the request belongs to an address with only one server. The caller holds the mutex.
func (c *Cluster) chooseFor(d *Delivery, candidates []candidate, now time.Time) *server {
	own := ownOf(d.request.Affinity, candidates)
	if own == nil {
		if preferred := c.firstOf(d.request.Preferred, d.tried, now); preferred != nil {
			own = atPort(candidates, preferred.state.port.id)
			if own == nil {
				return preferred
			}
		}
	}
	switch {
	case len(own) == 1:
		return own[0].server
	case own != nil:
		candidates = own
	default:
		candidates = inOtherReplicas(candidates, d.tried)
	}
	discountOwnWork(d, candidates)
	return c.choose(c.balancer, d.request.Affinity, candidates)
}

// isOverloaded reports whether the circuit breaker allows no further request. The caller holds the mutex.
func (c *Cluster) isOverloaded() bool {
	limit := c.settings.Balancing.MaxInflight
	return limit > 0 && c.load.Calls(c.countedAs()) >= limit
}

// withoutFailing leaves out the servers that have just failed, unless all have. They fail at once and so look idle, but a request
// that has failed at one of them has only one more try.
func withoutFailing(candidates []candidate) []candidate {
	return without(candidates, func(s candidate) bool { return s.failing })
}

// without leaves out the unwanted candidates, unless all are.
func without(candidates []candidate, isUnwanted func(candidate) bool) []candidate {
	if !slices.ContainsFunc(candidates, func(s candidate) bool { return !isUnwanted(s) }) {
		return candidates
	}
	return slices.DeleteFunc(candidates, isUnwanted)
}

// choose asks a balancer, and gives its choice the next turn. The caller holds the mutex.
func (c *Cluster) choose(b balancer, a queue.Affinity, candidates []candidate) *server {
	chosen := b.choose(a, candidates)
	c.turns++
	// A server with less weight sits out some rounds.
	chosen.state.turn = c.turns + int64((1/chosen.weight-1)*float64(len(candidates)-1))
	return chosen.server
}

// lease notes a call to a server in the record of a request's work. The caller holds the mutex.
func (c *Cluster) lease(s *server, d *Delivery, now time.Time) *lease {
	l := &lease{server: s, cluster: c, whileEjected: s.state.ejectedFor != healthy, heard: now.Sub(s.state.created)}
	l.hasOwnID, l.abortCallsBefore = d.request.HasOwnID, c.abortCalls.Load()
	l.work = c.queuedWork(d)
	if l.work == nil {
		l.ownWork = c.load.NewWork(d.request.Weight)
		l.work = &l.ownWork
	}
	l.work.BeginCall(s.state.load)
	s.state.callLog.begin(l, d.trial)
	if s.state.owed != nil {
		s.state.owed[l] = now
	}
	if l.whileEjected && s.state.avoidedFor(now) == healthy {
		l.probe = true
		for _, each := range c.sharing(s.state.ejectedFor, s.state) {
			each.nextProbe = now.Add(c.probeInterval(s.state.ejectedFor))
		}
	}
	return l
}

// withID returns nil if no candidate has the ID.
func withID(candidates []candidate, id uint64) *server {
	for i := 0; id != 0 && i < len(candidates); i++ {
		if candidates[i].id == id {
			return candidates[i].server
		}
	}
	return nil
}

// Continues reports whether the server of a session, see queue.Affinity, is healthy and stays in the Cluster.
func (c *Cluster) Continues(sessionServer uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.servers, func(s server) bool { return s.state.port.id == sessionServer && s.tier(time.Now()) == 0 })
}

// hasAlternative reports whether a request has a healthy server left to try. The others may not suit a request for which an
// endpoint picker has named some.
func (c *Cluster) hasAlternative(d *Delivery) bool {
	now, within := time.Now(), c.scopeOf(d)
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.servers, func(s server) bool {
		return s.state.avoidedFor(now) == healthy && within.has(&s) && !slices.Contains(d.tried, s.state) &&
			(len(d.request.Preferred) == 0 || slices.Contains(d.request.Preferred, s.Address))
	})
}

// hasTriedAll reports whether a request has no server left to try, whatever its health.
func (c *Cluster) hasTriedAll(d *Delivery) bool {
	within := c.scopeOf(d)
	if within == (scope{}) {
		return len(d.tried) >= len(c.servers)
	}
	return !slices.ContainsFunc(c.servers, func(s server) bool { return within.has(&s) && !slices.Contains(d.tried, s.state) })
}

// firstOf returns the first healthy server with one of the addresses, else the first that is neither lost nor silent, or nil.
func (c *Cluster) firstOf(addresses []string, tried []*state, now time.Time) (fallback *server) {
	for _, address := range addresses {
		i := slices.IndexFunc(c.servers, func(s server) bool { return s.Address == address })
		if i < 0 || slices.Contains(tried, c.servers[i].state) {
			continue
		}
		switch f := c.servers[i].state.avoidedFor(now); {
		case f == healthy:
			return &c.servers[i]
		case f != lost && f != silent && fallback == nil:
			fallback = &c.servers[i]
		}
	}
	return fallback
}

// scope has the servers that can answer a request. The zero value has all.
type scope struct {
	names *naming.Subset
	rank  ranks.Choice
}

func (c *Cluster) scopeOf(d *Delivery) scope { return scope{c.serversFor(d), d.request.Rank} }

func (within scope) has(s *server) bool {
	return within.names.Has(s.Address) && (!within.rank.Made || within.rank.Allows(s.state.rank, len(s.state.port.servers)))
}

// candidates returns the untried servers of the best tier, in a list that is valid until the mutex is released.
func (c *Cluster) candidates(within scope, tried []*state, now time.Time) []candidate {
	list, best, window := c.scratch[:0], math.MaxInt, c.settings.Balancing.SlowStart
	for i := range c.servers {
		s := &c.servers[i]
		tier := s.tier(now)
		if tier > best || !within.has(s) || slices.Contains(tried, s.state) {
			continue
		}
		if tier < best {
			list, best = list[:0], tier
		}
		weight := 1.0
		if window > 0 {
			weight = min(1, max(minWeight, float64(now.Sub(s.state.since))/float64(window)))
		}
		failures := s.state.recentFailures(now)
		list = append(list, candidate{server: s, load: float64(s.state.load.Sequences() + failures), weight: weight, failing: failures > 0})
	}
	c.scratch = list
	return list
}

// tier is lower for better servers.
func (s *server) tier(now time.Time) int {
	tier := 2 * int(s.state.avoidedFor(now))
	if s.Draining || s.state.retired {
		tier++
	}
	return tier
}
