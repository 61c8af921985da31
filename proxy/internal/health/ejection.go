package health

import (
	"slices"
	"time"
)

// FailureMode describes what is wrong with a server. Greater values are more severe.
type FailureMode int

const (
	// Healthy means that nothing is known to be wrong with the server.
	Healthy FailureMode = iota
	// Failing servers accept requests and fail them.
	Failing
	// Silent servers accept requests, but their engines do not produce output.
	Silent
	// Unavailable servers do not accept connections.
	Unavailable
	// Lost servers do not reply to packets, or their engine has crashed. They are not expected to return soon.
	Lost
)

const (
	// MaxEjection is the longest ejection of a server that is Unavailable or Lost.
	MaxEjection = 30 * time.Second
	// unavailableEjection and lostEjection are the lengths of the first ejection of an Unavailable and a Lost server.
	// Policies cannot change them.
	unavailableEjection = time.Second
	lostEjection        = 15 * time.Second
	// silentEjections multiplies the base ejection time for a Silent server. The ejection is longer because the server
	// is probed with a client's request, and each failed probe makes that client wait until its timeout.
	silentEjections = 5
)

// mayBeDueToRequests reports whether bad requests can cause this failure mode, in which case it must not eject all
// servers.
func (f FailureMode) mayBeDueToRequests() bool { return f == Failing || f == Silent }

// Configure replaces the Group's servers and settings. It readmits Failing and Silent servers if too few other servers
// are left.
func (g *Group) Configure(config Config) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, m := range g.config.Servers {
		m.retired = true
	}
	for _, m := range config.Servers {
		m.retired = m.Draining
	}
	g.config = config
	for _, m := range config.Servers {
		if m.ejectedFor.mayBeDueToRequests() && !g.canSpare(m) {
			g.keepDespiteFailure(m.Server, m.ejectedFor, time.Now())
		}
	}
}

// Ejected returns the number of servers that are ejected or fail a health check. All ranks of a Pod count as one
// server.
func (g *Group) Ejected() (n int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	counted := map[string]bool{}
	for _, m := range g.config.Servers {
		if (m.ejectedFor != Healthy || m.failsCheck()) && !counted[m.port.pod] {
			n, counted[m.port.pod] = n+1, m.HasPod()
		}
	}
	return n
}

// fail counts a failure against the server, and ejects the server if necessary. It does nothing if the call's result
// has already been counted.
func (c *Call) fail(f FailureMode) {
	if c.hasVerdict {
		return
	}
	if f == Lost {
		c.server.port.Client.CloseIdle()
	}
	c.server.group.mu.Lock()
	defer c.server.group.mu.Unlock()
	c.countFailure(f)
}

// countFailure counts a failure against the server, and ejects the server if necessary. The caller holds the mutex.
func (c *Call) countFailure(f FailureMode) {
	s, g, now := c.server, c.server.group, time.Now()
	s.failedInEngine = f != Unavailable && (s.failedInEngine || c.awaitsEngine)
	if f.mayBeDueToRequests() {
		s.streak, s.lastFailure = s.streak+1, now
		s.noteFailedClient(c.client)
	} else {
		s.port.lastDown = now
	}
	switch {
	case f <= s.ejectedFor && !c.isProbe:
	case f == Failing && s.streak < g.config.Outliers.Failures:
		s.endEjection("its probe has reached it, and too few requests have failed")
	case f.mayBeDueToRequests() && !g.canSpare(ConfiguredServer{s, c.draining}):
		g.keepDespiteFailure(s, f, now)
	default:
		g.eject(s, f, now)
	}
	c.hasVerdict, c.isProbe = true, false
}

// eject ejects a server. For Unavailable and Lost, it also ejects the other ranks in the server's Pod. The caller holds
// the mutex.
func (g *Group) eject(s *Server, f FailureMode, now time.Time) {
	// When a Pod crashes, streams break on each of its ranks. Count only one ejection in the metric.
	isCounted := slices.ContainsFunc(g.podOf(s)[1:], func(other *Server) bool { return f.mayBeDueToRequests() && other.ejectedFor >= f })
	if !isCounted && g.config.Journal != nil {
		g.config.Journal.ejections.Inc()
	}
	first, longest := g.ejectionTimes(f)
	length := min(first<<min(s.ejections, 5), longest)
	s.noteEjection(failureReasons[f], "probeAfter", length.String())
	until, ejections := now.Add(length), s.ejections+1
	for _, each := range g.affectedServers(f, s) {
		each.ejectedFor, each.nextProbe, each.ejections, each.failedInEngine = f, until, ejections, s.failedInEngine
		each.keptWith = Healthy
	}
	g.nextProbe = until
}

