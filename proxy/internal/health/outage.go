package health

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
)

// The last servers of a model are not ejected, since its requests have no better server. But a request with a fallback or a
// shared alias has another model. For such a request, a model is down while each of its servers is ejected, fails a check, or
// would be ejected if it could be spared. From time to time, one request is let through as the probe of the whole model (modelattempt.go).

// keep is for a server that has earned an ejection, but cannot be spared. The caller holds the mutex.
func (g *Group) keep(s *Server, f FailureMode, now time.Time) {
	s.endEjection("too few other servers are left")
	if ejectsNothing := g.config.Outliers.MaxPercent == 0; ejectsNothing {
		return
	}
	if s.keptWith == Healthy {
		s.keptSince = now
	}
	s.keptWith = max(s.keptWith, f)
	// The pause grows with the age of the fault and not with the failures, since many clients give up at once.
	first, longest := g.ejectionTimes(s.keptWith)
	g.nextProbe = now.Add(min(max(first, now.Sub(s.keptSince)), longest))
	if f == Silent && g.hasVisits && !g.config.NeedsPrefill && !s.isExamined {
		s.isExamined = true
		go s.examine(g.config.Watch)
	}
}

// examine asks a server that is kept as Silent for a token. A client may only have given up a long answer, and that must not
// take a healthy model from the other clients.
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

// hasFault reports whether the server is ejected, fails a check, or is kept in spite of a fault. The caller holds the mutex.
func (s *Server) hasFault() bool {
	return s.ejectedFor != Healthy || s.keptWith != Healthy || s.failsCheck()
}

// maxFailedClients is the number of clients from which the failures of a server are taken to hit everybody.
const maxFailedClients = 8

func (s *Server) noteFailedClient(client string) {
	if len(s.failedClients) < maxFailedClients && !slices.Contains(s.failedClients, client) {
		s.failedClients = append(s.failedClients, client)
	}
}

// Outage says how sure it is that a server cannot answer. Each degree includes the lower degrees. The more requests a decision
// takes from a model, the higher the degree that all its servers must have.
type Outage int

const (
	noOutage Outage = iota
	// Suspected is for as many failures in a row as an ejection takes, doubts included. One client's bad requests can cause
	// these failures, so this degree decides only about a request that has failed itself.
	Suspected
	// ForSomeClients is for a fault that has hit only a few clients. Their requests can be to blame, as with a broken adapter,
	// so other clients still try the server.
	ForSomeClients
	// ForAllClients keeps new requests away, although the examination of a silent server can still show that it works.
	ForAllClients
	// Confirmed lets a queue give up all its requests at once.
	Confirmed
)

// outage returns the degree of the server. The caller holds the mutex.
func (s *Server) outage() Outage {
	config := &s.group.config
	switch {
	case !s.hasFault() && s.streak+s.doubts.count < config.Outliers.Failures:
		return noOutage
	case !s.hasFault():
		return Suspected
	case s.failsCheck():
		return Confirmed
	case s.keptWith == Failing && len(s.failedClients) < maxFailedClients:
		return ForSomeClients
	case s.isExamined && time.Since(s.keptSince) <= config.Watch.Period+lifeCheckTimeout:
		return ForAllClients
	}
	return Confirmed
}

// holdsForAll reports whether a condition holds for each server that stays. It is false without such servers, since
// the endpoints then say whether the model sleeps or is gone. The caller holds the mutex.
func (g *Group) holdsForAll(condition func(*Server) bool) bool {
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

// isProbeDue is for a Group in which each server has a fault. The caller holds the mutex.
func (g *Group) isProbeDue(now time.Time) bool {
	isAvoided := func(s *Server) bool { return s.AvoidedFor(now) != Healthy }
	// A patient client can wait at a frozen engine for ever, so an open probe counts only for some time.
	hasOpenProbe := now.Sub(g.probeBegan) < g.config.Outliers.MaxEjection()
	return !hasOpenProbe && !now.Before(g.nextProbe) && !g.holdsForAll(isAvoided)
}

// HasOutage reports whether each server has at least some degree, also while a probe is due.
func (g *Group) HasOutage(degree Outage) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasOutage(degree)
}

func (g *Group) hasOutage(degree Outage) bool {
	return g.holdsForAll(func(s *Server) bool { return s.outage() >= degree })
}

// IsDown reports whether Admit would refuse every client now.
func (g *Group) IsDown() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasOutage(ForAllClients) && !g.isProbeDue(time.Now())
}
