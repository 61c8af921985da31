package upstream

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
)

// Each data-parallel rank has its own cache and queue, so each rank is treated as a server, with its own cached
// prefixes, slots and hang detection. The ranks at one address share a port, which owns the connections. Sessions,
// stored responses, reports and metric labels refer to the port and not to a rank, as they do in proxy Pods that do not
// know about ranks.

// port is one address of a Cluster, with its connections. It is passed from one version of the Cluster to the next for
// as long as its servers exist. It does not refer to any version, so a background check cannot keep an old server list
// in memory. It implements health.EngineClient.
type port struct {
	// PortRanks describes the data-parallel ranks at the address. It is zero for a model without ranks, and for
	// backends that are not models.
	balancing.PortRanks
	address string
	shared  *shared
	pool    *http1.Pool
	log     *health.CallLog
	// records, loads and ranks each have one element per data-parallel rank, or a single element if the port is treated
	// as one server.
	records []*balancer.Record
	loads   []*load.Server
	ranks   []rankState
	// ignoresRanks is true if the engine has ignored or rejected the rank that a request named. The next version of the
	// Cluster then treats the port as one server.
	ignoresRanks atomic.Bool
	// wasProbedForRanks is true once the probe that tests whether the engine ignores ranks has been started. It is
	// guarded by shared.mu.
	wasProbedForRanks bool
	// isWatched is true while endRequestsIfStuck is running for the port.
	isWatched atomic.Bool
}

// hasRanks reports whether the port is treated as several servers, one per data-parallel rank.
func (p *port) hasRanks() bool { return len(p.records) > 1 }

func (p *port) Send(r *http.Request) (*http.Response, error) {
	if f := p.shared.filter.Load(); f != nil && f.Name == balancing.CheckKeyFilter {
		r.Header.Set("Authorization", "Bearer "+string(f.Secret))
	}
	return p.SendWithoutKey(r)
}

// SendWithoutKey sends one of the proxy's own requests to the port, without adding an API key. It creates no
// assignment, so the request does not count as load or keep the model from scaling to zero.
func (p *port) SendWithoutKey(r *http.Request) (*http.Response, error) {
	settings := p.shared.connections
	r.Host = p.address
	if settings.TLS != nil && settings.TLS.ServerName != "" {
		r.Host = settings.TLS.ServerName
	}
	r.Header.Set("User-Agent", "gangway-health-check")
	if !settings.HTTP2 {
		// Close the connection afterwards, because each open connection occupies a thread in llama.cpp.
		r.Header.Set("Connection", "close")
	}
	return p.send(r, nil, http1.None, nil)
}

func (p *port) Connect(ctx context.Context) error { return p.pool.Connect(ctx) }

func (p *port) CloseIdle() { p.pool.CloseIdle() }

// ports builds the ports and servers for one version of a Cluster, and reuses the previous version's ports and servers
// where possible.
type ports struct {
	cluster   *Cluster
	byAddress map[string]*port
	// logs holds the call log of each role replica, which all ports of that replica share.
	logs map[string]*health.CallLog
	// readySince is when slow start begins for new servers. It is zero if they skip slow start.
	readySince time.Time
}

// inherit takes over the ports of the previous version of the Cluster. Servers that were not Ready and now appear in
// next go through slow start, like new servers.
func (all *ports) inherit(last *Cluster, next []server) {
	for _, s := range last.checked() {
		all.byAddress[s.Address] = s.port
		if s.port.Replica != "" {
			all.logs[s.port.Replica] = s.port.log
		}
	}
	if len(last.unrouted) == 0 {
		return
	}
	isRouted := addressesOf(next)
	last.mu.Lock()
	defer last.mu.Unlock()
	for _, s := range last.unrouted {
		if isRouted[s.Address] {
			s.Health.Rejoin(all.readySince)
		}
	}
}

// serversAt expands addresses into servers, one per data-parallel rank, and sets their ports and records.
func (all *ports) serversAt(addresses []server) []server {
	servers := make([]server, 0, len(addresses))
	for _, s := range addresses {
		s.port, s.Version = all.at(s.Address), all.cluster.settings.Balancing.Versions.Of(s.Address)
		s.Draining = s.Draining && s.Version != balancing.FailedVersion
		for _, s.Record = range s.port.records {
			servers = append(servers, s)
		}
	}
	return servers
}

// at returns the port for an address. It reuses the previous version's port, and creates a new port if there is none or
// the ranks at the address have changed.
func (all *ports) at(address string) *port {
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
	if isSameEngine && len(last.records) == count {
		return last
	}

	p := &port{PortRanks: stated, address: address, shared: c.shared, log: new(health.CallLog), ranks: make([]rankState, count)}
	p.ignoresRanks.Store(ignoresRanks)
	if p.Replica != "" {
		p.log = cmp.Or(all.logs[p.Replica], p.log)
		all.logs[p.Replica] = p.log
	}
	if last != nil {
		p.pool = last.pool
	} else {
		p.pool = newPool(c.settings, address)
	}
	for rank := range count {
		p.loads = append(p.loads, c.load.Rank(c.countedAs(), address, rank, count))
	}
	seed := c.metrics.testHooks().Seed
	healths := c.health.NewServers(health.Port{Address: address, Client: p, Stated: stated, Loads: p.loads, Log: p.log, ReadySince: all.readySince, Seed: seed})
	p.records = balancer.NewRecords(balancer.Port{Address: address, Stated: stated, Engine: p, Loads: p.loads, Health: healths, Seed: seed})
	all.byAddress[address] = p
	return p
}

// hasFewerSlots reports whether requestsPerServer is lower than the number of ranks, which would leave a rank without a
// slot. Only the engine's own balancing can then keep all ranks busy. It returns false for prefill servers, which have
// no slots.
func (c *Cluster) hasFewerSlots(ranks int) bool {
	q := c.settings.Balancing.Queue
	return c.role != balancing.Prefill && q.RequestsPerServer > 0 && q.RequestsPerServer < ranks && !q.FollowsEngines
}

// isOutdated reports whether the Cluster must be rebuilt. That is the case if a prefill or decode port is still split
// into one server per rank, although its engine ignores the ranks. It returns false if c is nil.
func (c *Cluster) isOutdated() bool {
	if c == nil || c.settings.Balancing.Ranks == nil {
		return false
	}
	return c.prefill.isOutdated() || slices.ContainsFunc(c.servers, func(s server) bool { return s.port.hasRanks() && s.port.ignoresRanks.Load() })
}

// unrouted returns the servers of a role that get health checks but are not in routed. Their port and Record fields are
// not set yet.
func unrouted(checked *balancing.Checked, role string, routed []server) (addresses []server) {
	if checked == nil {
		return nil
	}
	isRouted := addressesOf(routed)
	for _, s := range checked.Servers {
		if s.Role == role && !isRouted[s.Address] {
			addresses = append(addresses, server{Address: s.Address})
		}
	}
	return addresses
}

func addressesOf(servers []server) map[string]bool {
	addresses := make(map[string]bool, len(servers))
	for _, s := range servers {
		addresses[s.Address] = true
	}
	return addresses
}
