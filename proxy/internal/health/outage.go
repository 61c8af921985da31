package health

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
)

// A model's last servers are not ejected, because its requests have no better server. But a request with a fallback or
// a shared alias can go to another model. For these requests, a model is down while each of its servers is ejected,
// fails a health check, or would be ejected if enough other servers were left. From time to time, one request is let
// through as a probe of the whole model (modelattempt.go).

// keepDespiteFailure handles a server that should be ejected, but must stay in use because too few other servers are
// left. It remembers the failure mode, so that requests with a fallback can treat the model as down. The caller holds
// the mutex.
func (g *Group) keepDespiteFailure(s *Server, f FailureMode, now time.Time) {
	s.endEjection("too few other servers are left")
	if ejectsNothing := g.config.Outliers.MaxPercent == 0; ejectsNothing {
		return
	}
	if s.keptWith == Healthy {
		s.keptSince = now
	}
	s.keptWith = max(s.keptWith, f)
	// The time until the next probe grows with the duration of the problem. It does not depend on the number of
	// failures, because many clients give up at once.
	first, longest := g.ejectionTimes(s.keptWith)
	g.nextProbe = now.Add(min(max(first, now.Sub(s.keptSince)), longest))
	if f == Silent && g.hasFallbackRequests && !g.config.NeedsPrefill && !s.isExamined {
		s.isExamined = true
		go s.examine(g.config.Watch)
	}
}

// examine tests whether a server still works by asking it to generate a token. It is used if the server was found
// Silent but could not be ejected. A client may merely have given up on a long response, and that must not make a
// healthy model unavailable to other clients.
func (s *Server) examine(settings WatchSettings) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	found := s.newTokenCheck(balancing.HealthCheck{Timeout: settings.Period, Model: settings.Model}).Examine(ctx)
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.isExamined = false
	if found == inferenceprobe.Responds || found == inferenceprobe.Progresses {
		s.noteSignOfWork()
	}
}

// isUnhealthy reports whether the server is ejected, fails a health check, or is kept in use only because too few other
// servers are left. The caller holds the mutex.
func (s *Server) isUnhealthy() bool {
	return s.ejectedFor != Healthy || s.keptWith != Healthy || s.failsCheck()
}

// maxFailedClients is the number of distinct clients with failures at which a server is assumed to fail for all
// clients.
const maxFailedClients = 8

func (s *Server) noteFailedClient(client string) {
	if len(s.failedClients) < maxFailedClients && !slices.Contains(s.failedClients, client) {
		s.failedClients = append(s.failedClients, client)
	}
}

// Outage is the degree of certainty that a server cannot serve requests. Each degree implies the lower degrees. A
// decision to divert requests from a model requires all of its servers to have reached a certain degree. The more
// requests the decision affects, the higher that degree is.
type Outage int

const (
	noOutage Outage = iota
	// Suspected means that the server has had enough consecutive failures for an ejection, if unattributed failures are
	// included. One client's bad requests can cause these failures, so this degree affects only a request that has
	// itself failed.
	Suspected
	// ForSomeClients means that the server has failed for only a few clients. Their requests may be to blame, as with a
	// broken adapter, so other clients still try the server.
	ForSomeClients
	// ForAllClients means that new requests from any client are kept away from the server. If the server is silent, an
	// examination that is in progress can still show that it works.
	ForAllClients
	// Confirmed is the highest degree of certainty that the server cannot serve requests. It allows a queue to give up
	// on all its waiting requests at once.
	Confirmed
)

// outage returns how certain it is that the server cannot serve requests. The caller holds the mutex.
func (s *Server) outage() Outage {
	config := &s.group.config
	switch {
	case !s.isUnhealthy() && s.streak+s.unattributed.count < config.Outliers.Failures:
		return noOutage
	case !s.isUnhealthy():
		return Suspected
	case s.failsCheck():
		return Confirmed
	case s.keptWith == Failing && len(s.failedClients) < maxFailedClients:
		return ForSomeClients
	case s.isExamined && time.Since(s.keptSince) <= config.Watch.Period+livenessTimeout:
		return ForAllClients
	}
	return Confirmed
}

// allServersMatch reports whether the condition function returns true for every server that is not draining. It returns
// false if there are no such servers, because the endpoints then determine whether the model is scaled to zero or gone.
// The caller holds the mutex.
func (g *Group) allServersMatch(condition func(*Server) bool) bool {
	hasServers := false
	for _, m := range g.config.Servers {
		if m.Draining {
			continue
		}
		if !condition(m.Server) {
			return false
		}
		hasServers = true
	}
	return hasServers
}

// isProbeDue reports whether a model whose servers are all unhealthy should get one request as a probe now. The caller
// holds the mutex.
func (g *Group) isProbeDue(now time.Time) bool {
	isAvoided := func(s *Server) bool { return s.AvoidedFor(now) != Healthy }
	// An open probe request blocks the next probe only for a limited time, because a client without a timeout can wait
	// at a frozen engine forever.
	hasOpenProbe := now.Sub(g.probeBegan) < g.config.Outliers.MaxEjection()
	return !hasOpenProbe && !now.Before(g.nextProbe) && !g.allServersMatch(isAvoided)
}

// HasOutage reports whether the Group has servers that are not draining, and all of them have at least the given degree
// of Outage. Unlike IsDown, it ignores whether a probe is due.
func (g *Group) HasOutage(degree Outage) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasOutage(degree)
}

func (g *Group) hasOutage(degree Outage) bool {
	return g.allServersMatch(func(s *Server) bool { return s.outage() >= degree })
}

// IsDown reports whether Admit would reject every client now.
func (g *Group) IsDown() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasOutage(ForAllClients) && !g.isProbeDue(time.Now())
}
