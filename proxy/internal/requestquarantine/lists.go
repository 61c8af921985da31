package requestquarantine

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// When a backend has a queue, a request with a long list of prompts is split into parts that run on all servers at
// once. Every part carries the request's parameters, so one harmful parameter could crash all servers. To prevent that,
// a list starts in isolation: its parts are sent to only two servers, and parts that were assigned to other servers
// wait.
//
//   - Isolation ends when a part gets a response, or once IsolationTime has passed with nothing waiting in the two
//     servers' engines. This gives the two servers a head start: if they crash later, the list fails before its parts
//     reach the same point on the other servers.
//   - A list skips isolation if its client recently got a response with the same parameters, so a batch job is isolated
//     only once.
//   - When a part fails, isolation starts again with only one server. The retry of a failed list also starts with one
//     server.
//   - Like a single request, a list fails when its crash count reaches two. That cancels its in-flight parts.
//
// Isolation does not protect against harmful prompts later in a list, if several of them start at the same time on
// different servers.

// errListFailed ends a list of prompts that has become a suspect (a request that may have crashed servers). The client
// may send the list again.
var errListFailed = errors.New("two servers crashed while processing parts of this list of prompts")

// list is the quarantine state that the parts of a split list of prompts share.
type list struct {
	// parameters is a hash of the request's identity and of everything in the body except the prompts.
	parameters uint64
	// initialCrashCount is the crash count that the list already had when it arrived.
	initialCrashCount int
	// responded is closed when a part gets a response before any part has failed.
	responded chan struct{}

	mu sync.Mutex
	// failures counts the failures of the list's parts. It starts at 1 if the list is the retry of a list that has
	// failed.
	failures           uint32
	hasPassedIsolation bool
	// servers are the servers to which the latest isolation confines the list, and isolationEnd is when that isolation
	// expires.
	servers      []isolationServer
	isolationEnd time.Time
}

// isolationServer is one of the few servers that may run a list's parts while the list is isolated.
type isolationServer struct {
	server *Server
	// isPrefill is true for a prefill server. Prefill servers are counted separately, because each part of a prompt
	// list needs one server of each role.
	isPrefill bool
	// parts is the number of the list's parts that were sent to the server.
	parts int
}

// Split prepares a list of prompts for being sent in parts. It returns the initial Request for each part, or ErrRefused
// if the list is quarantined. parameters is the body without the prompts.
func (r *Request) Split(ctx context.Context, parameters ...[]byte) (Request, error) {
	if r.records == nil {
		return Request{}, nil
	}
	r.Identify() // Hash the client's original body now, because the parts do not have it.
	crashCount, err := r.check(ctx)
	l := &list{parameters: r.withModel(r.hash(parameters...)), initialCrashCount: crashCount, responded: make(chan struct{})}
	if r.isRepeat {
		l.failures = 1
	} else {
		l.hasPassedIsolation = r.records.areHarmless(l.parameters)
	}
	part := *r
	part.list = l
	return part, err
}

// isIsolated reports whether the list's parts are confined to a few servers. The caller must hold the mutex.
func (l *list) isIsolated() bool {
	return !l.hasPassedIsolation && (len(l.servers) == 0 || time.Now().Before(l.isolationEnd))
}

// IsIsolated reports whether the request may reach only the servers that the quarantine allows.
func (r *Request) IsIsolated() bool {
	if r.isSuspect || r.list == nil {
		return r.isSuspect
	}
	r.list.mu.Lock()
	defer r.list.mu.Unlock()
	return r.list.isIsolated()
}

