// Package quarantine keeps one request from ending all servers of a model.
//
// A request that crashes an engine would crash the next one too, to which the data plane or a retry of its client sends it. But
// most requests that are open on a dying server are innocent, and go the same way. So the rule is:
//
//  1. A server has died if a request has failed there, and its health then confirms it.
//  2. A request that was open at two deaths is a suspect. It is sent again only on trial, apart from other suspects.
//  3. A suspect is refused for some minutes if its trial ends with a third death. A request that has gone from one death to
//     another, and was alone on both servers, needs no trial.
//  4. A request that succeeds is cleared.
//
// The client of a refused request gets the status 422. Package health confirms the deaths, and finds the servers for trials.
package quarantine

import (
	"errors"
	"slices"
	"time"
)

const (
	// Duration is how long the failures of a request are remembered after the last one.
	Duration = 5 * time.Minute
	// suspicious is the number of deaths that make a request a suspect.
	suspicious = 2
	// dyingTime is how long a server can seem alive after its engine has failed a request for good.
	dyingTime = 15 * time.Second
)

// ErrRefused says that a request is in quarantine.
var ErrRefused = errors.New("several servers have died with this request open")

// Trial says with which other suspects a suspect may share a server. It is zero for a request that is no suspect.
type Trial struct {
	// Group is equal for the suspects that may share a server. It stands for their client: one by one, hundreds of suspects would wait for as long
	// as a quarantine lasts. Only the request that came last to a server before it died has a group of its own, since an engine
	// that a request crashes mostly does so at once.
	Group uint64
	// Copy is equal for the copies of one request. They must share a server, because each could end one. It is 0 for the parts of a list.
	Copy uint64
}

// record is what is held against one request.
type record struct {
	key uint64
	// deaths has one failure for each death. unconfirmed has the failures whose servers have not been found dead.
	deaths, unconfirmed []*failure
	expires             time.Time
	// counted says that the metric has its quarantine.
	counted bool
}

func (r *record) isSuspect() bool { return len(r.deaths) >= suspicious }

func (r *record) cameLast() bool {
	return slices.ContainsFunc(r.deaths, func(f *failure) bool { return f.death.newest == r.key })
}

func (r *record) isQuarantined() bool {
	// Copies that were open at the same time prove nothing: a popular question is open on all servers of a node that fails.
	alone, wasSentAgain := 0, false
	for _, f := range r.deaths {
		if f.onTrial {
			return true
		}
		if f.death.hadOneRequest() {
			alone, wasSentAgain = alone+1, wasSentAgain || f.isRepeat
		}
	}
	return alone >= suspicious && wasSentAgain
}

// addUnconfirmed keeps only the latest failure at each server, so that a client that repeats a bad request takes no further memory.
func (r *record) addUnconfirmed(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(earlier *failure) bool { return earlier.Server == f.Server })
	r.unconfirmed = append(r.unconfirmed, f)
}

// addDeath is for a failure whose server has been found dead. The copies of a request, and the two servers of a pair, count once.
func (r *record) addDeath(f *failure) {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(other *failure) bool { return other == f })
	for _, earlier := range r.deaths {
		if earlier.death == f.death || earlier.sending == f.sending {
			earlier.isRepeat = earlier.isRepeat && f.isRepeat
			return
		}
	}
	r.deaths = append(r.deaths, f)
}

// unconfirmedThatMatter returns the unconfirmed failures if they could make the request a suspect. An engine that dies can answer with an ordinary
// error and look healthy for a moment, so one answer does not settle them.
func (r *record) unconfirmedThatMatter(now time.Time) []*failure {
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(f *failure) bool { return f.wasAsked && now.Sub(f.at) >= dyingTime })
	if len(r.deaths)+len(r.unconfirmed) < suspicious {
		return nil
	}
	return r.unconfirmed
}
