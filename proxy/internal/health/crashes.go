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

// Package requestquarantine implements the rule for requests that crash engines. This file tells the quarantine which
// calls were open at a failure, and whether their server has crashed.

// livenessTimeout is how long a server gets to respond when the proxy asks whether its engine has crashed. The HTTP
// server of a crashed engine responds immediately.
const livenessTimeout = time.Second

// CallLog tracks the calls to a server, or to all ranks of a role replica, so that the quarantine can tell which
// requests were open at a crash. The zero value is ready for use.
type CallLog struct {
	// crashes is the server's record in the quarantine, which owns it. The Group's mutex guards the other fields.
	crashes requestquarantine.Server
	calls   requestquarantine.Calls
	open    int
	// peerAfter records when another proxy Pod last sent the server a prompt. Its value is the sequence number of this
	// Pod's latest call at that moment.
	peerAfter uint64
	// marked holds the open calls of suspects (requests that may have crashed a server) and of the parts of split
	// prompt lists. Other calls are only counted.
	marked map[*Call]*markedCall
}

type markedCall struct {
	requestquarantine.IsolationState
	// isolationEnds is when the call stops keeping other suspects (requests that may have crashed a server) off this
	// server. It is zero unless the call is a suspect that has had no output.
	isolationEnds time.Time
}

// begin assigns the call a sequence number and counts it as open. It also adds the call to log.marked if the request is
// suspected of crashing a server, or is part of a list of prompts.
func (log *CallLog) begin(c *Call, state requestquarantine.IsolationState, now time.Time) {
	log.calls.Last++
	log.open++
	c.number = log.calls.Last
	if state == (requestquarantine.IsolationState{}) {
		return
	}
	if log.marked == nil {
		log.marked = map[*Call]*markedCall{}
	}
	log.marked[c] = &markedCall{IsolationState: state}
	if state.IsSuspect {
		log.marked[c].isolationEnds = now.Add(requestquarantine.IsolationTime)
	}
}

// noteWork records that the engine was alive for the call with the given sequence number.
func (log *CallLog) noteWork(call uint64) { log.calls.LastWorked = max(log.calls.LastWorked, call) }

// awaitsOutput reports whether a call is open, or the latest call has ended without output.
func (log *CallLog) awaitsOutput() bool { return log.open > 0 || log.calls.Last > log.calls.LastWorked }

func (log *CallLog) noteFirstOutput(c *Call) {
	log.noteWork(c.number)
	if m := log.marked[c]; m != nil {
		m.isolationEnds = time.Time{}
	}
}

func (log *CallLog) end(c *Call) {
	c.lastBeforeEnd = log.calls.Last
	log.open--
	delete(log.marked, c)
}

// hasOtherRequests reports whether c shares its server with other requests, including requests from other proxy Pods.
// Parts of c's own prompt list do not count.
func (log *CallLog) hasOtherRequests(c *Call, state requestquarantine.IsolationState) bool {
	others := log.open
	if !c.ended {
		others--
	}
	for other, m := range log.marked {
		if other != c && m.IsPart && m.Key == state.Key {
			others--
		}
	}
	hadCallOfPeer := log.peerAfter >= c.number
	return others > 0 || hadCallOfPeer
}

// NoteCallOfPeer records that another proxy Pod has sent the server a prompt, so the quarantine must not treat any open
// call as alone on that server. The caller holds the mutex.
func (s *Server) NoteCallOfPeer() { s.port.Log.peerAfter = s.port.Log.calls.Last }

// InQuarantine returns the state that the request quarantine keeps for this server, such as its last crash. The
// quarantine also uses the returned pointer to identify the server.
func (s *Server) InQuarantine() *requestquarantine.Server { return &s.port.Log.crashes }

// AsFailure completes f with the details of this call, for reporting to the quarantine. It returns nil if the server
// was removed from its backend or is draining, as in a rollout, because then no request caused the server to stop.
func (c *Call) AsFailure(f requestquarantine.Failure, state requestquarantine.IsolationState) []requestquarantine.Failure {
	p, mu := c.server.port, c.server.group.mu
	mu.Lock()
	defer mu.Unlock()
	if c.server.retired {
		return nil
	}
	log := p.Log
	f.Server, f.Call, f.Calls, f.WasShared = &log.crashes, c.number, log.calls, log.hasOtherRequests(c, state)
	f.Calls.Last = cmp.Or(c.lastBeforeEnd, f.Calls.Last)
	f.Ask = func() (requestquarantine.Health, uint64) {
		health := p.askHealth()
		mu.Lock()
		defer mu.Unlock()
		return health, log.calls.Last
	}
	return []requestquarantine.Failure{f}
}

// HasCrashedSince reports whether the server's engine is down now, or has been seen down since the given time. It sends
// the server a health request, which can take a second.
func (s *Server) HasCrashedSince(since time.Time) bool {
	found := s.port.askHealth()
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	if found == requestquarantine.Dead || found == requestquarantine.Gone {
		s.port.lastDown = time.Now()
	}
	return !s.port.lastDown.Before(since)
}

// askHealth checks whether the engine at the port is alive, for example for requestquarantine.Failure.Ask.
func (p *port) askHealth() requestquarantine.Health {
	ctx, cancel := context.WithTimeout(context.Background(), livenessTimeout)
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
	return requestquarantine.Dead // A service mesh accepts connections for a server that is gone, and then closes them.
}

// readHealth gets /health, where vLLM, SGLang and llama.cpp return a server error if their engine has crashed or is
// loading after a restart. A server without that path returns 404, which shows that it is alive.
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
