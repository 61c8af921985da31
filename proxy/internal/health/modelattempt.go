package health

import (
	"slices"
	"time"
)

// minSilentVisit is how long a ModelAttempt must last to count as unanswered. A full queue refuses at once, and so
// short a silence says nothing about the engines.
const minSilentVisit = 5 * time.Second

// ModelAttempt is the stay at a model of a request that another model can take. It includes the time in the model's queue and at its
// prefill servers. Clients can spend all their patience there, so that no call ever shows that the engines are frozen.
type ModelAttempt struct {
	group *Group
	// began is zero if the model had no server then. The wait for a cold start says nothing about its engines.
	began   time.Time
	IsProbe bool
}

// Admit begins a ModelAttempt, unless the model is down for the client. While a probe is open, the model stays down for all other requests.
func (g *Group) Admit(client string) (v ModelAttempt, isAdmitted bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.hasVisits = true
	failsClient := func(s *Server) bool {
		degree := s.outage()
		return degree >= ForAllClients || degree == ForSomeClients && slices.Contains(s.failedClients, client)
	}
	v = ModelAttempt{group: g, IsProbe: g.holdsForAll(failsClient)}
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

// HasRequestsWithFallback reports whether any request for the model has had another model to go to.
func (g *Group) HasRequestsWithFallback() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasVisits
}

// EndProbe lets the next request be a probe, if one is due.
func (v ModelAttempt) EndProbe() {
	g := v.group
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.probeBegan.Equal(v.began) {
		g.probeBegan = time.Time{}
	}
}

// NoteNoResponse is for a request that has left the model without a response. The model is taken to be frozen if several requests
// have left while all its servers had work and sent nothing to anybody. That silence must outlast the slowest kind of request,
// since answers without a stream can hold all slots.
func (v ModelAttempt) NoteNoResponse() {
	g, now := v.group, time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	standsStill := func(s *Server) bool {
		return s.hasFault() || s.port.Log.owesOutput() && !checkedServer{s}.HeardSince(v.began)
	}
	if v.began.IsZero() || now.Sub(v.began) < minSilentVisit || !g.holdsForAll(standsStill) {
		return
	}
	if g.unanswered == 0 {
		g.silentSince = v.began
	}
	g.unanswered++
	seemsFrozen := g.unanswered >= maxUnanswered && now.Sub(g.silentSince) > g.latencies.longestOfAll()
	if !seemsFrozen && !v.IsProbe {
		return
	}
	for _, m := range g.config.Servers {
		if m.ejectedFor == Healthy {
			g.keep(m.Server, Silent, now)
		}
	}
}
