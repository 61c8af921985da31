package requestquarantine

import (
	"math"
	"time"
)

// Health is the result of a server's health check.
type Health int

const (
	// Unknown means that the server did not respond. It may be busy, or its node may be lost, which a request cannot
	// cause.
	Unknown Health = iota
	// Alive means that the server responded, and not with a server error.
	Alive
	// Dead means that something still accepts connections at the server's address, but fails all requests.
	Dead
	// Gone means that the server refuses connections. Any process that accepts the next connection has been started
	// since.
	Gone
)

// Calls is a snapshot of the calls to one server. Calls are numbered from 1, in the order in which they began.
type Calls struct {
	// Last is the number of the latest call, and LastWorked is the number of the latest call for which the engine
	// produced output.
	Last, LastWorked uint64
}

// Failure describes how a request failed on one server.
type Failure struct {
	Server *Server
	// Call is the sequence number of the failed call, and Calls is the server's snapshot from when that call ended.
	Call  uint64
	Calls Calls
	// ReportedCrash is true if the engine reported its own crash in the response. WasCut is true if the connection
	// broke or the response ended early. WasShared is true if another request was in flight on the server.
	ReportedCrash, WasCut, WasShared bool
	// Ask checks the server's health. It also returns the value of Calls.Last from just after the check. It returns
	// within a bounded time.
	Ask func() (Health, uint64)
}

// failure is a Failure together with the bookkeeping that the request's record needs.
type failure struct {
	Failure
	record *record
	at     time.Time
	// attemptID identifies the attempt that failed. It is the same for both servers of a prefill/decode pair.
	attemptID uint64
	// isRepeat is true if the request was sent after an earlier failure, or is a part of a list of prompts.
	isRepeat bool
	// wasHealthChecked is true if the server's health has been checked since the failure.
	wasHealthChecked bool
	// crash is nil unless the server is known to have crashed while this call was in flight.
	crash *serverCrash
}

// serverCrash describes one crash of a server, and which calls it affected.
type serverCrash struct {
	// lastOpen is the number of the server's latest call at the time when the crash's first confirmed failure ended.
	// Calls up to that number count as in flight during the crash. Later calls, up to lastWhileDown, reached a server
	// that had already crashed.
	lastOpen, lastWhileDown uint64
	// key identifies the first request that failed in the crash. wasShared is true if another request was in flight
	// too.
	key       uint64
	wasShared bool
}

// isOngoing reports whether the crashed engine may still be receiving calls. That is the case until a health check
// finds that the server is Gone, or is Alive again.
func (c *serverCrash) isOngoing() bool { return c.lastWhileDown == math.MaxUint64 }

func (c *serverCrash) add(f *failure) {
	c.wasShared = c.wasShared || f.WasShared || f.record.key != c.key
}

// Server is the quarantine's state for one server. The zero value is ready for use. It is guarded by the mutex of
// Records.
type Server struct {
	// lastCrash is the server's most recent crash, or nil.
	lastCrash *serverCrash
	// isChecking is true while a health check of the server is running. next is the check to run after that, or nil.
	isChecking bool
	next       *healthQuery
}

// healthQuery is one health check of a server. Its result applies to all failures that were queued since the previous
// check began.
type healthQuery struct {
	failures []*failure
	done     chan struct{}
}

// crashOf returns the crash during which the failed call was in flight, or nil if there was none. It records a new
// crash if necessary. health is the result of a check after the failure.
func (s *Server) crashOf(f *failure, health Health) *serverCrash {
	last := s.lastCrash
	if last != nil && f.Call <= last.lastOpen {
		return last
	}
	arrivedWhileDown := last != nil && f.Call <= last.lastWhileDown && f.Calls.LastWorked <= last.lastOpen
	hasCrashed := f.ReportedCrash || health == Dead || health == Gone
	if arrivedWhileDown || !hasCrashed {
		return nil
	}
	s.lastCrash = &serverCrash{lastOpen: f.Calls.Last, lastWhileDown: math.MaxUint64, key: f.record.key}
	return s.lastCrash
}

// noteHealth marks the server's latest crash as over if the health check shows that later calls cannot reach the same
// crashed engine.
func (s *Server) noteHealth(health Health, lastCall uint64) {
	if s.lastCrash != nil && s.lastCrash.isOngoing() && (health == Alive || health == Gone) {
		s.lastCrash.lastWhileDown = lastCall
	}
}
