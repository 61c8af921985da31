package health

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// Package requestquarantine decides which requests need isolation. This file finds the servers on which an isolated
// request may start.

const (
	// maxIsolationWait is how long a request that needs isolation waits for a suitable server. After that, it can use
	// any server.
	maxIsolationWait = 30 * time.Second
	// isolationPollInterval is how often a request that needs isolation checks for a suitable server.
	isolationPollInterval = 100 * time.Millisecond
)

// AwaitIsolation makes a request wait until it may start on a server. It is for a request that may have crashed a
// server, and for a part of a list of prompts. It calls tryAssign repeatedly until tryAssign returns true.
// AwaitIsolation returns false if the wait times out, in which case the request can use any server.
func AwaitIsolation(ctx context.Context, r *requestquarantine.Request, tryAssign func() bool) (isAssigned bool, _ error) {
	for deadline := time.Now().Add(maxIsolationWait); time.Now().Before(deadline); {
		listResponded := r.ListResponded()
		isAssigned = tryAssign()
		if isAssigned {
			return true, nil
		}
		select {
		case <-time.After(isolationPollInterval):
		case <-listResponded:
		case <-ctx.Done():
			return false, ctx.Err()
		}
		// During the wait, the quarantine may have cleared or rejected a copy of the request, or another part of its
		// prompt list.
		if err := r.Check(ctx); err != nil {
			return false, err
		}
	}
	return false, nil
}

// BarredFor returns the indexes of the servers on which the quarantine's isolation rules do not allow the request to
// start now.
func (g *Group) BarredFor(r *requestquarantine.Request, servers []*Server, ofPrefill bool) (excluded []int) {
	state := r.IsolationState()
	if state.IsPart {
		for _, s := range servers {
			r.NoteWaiting(s.InQuarantine(), g.load.WaitedUntil(s.port.Loads[s.rank]))
		}
	}
	only, isStale := r.ListServers(ofPrefill)
	if only == nil && !isStale && !state.IsSuspect {
		return nil
	}
	var taken map[*CallLog]bool
	if state.IsSuspect {
		var ofCopy *CallLog
		taken, ofCopy = g.findSuspects(state, servers)
		if ofCopy != nil { // Send identical requests to the same server. On different servers, each copy could crash its own server.
			only, taken = []*requestquarantine.Server{&ofCopy.crashes}, nil
		}
	}
	for i, s := range servers {
		if isStale || taken[s.port.Log] || only != nil && !slices.Contains(only, s.InQuarantine()) {
			excluded = append(excluded, i)
		}
	}
	return excluded
}

// findSuspects searches the servers for open suspects (requests that may have crashed a server). The result taken marks
// the servers that are isolating a different suspect. The result ofCopy is the server that runs a request identical to
// the given suspect, or nil.
func (g *Group) findSuspects(suspect requestquarantine.IsolationState, servers []*Server) (taken map[*CallLog]bool, ofCopy *CallLog) {
	g.mu.Lock()
	defer g.mu.Unlock()
	taken, now := map[*CallLog]bool{}, time.Now()
	for _, s := range servers {
		log := s.port.Log
		for _, open := range log.marked {
			if open.Key != suspect.Key {
				taken[log] = taken[log] || now.Before(open.isolationEnds)
			} else if !suspect.IsPart {
				ofCopy = log
			}
		}
	}
	return taken, ofCopy
}
