package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

var runsOfADay = flag.Uint64("runs", 1, "the number of seeds for each day that is compared with a twin")

const (
	// These are the largest factors by which the adaptive rules may increase the wait and the GPU hours, and by which a
	// queue may increase the duration of a prompt list.
	maxWaitCost, maxHoursCost, maxListCost = 1.05, 1.1, 1.2
	// maxBacklogCost replaces maxWaitCost for a batch job whose backlog waits in the proxy Pods instead of in the
	// engine, so that other requests can pass it. Each proxy Pod has its own queue, so the waits vary more. Their
	// median is limited by maxMedianCost.
	maxBacklogCost = 1.6
	// maxTrace is the factor by which measured server capacities and replica counts may differ from a run without the
	// failure, healingTime after the failure has ended. They are compared over traceTime.
	maxTrace               = 1.25
	healingTime, traceTime = 2 * time.Minute, 30 * time.Second
)

// TestOrdinaryDays shows that the adaptive rules for rare failures cost ordinary traffic almost nothing, and that a
// failure has no lasting effect.
func TestOrdinaryDays(t *testing.T) {
	for _, d := range days {
		if testing.Short() && !d.isMain {
			continue
		}
		t.Run(d.name, func(t *testing.T) {
			var all twins
			for n := range *runsOfADay {
				all.add(t, d, *firstSeed+n)
			}
			v := all.compare(d)
			t.Logf("%d runs: %s", len(all.withRules), strings.Join(v.figures, "; "))
			for _, text := range v.failures {
				t.Error(text)
			}
		})
	}
}

// runDay runs a scenario in which the autoscaler and rollouts can add and remove engines.
func runDay(t *testing.T, s *scenario, seed uint64) *world {
	t.Helper()
	s.Models[0].Team = "a"
	return simulate(t, s, seed, func(t *testing.T, w *world) {
		for w.now < s.Duration {
			if w.now%time.Second == 0 {
				w.manage(t)
			}
			w.sendRequests(t)
			w.generate()
		}
		w.letClientsLeave()
	})
}

// twins contains the runs of one workload, and the control runs that each differ from them in one respect.
type twins struct{ withRules, withoutRules, withoutTrouble, withoutQueue runs }

func (all *twins) add(t *testing.T, d day, seed uint64) {
	t.Helper()
	play := func(to *runs, change func(*scenario)) {
		s := &scenario{Duration: cmp.Or(d.length, d.troubleEnds+healingTime+traceTime), Models: []*model{d.model()}}
		if d.trouble != nil {
			d.trouble(s.Models[0])
		}
		change(s)
		*to = append(*to, runDay(t, s, seed))
	}
	play(&all.withRules, func(*scenario) {})
	play(&all.withoutRules, func(s *scenario) { s.WithoutRules = true })
	if d.trouble != nil {
		play(&all.withoutTrouble, func(s *scenario) { s.Models[0] = d.model() })
	}
	if d.hasOnlyLists {
		play(&all.withoutQueue, func(s *scenario) { s.Models[0].NoQueue = true })
	}
}

// verdict contains the measurements of a workload, and the expectations that it has failed.
type verdict struct{ figures, failures []string }

// limit records a measurement next to its value in the control run (twin), and records a failure if got exceeds most.
func (v *verdict) limit(what string, got, twin, most float64) {
	v.figures = append(v.figures, fmt.Sprintf("%s %.4g (twin %.4g)", what, got, twin))
	if got > most {
		v.failures = append(v.failures, fmt.Sprintf("%s: %.4g, against %.4g in the twin; want at most %.4g", what, got, twin, most))
	}
}

// limitWaits compares each client's time to first token with the control runs, for the calls that began at or after
// since. It allows a difference of one step, which is the simulation's resolution. withBacklog names the client to
// which maxBacklogCost applies, or is empty.
func (v *verdict) limitWaits(what string, got, twin runs, since time.Duration, withBacklog string) {
	waits, twinWaits := got.waits(since), twin.waits(since)
	for _, name := range slices.Sorted(maps.Keys(twinWaits)) {
		wait, twinWait := percentile95(waits[name]), percentile95(twinWaits[name])
		cost := maxWaitCost
		if name == withBacklog {
			cost = maxBacklogCost
			usual, twinUsual := medianOf(waits[name]), medianOf(twinWaits[name])
			v.limit(fmt.Sprint("median ", what, " of ", name), usual.Seconds(), twinUsual.Seconds(), longestMedian(twinUsual).Seconds())
		}
		v.limit(fmt.Sprint(what, " of ", name), wait.Seconds(), twinWait.Seconds(), max(cost*twinWait.Seconds(), (twinWait+step).Seconds()))
	}
}

func (all *twins) compare(d day) (v verdict) {
	if failed := all.withRules.failures(); len(failed) > 0 {
		v.failures = append(v.failures, fmt.Sprintf("%d calls fail, and %d without the rules; the last: %s",
			len(failed), len(all.withoutRules.failures()), failed[len(failed)-1]))
	}
	withBacklog := ""
	if clients := d.model().Clients; d.hasBacklog {
		withBacklog = clients[len(clients)-1].Name
	}
	v.limitWaits("waiting", all.withRules, all.withoutRules, 0, withBacklog)
	hours := func(r runs) float64 { return r.mean(0, r[0].Duration, func(s scaling) int { return s.withGPU }) }
	if got, twin := hours(all.withRules), hours(all.withoutRules); !d.needsReplicas {
		v.limit("replicas", got, twin, maxHoursCost*twin)
	} else if got <= twin {
		v.failures = append(v.failures, "the job has got no further replica")
	}
	if d.hasOnlyLists {
		got, twin := all.withRules.meanDuration(), all.withoutQueue.meanDuration()
		v.limit("seconds of a list", got, twin, maxListCost*twin)
	}
	if d.trouble == nil {
		v.expectOrder(all.withRules, 0)
	} else {
		v.expectNoTrace(all.withRules, all.withoutTrouble, d.troubleEnds+healingTime)
	}
	return v
}

func (v *verdict) expectNoTrace(got, twin runs, since time.Duration) {
	needed := func(s scaling) int { return s.needed }
	twinNeeded := twin.mean(since, since+traceTime, needed)
	v.limit("needed replicas afterwards", got.mean(since, since+traceTime, needed), twinNeeded, max(maxTrace*twinNeeded, twinNeeded+1))
	slots := func(s scaling) int { return s.size.Slots }
	if size, twinSize := got.mean(since, since+traceTime, slots), twin.mean(since, since+traceTime, slots); maxTrace*size < twinSize {
		v.failures = append(v.failures, fmt.Sprintf("the size afterwards is %.4g, against %.4g without the trouble", size, twinSize))
	}
	v.limitWaits("waiting afterwards", got, twin, since, "")
	v.expectOrder(got, since)
}

func (v *verdict) expectOrder(got runs, since time.Duration) {
	for _, w := range got {
		if r := w.firstOvertaken(since); r != nil {
			v.failures = append(v.failures, fmt.Sprintf("%v was sent at %v, and a later request of its client has gone first", r, r.sent))
		}
	}
}
