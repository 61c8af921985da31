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

// None is the index that is returned when no server can be selected.
const None = -1

// Config is a snapshot of the servers and load balancing settings of a backend, or of its prefill or decode role.
type Config struct {
	// Name is the name of the backend cluster, which identifies the backend to other proxy Pods.
	Name     string
	IsModel  bool
	Settings *balancing.Settings
	// Servers lists the servers that requests can be sent to. A Picker retains this slice, and returns indexes into it.
	Servers []Server
	// Unrouted lists the servers that are not Ready. They get no requests, but their cache indexes are kept.
	Unrouted []*Record
	// Names records which servers serve which model names. It is nil unless the servers differ in their model names.
	Names *modelrenames.Directory
	// Prefill is the Picker for the prefill role if Servers are decode servers, and nil otherwise.
	Prefill *Picker
	// Peers exchanges notices about prompts with the other proxy Pods. It can be nil.
	Peers *prefixsync.Exchange
	Seed  random.Seed
}

// Server is a server's entry in a Config, together with its long-lived Record.
type Server struct {
	Address  string
	Draining bool
	Version  balancing.Version
	// Pool has the same value for the prefill and decode servers that can read each other's KV cache.
	Pool int
	*Record
}

// Record is the load balancing state of one server, or of one data-parallel rank. It is kept when the backend's Config
// changes.
type Record struct {
	// ID is the server's ID, as Load.ID returns it, and Rank is the server's index among the servers at its address.
	// The exported fields and the port field never change.
	ID     uint64
	Rank   int
	Load   *load.Server
	Health *health.Server
	port   *port

	history prefix.History
	// slots is how many sequences the engine runs at once, or 0 if that is unknown or not needed. See slotsOf.
	slots int
	// pickOrder is the server's position in the round-robin order. It increases when the server is chosen, and the
	// lowest value goes next.
	pickOrder int64
	// lastVersionError is when this server, as part of a rollout's new version, last returned an error that can count
	// against that version.
	lastVersionError time.Time
}

// port is the state shared by the servers at one address, which are the data-parallel ranks of one engine if there are
// several.
type port struct {
	// id is the hash of the address. Sessions and stored responses refer to this hash and not to a rank, as they do in
	// proxy Pods that do not know about ranks.
	id      uint64
	address string
	stated  balancing.PortRanks
	records []*Record
	engine  concurrency.Sender
	watch   cacheWatch
}

func (p *port) hasRanks() bool { return len(p.records) > 1 }

// Port describes one address of a backend, and the servers (data-parallel ranks) behind it. It is the input to
// NewRecords.
type Port struct {
	Address string
	// Stated describes the data-parallel ranks at this address according to the configuration. It is zero for a model
	// without ranks, and for backends that are not models.
	Stated balancing.PortRanks
	// Engine sends the requests that poll the engine's cache state.
	Engine concurrency.Sender
	// Loads and Health each have one element per server behind the address.
	Loads  []*load.Server
	Health []*health.Server
	Seed   random.Seed
}

// NewRecords returns the records of the servers behind a port, in the order of their ranks.
func NewRecords(described Port) []*Record {
	p := &port{id: affinity.Hash(described.Address), address: described.Address, stated: described.Stated, engine: described.Engine}
	order := described.Seed.For("turns at " + described.Address)
	for rank, work := range described.Loads {
		// The initial order is random, so that the proxy Pods do not all start with the same server.
		p.records = append(p.records, &Record{ID: work.ID(), Rank: rank, Load: work, Health: described.Health[rank], port: p, pickOrder: -order.Int64()})
	}
	return p.records
}

// AddressHash returns the hash of the server's address, by which sessions and stored responses refer to it.
func (r *Record) AddressHash() uint64 { return r.port.id }

// GlobalRank returns the server's data-parallel rank within its role replica. It returns false if the server does not
// represent a single rank.
func (r *Record) GlobalRank() (int, bool) {
	return r.port.stated.First + r.Rank, r.port.stated.Count == len(r.port.records)
}

// SharedState is the state that a backend's successive Pickers share, so that it survives configuration changes.
type SharedState struct {
	load *load.Backend

	// mu guards the fields below it, as well as each server's Record and the state of the load balancing algorithms.
	mu *sync.Mutex
	// latest lists the servers of the latest Config.
	latest []Server
	// settings are the load balancing settings of the latest Config.
	settings  *balancing.Settings
	isPrefill bool
	// balancer implements the algorithm that balancerType names. It is reused as long as new Configs specify the same
	// algorithm.
	balancer     Balancer
	balancerType string
	picks        int64
	scratch      []Candidate
	samples      samples
	// lastVersionError is the latest lastVersionError of any Record.
	lastVersionError time.Time
	// caches holds the parameters that the cache indexes of all the backend's servers share.
	caches prefix.Model
}

// NewSharedState returns the SharedState of a new backend.
func NewSharedState(mu *sync.Mutex, work *load.Backend) *SharedState {
	return &SharedState{mu: mu, load: work}
}

// Picker chooses among the servers of one Config.
type Picker struct {
	config   Config
	shared   *SharedState
	balancer Balancer
	random   *rand.Rand
	// recordsByID returns the Records of all servers, including unrouted ones, by ID. Messages from other proxy Pods
	// identify servers by that ID.
	recordsByID func() map[uint64]*Record
}

// NewPicker returns a Picker for config, which becomes the backend's latest Config. Open requests can keep using
// earlier Pickers.
func (ss *SharedState) NewPicker(config Config) *Picker {
	p := &Picker{config: config, shared: ss, random: config.Seed.For(config.Name)}
	p.recordsByID = sync.OnceValue(p.findRecords)
	ss.mu.Lock()
	defer ss.mu.Unlock()
	if ss.balancer == nil || ss.balancerType != config.Settings.Type {
		ss.balancer, ss.balancerType = p.newBalancer(), config.Settings.Type
	}
	p.balancer, ss.latest, ss.caches.Servers = ss.balancer, config.Servers, len(config.Servers)
	ss.settings, ss.isPrefill = config.Settings, config.Settings.PrefillDecode != nil && config.Prefill == nil
	for _, s := range config.Servers {
		ss.updateSlots(s.Record)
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

// WithPod returns a request's list of tried servers, extended with all other ranks in the failed server's Pod. It
// returns the list unchanged if the failed server is not in it.
func (p *Picker) WithPod(tried []*Record, failed *Record) []*Record {
	if !failed.Health.HasPod() || !slices.Contains(tried, failed) {
		return tried
	}
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	for _, other := range p.shared.latest {
		if other.Health.SharesPod(failed.Health) && !slices.Contains(tried, other.Record) {
			tried = append(tried, other.Record)
		}
	}
	return tried
}
