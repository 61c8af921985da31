package upstream

import (
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/health/tokencheck"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

const (
	// penaltyTime is how long failures count as open requests. A server that fails at once never has real ones.
	penaltyTime = 2 * time.Second
	// maxEjection is for servers that cannot be reached.
	maxEjection = 30 * time.Second
)

// fault is what is wrong with a server. Greater ones are worse.
type fault int

const (
	healthy fault = iota
	// failing servers accept requests and fail them. That can be the fault of the requests.
	failing
	// silent servers accept requests, and their engines do not work on them.
	silent
	// unavailable servers accept no connections.
	unavailable
	// lost servers answer no packets, or have an engine that has died. They do not return soon.
	lost
)

// firstEjection is for the faults that no policy tunes.
var firstEjection = [...]time.Duration{unavailable: time.Second, lost: 15 * time.Second}

// doubtful reports whether requests can be to blame. Then they must not eject all servers.
func (f fault) doubtful() bool { return f == failing || f == silent }

// state is what is known of a server. The mutex of its Cluster guards it.
type state struct {
	// rank is its place among the servers of its port. Neither changes.
	port *portState
	rank int
	// hasTakenRank says that its engine has answered a request which named that rank.
	hasTakenRank bool
	// rankRefusals counts the requests that it has refused with that rank, and answered without. It needs no mutex.
	rankRefusals atomic.Int32

	// history is for prefix-aware picking.
	history prefix.History
	pool    *http1.Pool
	load    *load.Server
	// retired says that the latest version lacks or drains the server, which requests of earlier versions must respect.
	retired bool
	// turn is greater for servers that were selected later.
	turn int64

	// streak is the number of failures in a row.
	streak      int
	doubts      doubts
	lastFailure time.Time
	// lastSuccess is the end of the last answer of its engine, which lastClient has got.
	lastSuccess time.Time
	lastClient  string
	// ejectedFor is healthy unless the server is ejected. Then it gets one request at nextProbe, and more only if no other
	// server is left.
	ejectedFor fault
	nextProbe  time.Time
	// inEngine says that the failures were those of requests which run the model. Only such a request shows its recovery.
	inEngine bool
	// ejections is their number since the last complete response.
	ejections int

	// heard is the time from created to the last output of its engine. It needs no mutex.
	created time.Time
	heard   atomic.Int64
	// unanswered counts the clients that have given up since that output, each after more than the mean wait.
	unanswered int

	// since is the beginning of its slow start.
	since time.Time
	// unhealthy says that it fails its health check, which stopCheck ends.
	unhealthy bool
	stopCheck func()
	// sizeWatch is nil unless a queue or an autoscaler needs the size of the server.
	sizeWatch *sizeWatch
	// verdict is that of healthCheck.generate. Only with that check, owed has the start of each request without output.
	verdict tokencheck.Verdict
	owed    map[*lease]time.Time

	// callLog is the same for all ranks of a role replica.
	callLog *callLog
}

func newState(pool *http1.Pool, work *load.Server, since time.Time) *state {
	// Data planes do not all begin with the same server.
	return &state{pool: pool, load: work, since: since, created: time.Now(), turn: -rand.Int64()}
}

// avoidedFor returns why the server should get no request now.
func (s *state) avoidedFor(now time.Time) fault {
	f := healthy
	if s.unhealthy {
		f = unavailable
	} else if s.verdict.Result.IsFailure() {
		f = silent
	}
	if s.ejectedFor > f && now.Before(s.nextProbe) {
		return s.ejectedFor
	}
	return f
}

func (s *state) failsCheck() bool { return s.unhealthy || s.verdict.Result.IsFailure() }

// recentFailures returns those that count as load.
func (s *state) recentFailures(now time.Time) int {
	if failures := s.streak + s.doubts.count; failures > 0 && now.Sub(s.lastFailure) < penaltyTime {
		return failures
	}
	return 0
}

// lease is one request or connection at a server. Its results decide the health of the server.
type lease struct {
	*server
	cluster *Cluster
	// work is the record in which the call counts: that of the request's ticket, or else ownWork.
	work    *load.Work
	ownWork load.Work
	// number is its place among the calls to the server, and lastBeforeEnd that of the latest one when it was released.
	number, lastBeforeEnd uint64
	// complete says that the whole answer has arrived.
	complete bool
	prompt   leasedPrompt
	// whileEjected says that it began after the ejection, and probe that it was due.
	whileEjected, probe bool
	// judged says that it has its verdict, and doubted that this is a failure for which the request can be to blame.
	judged, doubted, released bool
	// hasOwnID is that of the Request, and abortCallsBefore the abortCalls of the Cluster when the call began.
	hasOwnID         bool
	abortCallsBefore uint32
	// namedRank says that the data plane has told the engine which rank is to compute the request.
	namedRank bool
	// reported is Answered unless the wording of an error shows another ending.
	reported resend.Ending
	// answer and client are set only for a request to a model.
	answer *engine.Answer
	client string
	// awaitsEngine says that the request runs a model. heard is when it began or last had output, as that of the state.
	awaitsEngine bool
	heard        time.Duration
	waits        waits
	// prefill is the other lease of a pair, or nil. output is called for the first output of the engine, and can be nil.
	prefill *lease
	output  func()
}

// answered readmits the server. An older request does not show that it has recovered, and headers not that an engine works.
func (l *lease) answered() {
	if l.whileEjected && !l.judged {
		l.cluster.mu.Lock()
		defer l.cluster.mu.Unlock()
		if f := l.state.ejectedFor; f != silent && l.showsRecovery() {
			for _, s := range l.cluster.sharing(f, l.state) {
				if s.ejectedFor == f {
					s.ejectedFor = healthy
				}
			}
		}
	}
}

// succeeded forgets the failures of the server.
func (l *lease) succeeded() {
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	if s := l.state; s.ejectedFor == healthy && l.showsRecovery() {
		s.streak, s.doubts, s.ejections, s.inEngine = 0, doubts{}, 0, false
	}
	if l.awaitsEngine {
		l.state.lastSuccess, l.state.lastClient = time.Now(), l.client
		l.measureGaps()
	}
	l.judged, l.complete = true, true
}

// showsRecovery is false for what an API server answers alone, such as /health, while its engine fails.
func (l *lease) showsRecovery() bool { return l.awaitsEngine || !l.state.inEngine }

// failed counts a failure, and ejects the server if it is one too many. Only the first verdict of a lease counts.
func (l *lease) failed(f fault) {
	if l.judged {
		return
	}
	c, s, now := l.cluster, l.state, time.Now()
	if f == lost {
		s.pool.CloseIdle()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s.inEngine = f != unavailable && (s.inEngine || l.awaitsEngine)
	if f.doubtful() {
		s.streak, s.lastFailure = s.streak+1, now
	}
	switch {
	case f <= s.ejectedFor && !l.probe:
	case f == failing && s.streak < c.outliers.Failures, f.doubtful() && !c.canSpare(l.server):
		s.ejectedFor = healthy
	default:
		c.eject(s, f, now)
	}
	l.judged, l.probe = true, false
}

// eject ejects a server, and the others that share its fault. The caller holds the mutex.
func (c *Cluster) eject(s *state, f fault, now time.Time) {
	// The streams of a Pod that dies break on each of its ranks.
	isCounted := slices.ContainsFunc(c.podOf(s)[1:], func(other *state) bool { return f.doubtful() && other.ejectedFor >= f })
	if !isCounted {
		c.metrics.ejections.Inc()
	}
	first, longest := c.ejectionTimes(f)
	until, ejections := now.Add(min(first<<min(s.ejections, 5), longest)), s.ejections+1
	for _, each := range c.sharing(f, s) {
		each.ejectedFor, each.nextProbe, each.ejections, each.inEngine = f, until, ejections, s.inEngine
	}
}

// ejectionTimes returns the length of the first ejection, which doubles with each further one, and of the longest.
func (s *shared) ejectionTimes(f fault) (first, longest time.Duration) {
	switch f {
	case failing:
		return s.outliers.BaseEjection, s.outliers.MaxEjection()
	case silent:
		return silentEjections * s.outliers.BaseEjection, s.outliers.MaxEjection()
	default:
		return firstEjection[f], maxEjection
	}
}

// probeInterval is how long a server gets no second probe while the first has no result.
func (s *shared) probeInterval(f fault) time.Duration {
	if f == silent {
		return max(s.outliers.Interval, s.outliers.MaxEjection()) // The first one ends the ejection if the engine works.
	}
	return s.outliers.Interval
}

// release ends the lease. It can be called again.
func (l *lease) release() {
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	if l.released {
		return
	}
	l.released = true
	delete(l.state.owed, l)
	l.state.callLog.end(l)
	l.endSequence()
	if l.complete && l.awaitsEngine {
		l.work.MeasureAnswer()
	}
	l.work.EndCall(l.complete)
	if l.probe && l.state.inEngine && !l.doubted { // It has not reached the engine, so the next request is the probe.
		l.state.nextProbe = time.Now()
	}
}

// canSpare reports whether enough servers remain without this one. Bad requests fail everywhere, and must not eject all.
func (s *shared) canSpare(candidate *server) bool {
	if s.dispensable && candidate.state.streak >= s.outliers.Failures {
		return true
	}
	all, remaining := 0, 0
	for _, other := range s.latest {
		if other.Draining == candidate.Draining {
			all++
			if other.state != candidate.state && s.available(other.state) {
				remaining++
			}
		}
	}
	return 100*remaining >= (100-s.outliers.MaxPercent)*all
}

// available reports whether a server can take the place of another. A doubt that no request has come to settle expires:
// sessions can leave a server without any.
func (s *shared) available(server *state) bool {
	expired := server.ejectedFor.doubtful() && time.Since(server.nextProbe) > s.outliers.MaxEjection()
	return (server.ejectedFor == healthy || expired) && !server.failsCheck()
}

// setServers replaces the servers, and readmits those that cannot be spared any more.
func (s *shared) setServers(servers []server, outliers balancing.Outliers, dispensable bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, server := range s.latest {
		server.state.retired = true
	}
	for _, server := range servers {
		server.state.retired = server.Draining
	}
	s.latest, s.outliers, s.dispensable = servers, outliers, dispensable
	s.caches.Servers = len(servers)
	for i := range servers {
		if server := &servers[i]; server.state.ejectedFor.doubtful() && !s.canSpare(server) {
			server.state.ejectedFor = healthy
		}
	}
}

// ejected returns the number of servers that are ejected or fail their health check. The ranks of a Pod count as one.
func (s *shared) ejected() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	counted := map[string]bool{}
	for _, server := range s.latest {
		pod := server.state.port.pod
		if (server.state.ejectedFor != healthy || server.state.failsCheck()) && !counted[pod] {
			n, counted[pod] = n+1, pod != ""
		}
	}
	return n
}
