package simulation

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// The quarantine at first isolates a prompt list on two engines. During that isolation, the list's other parts hold
// slots that no engine sees.

func (r *request) noteEngine(e *engine, now time.Duration) {
	if slices.Contains(r.engines, e) {
		return
	}
	r.engines = append(r.engines, e)
	if len(r.engines) == 2 {
		r.spread = now
	}
}

// isolationEnd returns when the quarantine lets a prompt list reach more than two engines.
func (r *request) isolationEnd() time.Duration { return r.spread + requestquarantine.IsolationTime }

// mayHaveIsolatedList reports whether the quarantine may be restricting a prompt list to two engines. It stays true
// until the list's waiting parts have had time to reach their engines.
func (d *deployment) mayHaveIsolatedList(now time.Duration) bool {
	return len(d.engines) > 2 && slices.ContainsFunc(d.requests, func(r *request) bool {
		return r.sequences() > 1 && len(r.engines) >= 2 && now <= r.isolationEnd()+2*step
	})
}

// outsideIsolation wraps a check so that it is skipped while a prompt list may be isolated. It is needed by the
// invariants that assume that each used slot is a sequence on an engine.
func outsideIsolation(check func(moment) error) func(moment) error {
	return func(m moment) error {
		if slotsOfIsolatedList.Applies(m.mayHaveIsolatedList(m.now)) {
			return nil
		}
		return check(m)
	}
}
