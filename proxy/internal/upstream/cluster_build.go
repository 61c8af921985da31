package upstream

import (
	"cmp"
	"maps"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Clusters returns a Cluster for each backend in a Table, by name. The map named last is the previous result, whose
// Clusters pass on their connections and the state of their servers to the new Clusters.
func Clusters(t *routing.Table, last map[string]*Cluster, m *Metrics) map[string]*Cluster {
	clusters := make(map[string]*Cluster, len(t.Clusters))
	for name, settings := range t.Clusters {
		endpoints, c := t.Endpoints[settings.Service], last[name]
		if c == nil || c.settings != settings || c.endpoints != endpoints || c.isOutdated() {
			c = newCluster(settings, endpoints, c, m)
		}
		clusters[name] = c
	}
	all, last := withPrefill(clusters), withPrefill(last)
	for name, c := range last {
		if c != all[name] {
			c.stop(all[name])
		}
		if clusters[c.settings.Name] == nil {
			c.load.Remove()
		}
	}
	for name, c := range all {
		c.filter.Store(t.Filters[c.settings.Filter])
		if c != last[name] {
			c.start()
		}
	}
	if m != nil {
		m.Load().Prune()
		m.clusters.Store(&all)
	}
	return clusters
}

// withPrefill returns a copy of clusters that also contains their prefill Clusters.
func withPrefill(clusters map[string]*Cluster) map[string]*Cluster {
	all := maps.Clone(clusters)
	for name, c := range clusters {
		if c.prefill != nil {
			all[name+" "+balancing.Prefill] = c.prefill
		}
	}
	return all
}

// start begins the background work for a new version of the Cluster, such as health checks, and registers its servers
// for load reports.
func (c *Cluster) start() {
	c.health.StartChecks(c.checks())
	c.sizes.Watch(c.portsToSize())
	c.watchLostWorkers()
	if c.role != balancing.Prefill {
		c.load.SetServers(c.routed())
		c.load.Tally.Follow(cmp.Or(c.settings.Balancing.Versions, &balancing.Versions{}).Comparison)
		c.load.SetLoadQueryHandler(c.addToLoadQuery)
	}
}

// stop ends the background work that the next version of the Cluster does not continue. next is nil if the backend was
// removed.
func (c *Cluster) stop(next *Cluster) {
	c.health.StopChecks(c.checks(), next.checks())
	c.sizes.Keep(next.portsToSize())
	if next == nil || next.transport != c.transport {
		c.lostWorkers.Store(nil)
		c.transport.CloseIdleConnections()
		for _, s := range c.checked() {
			s.port.CloseIdle()
		}
	}
}

func newCluster(settings *routing.Cluster, endpoints *routing.Endpoints, last *Cluster, m *Metrics) (c *Cluster) {
	if roles := settings.Balancing.PrefillDecode; roles != nil {
		var lastPrefill *Cluster
		if last != nil {
			lastPrefill = last.prefill
		}
		c = newVersion(settings, balancing.Decode, addressesOfRole(roles.Servers, balancing.Decode), last, m)
		c.prefill = newVersion(settings, balancing.Prefill, addressesOfRole(roles.Servers, balancing.Prefill), lastPrefill, m)
	} else {
		var addresses []server
		for _, s := range cmp.Or(endpoints, &routing.Endpoints{}).Servers {
			addresses = append(addresses, server{Address: s.Address, Draining: s.Draining})
		}
		c = newVersion(settings, "", addresses, last, m)
	}
	c.endpoints, c.names = endpoints, modelrenames.OfBackend(&settings.Balancing, c.routed())
	if c.prefill != nil {
		c.prefill.names = c.names
		c.prefill.picker = c.prefill.newPicker()
	}
	c.picker = c.newPicker()
	return c
}

// addressesOfRole returns the servers that have the given role. Their port and Record fields are not set yet.
func addressesOfRole(all []balancing.Server, role string) (addresses []server) {
	for i, pool := range balancer.Pools(all) {
		if s := all[i]; s.Role == role {
			addresses = append(addresses, server{Address: s.Address, Draining: s.Draining, Pool: pool, bootstrapPort: s.BootstrapPort})
		}
	}
	return addresses
}

// newVersion builds a version of a Cluster with the servers at the given addresses. It keeps the previous version's
// state for those servers, unless the connection settings have changed.
func newVersion(settings *routing.Cluster, role string, addresses []server, last *Cluster, m *Metrics) *Cluster {
	c := &Cluster{settings: settings, role: role, metrics: m, load: m.Load().Of(settings.Name)}
	if last != nil {
		c.load = last.load // Keep counting the open requests even if the caller has passed different Metrics.
	}
	ports := &ports{cluster: c, byAddress: map[string]*port{}, logs: map[string]*health.CallLog{}}
	if last != nil && sameConnections(*last.settings, *settings) {
		c.shared = last.shared
		// A backend's first servers skip slow start, because no other servers could take the traffic.
		if len(last.servers) > 0 {
			ports.readySince = time.Now()
		}
		ports.inherit(last, addresses)
	} else {
		c.shared = newShared(settings, c.load)
	}
	c.servers, c.unrouted = ports.serversAt(addresses), ports.serversAt(unrouted(settings.Balancing.Checked, role, addresses))
	if settings.Model && last != nil && last.shared == c.shared {
		c.removedPorts = c.portsRemovedSince(last)
	}

	config := health.Config{
		Name:         settings.Name,
		Watch:        health.WatchSettings{Period: max(m.minWatchPeriod(), settings.Balancing.KeepAlive), Model: settings.Balancing.HealthCheck.Model},
		Servers:      make([]health.ConfiguredServer, len(c.servers)),
		Outliers:     cmp.Or(settings.Balancing.Outliers, balancing.DefaultOutliers),
		Dispensable:  role == balancing.Prefill && settings.Balancing.PrefillDecode.DecodesAlone(),
		NeedsPrefill: role == balancing.Decode && !settings.Balancing.PrefillDecode.DecodesAlone(),
	}
	for i := range c.servers {
		config.Servers[i] = c.servers[i].healthConfig()
	}
	if m != nil {
		config.Journal = m.Journal
	}
	c.health.Configure(config)
	return c
}

func (c *Cluster) newPicker() *balancer.Picker {
	config := balancer.Config{
		Name: c.Name(), IsModel: c.Model(), Settings: &c.settings.Balancing, Names: c.names, Peers: c.metrics.Peers(),
		Servers: make([]balancer.Server, len(c.servers)), Seed: c.metrics.testHooks().Seed,
	}
	for i, s := range c.servers {
		config.Servers[i] = s.Server
	}
	for _, s := range c.unrouted {
		config.Unrouted = append(config.Unrouted, s.Record)
	}
	if c.prefill != nil {
		config.Prefill = c.prefill.picker
	}
	return c.picks.NewPicker(config)
}

func sameConnections(a, b routing.Cluster) bool {
	a.Balancing, a.ScaleToZero = b.Balancing, b.ScaleToZero
	return a == b
}
