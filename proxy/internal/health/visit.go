package health

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
)

// minSilentVisit is how long a Visit must last to count as unanswered. A full queue refuses requests within one pass of a busy engine.
const minSilentVisit = 5 * time.Second

// Visit is the stay at a model of a request that another model can take. It includes the time in the model's queue and at its
// prefill servers. Clients can spend all their patience there, so that no call ever shows that the engines are frozen.
type Visit struct {
	group *Group
	// began is zero if the model had no server then. The wait for a cold start says nothing about its engines.
	began   time.Time
	IsProbe bool
}

// Admit begins a Visit, unless the model is down. While a probe is open, the model stays down for all other requests.
func (g *Group) Admit() (v Visit, isAdmitted bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	v = Visit{group: g, IsProbe: g.holdsForAll((*Server).hasFault)}
	if len(g.config.Members) > 0 {
		v.began = time.Now()
	}
	if v.IsProbe {
		if !g.isProbeDue(v.began) {
			return Visit{}, false
		}
		g.probeBegan = v.began
	}
	return v, true
}

// EndProbe lets the next request be a probe, if one is due.
func (v Visit) EndProbe() {
	g := v.group
	g.mu.Lock()
	defer g.mu.Unlock()
	if v.IsProbe && g.probeBegan.Equal(v.began) {
		g.probeBegan = time.Time{}
	}
}

// Unanswered is for a request that has left the model without a response. The model is taken to be frozen if several such
// requests have waited longer than is usual, while all its servers had work and sent nothing to anybody.
func (v Visit) Unanswered(asked *engine.Call, r *http.Request) {
	g, now := v.group, time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	mean, _ := g.latencies.usual(waitKindOf(asked, r, false))
	standsStill := func(s *Server) bool {
		return s.hasFault() || s.port.Log.owesOutput() && !checkedServer{s}.HeardSince(v.began)
	}
	if v.began.IsZero() || now.Sub(v.began) <= max(mean, minSilentVisit) || !g.holdsForAll(standsStill) {
		return
	}
	g.unanswered++
	if g.unanswered < maxUnanswered && !v.IsProbe {
		return
	}
	for _, m := range g.config.Members {
		if m.ejectedFor == Healthy {
			g.keep(m.Server, Silent, now)
		}
	}
}
