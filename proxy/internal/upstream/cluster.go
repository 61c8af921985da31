package upstream

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/waiting"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// ErrNoServer is returned when a Cluster has no server available for a request.
var ErrNoServer = errors.New("no server is available")

// ErrOverloaded is returned when a Cluster already has as many open requests as its circuit breaker allows.
var ErrOverloaded = fmt.Errorf("%w: too many open requests", ErrNoServer)

// Cluster sends requests to the servers of a backend. It is immutable: a change to the backend's settings or endpoints
// creates a new version of the Cluster.
//
// A model with prefill and decode has a Cluster for each role, so that health and load are tracked per role. Routes
// refer to the decode Cluster.
type Cluster struct {
	settings  *routing.Cluster
	endpoints *routing.Endpoints
	// servers is in the same order as the picker's servers, so the picker's indexes apply to it.
	servers []server
	// unrouted are the servers that are not Ready. They get no new requests, but they still get health checks because
	// they may hang.
	unrouted []server
	// removedPorts are the ports that are no longer among the endpoints, but still had connections when this Cluster
	// was created.
	removedPorts []*port
	metrics      *Metrics
	picker       *balancer.Picker
	// role is empty unless the model has prefill and decode. prefill is the Cluster of the prefill servers, and is nil
	// unless the role is decode.
	role    string
	prefill *Cluster
	load    *load.Backend
	// names records which model names each server knows. The prefill and decode Clusters share it.
	names *modelrenames.Directory
	*shared
}

// shared is the state that successive versions of a Cluster share for as long as their connection settings stay the
// same.
type shared struct {
	connections *routing.Cluster
	transport   *http.Transport
	// filter is the backend's current filter, or nil. It can change without a new version of the Cluster.
	filter atomic.Pointer[routing.Filter]
	// lostWorkers lists the servers that have lost a worker, according to the latest version of the Cluster. It can be
	// nil.
	lostWorkers atomic.Pointer[balancing.LostWorkers]
	// openAsks is a semaphore that limits the concurrent calls to Ask.
	openAsks chan struct{}

	// isolationMu is held while a server is assigned to a suspect (a request that may have crashed a server) or to one
	// part of a list of prompts. Lock it before mu.
	isolationMu sync.Mutex
	// mu guards both health and picks, so that choosing a server and beginning its call are one atomic step.
	mu     sync.Mutex
	health *health.Group
	picks  *balancer.SharedState
	sizes  *waiting.Sizes
}

func newShared(settings *routing.Cluster, work *load.Backend) *shared {
	s := &shared{connections: settings, transport: newTransport(settings), openAsks: make(chan struct{}, maxConcurrentAsks)}
	s.health, s.picks, s.sizes = health.NewGroup(&s.mu, work, settings.Model), balancer.NewSharedState(&s.mu, work), waiting.NewSizes(work)
	return s
}

// server is a destination for requests in a Cluster: an address, or one data-parallel rank at an address.
type server struct {
	balancer.Server
	// port is shared by all data-parallel ranks at the server's address, and by successive versions of the Cluster.
	port          *port
	bootstrapPort int
}

func (s *server) healthConfig() health.ConfiguredServer {
	return health.ConfiguredServer{Server: s.Health, Draining: s.Draining}
}

// checked returns the servers that get health checks.
func (c *Cluster) checked() []server { return append(slices.Clip(c.servers), c.unrouted...) }

// checks returns the health check settings and the servers to check. The result is empty if c is nil.
func (c *Cluster) checks() health.Checks {
	if c == nil {
		return health.Checks{}
	}
	return health.Checks{Settings: c.settings.Balancing.HealthCheck, Servers: healthOf(c.checked())}
}

func healthOf(servers []server) []*health.Server {
	all := make([]*health.Server, len(servers))
	for i := range servers {
		all[i] = servers[i].Health
	}
	return all
}

// portsToSize returns the ports whose concurrency limits must be estimated. It returns nil if neither a queue nor an
// autoscaler needs the limits, or if c is nil.
func (c *Cluster) portsToSize() (ports []waiting.Port) {
	if c == nil || !c.settings.Balancing.WatchesEngines() {
		return nil
	}
	for _, s := range c.servers {
		if p := s.port; s.Rank == 0 {
			ports = append(ports, waiting.Port{Engine: p, Flag: c.settings.Balancing.Flag(s.Address), Servers: p.loads, FirstRank: p.First})
		}
	}
	return ports
}

// routed returns the addresses that receive new requests, including prefill servers' addresses.
func (c *Cluster) routed() (addresses []string) {
	if c.prefill != nil {
		addresses = c.prefill.routed()
	}
	for _, s := range c.servers {
		if !s.Draining && s.Rank == 0 {
			addresses = append(addresses, s.Address)
		}
	}
	return addresses
}

// Name returns the name of the cluster in the configuration.
func (c *Cluster) Name() string { return c.settings.Name }

// HTTP2 reports whether requests are sent to the servers over HTTP/2.
func (c *Cluster) HTTP2() bool { return c.settings.HTTP2 }

// Model reports whether the servers run a model.
func (c *Cluster) Model() bool { return c.settings.Model }

// Load returns the record of the backend's open requests and other load.
func (c *Cluster) Load() *load.Backend { return c.load }

// Picker returns the load balancer that chooses among the Cluster's servers.
func (c *Cluster) Picker() *balancer.Picker { return c.picker }

// Names returns the directory of the model names that each server knows. It is nil unless the servers' names differ.
func (c *Cluster) Names() *modelrenames.Directory { return c.names }

// CanEjectSilent reports whether the Cluster serves a model and has more than one server, so that another server can
// take over from an unresponsive one.
func (c *Cluster) CanEjectSilent() bool { return c.Model() && len(c.servers) > 1 }

// Serves reports whether a server of the Cluster has this address.
func (c *Cluster) Serves(address string) bool {
	return slices.ContainsFunc(c.servers, func(s server) bool { return s.Address == address })
}

// AddressOf returns the address of the server with the given ID, or "" if there is none.
func (c *Cluster) AddressOf(id uint64) string {
	for i := range c.servers {
		if c.servers[i].ID == id {
			return c.servers[i].Address
		}
	}
	return ""
}

// RoundTrip sends a plain HTTP request, without the extra information that a Request carries.
func (c *Cluster) RoundTrip(r *http.Request) (*http.Response, error) {
	return new(Delivery).Send(c, Request{}, r)
}

func (c *Cluster) countedAs() demand.Role {
	if c.role == balancing.Prefill {
		return demand.Prefill
	}
	return demand.Main
}
