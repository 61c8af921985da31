package requestquarantine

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
	// Last is the number of the latest call, and LastWorked the number of the latest call for which the engine has had output.
	Last, LastWorked uint64
}

// Failure says how a request has failed at one server.
type Failure struct {
	Server *Server
	// Call is the number of the failed call, and Calls describes the server when that call ended.
	Call  uint64
	Calls Calls
	// ReportedCrash is set if the engine has reported its death in the answer. WasCut is set if the connection has broken, or the answer
	// has ended midway. WasShared is set if another request was open at the server.
	ReportedCrash, WasCut, WasShared bool
	// Ask returns the Health of the server, and Calls.Last after its answer. It takes a limited time.
	Ask func() (Health, uint64)
}

// failure is a Failure in the record of its request.
type failure struct {
	Failure
	record *record
	at     time.Time
	// sending is equal for the two servers of a pair.
	sending uint64
	// isRepeat says that the request was sent after an earlier failure.
	isRepeat bool
	// wasAsked says that the server has been asked for its health since.
	wasAsked bool
	// death is nil unless the server has been found to have died with this call open.
	death *serverCrash
}

// serverCrash is one death of a server.
type serverCrash struct {
	// The calls up to lastOpen were open. Those after it and up to lastInVain have come to a server that was dead already.
	lastOpen, lastInVain uint64
	// key is the key of the first request that has failed. wasShared says that another request was open too.
	key       uint64
	wasShared bool
}

// lasts reports whether the server is not known to be gone or back.
func (d *serverCrash) lasts() bool { return d.lastInVain == math.MaxUint64 }

func (d *serverCrash) add(f *failure) {
	d.wasShared = d.wasShared || f.WasShared || f.record.key != d.key
}

// Server is what the quarantine knows of one server. Its zero value is ready for use, and the mutex of the Records guards it.
type Server struct {
	// death is its latest death, or nil.
	death *serverCrash
	// asking says that a question about its health is open. next is the question that follows, or nil.
	asking bool
	next   *healthQuery
}

// healthQuery asks for the health of a server, for all the failures since the last question.
type healthQuery struct {
	failures []*failure
	answered chan struct{}
}

// deathOf returns the death at which a failed call was open, or nil. health is from after the failure.
func (s *Server) deathOf(f *failure, health Health) *serverCrash {
	last := s.death
	if last != nil && f.Call <= last.lastOpen {
		return last
	}
	cameInVain := last != nil && f.Call <= last.lastInVain && f.Calls.LastWorked <= last.lastOpen
	hasDied := f.ReportedCrash || health == Dead || health == Gone
	if cameInVain || !hasDied {
		return nil
	}
	s.death = &serverCrash{lastOpen: f.Calls.Last, lastInVain: math.MaxUint64, key: f.record.key}
	return s.death
}

// note ends the latest death of the server if a later call cannot meet the same dead engine.
func (s *Server) note(health Health, lastCall uint64) {
	if s.death != nil && s.death.lasts() && (health == Alive || health == Gone) {
		s.death.lastInVain = lastCall
	}
}