// ListServers returns the servers of one role to which a part of an isolated list is confined, or nil if any server
// will do. isStale is true if another part has failed since the last Check, in which case the caller must call Check
// again first.
func (r *Request) ListServers(ofPrefill bool) (only []*Server, isStale bool) {
	l := r.list
	if l == nil {
		return nil, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isIsolated() {
		return nil, false
	}
	for _, p := range l.servers {
		if p.isPrefill == ofPrefill {
			only = append(only, p.server)
		}
	}
	if canAddServer := len(only) == 0 || len(only) < suspectThreshold && l.failures == 0; canAddServer {
		only = nil
	}
	return only, l.failures != r.checkedFailures
}

// Reaches records that s was chosen for a part of a list. While the list is isolated, s becomes one of the servers to
// which the list is confined.
func (r *Request) Reaches(s *Server, isPrefill bool) {
	l := r.list
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isIsolated() {
		l.hasPassedIsolation = true // The list has spread to other servers, so NoteWaiting must not restart its isolation.
		return
	}
	if i := l.indexOf(s); i >= 0 {
		l.servers[i].parts++
		return
	}
	l.servers, l.isolationEnd = append(l.servers, isolationServer{s, isPrefill, 1}), time.Now().Add(r.records.listIsolationTime)
}

// NoteWaiting extends the isolation of the prompt list that the request is a part of, if s is one of the list's
// isolation servers. The until argument is the last time at which sequences were waiting in that server's engine. A
// part that is still waiting in a full engine has not yet proved harmless.
func (r *Request) NoteWaiting(s *Server, until time.Time) {
	l := r.list
	l.mu.Lock()
	defer l.mu.Unlock()
	if ends := until.Add(r.records.listIsolationTime); l.indexOf(s) >= 0 && ends.After(l.isolationEnd) {
		l.isolationEnd = ends
	}
}

// NotTaken undoes a call to Reaches if server s did not run that part of the prompt list. If s is then left without
// parts, it is removed from the servers to which the isolated list is confined, because it reveals nothing about the
// list.
func (r *Request) NotTaken(s *Server) {
	l := r.list
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := l.indexOf(s); i >= 0 && l.isIsolated() {
		l.servers[i].parts--
		l.servers = slices.DeleteFunc(l.servers, func(p isolationServer) bool { return p.parts == 0 })
	}
}

func (l *list) indexOf(s *Server) int {
	return slices.IndexFunc(l.servers, func(p isolationServer) bool { return p.server == s })
}

// ListResponded returns a channel that is closed when a response to a part ends the isolation of the request's list. It
// returns nil if that has already happened, or if the request is not part of a list.
func (r *Request) ListResponded() <-chan struct{} {
	if r.list == nil {
		return nil
	}
	select {
	case <-r.list.responded:
		return nil
	default:
		return r.list.responded
	}
}

// IsPartOfFailedList reports whether the request is a part of a list of prompts that has had a failure, in this run or
// an earlier one.
func (r *Request) IsPartOfFailedList() bool { return r.list != nil && r.list.countFailures() > 0 }

// Abandoned records the failures of a part of a prompt list that was still in flight when the list failed. The part's
// server may be about to crash for the same reason, and no call to that server is left to notice the crash. The
// server's health is therefore checked once more after IsolationTime.
func (r *Request) Abandoned(failures ...Failure) {
	if len(failures) == 0 || !r.Identify() {
		return
	}
	all := r.records
	added := all.add(r, failures)
	time.AfterFunc(IsolationTime, func() {
		all.mu.Lock()
		defer all.mu.Unlock()
		for _, f := range added {
			all.checkHealth(f)
		}
	})
}

// noteResponse records that a part of a split list of prompts got a response. If this is the list's first response and
// no part has failed, the list's parameters have proved harmless. noteResponse then ends the list's isolation and
// returns true.
func (l *list) noteResponse() (isHarmless bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.responded:
		return false
	default:
	}
	if l.failures > 0 {
		return false
	}
	l.hasPassedIsolation = true
	close(l.responded)
	return true
}

// noteFailure restarts the isolation of a list of prompts after one of its parts has failed. The new isolation keeps at
// most one server of each role from the current isolation, and never keeps one of the failed servers.
func (l *list) noteFailure(failures []Failure, isolationTime time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var kept []isolationServer
	for _, p := range l.servers {
		hasFailed := slices.ContainsFunc(failures, func(f Failure) bool { return f.Server == p.server })
		roleHasServer := slices.ContainsFunc(kept, func(other isolationServer) bool { return other.isPrefill == p.isPrefill })
		if l.isIsolated() && !hasFailed && !roleHasServer {
			kept = append(kept, p)
		}
	}
	l.failures++
	l.hasPassedIsolation, l.servers, l.isolationEnd = false, kept, time.Now().Add(isolationTime)
}

func (l *list) countFailures() uint32 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.failures
}

// areHarmless reports whether a part of a prompt list with this parameter hash got a response less than Duration ago.
func (all *Records) areHarmless(parameters uint64) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return time.Since(all.harmless[parameters]) < Duration
}

func (all *Records) noteHarmless(parameters uint64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.harmless) >= maxRecords {
		clear(all.harmless) // Forgetting all entries costs each batch job only one more isolation period.
	}
	all.harmless[parameters] = time.Now()
}
