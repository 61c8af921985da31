package health

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

// Package requestquarantine has the rule for requests that crash engines. This file tells the quarantine which calls were open at a
// failure, and whether their server has died.

// lifeCheckTimeout is how long a server gets to say that its engine has died. The API server of a dead engine says so at once.
const lifeCheckTimeout = time.Second

// CallLog is what the quarantine needs to know of a server, or of all ranks of a role replica. Its zero value is ready for use.
type CallLog struct {
	// deaths belongs to the quarantine. The mutex of the Group guards the rest.
	deaths requestquarantine.Server
	calls  requestquarantine.Calls
	open   int
	// peerAfter is the number of the last call that had begun when another data plane sent the server a prompt.
	peerAfter uint64
	// marked has the open calls of suspects and of the parts of lists. Other calls are only counted.
	marked map[*Call]*markedCall
}

type markedCall struct {
	requestquarantine.IsolationState
	// trialEnds is in the past unless the call is a suspect's, and has had no output.
	trialEnds time.Time
}

// begin numbers a call.
func (log *CallLog) begin(c *Call, standing requestquarantine.IsolationState, now time.Time) {
	log.calls.Last++
	log.open++
	c.number = log.calls.Last
	if standing == (requestquarantine.IsolationState{}) {
		return
	}
	if log.marked == nil {
		log.marked = map[*Call]*markedCall{}
	}
	log.marked[c] = &markedCall{IsolationState: standing}
	if standing.IsSuspect {
		log.marked[c].trialEnds = now.Add(requestquarantine.IsolationTime)
	}
}

// noteWork says that the engine was alive for the call with a number.
func (log *CallLog) noteWork(call uint64) { log.calls.LastWorked = max(log.calls.LastWorked, call) }

// owesOutput reports whether a call is open, or the latest call has ended without output.
func (log *CallLog) owesOutput() bool { return log.open > 0 || log.calls.Last > log.calls.LastWorked }

func (log *CallLog) noteFirstOutput(c *Call) {
	log.noteWork(c.number)
	if m := log.marked[c]; m != nil {
		m.trialEnds = time.Time{}
	}
}

func (log *CallLog) end(c *Call) {
	c.lastBeforeEnd = log.calls.Last
	log.open--
	delete(log.marked, c)
}

// hasOtherRequests reports whether a call shares its server with anything but the parts of its own list.
func (log *CallLog) hasOtherRequests(c *Call, standing requestquarantine.IsolationState) bool {
	others := log.open
	if !c.ended {
		others--
	}
	for other, m := range log.marked {
		if other != c && m.IsPart && m.Key == standing.Key {
			others--
		}
	}
	hadCallOfPeer := log.peerAfter >= c.number
	return others > 0 || hadCallOfPeer
}

// NoteCallOfPeer says that another data plane has sent the server a prompt, so no open call is alone there. The caller holds
// the mutex.
func (s *Server) NoteCallOfPeer() { s.port.Log.peerAfter = s.port.Log.calls.Last }

// InQuarantine returns the record by which the quarantine knows the server.
func (s *Server) InQuarantine() *requestquarantine.Server { return &s.port.Log.deaths }

// AsFailure adds to f what is known of the call. It returns nothing for a server that has left its backend, as in a rollout,
// since no request has ended that server.
func (c *Call) AsFailure(f requestquarantine.Failure, standing requestquarantine.IsolationState) []requestquarantine.Failure {
	p, mu := c.server.port, c.server.group.mu
	mu.Lock()
	defer mu.Unlock()
	if c.server.retired {
		return nil
	}
	log := p.Log
	f.Server, f.Call, f.Calls, f.WasShared = &log.deaths, c.number, log.calls, log.hasOtherRequests(c, standing)
	f.Calls.Last = cmp.Or(c.lastBeforeEnd, f.Calls.Last)
	f.Ask = func() (requestquarantine.Health, uint64) {
		health := p.askHealth()
		mu.Lock()
		defer mu.Unlock()
		return health, log.calls.Last
	}
	return []requestquarantine.Failure{f}
}

// HasCrashedSince reports whether the server's engine is down now, or has been seen down since the given time. It probes the server,
// which can take a second.
func (s *Server) HasCrashedSince(since time.Time) bool {
	found := s.port.askHealth()
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	if found == requestquarantine.Dead || found == requestquarantine.Gone {
		s.port.lastDown = time.Now()
	}
	return !s.port.lastDown.Before(since)
}

// askHealth implements requestquarantine.Failure.Ask.
func (p *port) askHealth() requestquarantine.Health {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
	defer cancel()
	health, err := p.readHealth(ctx)
	_, acceptsNoConnection := errors.AsType[*tcpconn.ConnectError](err)
	switch {
	case err == nil:
		return health
	case ctx.Err() != nil, os.IsTimeout(err), tcpconn.IsLost(err):
		return requestquarantine.Unknown
	case acceptsNoConnection:
		return requestquarantine.Gone
	}
	return requestquarantine.Dead // A mesh accepts the connections for a server that is gone, and then closes them.
}

// readHealth asks the path at which vLLM, SGLang and llama.cpp say that their engine is dead, or loads after a restart. A server
// without that path shows with its 404 that it is alive.
func (p *port) readHealth(ctx context.Context) (requestquarantine.Health, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+p.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return requestquarantine.Unknown, nil
	}
	response, err := p.Client.SendWithoutKey(r)
	if err != nil {
		return requestquarantine.Unknown, err
	}
	defer response.Body.Close()
	if IsServerError(response) {
		return requestquarantine.Dead, nil
	}
	return requestquarantine.Alive, nil
}
