package balancer

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/random"
)

// None is the index of no server.
const None = -1

// Config is one version of a backend, or of one of its roles.
type Config struct {
	// Name is the name of the cluster, by which peers know the backend.
	Name     string
	IsModel  bool
	Settings *balancing.Settings
	// Servers are those that requests can select. A Picker returns indexes of this list, and keeps the list.
	Servers []Server
	// Unrouted are the servers that are not Ready. They get no requests, but keep their caches.
	Unrouted []*Record
	// Names is nil unless the servers differ in their names.
	Names *modelrenames.Directory
	// Prefill is nil unless the Servers are decode servers.
	Prefill *Picker
	// Peers can be nil.
	Peers *prefixsync.Exchange
	Seed  random.Seed
}

// Server is one server in a Config.
type Server struct {
	Address  string
	Draining bool
	Version  balancing.Version
	// Pool is equal for the prefill and decode servers that can read each other's cache.
	Pool int
	*Record
}

// Record is what the Pickers of a backend know of one server, or of one data-parallel rank. It outlives changes of the Config.
type Record struct {
	// The exported fields and port do not change. ID is the ID of Load, and Rank the place among the servers of the port.
	ID     uint64
	Rank   int
	Load   *load.Server
	Health *health.Server
	port   *port

	history prefix.History
	// slots is the result of slotsOf.
	slots int
	// turn is greater for servers that were chosen later.
	turn int64
	// lastVersionError is when the server, as a new server, last returned an error that can count against its version.
	lastVersionError time.Time
}

// port is what the servers at one address share.
type port struct {
	// id is the hash of the address. Sessions and stored responses name it, as they do in data planes that know no ranks.
	id      uint64
	address string
	stated  balancing.PortRanks
	records []*Record
	engine  concurrency.Sender
	watch   cacheWatch
}

func (p *port) hasRanks() bool { return len(p.records) > 1 }

// Port describes one address of a backend.
type Port struct {
	Address string
	// Stated is zero for a model without data-parallel ranks, and for other backends.
	Stated balancing.PortRanks
	// Engine is asked about its cache.
	Engine concurrency.Sender
	// Loads and Health have an element for each server behind the address.
	Loads  []*load.Server
	Health []*health.Server
	Seed   random.Seed
}

// NewRecords returns the records of the servers behind a port, in the order of their ranks.
func NewRecords(described Port) []*Record {
	p := &port{id: affinity.Hash(described.Address), address: described.Address, stated: described.Stated, engine: described.Engine}
	turns := described.Seed.For("turns at " + described.Address)
	for rank, work := range described.Loads {
		// The turn is random, so that data planes do not all begin with the same server.
		p.records = append(p.records, &Record{ID: work.ID(), Rank: rank, Load: work, Health: described.Health[rank], port: p, turn: -turns.Int64()})
	}
	return p.records
}

// AddressHash returns the hash by which a session or a stored response names the address of the server.
func (r *Record) AddressHash() uint64 { return r.port.id }

// GlobalRank returns the number of the server within its role replica. It reports false if the server is no single rank.
func (r *Record) GlobalRank() (int, bool) {
	return r.port.stated.First + r.Rank, r.port.stated.Count == len(r.port.records)
}

// SharedState is what the Pickers of one backend have in common, from one version to the next.
type SharedState struct {
	load *load.Backend

	// mu guards the rest, the Records and the balancers.
	mu *sync.Mutex
	// latest are the servers of the latest version.
	latest []Server
	// settings are those of the latest version.
	settings  *balancing.Settings
	isPrefill bool
	// balancer is of the type balancerType. A version with the same type takes it over.
	balancer     Balancer
	balancerType string
	turns        int64
	scratch      []Candidate
	samples      samples
	// lastVersionError is the latest lastVersionError of any Record.
	lastVersionError time.Time
	// caches is what the pictures of the servers' caches have in common.
	caches prefix.Model
}

// NewSharedState returns the SharedState of a new backend.
func NewSharedState(mu *sync.Mutex, work *load.Backend) *SharedState {
	return &SharedState{mu: mu, load: work}
}

// Picker chooses among the servers of one Config.
type Picker struct {
	config   Config
	memory   *SharedState
	balancer Balancer
	random   *rand.Rand
	// recordsByID is for the notices of peers.
	recordsByID func() map[uint64]*Record
}

// NewPicker returns the Picker of the latest version. Requests can go on to use earlier Pickers.
func (m *SharedState) NewPicker(config Config) *Picker {
	p := &Picker{config: config, memory: m, random: config.Seed.For(config.Name)}
	p.recordsByID = sync.OnceValue(p.findRecords)
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.balancer == nil || m.balancerType != config.Settings.Type {
		m.balancer, m.balancerType = p.newBalancer(), config.Settings.Type
	}
	p.balancer, m.latest, m.caches.Servers = m.balancer, config.Servers, len(config.Servers)
	m.settings, m.isPrefill = config.Settings, config.Settings.PrefillDecode != nil && config.Prefill == nil
	for _, s := range config.Servers {
		m.resize(s.Record)
	}
	return p
}

func (p *Picker) findRecords() map[uint64]*Record {
	records := map[uint64]*Record{}
	for _, s := range p.config.Servers {
		records[s.ID] = s.Record
	}
	for _, r := range p.config.Unrouted {
		records[r.ID] = r
	}
	return records
}

// WithPod adds the whole Pod of a failed server to the servers that a request has tried, if the failed server is among them.
func (p *Picker) WithPod(tried []*Record, failed *Record) []*Record {
	if !failed.Health.HasPod() || !slices.Contains(tried, failed) {
		return tried
	}
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	for _, other := range p.memory.latest {
		if other.Health.SharesPod(failed.Health) && !slices.Contains(tried, other.Record) {
			tried = append(tried, other.Record)
		}
	}
	return tried
}
