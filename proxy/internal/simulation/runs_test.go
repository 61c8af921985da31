package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// runs contains the finished runs of one scenario with different seeds.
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

// waits returns, by client, the time to first token of each call that began at or after since. If a call never got a
// token, its duration counts instead. Calls that a user cancels are excluded.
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

// meanDuration returns the mean duration of the successful calls, in seconds.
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

// failures describes the calls that have failed, unless the cause was a user's cancellation, a broken engine or the end
// of the run.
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

// mean returns the mean of a value from the autoscaler's history, over all runs and all seconds between from and until.
func (all runs) mean(from, until time.Duration, of func(scaling) int) float64 {
	sum, count := 0, 0
	for _, w := range all {
		for _, s := range w.deployments[0].scaling[from/time.Second : until/time.Second] {
			sum, count = sum+of(s), count+1
		}
	}
	return float64(sum) / float64(count)
}

// firstOvertaken returns a request that was sent at or after since, and reached an engine after a later request of the
// same client and proxy Pod. It returns nil if there is none. It also returns nil with prefix-aware load balancing,
// where a request may wait for the server that has cached its prompt.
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
