package upstream

import "time"

// An engine can freeze while its API server accepts requests and passes its probes. Only its clients notice: they give up
// while it sends nothing to anybody. A long prompt looks the same, so no request is cut, and the first output of any
// request ends the ejection.

const (
	// minPatience is how long a client must have waited. One that leaves sooner has changed its mind.
	minPatience = 400 * time.Millisecond
	// silentEjections is how many times longer than usual the first ejection is. Each trial costs a client its timeout.
	silentEjections = 5
)

// Worked implements engine.Observer.
func (l *lease) Worked() {
	if l.output != nil {
		l.output()
		l.output = nil
	}
	if !l.awaitsEngine {
		return
	}
	l.heard = time.Since(l.state.created)
	before := time.Duration(l.state.heard.Swap(int64(l.heard)))
	if mayBeSilent := l.heard-before >= minPatience/2; mayBeSilent || l.owed {
		l.cluster.mu.Lock()
		defer l.cluster.mu.Unlock()
		l.owed = false
		delete(l.state.owed, l)
		if s := l.state; s.ejectedFor == silent {
			s.ejectedFor, s.streak = healthy, 0
		}
	}
}

// givenUp ejects a server that has been silent while the request waited for it.
func (l *lease) givenUp() {
	now := time.Since(l.state.created)
	waited, quiet := now-l.heard, now-time.Duration(l.state.heard.Load())
	// The tokens of an engine's last step do not reach all of its streams at the same moment.
	if l.awaitsEngine && waited >= minPatience && quiet >= waited/10*9 {
		l.failed(silent)
	}
}
