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

// penaltyTime is how long failures count as open requests. A server that fails at once has no open requests, and would look idle.
const penaltyTime = 2 * time.Second

// Group is the health of the servers that can stand in for each other: all servers of a backend, or of one of its roles. It
// outlives changes of the servers.
type Group struct {
	load    *load.Backend
	isModel bool
	// checkProven is shared by the checks for one token. See inferenceprobe.Check.Proven.
	checkProven atomic.Bool
	// abortCalls counts the requests that have asked a server to abort other answers.
	abortCalls atomic.Uint32

	// mu guards the rest, and the Servers of the Group.
	mu     *sync.Mutex
	config Config
	// latencies tell an impatient client from a frozen server.
	latencies latencies
	// hasVisits says that the model has had a request which another model could take.
	hasVisits bool
	// nextProbe is when a model that is down gets one request again. probeBegan is zero unless that request is open.
	nextProbe, probeBegan time.Time
	// unanswered counts the ModelAttempts that have ended in silence since the last output. The first of them began at silentSince.
	unanswered  int
	silentSince time.Time
}

// NewGroup returns a Group without servers.
func NewGroup(mu *sync.Mutex, work *load.Backend, isModel bool) *Group {
	return &Group{mu: mu, load: work, isModel: isModel, latencies: latencies{}}
}

// Config is what the latest configuration says of a Group.
type Config struct {
	// Name is the name of the backend.
	Name string
	// Servers are the servers that requests can select.
	Servers  []ConfiguredServer
	Outliers balancing.Outliers
	// Dispensable says that the members are prefill servers without which decode can work, so even the last can be ejected.
	Dispensable bool
	// NeedsPrefill says that the members are decode servers that cannot answer alone, so a check does not show that the model works.
	NeedsPrefill bool
	// Watch is for the calls whose clients get keep-alives.
	Watch WatchSettings
	// Journal is optional.
	Journal *Journal
}

// ConfiguredServer is a server in a Config.
type ConfiguredServer struct {
	*Server
	Draining bool
}

// EngineClient reaches the engine at one address. Its requests are no load, and keep no model awake.
type EngineClient interface {
	// Send sends a request with the key for checks, if the backend has such a key.
	Send(*http.Request) (*http.Response, error)
	// SendWithoutKey sends a request as it is.
	SendWithoutKey(*http.Request) (*http.Response, error)
	// Connect opens a new connection, and closes it again.
	Connect(context.Context) error
	// CloseIdle closes the connections that wait for a request.
	CloseIdle()
}

// Port describes one address of a Group.
type Port struct {
	Address string
	Client  EngineClient
	// Stated is zero for a model without data-parallel ranks, and for other backends.
	Stated balancing.PortRanks
	// Loads has an element for each server behind the address.
	Loads []*load.Server
	// Log is the same for all ports of a role replica, since the death of one of its Pods can end the others.
	Log *CallLog
	// ReadySince is zero for servers without a slow start.
	ReadySince time.Time
	Seed       random.Seed
}

// port is a Port with its servers. It does not change.
type port struct {
	Port
	// pod is equal for the ports of one Pod. It is empty without ranks.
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

// Server is the health of one server, or of one data-parallel rank.
type Server struct {
	// These four fields do not change.
	group   *Group
	port    *port
	rank    int
	created time.Time
	// heard is the time from created to the last output of the engine. It needs no mutex.
	heard atomic.Int64

	// retired says that the latest configuration lacks or drains the server.
	retired    bool
	readySince time.Time

	// streak is the number of failures in a row.
	streak      int
	doubts      serverUnattributedFailures
	lastFailure time.Time
	// stalledAnswers counts the answers that a timeout has ended after their first token, since the last whole answer.
	stalledAnswers int
	// lastSuccess is when the engine has last completed an answer, and lastClient is who has got that answer.
	lastSuccess time.Time
	lastClient  string
	// unanswered counts the clients that have given up since the last output, each after more than the mean wait.
	unanswered int

	// ejectedFor is Healthy unless the server is ejected. An ejected server gets one request at nextProbe.
	ejectedFor FailureMode
	nextProbe  time.Time
	// keptWith is Healthy, or the fault for which the server would have been ejected at keptSince if it could be spared.
	keptWith  FailureMode
	keptSince time.Time
	// failedClients have had a failure since the last whole answer.
	failedClients []string
	// isExamined says that examine runs.
	isExamined bool
	// inEngine says that requests which run the model have failed. Only such a request can show the recovery.
	inEngine bool
	// ejections counts the ejections since the last complete response.
	ejections int

	// stopChecks is nil unless the server is checked.
	stopChecks     func()
	failsPathCheck bool
	tokenCheck     inferenceprobe.ResultWithStatus
	// owed has the start of each call without output. It is nil without the check for one token.
	owed map[*Call]time.Time
	// watch is nil unless the client of an open call gets keep-alives.
	watch *watch
}

// AvoidedFor returns why the server should get no request now, or Healthy. The caller holds the mutex.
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

// IsAvailable reports whether the server can take the place of another. An ejection for which requests can be to blame expires
// if no probe comes, since sessions can leave a server without requests. The caller holds the mutex.
func (s *Server) IsAvailable() bool {
	expired := s.ejectedFor.mayBeDueToRequests() && time.Since(s.nextProbe) > s.group.config.Outliers.MaxEjection()
	return (s.ejectedFor == Healthy || expired) && !s.failsCheck()
}

// IsUnresponsive is also true for a frozen server that is not ejected, because too many others are. The caller holds the mutex.
func (s *Server) IsUnresponsive() bool { return s.unanswered >= maxUnanswered || !s.IsAvailable() }

// IsRetired reports whether the latest configuration lacks or drains the server. The caller holds the mutex.
func (s *Server) IsRetired() bool { return s.retired }

// RecentFailures returns the number of failures that count as load. The caller holds the mutex.
func (s *Server) RecentFailures(now time.Time) int {
	if failures := s.streak + s.doubts.count; failures > 0 && now.Sub(s.lastFailure) < penaltyTime {
		return failures
	}
	return 0
}

// ReadySince returns when the server has appeared or has passed its checks again. The caller holds the mutex.
func (s *Server) ReadySince() time.Time { return s.readySince }

// Rejoin is for a server that Kubernetes calls Ready again, and that is therefore no longer dead. The caller holds the mutex.
func (s *Server) Rejoin(since time.Time) {
	s.readySince, s.keptWith = since, Healthy
	s.port.Log.noteWork(s.port.Log.calls.Last + 1)
}

// HasPod reports whether the server is known to share a Pod with others. Only the ranks of a model are.
func (s *Server) HasPod() bool { return s.port.pod != "" }

// SharesPod reports whether two servers are ranks in one Pod, and so end together.
func (s *Server) SharesPod(other *Server) bool { return s.HasPod() && s.port.pod == other.port.pod }

// SharesReplica reports whether two servers are behind one port or in one role replica, and so can hang together.
func (s *Server) SharesReplica(other *Server) bool { return s.port.Log == other.port.Log }
