package health

import (
	"context"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/random"
)

// penaltyTime is how long after a server's last failure its failures count as open requests in load balancing. A server
// that fails immediately has no open requests, and would otherwise look idle.
const penaltyTime = 2 * time.Second

// Group tracks the health of a set of interchangeable servers: all servers of a backend, or of one of its roles. A
// Group persists when its servers change.
type Group struct {
	load    *load.Backend
	isModel bool
	// checkProven is true once some server has passed the token check. All of the Group's token checks share it. See
	// inferenceprobe.Check.Proven.
	checkProven atomic.Bool
	// abortCalls counts the client requests that have asked a server to abort other requests.
	abortCalls atomic.Uint32

	// mu guards the fields below, and the Group's Servers.
	mu     *sync.Mutex
	config Config
	// latencies holds the usual wait times, which distinguish an impatient client from a frozen server.
	latencies latencies
	// hasFallbackRequests is true once the model has had a request that another model could serve.
	hasFallbackRequests bool
	// nextProbe is when a model that is down gets its next request as a probe. probeBegan is when the open probe began,
	// or zero if no probe is open.
	nextProbe, probeBegan time.Time
	// abandoned counts the ModelAttempts that have ended without a response since the model's last output. The first of
	// them began at silentSince.
	abandoned   int
	silentSince time.Time
}

// NewGroup returns a Group without servers. It shares the mutex mu with its owner.
func NewGroup(mu *sync.Mutex, work *load.Backend, isModel bool) *Group {
	return &Group{mu: mu, load: work, isModel: isModel, latencies: latencies{}}
}

// Config holds a Group's servers and health settings.
type Config struct {
	// Name is the backend's name, for the log.
	Name string
	// Servers are the servers that requests can select.
	Servers  []ConfiguredServer
	Outliers balancing.Outliers
	// Dispensable is true if the servers are prefill servers that the decode servers can do without, so even the last
	// server can be ejected.
	Dispensable bool
	// NeedsPrefill is true if the servers are decode servers that cannot serve a request alone, so a passed check does
	// not prove that the model works.
	NeedsPrefill bool
	// Watch configures how frozen engines are detected for calls whose clients get keep-alives.
	Watch WatchSettings
	// Journal logs ejections and returns. It can be nil.
	Journal *Journal
}

// ConfiguredServer is a Server together with its draining state in one Config.
type ConfiguredServer struct {
	*Server
	Draining bool
}

// EngineClient sends the proxy's own requests to the engine at one address. These requests do not count as load, and do
// not keep a model from scaling to zero.
type EngineClient interface {
	// Send sends a request with the API key for health checks, if the backend has that key.
	Send(*http.Request) (*http.Response, error)
	// SendWithoutKey sends a request without adding an API key.
	SendWithoutKey(*http.Request) (*http.Response, error)
	// Connect opens a new connection, and closes it again.
	Connect(context.Context) error
	// CloseIdle closes the idle connections to the engine.
	CloseIdle()
}

// Port describes one address in a Group, which can have several data-parallel ranks behind it.
type Port struct {
	Address string
	Client  EngineClient
	// Stated describes the data-parallel ranks behind the address. It is zero for a model without ranks, and for
	// backends that are not models.
	Stated balancing.PortRanks
	// Loads holds the load record of each server (rank) behind the address.
	Loads []*load.Server
	// Log tracks the calls for the quarantine. All ports of a role replica share one log, because a crash of one of its
	// Pods can bring down the others.
	Log *CallLog
	// ReadySince is when the servers became ready, for slow start. It is zero for servers without a slow start.
	ReadySince time.Time
	Seed       random.Seed
}

// port is a Port with its servers. Only lastDown changes after creation.
type port struct {
	Port
	// pod identifies the Pod that the port belongs to. It is empty for a port without data-parallel ranks.
	pod     string
	servers []*Server
	// lastDown is when the port last refused a connection, was unreachable, or reported a dead engine. The mutex of the Group guards it.
	lastDown time.Time
}

// NewServers returns the servers behind a port, in the order of their ranks.
func (g *Group) NewServers(described Port) []*Server {
	p := &port{Port: described}
	if p.Stated.Replica != "" {
		host, _, _ := net.SplitHostPort(p.Address) // The addresses of servers are valid.
		p.pod = p.Stated.Replica + " " + host
	}
	for rank := range p.Loads {
		p.servers = append(p.servers, &Server{group: g, port: p, rank: rank, created: time.Now(), readySince: p.ReadySince})
	}
	return p.servers
}

