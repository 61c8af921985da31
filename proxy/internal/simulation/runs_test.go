package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// runs are those of one scenario with different seeds, after their end.
type runs []*world

func (all runs) calls(yield func(*world, *call) bool) {
	for _, w := range all {
		for _, caller := range w.callers {
			for _, c := range caller.calls {
				if !yield(w, c) {
					return
				}
			}
		}
	}
}

// waits returns by client how long the calls from some time on have waited for their first token. One that has never got it
// has waited until it ended. Calls that a person stops are left out.
func (all runs) waits(since time.Duration) map[string][]time.Duration {
	waits := map[string][]time.Duration{}
	for _, c := range all.calls {
		if c.began >= since && c.stopsAfter == 0 {
			waits[c.Name] = append(waits[c.Name], cmp.Or(c.last.firstToken, c.ended)-c.began)
		}
	}
	return waits
}

func percentile95(times []time.Duration) time.Duration {
	return slices.Sorted(slices.Values(times))[len(times)*95/100]
}

// meanDuration returns the seconds that an answered call has taken.
func (all runs) meanDuration() float64 {
	var sum, count float64
	for _, c := range all.calls {
		if c.succeeded() {
			sum, count = sum+(c.ended-c.began).Seconds(), count+1
		}
	}
	if count == 0 {
		panic("no call was answered")
	}
	return sum / count
}

// failures describes the calls that have failed for another reason than a person, a broken engine or the end of the day.
func (all runs) failures() (failed []string) {
	for w, c := range all.calls {
		result := c.last.result
		hasLeft := result.outcome == givenUp && (c.stopsAfter > 0 || c.ended >= w.Duration)
		foundNoEngine := result.code == "no_server" && c.began < c.deployment.lastRestart
		if !c.succeeded() && !hasLeft && !c.wasCut && !foundNoEngine {
			failed = append(failed, fmt.Sprintf("%v %s at %v: %s", c.last, result.outcome, c.ended, result.detail))
		}
	}
	return failed
}

// mean returns that of a number over the seconds between two times.
func (all runs) mean(from, until time.Duration, of func(scaling) int) float64 {
	sum, count := 0, 0
	for _, w := range all {
		for _, s := range w.deployments[0].scaling[from/time.Second : until/time.Second] {
			sum, count = sum+of(s), count+1
		}
	}
	return float64(sum) / float64(count)
}

// firstOvertaken returns a request that was sent from some time on, and has reached an engine after a later one of the same
// client and data plane. It returns nil if there is none, and if requests may wait for the server with their prompt.
func (w *world) firstOvertaken(since time.Duration) *request {
	if w.Models[0].PrefixAware {
		return nil
	}
	type line struct {
		client string
		plane  int
	}
	latest := map[line]*request{}
	for number := 1; number <= len(w.requests); number++ {
		r := w.requests[number]
		if r.sent < since || r.delivered == 0 {
			continue
		}
		if earlier := latest[line{r.Name, r.plane}]; earlier != nil && earlier.reached > r.reached+step {
			return earlier
		}
		latest[line{r.Name, r.plane}] = r
	}
	return nil
}
