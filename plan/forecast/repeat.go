package forecast

import (
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// A rollout that replaces a thousand ServingGroups or role replicas one at a time needs thousands of plans, and the
// time for each plan is proportional to the number of Pods. However, the planner treats identical replicas identically.
// When a series of rounds has happened twice in a row, differing only in the ordinals, the forecast replays it for the
// next identical replicas without running the planner.
//
// A partition or maxSkew can end the series in the middle of the replay. Such a limit keeps stopping a role once it has
// stopped it, as long as the roles advance at the same pace. One check after the replay is therefore enough: the
// planner itself must produce the series again. If it does anything else, the replay is discarded.

// maxPeriod is the largest number of rounds in a repeating series. For example, two roles with 1,000 and 500 replicas
// that are updated alternately need five rounds.
const maxPeriod = 64

// verifiedPeriods is how many periods the planner itself must produce after a replay. One is not enough, because the
// first period may only carry out earlier decisions.
const verifiedPeriods = 2

// repeat looks for a pattern in the latest rounds, and replays it to skip the plans that would only repeat it.
func (s *simulation) repeat() {
	// Do not look for patterns while replacement replicas exist, because their ordinals do not match their positions in
	// the rollout.
	if len(s.rounds) < s.nextAttempt || len(s.modelServing.Status.StandIns) > 0 {
		return
	}
	switch p := s.longestPattern(); {
	case len(p.rounds) == 0:
	case s.follow(p):
		s.backoff = 0
	default:
		// Back off, because each attempt has to compute additional plans, and roles whose sizes have no simple ratio
		// keep changing their pattern.
		s.backoff = min(2*s.backoff+1, maxPeriod)
		s.nextAttempt = len(s.rounds) + s.backoff
	}
}

// longestPattern returns the longest series of rounds that has just happened twice in a row. The result has no rounds
// if there is no such series.
func (s *simulation) longestPattern() (longest pattern) {
	for period := 1; period <= min(maxPeriod, len(s.rounds)/2); period++ {
		if n := len(longest.rounds); n > 0 && period%n == 0 {
			continue
		}
		for _, byGroup := range [...]bool{true, false} {
			if p, ok := s.lastPattern(period, byGroup); ok {
				longest = p
			}
		}
	}
	return longest
}

func (s *simulation) lastPattern(period int, byGroup bool) (p pattern, ok bool) {
	last := s.rounds[len(s.rounds)-2*period:]
	return findPattern(last[:period], last[period:], byGroup)
}

// follow replays a pattern for an increasing number of periods at a time, as long as the planner confirms each replay.
// It reports whether the simulation advanced at all.
func (s *simulation) follow(p pattern) (advanced bool) {
	remaining := s.repeatablePeriods(p) - 1 // Subtract one period, because a plan can already begin the next one.
	for n := 4; remaining > verifiedPeriods; n *= 4 {
		n = min(n, remaining-verifiedPeriods)
		next := s.fork()
		next.replay(p, n)
		for i := range verifiedPeriods {
			if !next.continues(p, n+1+i) {
				return advanced
			}
		}
		*s, remaining, advanced = *next, remaining-n-verifiedPeriods, true
		p, _ = s.lastPattern(len(p.rounds), p.byGroup)
	}
	return advanced
}

// repeatablePeriods returns how many more times the pattern can repeat while affecting only ServingGroups or role
// replicas that are identical to each other.
func (s *simulation) repeatablePeriods(p pattern) int {
	pods := map[unit][]*corev1.Pod{}
	for _, pod := range s.pods.list {
		if u, ok := unitOf(pod, p.byGroup); ok {
			pods[u] = append(pods[u], pod)
		}
	}
	periods := len(s.pods.list)
	for pool, at := range p.pools {
		stateAt := func(ordinal int) string { return stateOf(unit{pool, ordinal}, pods[unit{pool, ordinal}]) }
		first, equal := stateAt(at.lowest-1), 0
		for first != "" && stateAt(at.lowest-1-equal) == first {
			equal++
		}
		periods = min(periods, equal/at.stride)
	}
	return periods
}

// stateOf returns a string that describes the Pods of a ServingGroup or role replica, with their revisions and images.
// It returns "" if there are no Pods, or if any Pod is unready or terminating.
func stateOf(u unit, pods []*corev1.Pod) string {
	lines := make([]string, len(pods))
	for i, p := range pods {
		if !podstate.IsReady(p) || p.DeletionTimestamp != nil {
			return ""
		}
		lines[i] = strings.Join([]string{strings.TrimPrefix(p.Name, u.name()), p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash]}, " ")
		for j := range p.Spec.Containers {
			lines[i] += " " + p.Spec.Containers[j].Image // The image matters, because a Pod whose image differs from its template's is not updated in place.
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// fork returns a copy of the simulation that can continue without affecting s.
func (s *simulation) fork() *simulation {
	fork := *s
	fork.revisions, fork.pods, fork.services, fork.gangs = s.revisions.clone(), s.pods.clone(), s.services.clone(), maps.Clone(s.gangs)
	for api, gangs := range s.gangs {
		fork.gangs[api] = new(gangs.clone())
	}
	fork.kubelet.starting, fork.temporary, fork.MinReady = maps.Clone(s.kubelet.starting), maps.Clone(s.temporary), maps.Clone(s.MinReady)
	return &fork
}

// replay applies a pattern's writes for the next n periods. It starts all new Pods immediately, because no Pod was
// waiting for its gang when the pattern was found either.
func (s *simulation) replay(p pattern, n int) {
	s.setStatus(p.shiftRecords(s.modelServing.Status, n, s.now))
	now, lastChange := s.now, s.lastChange
	for periods := 1; periods <= n; periods++ {
		later := time.Duration(periods) * p.duration
		for _, r := range p.rounds {
			r.writes, r.time = p.shiftWrites(r.writes, periods), r.time.Add(later)
			r.step.setWrites(s.modelServing.Name, r.shown())
			s.now, s.rounds = r.time, append(s.rounds, r)
			for _, a := range r.writes {
				s.writeLike(a)
			}
			for name := range s.kubelet.starting {
				if pod, ok := s.pods.get(name); ok {
					s.pods.put(s.start(pod))
				}
			}
			clear(s.kubelet.starting)
		}
		s.now, s.lastChange = now.Add(later), lastChange.Add(later)
	}
}

// continues runs the planner for one period, and reports whether the result matches the pattern shifted by the given
// number of periods.
func (s *simulation) continues(p pattern, periods int) bool {
	start := len(s.rounds)
	matches := func(n int) bool {
		got, ok := findPattern(p.rounds[:n], s.rounds[start:start+n], p.byGroup)
		for pool, at := range got.pools {
			ok = ok && at.stride == periods*p.pools[pool].stride
		}
		return ok
	}
	for s.plans > 0 {
		if _, done := s.plan(); done {
			return false
		}
		// A mismatch in the last round is not final, because the next plan can still add to that round.
		switch n := len(s.rounds) - start; {
		case n > len(p.rounds), n > 1 && !matches(n-1):
			return false
		case n == len(p.rounds) && matches(n):
			return true
		}
	}
	return false
}
