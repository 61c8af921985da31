package requestquarantine

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// With a queue, the parts of a long list of prompts run on all servers at once, and each part has the parameters of the list. So
// a list begins with a trial, in which its parts reach only two servers. The parts that have slots on other servers wait.
//
//   - The trial ends when a part is answered, or after IsolationTime in which nothing has waited in their engines. So the two servers
//     keep a lead, and if they die later, the list fails before its parts have got as far on the other servers.
//   - A list needs no trial if its client has lately had an answer with the same parameters. So a job pays for one trial only.
//   - When a part fails, a new trial begins with only one server. So does the retry of a list that has failed.
//   - A list fails at its second strike, as a single request does, and that ends its open parts.
//
// No trial finds several harmful prompts that begin at the same time on different servers, after the start of their list.

// errListFailed ends a list that has become a suspect. Its client may send the list again.
var errListFailed = errors.New("two servers crashed while processing parts of this list of prompts")

// list is what the parts of a list of prompts share.
type list struct {
	// parameters is the hash of the client and of all in the body but the prompts.
	parameters uint64
	// strikesBefore is the number of strikes with which the list has arrived.
	strikesBefore int
	// answered is closed when a part has been answered before any failure.
	answered chan struct{}

	mu sync.Mutex
	// failures counts the failures of parts, and is 1 from the start if the list has failed before.
	failures  uint32
	hasPassed bool
	// places are the servers of the latest trial, and ends is when that trial is over.
	places []isolationServer
	ends   time.Time
}

// isolationServer is a server in the trial of a list.
type isolationServer struct {
	server *Server
	// Prefill servers count apart, since a part needs a server of each role.
	isPrefill bool
	// parts is the number of parts that the server has taken.
	parts int
}

// Split returns the Request that each part of a list begins with, or ErrRefused. parameters is the body without the prompts.
func (r *Request) Split(ctx context.Context, parameters ...[]byte) (Request, error) {
	if r.records == nil {
		return Request{}, nil
	}
	r.Identify() // This takes the body of the client, which the parts do not have.
	strikes, err := r.check(ctx)
	l := &list{parameters: r.atModel(r.hash(parameters...)), strikesBefore: strikes, answered: make(chan struct{})}
	if r.isRepeat {
		l.failures = 1
	} else {
		l.hasPassed = r.records.areHarmless(l.parameters)
	}
	part := *r
	part.list = l
	return part, err
}

// isOnTrial reports whether the servers of the list are limited. The caller holds the mutex.
func (l *list) isOnTrial() bool {
	return !l.hasPassed && (len(l.places) == 0 || time.Now().Before(l.ends))
}

// IsIsolated reports whether the request may reach only the servers that the quarantine allows.
func (r *Request) IsIsolated() bool {
	if r.isSuspect || r.list == nil {
		return r.isSuspect
	}
	r.list.mu.Lock()
	defer r.list.mu.Unlock()
	return r.list.isOnTrial()
}

// ListServers returns the only servers of a role that a part may reach now, or nil if any server will do. isStale says that
// another part has failed since the last Check, which must then be repeated first.
func (r *Request) ListServers(ofPrefill bool) (only []*Server, isStale bool) {
	l := r.list
	if l == nil {
		return nil, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isOnTrial() {
		return nil, false
	}
	for _, p := range l.places {
		if p.isPrefill == ofPrefill {
			only = append(only, p.server)
		}
	}
	if hasRoom := len(only) == 0 || len(only) < suspicious && l.failures == 0; hasRoom {
		only = nil
	}
	return only, l.failures != r.checkedFailures
}

// Reaches is for the server that has been chosen for a part.
func (r *Request) Reaches(s *Server, isPrefill bool) {
	l := r.list
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isOnTrial() {
		l.hasPassed = true // The list has spread, so NoteWaiting must not take up its trial again.
		return
	}
	if i := l.indexOf(s); i >= 0 {
		l.places[i].parts++
		return
	}
	l.places, l.ends = append(l.places, isolationServer{s, isPrefill, 1}), time.Now().Add(r.records.listTrialTime)
}

// NoteWaiting prolongs the trial of a part's list, if the server is in that trial and sequences have waited in its engine until
// some time. A part that waits in a full engine has shown nothing yet.
func (r *Request) NoteWaiting(s *Server, until time.Time) {
	l := r.list
	l.mu.Lock()
	defer l.mu.Unlock()
	if ends := until.Add(r.records.listTrialTime); l.indexOf(s) >= 0 && ends.After(l.ends) {
		l.ends = ends
	}
}

// NotTaken takes Reaches back, for a server that has not run the part. A server without parts shows nothing of the list.
func (r *Request) NotTaken(s *Server) {
	l := r.list
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := l.indexOf(s); i >= 0 && l.isOnTrial() {
		l.places[i].parts--
		l.places = slices.DeleteFunc(l.places, func(p isolationServer) bool { return p.parts == 0 })
	}
}

func (l *list) indexOf(s *Server) int {
	return slices.IndexFunc(l.places, func(p isolationServer) bool { return p.server == s })
}

// ListResponded returns a channel that is closed if an answer ends the trial of the request's list from now on. It can be nil.
func (r *Request) ListResponded() <-chan struct{} {
	if r.list == nil {
		return nil
	}
	select {
	case <-r.list.answered:
		return nil
	default:
		return r.list.answered
	}
}

// IsPartOfFailedList reports whether the request is a part of a list that has had a failure.
func (r *Request) IsPartOfFailedList() bool { return r.list != nil && r.list.countFailures() > 0 }

// Abandoned is for a part of a failed list that was still open when the list ended. Its server may be about to die of the same
// cause, and no call is left there to notice that. So the server is asked once more after IsolationTime.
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
			all.ask(f)
		}
	})
}

// noteAnswer reports whether the answer to a part is the first, and shows that the parameters of the list are harmless.
func (l *list) noteAnswer() (isHarmless bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.answered:
		return false
	default:
	}
	if l.failures > 0 {
		return false
	}
	l.hasPassed = true
	close(l.answered)
	return true
}

// noteFailure begins a new trial. Of each role, it keeps one server that the present trial has reached and that has not failed.
func (l *list) noteFailure(failures []Failure, trialTime time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var kept []isolationServer
	for _, p := range l.places {
		hasFailed := slices.ContainsFunc(failures, func(f Failure) bool { return f.Server == p.server })
		roleHasServer := slices.ContainsFunc(kept, func(other isolationServer) bool { return other.isPrefill == p.isPrefill })
		if l.isOnTrial() && !hasFailed && !roleHasServer {
			kept = append(kept, p)
		}
	}
	l.failures++
	l.hasPassed, l.places, l.ends = false, kept, time.Now().Add(trialTime)
}

func (l *list) countFailures() uint32 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.failures
}

// areHarmless reports whether a part of a list with these parameters has been answered lately.
func (all *Records) areHarmless(parameters uint64) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return time.Since(all.harmless[parameters]) < Duration
}

func (all *Records) noteHarmless(parameters uint64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.harmless) >= maxRecords {
		clear(all.harmless) // That costs each job one more trial.
	}
	all.harmless[parameters] = time.Now()
}