// Server holds the health state of one server, or of one data-parallel rank.
type Server struct {
	// group, port, rank and created do not change after creation.
	group   *Group
	port    *port
	rank    int
	created time.Time
	// lastOutput is when the engine last produced output, as a time.Duration since created. It can be accessed without
	// the mutex.
	lastOutput atomic.Int64

	// retired is true if the server is draining or missing in the latest configuration.
	retired    bool
	readySince time.Time

	// streak is the number of consecutive failures.
	streak       int
	unattributed serverUnattributedFailures
	lastFailure  time.Time
	// stalledResponses counts the responses that timed out after their first token, since the last complete response.
	stalledResponses int
	// lastSuccess is when the engine last completed a response, and lastClient is the client that got that response.
	lastSuccess time.Time
	lastClient  string
	// abandoned counts the requests whose clients have given up since the engine's last output, each after a longer
	// wait than the mean wait.
	abandoned int

	// ejectedFor is the reason for the server's ejection, or Healthy if it is not ejected. An ejected server gets one
	// request as a probe at nextProbe.
	ejectedFor FailureMode
	nextProbe  time.Time
	// keptWith is the failure mode of a server that was kept in service only because too few other servers were left,
	// and keptSince is when the server would have been ejected. In other cases, keptWith is Healthy.
	keptWith  FailureMode
	keptSince time.Time
	// failedClients lists the clients whose requests have failed since the last complete response, up to
	// maxFailedClients.
	failedClients []string
	// isExamined is true while Server.examine is running.
	isExamined bool
	// isFrozen is true from when an examination finds the engine frozen until the next sign of work. The watch ends with
	// its last call, so the flag is kept here. Otherwise, queued requests would get keep-alives again between two watches.
	isFrozen bool
	// failedInEngine is true if requests that run the model have failed. Only a request that runs the model can then
	// prove that the server has recovered.
	failedInEngine bool
	// ejections counts the ejections since the last complete response.
	ejections int

	// stopChecks stops the server's health checks. It is nil if no checks are running.
	stopChecks     func()
	failsPathCheck bool
	tokenCheck     inferenceprobe.ResultWithStatus
	// awaitingOutput holds the start time of each open call that has had no output. It is nil unless the token check is
	// enabled.
	awaitingOutput map[*Call]time.Time
	// watch detects a frozen engine on behalf of clients that get keep-alives. It is nil unless such a client has an
	// open call.
	watch *watch
}

// AvoidedFor returns the reason why the server should not get a request now, or Healthy if there is no reason. The
// caller holds the mutex.
func (s *Server) AvoidedFor(now time.Time) FailureMode {
	f := Healthy
	if s.failsPathCheck {
		f = Unavailable
	} else if s.tokenCheck.Result.IsFailure() {
		f = Silent
	}
	if s.ejectedFor > f && now.Before(s.nextProbe) {
		return s.ejectedFor
	}
	return f
}

func (s *Server) failsCheck() bool { return s.failsPathCheck || s.tokenCheck.Result.IsFailure() }

// AwaitsProbe reports whether the next request would be the probe of an ejected server. The caller holds the mutex.
func (s *Server) AwaitsProbe(now time.Time) bool {
	return s.ejectedFor != Healthy && s.AvoidedFor(now) == Healthy
}

// IsAvailable reports whether the server can take over another server's requests. An ejection for Failing or Silent
// expires if no request arrives to probe the server, because session affinity can leave a server without requests. The
// caller holds the mutex.
func (s *Server) IsAvailable() bool {
	expired := s.ejectedFor.mayBeDueToRequests() && time.Since(s.nextProbe) > s.group.config.Outliers.MaxEjection()
	return (s.ejectedFor == Healthy || expired) && !s.failsCheck()
}

// IsUnresponsive reports whether the server is not available, or appears frozen. That includes a frozen server that is
// not ejected because too many other servers are. The caller holds the mutex.
func (s *Server) IsUnresponsive() bool { return s.abandoned >= maxAbandoned || !s.IsAvailable() }

// IsRetired reports whether the server is draining or missing in the latest configuration. The caller holds the mutex.
func (s *Server) IsRetired() bool { return s.retired }

// RecentFailures returns the number of recent failures that the load balancer counts as open requests, so that a
// failing server does not look idle. The caller holds the mutex.
func (s *Server) RecentFailures(now time.Time) int {
	if failures := s.streak + s.unattributed.count; failures > 0 && now.Sub(s.lastFailure) < penaltyTime {
		return failures
	}
	return 0
}

// ReadySince returns when the server became ready, or last recovered from a failed health check. The caller holds the
// mutex.
func (s *Server) ReadySince() time.Time { return s.readySince }

// Rejoin records that Kubernetes reports the server as Ready again, so it no longer counts as crashed. The caller holds
// the mutex.
func (s *Server) Rejoin(since time.Time) {
	s.readySince, s.keptWith = since, Healthy
	s.port.Log.noteWork(s.port.Log.calls.Last + 1)
}

// HasPod reports whether the server's Pod is tracked, which is the case only for a model's data-parallel ranks.
func (s *Server) HasPod() bool { return s.port.pod != "" }

// SharesPod reports whether two servers are data-parallel ranks in the same Pod, and so terminate together.
func (s *Server) SharesPod(other *Server) bool { return s.HasPod() && s.port.pod == other.port.pod }

// SharesReplica reports whether two servers are behind one port or in one role replica, and so can hang together.
func (s *Server) SharesReplica(other *Server) bool { return s.port.Log == other.port.Log }
