package autoscalingtest

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// These tests log the figures of make bench-autoscaling. They are no benchmarks because only a test can simulate the clock.

var (
	seeds        = flag.Uint64("seeds", 3, "the `number` of runs of each shape, of which the mean is judged")
	timelineFile = flag.String("timeline", "", "a `file` to which TestStep writes what e2e/pictures draws")
)

// result sums up the history of a role.
type result struct {
	// hours are those of the replicas that have a GPU, and wait is the 95th percentile in seconds.
	hours, wait, meanWait float64
	// turns is how often replicas were added within 10 minutes after some were removed.
	peak, turns int
}

func (r result) String() string {
	return fmt.Sprintf("%.2f h, %.1f s (mean %.2f s, at most %d replicas, %d turns)", r.hours, r.wait, r.meanWait, r.peak, r.turns)
}

func (m *model) result(role demand.Role) result {
	r := result{wait: m.waits[len(m.waits)*95/100].Seconds()}
	for _, wait := range m.waits {
		r.meanWait += wait.Seconds() / float64(len(m.waits))
	}
	history, removed := m.roles[role].history, 0
	for second, now := range history {
		r.hours += float64(now.servers) / 3600
		r.peak = max(r.peak, now.replicas)
		before := history[max(0, second-1)].replicas
		switch {
		case now.replicas < before:
			removed = second
		case now.replicas > before && removed > 0 && second-removed < 600:
			r.turns, removed = r.turns+1, 0
		}
	}
	return r
}

// measure returns the mean hours and wait of all seeds, and the highest peak and turns.
func measure(t *testing.T, s shape, newRule func() rule) (all result) {
	t.Helper()
	for seed := range *seeds {
		r := play(t, s, seed, newRule()).result(demand.Main)
		all.hours += r.hours / float64(*seeds)
		all.wait += r.wait / float64(*seeds)
		all.meanWait += r.meanWait / float64(*seeds)
		all.peak, all.turns = max(all.peak, r.peak), max(all.turns, r.turns)
	}
	return all
}

func TestTuningShapes(t *testing.T) {
	gangwaytesting.Variant(t)
	for _, s := range tuningShapes {
		t.Run(s.name, func(t *testing.T) { compareWithPeers(t, s) })
	}
}

func TestHeldOutShapes(t *testing.T) {
	if testing.Short() {
		t.Skip("hours of traffic take half a minute; make unit-go runs it")
	}
	for _, s := range heldOutShapes {
		t.Run(s.name, func(t *testing.T) { compareWithPeers(t, s) })
	}
}

func compareWithPeers(t *testing.T, s shape) {
	t.Helper()
	own := measure(t, s, func() rule { return modelAutoscaler(targetRequests) })
	ofHPA, ofKnative := measure(t, s, func() rule { return hpa(1) }), measure(t, s, knative)
	t.Logf("ModelAutoscaler %s | HPA %s | Knative %s", own, ofHPA, ofKnative)

	// The better peer has the shorter wait. The percentile is often 0 for both, and then the mean decides.
	better := ofHPA
	if cmp.Or(cmp.Compare(ofKnative.wait, ofHPA.wait), cmp.Compare(ofKnative.meanWait, ofHPA.meanWait)) < 0 {
		better = ofKnative
	}
	if own.wait > better.wait+10 {
		t.Error("requests wait more than 10 s longer than with the better peer")
	}
	if own.hours > better.hours {
		t.Error("it takes more hours than the better peer")
	}
	if own.turns > max(4, int(2*s.length.Hours()), ofHPA.turns) {
		t.Error("it flaps more than the HPA, and more than twice in an hour")
	}
	if s.isBurst {
		unscaled := measure(t, s, func() rule { return fixed })
		t.Logf("without an autoscaler %s", unscaled)
		if own.hours > 1.5*unscaled.hours {
			t.Error("the bursts cost more than 1.5 times the hours without an autoscaler")
		}
	}
}

// With a high maximum, a rule that counts the whole backlog asks for far too many replicas.
func TestStep(t *testing.T) {
	const right = 8
	step := func(d time.Duration, noQueue bool) shape {
		return shape{length: 30 * time.Minute, replicas: 2, maxReplicas: 64, noQueue: noQueue, clients: []clients{independent(stepLoad, about(d))}}
	}
	run := func(name string, s shape, r rule) (m *model, seconds int) {
		m = play(t, s, 0, r)
		seconds = 1 + slices.IndexFunc(m.roles[demand.Main].history, func(m moment) bool { return m.replicas >= right }) - int(stepAt.Seconds())
		t.Logf("%s: %d replicas asked for after %d s; %s", name, right, seconds, m.result(demand.Main))
		return m, seconds
	}
	expect := func(name string, s shape, within int) *model {
		m, seconds := run(name, s, modelAutoscaler(targetRequests))
		if seconds < 0 || seconds > within || m.result(demand.Main).peak > 2*right {
			t.Errorf("%s: want %d replicas within %d s, and at most twice as many", name, right, within)
		}
		return m
	}
	usual := step(usualRequest, false)
	own := expect("requests of 10 s", usual, 15)
	expect("without a queue", step(usualRequest, true), 20)
	expect("requests of 3 s", step(3*time.Second, false), 15)
	expect("streams of 60 s", step(time.Minute, false), 100) // They take that long to be open at once.

	if *timelineFile == "" {
		return
	}
	other, _ := run("HPA", usual, hpa(1))
	run("Knative", usual, knative())
	if err := os.WriteFile(*timelineFile, timelineOf(own.roles[demand.Main].history, other.roles[demand.Main].history), 0o600); err != nil {
		t.Fatal(err)
	}
}

// timelineOf returns a line for every fifth second: that, the load, and the replicas and waiting requests of both histories.
func timelineOf(own, other []moment) (text []byte) {
	for s := 0; s < len(own); s += 5 {
		text = fmt.Appendln(text, s, int(stepLoad(time.Duration(s)*time.Second)), own[s].replicas, other[s].replicas, own[s].waiting, other[s].waiting)
	}
	return text
}

func TestPrefillAndDecodeFollowTheirOwnLoad(t *testing.T) {
	const half = 40 * time.Minute
	// Three requests come in a second: first long prompts with short answers, and then the reverse.
	s := shape{length: 2 * half, replicas: 2, maxReplicas: 64, clients: []clients{
		independent(paused(half, 2*half, steady(21)), inTwoParts(5*time.Second, 2*time.Second)),
		independent(paused(0, half, steady(121)), inTwoParts(300*time.Millisecond, 40*time.Second)),
	}}
	m := play(t, s, 0, modelAutoscaler(targetRequests), modelAutoscaler(prefillSlots*3/4))
	for _, role := range []demand.Role{demand.Prefill, demand.Main} {
		// Each role needs 5 replicas in its busy half.
		r := m.result(role)
		t.Logf("%s: %s", [...]string{"decode", "prefill"}[role], r)
		if r.peak > 15 {
			t.Error("it has asked for far too many")
		}
	}
	for _, end := range []time.Duration{half, 2 * half} {
		prefill, decode := m.roles[demand.Prefill].history[end/time.Second-1].replicas, m.roles[demand.Main].history[end/time.Second-1].replicas
		t.Logf("after %s: %d prefill and %d decode replicas", end, prefill, decode)
		if end == half && prefill < 4*decode || end > half && decode < 4*prefill {
			t.Error("the ratio has not followed the load")
		}
	}
}
