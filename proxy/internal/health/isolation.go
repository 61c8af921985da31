package health

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// Package requestquarantine says which requests need a trial. This file finds the servers on which such a request may begin.

const (
	// maxTrialWait is how long a request waits for such a server. After that it takes any server.
	maxTrialWait = 30 * time.Second
	// trialInterval is how often a request looks for such a server.
	trialInterval = 100 * time.Millisecond
)

// AwaitIsolation lets a suspect or a part of a list wait until it may begin on a server. place reports whether the wait is over.
// AwaitIsolation reports false if the request has to take any server after all.
func AwaitIsolation(ctx context.Context, r *requestquarantine.Request, place func() bool) (isPlaced bool, _ error) {
	for deadline := time.Now().Add(maxTrialWait); time.Now().Before(deadline); {
		listAnswered := r.ListResponded()
		isPlaced = place()
		if isPlaced {
			return true, nil
		}
		select {
		case <-time.After(trialInterval):
		case <-listAnswered:
		case <-ctx.Done():
			return false, ctx.Err()
		}
		// A copy or another part of the request can have been cleared or refused meanwhile.
		if err := r.Check(ctx); err != nil {
			return false, err
		}
	}
	return false, nil
}

// BarredFor returns the indexes of the servers on which a request may not begin now.
func (g *Group) BarredFor(r *requestquarantine.Request, servers []*Server, ofPrefill bool) (barred []int) {
	standing := r.IsolationState()
	if standing.IsPart {
		for _, s := range servers {
			r.NoteWaiting(s.InQuarantine(), g.load.WaitedUntil(s.port.Loads[s.rank]))
		}
	}
	only, isStale := r.ListServers(ofPrefill)
	if only == nil && !isStale && !standing.IsSuspect {
		return nil
	}
	var taken map[*CallLog]bool
	if standing.IsSuspect {
		var ofCopy *CallLog
		taken, ofCopy = g.findSuspects(standing, servers)
		if ofCopy != nil { // On different servers, each copy could end one.
			only, taken = []*requestquarantine.Server{&ofCopy.deaths}, nil
		}
	}
	for i, s := range servers {
		if isStale || taken[s.port.Log] || only != nil && !slices.Contains(only, s.InQuarantine()) {
			barred = append(barred, i)
		}
	}
	return barred
}

// findSuspects returns the servers on which another suspect is on trial, and nil or the server with a copy of this suspect.
func (g *Group) findSuspects(suspect requestquarantine.IsolationState, servers []*Server) (taken map[*CallLog]bool, ofCopy *CallLog) {
	g.mu.Lock()
	defer g.mu.Unlock()
	taken, now := map[*CallLog]bool{}, time.Now()
	for _, s := range servers {
		log := s.port.Log
		for _, open := range log.marked {
			if open.Key != suspect.Key {
				taken[log] = taken[log] || now.Before(open.trialEnds)
			} else if !suspect.IsPart {
				ofCopy = log
			}
		}
	}
	return taken, ofCopy
}
