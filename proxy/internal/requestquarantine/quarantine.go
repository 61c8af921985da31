// Package requestquarantine prevents one request from crashing all servers of a model.
//
// A request that crashes an engine would also crash the next engine that it reaches, when the proxy or the client
// retries it. However, most requests that are in flight on a crashing server are harmless, and are retried in the same
// way. The rules are therefore:
//
//  1. A request's crash count increases if the request fails on a server, and the server's /health endpoint or the
//     response itself confirms a crash.
//  2. At a crash count of two, the request is a suspect. A server runs one isolated suspect at a time, and identical
//     copies of a suspect share a server. After waiting for 30 seconds, a suspect may use any server.
//  3. At a crash count of three, the request is rejected for five minutes. Two crashes are enough if it was the only
//     request on both servers. Copies that were in flight at the same time prove nothing, so one of the crashes must
//     involve a retry. The other models behind the same model name reject the request too.
//  4. A success resets the request's crash count.
//
// Isolation is a short period during which a request is kept apart. It can be short because a harmful request usually
// crashes an engine at once. A suspect's isolation ends with its first token, or after IsolationTime. A list of prompts
// is one request with one crash count, and lists.go implements the isolation that keeps its parts from reaching all
// servers at once.
//
// A BackendLBPolicy can disable all of this for a backend (disabled.go).
//
// A rejected request gets status 422. Package health confirms the crashes, and finds the servers for isolation.
package requestquarantine

import (
	"errors"
	"slices"
	"time"
)

const (
	// Duration is how long a request's failures are remembered after its most recent failure.
	Duration = 5 * time.Minute
	// IsolationTime is how long a request stays isolated, unless a response ends the isolation sooner.
	IsolationTime = 1500 * time.Millisecond
	// suspectThreshold is the crash count at which a request becomes a suspect, and is isolated from other suspects.
	suspectThreshold = 2
	// crashDetectionDelay is how long a server can still appear healthy after its engine has failed fatally.
	crashDetectionDelay = 15 * time.Second
)

// ErrRefused is returned for a request that is quarantined.
var ErrRefused = errors.New("several servers crashed while processing this request")

// record holds the server failures and crashes in which one request was involved.
type record struct {
	key, commonKey uint64
	// backends are the backends on which the request has failed. There can be several, because a route can split
	// identical requests among backends.
	backends []string
	// confirmed holds one failure for each server crash, so its length is the request's crash count. unconfirmed holds
	// the failures whose servers are not known to have crashed.
	confirmed, unconfirmed []*failure
	expires                time.Time
	// counted is true once the quarantine of this request has been counted in the metric.
	counted bool
	// wasRejected is true once the request has been rejected. It keeps the request quarantined even if it turns out
	// later that other requests were also in flight during a crash.
	wasRejected bool
}

func (r *record) isQuarantined() bool {
	// At least one crash must come from a repeated request (see isRepeat). Otherwise a popular prompt would be
	// quarantined only because its copies were in flight on all servers of a failing node.
	wasRepeated := slices.ContainsFunc(r.confirmed, func(f *failure) bool { return f.isRepeat })
	wasAlwaysAlone := !slices.ContainsFunc(r.confirmed, func(f *failure) bool { return f.crash.wasShared })
	return r.wasRejected || wasRepeated && (len(r.confirmed) > suspectThreshold || len(r.confirmed) == suspectThreshold && wasAlwaysAlone)
}

// addUnconfirmed records a failure that is not known to be a crash. It keeps only the latest failure for each server,
// so that a client that repeats a bad request does not use more memory.
func (r *record) addUnconfirmed(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(earlier *failure) bool { return earlier.Server == f.Server })
	r.unconfirmed = append(r.unconfirmed, f)
}

// addConfirmed adds a failure whose server is known to have crashed to the request's crash count. The copies or parts
// of a request count once per crash, and the two servers of a prefill/decode pair count as one.
func (r *record) addConfirmed(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(other *failure) bool { return other == f })
	for _, earlier := range r.confirmed {
		if earlier.crash == f.crash || earlier.attemptID == f.attemptID {
			earlier.isRepeat = earlier.isRepeat && f.isRepeat
			return
		}
	}
	r.confirmed = append(r.confirmed, f)
}

// unconfirmedThatMatter returns the unconfirmed failures if confirming them would make the request a suspect, or else
// nil. A crashing engine can return an ordinary error and briefly look healthy, so a failure is dropped only once its
// server has been checked and crashDetectionDelay has passed.
func (r *record) unconfirmedThatMatter(now time.Time) []*failure {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(f *failure) bool { return f.wasHealthChecked && now.Sub(f.at) >= crashDetectionDelay })
	if len(r.confirmed)+len(r.unconfirmed) < suspectThreshold {
		return nil
	}
	return r.unconfirmed
}
