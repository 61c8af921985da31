// Package requestquarantine keeps one request from ending all servers of a model.
//
// A request that crashes an engine would crash the next one too, to which the data plane or a retry of its client sends it. But
// most requests that are open on a dying server are innocent, and go the same way. So the rule is:
//
//  1. A request gets a strike if it has failed at a server, and the server's /health or its own answer confirms a death.
//  2. With two strikes, a request is a suspect. A server has one suspect on trial at a time, and the copies of a suspect share a
//     server. After a wait of 30 seconds, a suspect takes any server.
//  3. With three strikes, a request is refused for five minutes. Two strikes are enough if it was alone on both servers. Copies
//     that were open at the same time prove nothing, so one of the strikes must come from a repetition.
//     The other models behind its name refuse it too.
//  4. A request that succeeds loses its strikes.
//
// A trial is the short time in which a request is kept apart, because an engine that a request crashes mostly dies at once. The
// trial of a suspect ends with its first token, or after IsolationTime. A list of prompts is one request with one count of strikes,
// and lists.go has the trial that keeps its parts from reaching all servers together.
//
// A BackendLBPolicy can disable all of this for a backend (disabled.go).
//
// The client of a refused request gets the status 422. Package health confirms the deaths, and finds the servers for trials.
package requestquarantine

import (
	"errors"
	"slices"
	"time"
)

const (
	// Duration is how long the failures of a request are remembered after the last one.
	Duration = 5 * time.Minute
	// IsolationTime is the length of a trial that nothing ends sooner.
	IsolationTime = 1500 * time.Millisecond
	// suspicious is the number of strikes that make a request a suspect.
	suspicious = 2
	// dyingTime is how long a server can seem alive after its engine has failed a request for good.
	dyingTime = 15 * time.Second
)

// ErrRefused says that a request is in quarantine.
var ErrRefused = errors.New("several servers crashed while processing this request")

// record is what is held against one request.
type record struct {
	key, commonKey uint64
	// backends are the backends at which the request has failed. A route can split the same requests among several.
	backends []string
	// strikes has one failure for each death. unconfirmed has the failures whose servers have not been found dead.
	strikes, unconfirmed []*failure
	expires              time.Time
	// counted says that the metric has its quarantine.
	counted bool
	// hasRefused keeps the quarantine, also if it turns out later that the request was not alone at a death.
	hasRefused bool
}

func (r *record) isQuarantined() bool {
	// A popular question is open on all servers of a node that fails.
	wasRepeated := slices.ContainsFunc(r.strikes, func(f *failure) bool { return f.isRepeat })
	wasAlwaysAlone := !slices.ContainsFunc(r.strikes, func(f *failure) bool { return f.death.wasShared })
	return r.hasRefused || wasRepeated && (len(r.strikes) > suspicious || len(r.strikes) == suspicious && wasAlwaysAlone)
}

// addUnconfirmed keeps only the latest failure at each server, so that a client that repeats a bad request takes no further memory.
func (r *record) addUnconfirmed(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(earlier *failure) bool { return earlier.Server == f.Server })
	r.unconfirmed = append(r.unconfirmed, f)
}

// addStrike is for a failure whose server has been found dead. The copies or parts of a request count once at each death, and the
// two servers of a pair count as one.
func (r *record) addStrike(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(other *failure) bool { return other == f })
	for _, earlier := range r.strikes {
		if earlier.death == f.death || earlier.sending == f.sending {
			earlier.isRepeat = earlier.isRepeat && f.isRepeat
			return
		}
	}
	r.strikes = append(r.strikes, f)
}

// unconfirmedThatMatter returns the unconfirmed failures if they could make the request a suspect. An engine that dies can answer
// with an ordinary error and look healthy for a moment, so one answer of its server does not settle them.
func (r *record) unconfirmedThatMatter(now time.Time) []*failure {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(f *failure) bool { return f.wasAsked && now.Sub(f.at) >= dyingTime })
	if len(r.strikes)+len(r.unconfirmed) < suspicious {
		return nil
	}
	return r.unconfirmed
}
