package upstream

import (
	"cmp"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/picking/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// Each data-parallel rank has a cache and a queue of its own, so each is a server: with its prefixes, its slots and its check for
// hangs. What ranks have in common is kept once:
//
//   - A port has the connections, the health check of a path and the watch of sizes. Sessions, stored responses, reports and the
//     labels of metrics name it, as they do in data planes that know no ranks.
//   - A Pod is ejected as a whole if it cannot be reached or has died, since its ranks end together.
//   - A role replica has the log for the quarantine, since the death of one of its Pods can end the others.

// portState is that of an address of a Cluster. It lasts through the versions of the Cluster for as long as its servers do.
type portState struct {
	// PortRanks is zero for a model without ranks, and for other backends.
	balancing.PortRanks
	// id is the hash of the address.
	id uint64
	// pod is equal for the ports of one Pod. It is empty without ranks.
	pod string
	// servers has one for each rank, or one for all of them.
	servers []*state
	// ignoresRanks says that its engine has ignored or refused the rank of a request. The next version has one server for it.
	ignoresRanks atomic.Bool
	// wasAskedForRanks says that the question whether it does so was sent. The mutex of the Cluster guards it.
	wasAskedForRanks bool
	cacheWatch       cacheWatch
}

// hasRanks reports whether the port has several servers.
func (p *portState) hasRanks() bool { return len(p.servers) > 1 }

// ports finds the servers for one version of a Cluster.
type ports struct {
	cluster   *Cluster
	byAddress map[string]*portState
	// logs are by role replica.
	logs map[string]*callLog
	// since is the beginning of the slow start of new servers.
	since time.Time
}

// inherit keeps the ports of an earlier version.
func (all *ports) inherit(last *Cluster) {
	for _, s := range last.checked() {
		p := s.state.port
		all.byAddress[s.Address] = p
		if p.Replica != "" {
			all.logs[p.Replica] = s.state.callLog
		}
	}
}

// serversAt returns the servers behind addresses, with their states.
func (all *ports) serversAt(addresses []server) []server {
	servers := make([]server, 0, len(addresses))
	for _, s := range addresses {
		for _, s.state = range all.at(s.Address).servers {
			s.id = s.state.load.ID()
			servers = append(servers, s)
		}
	}
	return servers
}

func (all *ports) at(address string) *portState {
	c, last := all.cluster, all.byAddress[address]
	var stated balancing.PortRanks
	if ranks := c.settings.Balancing.Ranks; ranks != nil {
		stated = ranks.Ports[address]
	}
	isSameEngine := last != nil && last.PortRanks == stated
	ignoresRanks := isSameEngine && last.ignoresRanks.Load()
	count := max(1, stated.Count)
	if ignoresRanks || c.hasFewerSlots(count) {
		count = 1
	}
	if isSameEngine && len(last.servers) == count {
		return last
	}

	p := &portState{PortRanks: stated, id: affinity.Hash(address)}
	p.ignoresRanks.Store(ignoresRanks)
	log := new(callLog)
	if p.Replica != "" {
		host, _, _ := net.SplitHostPort(address) // The addresses of servers are valid.
		p.pod = p.Replica + " " + host
		log = cmp.Or(all.logs[p.Replica], log)
		all.logs[p.Replica] = log
	}
	pool := newPool(c.settings, address)
	if last != nil {
		pool = last.servers[0].pool
	}
	for rank := range count {
		s := newState(pool, c.load.Rank(c.countedAs(), address, rank, count), all.since)
		s.port, s.rank, s.callLog = p, rank, log
		p.servers = append(p.servers, s)
	}
	all.byAddress[address] = p
	return p
}

// hasFewerSlots reports whether requestsPerServer leaves a rank without a slot. Only the engine can then keep all ranks at work.
// Prefill servers have no slots.
func (c *Cluster) hasFewerSlots(ranks int) bool {
	q := c.settings.Balancing.Queue
	return c.role != balancing.Prefill && q.RequestsPerServer > 0 && q.RequestsPerServer < ranks && !q.FollowsEngines
}

// isOutdated reports whether a port of either role has yet to become one server. The Cluster can be nil.
func (c *Cluster) isOutdated() bool {
	if c == nil || c.settings.Balancing.Ranks == nil {
		return false
	}
	return c.prefill.isOutdated() || slices.ContainsFunc(c.servers, func(s server) bool {
		return s.state.port.hasRanks() && s.state.port.ignoresRanks.Load()
	})
}

// podOf returns the servers in the Pod of one, including itself. The caller holds the mutex.
func (s *shared) podOf(one *state) []*state {
	all := []*state{one}
	if one.port.pod == "" {
		return all
	}
	for _, other := range s.latest {
		if other.state != one && other.state.port.pod == one.port.pod {
			all = append(all, other.state)
		}
	}
	return all
}

// sharing returns the servers that have a fault if one has it. The caller holds the mutex.
func (s *shared) sharing(f fault, one *state) []*state {
	if f.doubtful() {
		return []*state{one}
	}
	return s.podOf(one)
}

// withPod adds to the servers that a request has tried the others in the Pod of one of them.
func (s *shared) withPod(tried []*state, one *state) []*state {
	if one.port.pod == "" || !slices.Contains(tried, one) {
		return tried
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, other := range s.podOf(one) {
		if !slices.Contains(tried, other) {
			tried = append(tried, other)
		}
	}
	return tried
}

// inOtherReplicas leaves out the candidates in the role replicas that a request has tried, unless all are. The ranks of a
// mixture of experts hang and die together.
func inOtherReplicas(candidates []candidate, tried []*state) []candidate {
	if len(tried) == 0 {
		return candidates
	}
	return without(candidates, func(s candidate) bool {
		return slices.ContainsFunc(tried, func(other *state) bool { return other.callLog == s.state.callLog })
	})
}

// ownOf returns the candidates to which a session or a stored response ties a request, or nil. The caller holds the mutex.
func ownOf(a queue.Affinity, candidates []candidate) []candidate {
	return withResponse(atPort(candidates, cmp.Or(a.Pinned, a.Session)), a.Response)
}

// atPort returns the candidates at the address with a hash, or nil. It uses the room of the list, in which they are neighbors.
func atPort(candidates []candidate, id uint64) []candidate {
	for first := 0; id != 0 && first < len(candidates); first++ {
		if p := candidates[first].state.port; p.id == id {
			end := first + 1
			for p.hasRanks() && end < len(candidates) && candidates[end].state.port == p {
				end++
			}
			return candidates[first:end]
		}
	}
	return nil
}