// endEjection readmits the server, if it is ejected. The caller holds the mutex.
func (s *Server) endEjection(because string) {
	if s.ejectedFor != Healthy {
		s.noteReturn(failureReasons[s.ejectedFor], because)
		s.ejectedFor = Healthy
	}
}

// ejectionTimes returns the lengths of the first and the longest ejection for a failure mode. The length doubles with
// each further ejection.
func (g *Group) ejectionTimes(f FailureMode) (first, longest time.Duration) {
	switch outliers := g.config.Outliers; f {
	case Failing:
		return outliers.BaseEjection, outliers.MaxEjection()
	case Silent:
		return silentEjections * outliers.BaseEjection, outliers.MaxEjection()
	case Unavailable:
		return unavailableEjection, MaxEjection
	default:
		return lostEjection, MaxEjection
	}
}

// beginProbe keeps other requests away from an ejected server while its probe request has no result. The caller holds
// the mutex.
func (g *Group) beginProbe(s *Server, now time.Time) {
	wait := g.config.Outliers.Interval
	if s.ejectedFor == Silent {
		wait = max(wait, g.config.Outliers.MaxEjection()) // The long wait is harmless: if the engine works, this probe's output ends the ejection.
	}
	for _, each := range g.affectedServers(s.ejectedFor, s) {
		each.nextProbe = now.Add(wait)
	}
}

// readmit ends the server's ejection if the server was ejected for one of the given failure modes, which the call's
// response has disproved. A call that began before the ejection is ignored, because it does not show that the server
// has recovered.
func (c *Call) readmit(disproved ...FailureMode) {
	if !c.beganWhileEjected || c.hasVerdict {
		return
	}
	g := c.server.group
	g.mu.Lock()
	defer g.mu.Unlock()
	if f := c.server.ejectedFor; slices.Contains(disproved, f) && c.showsRecovery() {
		c.server.endEjection("it has answered a request")
		for _, s := range g.affectedServers(f, c.server) {
			if s.ejectedFor == f {
				s.ejectedFor = Healthy
			}
		}
	}
}

// showsRecovery reports whether a success of this call proves that the server has recovered. After failures in the
// engine, a request that the HTTP server handles by itself, such as /health, proves nothing.
func (c *Call) showsRecovery() bool { return c.awaitsEngine || !c.server.failedInEngine }

// canSpare reports whether enough servers remain available if the candidate is ejected. The check is needed because bad
// requests fail on every server, and must not cause all servers to be ejected.
func (g *Group) canSpare(candidate ConfiguredServer) bool {
	if g.config.Dispensable && candidate.streak >= g.config.Outliers.Failures {
		return true
	}
	all, remaining := 0, 0
	for _, other := range g.config.Servers {
		if other.Draining == candidate.Draining {
			all++
			if other.Server != candidate.Server && other.IsAvailable() {
				remaining++
			}
		}
	}
	return 100*remaining >= (100-g.config.Outliers.MaxPercent)*all
}

// podOf returns s, followed by the other data-parallel ranks in the same Pod. The caller holds the mutex.
func (g *Group) podOf(s *Server) []*Server {
	all := []*Server{s}
	if !s.HasPod() {
		return all
	}
	for _, other := range g.config.Servers {
		if other.Server != s && s.SharesPod(other.Server) {
			all = append(all, other.Server)
		}
	}
	return all
}

// affectedServers returns the servers that a failure of s applies to. If bad requests can cause the failure mode, that
// is only s. Otherwise it is all data-parallel ranks in the same Pod as s. The caller holds the mutex.
func (g *Group) affectedServers(f FailureMode, s *Server) []*Server {
	if f.mayBeDueToRequests() {
		return []*Server{s}
	}
	return g.podOf(s)
}
