package health

import (
	"slices"
	"time"
)

// minSilentAttempt is how long a ModelAttempt without a response must last to count as a sign of frozen engines. A full
// queue rejects requests immediately, and so short a wait says nothing about the engines.
const minSilentAttempt = 5 * time.Second

// ModelAttempt tracks the whole time that a request spends at one model, if another model could also serve the request.
// That includes the time in the model's queue and at its prefill servers. Clients can time out there, so that no
// individual Call ever shows that the engines are frozen.
type ModelAttempt struct {
	group *Group
	// began is when the attempt started. It is zero if the model had no servers then, because the wait for a cold start
	// says nothing about the engines.
	began   time.Time
	IsProbe bool
}

// Admit begins a ModelAttempt, unless the model is down for this client. A model that is down occasionally admits one
// request as a probe, and stays down for other requests while that probe is open.
func (g *Group) Admit(client string) (v ModelAttempt, isAdmitted bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.hasFallbackRequests = true
	failsClient := func(s *Server) bool {
		degree := s.outage()
		return degree >= ForAllClients || degree == ForSomeClients && slices.Contains(s.failedClients, client)
	}
	v = ModelAttempt{group: g, IsProbe: g.allServersMatch(failsClient)}
	if len(g.config.Servers) > 0 {
		v.began = time.Now()
	}
	if v.IsProbe {
		if !g.isProbeDue(v.began) {
			return ModelAttempt{}, false
		}
		g.probeBegan = v.began
	}
	return v, true
}

// HasRequestsWithFallback reports whether the model has ever had a request that another model could have served.
func (g *Group) HasRequestsWithFallback() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasFallbackRequests
}

// EndProbe records that this attempt's probe of the model has ended, so that another request can become the probe when
// one is due.
func (a ModelAttempt) EndProbe() {
	g := a.group
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.probeBegan.Equal(a.began) {
		g.probeBegan = time.Time{}
	}
}

// NoteNoResponse records that a request has stopped waiting for the model without getting a response. The model is
// considered frozen if several requests have done so while all its servers had work but sent no output to any client.
// That silence must last longer than the slowest kind of request takes, because non-streaming requests can occupy all
// slots.
func (a ModelAttempt) NoteNoResponse() {
	g, now := a.group, time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	standsStill := func(s *Server) bool {
		return s.isUnhealthy() || s.port.Log.awaitsOutput() && !checkedServer{s}.HeardSince(a.began)
	}
	if a.began.IsZero() || now.Sub(a.began) < minSilentAttempt || !g.allServersMatch(standsStill) {
		return
	}
	if g.abandoned == 0 {
		g.silentSince = a.began
	}
	g.abandoned++
	seemsFrozen := g.abandoned >= maxAbandoned && now.Sub(g.silentSince) > g.latencies.longestOfAll()
	if !seemsFrozen && !a.IsProbe {
		return
	}
	for _, m := range g.config.Servers {
		if m.ejectedFor == Healthy {
			g.keepDespiteFailure(m.Server, Silent, now)
		}
	}
}
