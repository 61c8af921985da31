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

// Each data-parallel rank has a cache and a queue of its own, so each rank is a server: with its prefixes, its slots and its check
// for hangs. The ranks at one address share a port, which has the connections. Sessions, stored responses, reports and the labels
// of metrics name the port, as they do in data planes that know no ranks.

// port is an address of a Cluster. It lasts through the versions of the Cluster for as long as its servers do, and refers to no
// version, so that a check in the background keeps no old list of servers in memory. It implements health.EngineClient.
type port struct {
	// PortRanks is zero for a model without ranks, and for other backends.
	balancing.PortRanks
	address string
	shared  *shared
	pool    *http1.Pool
	log     *health.CallLog
	// records, loads and ranks have an element for each rank, or one element for all ranks together.
	records []*balancer.Record
	loads   []*load.Server
	ranks   []rankState
	// ignoresRanks says that the engine has ignored or refused the rank of a request. The next version has one server for the port.
	ignoresRanks atomic.Bool
	// wasAskedForRanks says that the engine has got the question whether it ignores ranks. The mutex guards it.
	wasAskedForRanks bool
	// isWatched says that endRequestsIfStuck runs.
	isWatched atomic.Bool
}

// hasRanks reports whether the port has several servers.
func (p *port) hasRanks() bool { return len(p.records) > 1 }

func (p *port) Send(r *http.Request) (*http.Response, error) {
	if f := p.shared.filter.Load(); f != nil && f.Name == balancing.CheckKeyFilter {
		r.Header.Set("Authorization", "Bearer "+string(f.Secret))
	}
	return p.SendWithoutKey(r)
}

// SendWithoutKey takes no lease, so the request is no load, and keeps no model awake.
func (p *port) SendWithoutKey(r *http.Request) (*http.Response, error) {
	settings := p.shared.connections
	r.Host = p.address
	if settings.TLS != nil && settings.TLS.ServerName != "" {
		r.Host = settings.TLS.ServerName
	}
	r.Header.Set("User-Agent", "gangway-health-check")
	if !settings.HTTP2 {
		// llama.cpp has a thread wait on each open connection.
		r.Header.Set("Connection", "close")
	}
	return p.send(r, nil, http1.None, nil)
}

func (p *port) Connect(ctx context.Context) error { return p.pool.Connect(ctx) }

func (p *port) CloseIdle() { p.pool.CloseIdle() }

// ports finds the servers for one version of a Cluster.
type ports struct {
	cluster   *Cluster
	byAddress map[string]*port
	// logs are by role replica.
	logs map[string]*health.CallLog
	// readySince is the beginning of the slow start of new servers.
	readySince time.Time
}

// inherit keeps the ports of the last version. Its unrouted servers that are among the next addresses start slowly, as if new.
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

// serversAt returns the servers behind addresses, with their ports and records.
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

// at returns the port of the last version, unless the ranks at the address have changed.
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
	seed := c.metrics.twin().Seed
	healths := c.health.NewServers(health.Port{Address: address, Client: p, Stated: stated, Loads: p.loads, Log: p.log, ReadySince: all.readySince, Seed: seed})
	p.records = balancer.NewRecords(balancer.Port{Address: address, Stated: stated, Engine: p, Loads: p.loads, Health: healths, Seed: seed})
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
	return c.prefill.isOutdated() || slices.ContainsFunc(c.servers, func(s server) bool { return s.port.hasRanks() && s.port.ignoresRanks.Load() })
}

// unrouted returns the checked servers of a role that are not among the routed servers, without their ports and records.
func unrouted(checked *balancing.Checked, role string, routed []server) (addresses []server) {
	if checked == nil {
		return nil
	}
	isRouted := addressesOf(routed)
	for _, s := range checked.Servers {
		if s.Role == role && !isRouted[s.Address] {
			addresses = append(addresses, server{Server: balancer.Server{Address: s.Address}})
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
