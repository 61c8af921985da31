package quarantine

import (
	"math"
	"time"
)

// Health is what a server says when it is asked.
type Health int

const (
	// Unknown: it has not answered. It can be busy, or its node lost, which no request brings about.
	Unknown Health = iota
	// Alive: it answers, and not with an error of its own.
	Alive
	// Dead: something accepts connections for it, and fails all requests.
	Dead
	// Gone: it refuses connections. Whatever accepts the next one has started anew.
	Gone
)

// Calls describes the calls to a server at one moment. They are numbered from 1, in the order in which they began.
type Calls struct {
	// Last is the number of the latest one, and LastWorked that of the latest one for which the engine has had output.
	Last, LastWorked uint64
	Open             int
}

// Failure is that of a request at one server.
type Failure struct {
	Server *Server
	// Call is the number of the failed call, and Calls are those of the server when it ended, including itself.
	Call  uint64
	Calls Calls
	// SaysDead is set if the engine has reported its death in the answer. WasCut is set if the client has got a part of an answer
	// or a broken connection, and neither an error in its place nor the answer of another server.
	SaysDead, WasCut bool
	// Ask returns the Health of the server, and Calls.Last after its answer. It takes a limited time. Unless it is thorough, it
	// only opens a connection, which shows whether the server is Gone.
	Ask func(thorough bool) (Health, uint64)
}

// failure is a Failure in the record of its request.
type failure struct {
	Failure
	record *record
	at     time.Time
	// sending is equal for the two servers of a pair.
	sending uint64
	// isRepeat says that the request was sent after an earlier failure, and onTrial that it was a suspect then.
	isRepeat, onTrial bool
	// wasAsked says that the server has got a thorough question since.
	wasAsked bool
	// death is nil unless the server has been found to have died with this call open.
	death *death
}

// death is that of a server.
type death struct {
	// The calls up to lastOpen were open. Those after it and up to lastInVain have come to a server that was dead already.
	lastOpen, lastInVain uint64
	// open is the number of the open calls, and failed that of those which have been reported.
	open, failed int
	// newestCall is the latest of these, and newest the key of its request. several says that they are of different requests.
	newestCall, newest uint64
	several            bool
}

// lasts reports whether the server is not known to be gone or back.
func (d *death) lasts() bool { return d.lastInVain == math.MaxUint64 }

func (d *death) hadOneRequest() bool { return !d.several && d.failed >= d.open }

func (d *death) add(f *failure) {
	d.several = d.several || d.failed > 0 && d.newest != f.record.key
	d.open, d.failed = max(d.open, f.Calls.Open), d.failed+1
	if f.Call > d.newestCall {
		d.newestCall, d.newest = f.Call, f.record.key
	}
}

// Server is what the quarantine knows of one server. Its zero value is ready for use, and the mutex of the List guards it.
type Server struct {
	// death is its latest one, or nil.
	death *death
	// asking says that a question about its health is open. next is the one that follows, or nil.
	asking bool
	next   *question
}

// question is one about the health of a server, for all the failures since the last one was asked.
type question struct {
	failures []*failure
	thorough bool
	answered chan struct{}
}

// deathOf returns the death at which a failed call was open, or nil. health is from after the failure.
func (s *Server) deathOf(f *failure, health Health) *death {
	last := s.death
	if last != nil && f.Call <= last.lastOpen {
		return last
	}
	cameInVain := last != nil && f.Call <= last.lastInVain && f.Calls.LastWorked <= last.lastOpen
	hasDied := f.SaysDead || health == Dead || health == Gone
	if cameInVain || !hasDied {
		return nil
	}
	s.death = &death{lastOpen: f.Calls.Last, lastInVain: math.MaxUint64}
	return s.death
}

// note ends the latest death of the server if a later call cannot meet the same dead engine.
func (s *Server) note(health Health, lastCall uint64) {
	if s.death != nil && s.death.lasts() && (health == Alive || health == Gone) {
		s.death.lastInVain = lastCall
	}
}
