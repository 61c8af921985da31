package health

import (
	"slices"
	"time"
)

// FailureMode is what is wrong with a server. A greater FailureMode is worse.
type FailureMode int

const (
	// Healthy is no fault.
	Healthy FailureMode = iota
	// Failing servers accept requests and fail them.
	Failing
	// Silent servers accept requests, and their engines do not work on them.
	Silent
	// Unavailable servers accept no connections.
	Unavailable
	// Lost servers answer no packets, or have an engine that has died. They do not return soon.
	Lost
)

const (
	// MaxEjection is the longest ejection of a server that is Unavailable or Lost.
	MaxEjection = 30 * time.Second
	// unavailableEjection and lostEjection are the first ejections for these faults. No policy tunes them.
	unavailableEjection = time.Second
	lostEjection        = 15 * time.Second
	// silentEjections is how many times longer the first ejection of a Silent server is. Each probe costs a client its timeout.
	silentEjections = 5
)

// mayBeDueToRequests reports whether bad requests can cause the fault. Such a fault must not eject all servers.
func (f FailureMode) mayBeDueToRequests() bool { return f == Failing || f == Silent }

// Configure replaces the members, and readmits the servers that cannot be spared any more.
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
			g.keep(m.Server, m.ejectedFor, time.Now())
		}
	}
}

// Ejected returns the number of servers that are ejected or fail a check. The ranks of a Pod count as one.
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

// fail counts a failure, and ejects the server if it is one too many. Only the first verdict of a call counts.
func (c *Call) fail(f FailureMode) {
	if c.judged {
		return
	}
	if f == Lost {
		c.server.port.Client.CloseIdle()
	}
	c.server.group.mu.Lock()
	defer c.server.group.mu.Unlock()
	c.countFailure(f)
}

// countFailure is fail for a caller that holds the mutex.
func (c *Call) countFailure(f FailureMode) {
	s, g, now := c.server, c.server.group, time.Now()
	s.inEngine = f != Unavailable && (s.inEngine || c.awaitsEngine)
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
		g.keep(s, f, now)
	default:
		g.eject(s, f, now)
	}
	c.judged, c.isProbe = true, false
}

// eject ejects a server, and the others that share its fault. The caller holds the mutex.
func (g *Group) eject(s *Server, f FailureMode, now time.Time) {
	// The streams of a Pod that dies break on each of its ranks.
	isCounted := slices.ContainsFunc(g.podOf(s)[1:], func(other *Server) bool { return f.mayBeDueToRequests() && other.ejectedFor >= f })
	if !isCounted && g.config.Journal != nil {
		g.config.Journal.ejections.Inc()
	}
	first, longest := g.ejectionTimes(f)
	length := min(first<<min(s.ejections, 5), longest)
	s.noteEjection(reasonsOfFaults[f], "probeAfter", length.String())
	until, ejections := now.Add(length), s.ejections+1
	for _, each := range g.sharing(f, s) {
		each.ejectedFor, each.nextProbe, each.ejections, each.inEngine = f, until, ejections, s.inEngine
		each.keptWith = Healthy
	}
	g.nextProbe = until
}

// endEjection readmits the server, if it is ejected. The caller holds the mutex.
func (s *Server) endEjection(because string) {
	if s.ejectedFor != Healthy {
		s.noteReturn(reasonsOfFaults[s.ejectedFor], because)
		s.ejectedFor = Healthy
	}
}

// ejectionTimes returns the length of the first ejection, which doubles with each further ejection, and of the longest.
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

// beginProbe keeps further requests from the server while its probe has no result. The caller holds the mutex.
func (g *Group) beginProbe(s *Server, now time.Time) {
	wait := g.config.Outliers.Interval
	if s.ejectedFor == Silent {
		wait = max(wait, g.config.Outliers.MaxEjection()) // If the engine works, the output of this probe ends the ejection.
	}
	for _, each := range g.sharing(s.ejectedFor, s) {
		each.nextProbe = now.Add(wait)
	}
}

// readmit ends an ejection for one of the faults that the call's response has disproved. A call from before the ejection does not
// show that the server has recovered.
func (c *Call) readmit(disproved ...FailureMode) {
	if !c.beganWhileEjected || c.judged {
		return
	}
	g := c.server.group
	g.mu.Lock()
	defer g.mu.Unlock()
	if f := c.server.ejectedFor; slices.Contains(disproved, f) && c.showsRecovery() {
		c.server.endEjection("it has answered a request")
		for _, s := range g.sharing(f, c.server) {
			if s.ejectedFor == f {
				s.ejectedFor = Healthy
			}
		}
	}
}

// showsRecovery is false for what an API server answers alone, such as /health, while its engine fails.
func (c *Call) showsRecovery() bool { return c.awaitsEngine || !c.server.inEngine }

// canSpare reports whether enough servers remain without the candidate. Bad requests fail everywhere, and must not eject all.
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

// podOf returns a server, followed by the other servers in its Pod. The caller holds the mutex.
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

// sharing returns the servers that have a fault if s has it. The caller holds the mutex.
func (g *Group) sharing(f FailureMode, s *Server) []*Server {
	if f.mayBeDueToRequests() {
		return []*Server{s}
	}
	return g.podOf(s)
}
