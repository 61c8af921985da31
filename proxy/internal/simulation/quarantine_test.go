package simulation

import (
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"
	"time"
)

// This file tests scenarios in which the quarantine is disabled. That setting is not an entry of features, because a
// crashing request is then expected to break most invariants.

// period is a time interval that includes From, but not Until.
type period struct{ From, Until time.Duration }

func (p period) contains(t time.Duration) bool { return p.From <= t && t < p.Until }

// withQuarantineOff returns a copy of the test case in which the policies of all models disable the quarantine for a
// period.
func (l life) withQuarantineOff(off period) life {
	l.features = append(slices.Clone(l.features), feature{"quarantine-off", func(s *setup, _ *rand.Rand) {
		for _, m := range s.models {
			m.QuarantineOff = off
		}
		s.at(off.From, "Set quarantine.enabled to false in each BackendLBPolicy.")
		s.at(off.Until, "Set quarantine.enabled to true in each BackendLBPolicy.")
	}})
	return l
}

func TestDisablingTheQuarantineClearsItInAllProxyPods(t *testing.T) {
	off := period{30 * time.Second, 45 * time.Second}
	for _, names := range []string{"none", "two-data-planes", "queue,lists,two-data-planes", "prefill-decode,streams", "shared-alias"} {
		t.Run(names, func(t *testing.T) {
			crashes := troubleNamed(t, "a request that crashes engines")
			cause := crashes.cause
			crashes.cause = func(s *setup, random *rand.Rand) {
				cause(s, random)
				s.duration = 90 * time.Second
			}
			r := life{seed: 1, trouble: crashes}.withOnly(t, names).withQuarantineOff(off).run(t)
			for plane := range max(1, len(r.client("crasher").Planes)) {
				before, during, after := r.crasherOutcomes(plane, period{0, off.From}), r.crasherOutcomes(plane, off), r.crasherOutcomes(plane, period{off.Until, r.duration})
				if !slices.Contains(before, isQuarantined) {
					t.Errorf("proxy Pod %d did not quarantine the request at first: %v", plane, before)
				}
				if !slices.Contains(during, reachesEngine) || slices.Contains(during, isQuarantined) {
					t.Errorf("proxy Pod %d did not forward the request while the quarantine was disabled: %v", plane, during)
				}
				forwarded, refused := slices.Index(after, reachesEngine), slices.Index(after, isQuarantined)
				if forwarded < 0 || refused < forwarded {
					t.Errorf("proxy Pod %d must forget the request, and quarantine it again after new crashes: %v", plane, after)
				}
			}
		})
	}
}

const isQuarantined, reachesEngine = "quarantined", "reaches an engine"

// crasherOutcomes returns the outcomes of the crashing requests that a proxy Pod received in a period, without
// consecutive duplicates.
func (r *record) crasherOutcomes(plane int, in period) (outcomes []string) {
	for attempt := range r.requests {
		lines := r.world.log.lines[attempt.number]
		switch {
		case !attempt.CrashesEngines || attempt.plane != plane || !in.contains(attempt.sent):
		case len(attempt.seenBy) > 0:
			outcomes = append(outcomes, reachesEngine)
		case len(lines) > 0 && lines[0].Status == http.StatusUnprocessableEntity:
			outcomes = append(outcomes, isQuarantined)
		}
	}
	return slices.Compact(outcomes)
}

// TestLivesWithoutAQuarantine checks that the parts of a prompt list are still load-balanced without the quarantine, on
// which they depend for their initial isolation.
func TestLivesWithoutAQuarantine(t *testing.T) {
	for _, name := range []string{"no trouble", "a flood", "a broken connection", "a new version that fails requests"} {
		for _, names := range []string{"lists,two-data-planes", "queue,lists,prefill-decode,two-data-planes"} {
			t.Run(name+"/"+names, func(t *testing.T) {
				l := life{seed: 1, trouble: troubleNamed(t, name)}.withOnly(t, names).withQuarantineOff(period{0, time.Hour})
				for kind, v := range l.violations(t) {
					t.Errorf("%s: %s\n%s", kind, v.detail, v.story)
				}
			})
		}
	}
}
