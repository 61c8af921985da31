// Package upstream sends requests to the servers of clusters.
package upstream

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/sizing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// ErrNoServer says that a Cluster has no servers.
var ErrNoServer = errors.New("no server is available")

// ErrOverloaded says that a Cluster has as many open requests as its circuit breaker allows.
var ErrOverloaded = fmt.Errorf("%w: too many open requests", ErrNoServer)

// Cluster sends requests to its servers. It does not change.
type Cluster struct {
	settings  *routing.Cluster
	endpoints *routing.Endpoints
	servers   []server
	// unrouted are the servers that are only checked. No request can select them.
	unrouted []server
	metrics  *Metrics
	balancer balancer
	// role is empty unless the model has prefill and decode. Then the Cluster of decode has the other one in prefill.
	role    string
	prefill *Cluster
	load    *load.Backend
	// names is the same for both roles.
	names *naming.Directory
	// statesByID is for the notices of peers.
	statesByID func() map[uint64]*state
	*shared
}

// shared is what the versions of a Cluster have in common while its connections can be kept.
type shared struct {
	transport *http.Transport
	// filter is that of the latest version, or nil. It can change without the Cluster.
	filter atomic.Pointer[routing.Filter]
	// checkProven is tokencheck.Check.Proven.
	checkProven atomic.Bool
	// abortCalls counts the requests that have asked a server to abort other answers.
	abortCalls atomic.Uint32
	// questions has an element for each open request of Ask.
	questions chan struct{}

	// placingTrial is held before mu, while a suspect of the quarantine gets its server.
	placingTrial sync.Mutex

	// mu also guards the states of the servers.
	mu sync.Mutex
	// latest and outliers are the servers and the settings of the latest version.
	latest   []server
	outliers balancing.Outliers
	// dispensable says that they are prefill servers without which decode can work, so even the last one can be ejected.
	dispensable bool
	turns       int64
	scratch     []candidate
	// latencies tell an impatient client from a frozen server.
	latencies latencies
	// siblings has the sizes that new servers begin with.
	siblings sizing.Siblings
	// caches is what the pictures of the servers' caches have in common.
	caches prefix.Model
}

// server is one server of a Cluster.
type server struct {
	routing.Server
	// state is shared by all versions of the Cluster.
	state *state
	// id is that of its load.Server.
	id uint64
	partner
}

// Clusters returns the clusters of a Table by name. Those of last keep their connections and what is known of their
// servers.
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
		c.stopChecks(all[name])
		c.stopSizeWatches(all[name])
		if clusters[c.settings.Name] == nil {
			c.load.Remove()
		}
		if all[name] == nil || all[name].transport != c.transport {
			c.transport.CloseIdleConnections()
			for _, s := range c.checked() {
				s.state.pool.CloseIdle()
			}
		}
	}
	for name, c := range all {
		c.filter.Store(t.Filters[c.settings.Filter])
		if c != last[name] {
			c.startChecks()
			c.startSizeWatches()
		}
		if c != last[name] && c.role != balancing.Prefill {
			c.load.SetServers(c.routed())
			c.load.SetSurveyor(c.addToSurvey)
		}
	}
	if m != nil {
		m.Load().Prune()
		m.clusters.Store(&all)
	}
	return clusters
}

// routed returns the addresses that get new requests, of both roles.
func (c *Cluster) routed() (addresses []string) {
	if c.prefill != nil {
		addresses = c.prefill.routed()
	}
	for _, s := range c.servers {
		if !s.Draining && s.state.rank == 0 {
			addresses = append(addresses, s.Address)
		}
	}
	return addresses
}

// Name returns that of the cluster in the configuration.
func (c *Cluster) Name() string { return c.settings.Name }

// HTTP2 reports whether the servers get requests with HTTP/2.
func (c *Cluster) HTTP2() bool { return c.settings.HTTP2 }

// Load returns the counts of the cluster's work.
func (c *Cluster) Load() *load.Backend { return c.load }

// Model reports whether the servers are those of a model.
func (c *Cluster) Model() bool { return c.settings.Model }

func newCluster(settings *routing.Cluster, endpoints *routing.Endpoints, last *Cluster, m *Metrics) (c *Cluster) {
	if roles := settings.Balancing.PrefillDecode; roles != nil {
		var lastPrefill *Cluster
		if last != nil {
			lastPrefill = last.prefill
		}
		c = newVersion(settings, balancing.Decode, serversOf(roles.Servers, balancing.Decode), last, m)
		c.prefill = newVersion(settings, balancing.Prefill, serversOf(roles.Servers, balancing.Prefill), lastPrefill, m)
	} else {
		var servers []server
		for _, s := range cmp.Or(endpoints, &routing.Endpoints{}).Servers {
			servers = append(servers, server{Server: s})
		}
		c = newVersion(settings, "", servers, last, m)
	}
	c.endpoints, c.names = endpoints, naming.OfBackend(&settings.Balancing, c.routed())
	if c.prefill != nil {
		c.prefill.names = c.names
	}
	return c
}

// newVersion finds the servers behind addresses, and gives them their states, from last as far as that can be.
func newVersion(settings *routing.Cluster, role string, addresses []server, last *Cluster, m *Metrics) *Cluster {
	c := &Cluster{settings: settings, role: role, metrics: m, load: m.Load().Of(settings.Name)}
	if last != nil {
		c.load = last.load // The open requests still count if the caller has passed other Metrics.
	}
	// The first servers have no slow start: this data plane is new, or there are no others.
	ports := &ports{cluster: c, byAddress: map[string]*portState{}, logs: map[string]*callLog{}}
	if last != nil && sameConnections(*last.settings, *settings) {
		c.shared = last.shared
		if last.settings.Balancing.Type == settings.Balancing.Type {
			c.balancer = last.balancer
		}
		if len(last.servers) > 0 {
			ports.since = time.Now()
		}
		ports.inherit(last)
		last.startSlowly(addresses, ports.since)
	} else {
		c.shared = &shared{latencies: latencies{}, siblings: sizing.Siblings{}, transport: newTransport(settings), questions: make(chan struct{}, maxQuestions)}
	}
	c.statesByID = sync.OnceValue(c.findStates)
	if c.balancer == nil {
		c.balancer = c.newBalancer()
	}
	c.servers, c.unrouted = ports.serversAt(addresses), ports.serversAt(unrouted(settings.Balancing.Checked, role, addresses))
	dispensable := role == balancing.Prefill && settings.Balancing.PrefillDecode.DecodesAlone()
	c.setServers(c.servers, cmp.Or(settings.Balancing.Outliers, balancing.DefaultOutliers), dispensable)
	return c
}

func sameConnections(a, b routing.Cluster) bool {
	a.Balancing, a.ScaleToZero = b.Balancing, b.ScaleToZero
	return a == b
}

// RoundTrip sends a request of which nothing is known but its message.
func (c *Cluster) RoundTrip(r *http.Request) (*http.Response, error) {
	return new(Delivery).Send(c, Request{}, r)
}
