package upstream

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/autoscale"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/prompts"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// These tests log the figures of make bench-autoscaling. They are no benchmarks because only a test can simulate the clock.

var timelineFile = flag.String("timeline", "", "a `file` to which TestScalingAfterAStep writes what e2e/pictures draws")

const targetRequests, maxReplicas = 24, 64

func modelAutoscaler(target int) scaler {
	memory := autoscale.Fresh()
	return func(o autoscale.Observation, _ int) int {
		var d autoscale.Decision
		d, memory = autoscale.Decide(autoscale.Policy{Min: 1, Max: maxReplicas, Target: target, Delay: 5 * time.Minute}, memory, o)
		return d.Replicas
	}
}

// hpa has the documented rule and defaults of a HorizontalPodAutoscaler. Its metric is the mean over some seconds, without delay.
func hpa(seconds int) scaler {
	const period, stabilization, tolerance = 15, 300, 0.1
	var samples, recommendations []int
	return func(o autoscale.Observation, exact int) int {
		samples = append(samples, exact)
		if len(samples)%period != 0 {
			return o.Replicas
		}
		sum, window, wanted := 0, samples[max(0, len(samples)-seconds):], o.Replicas
		for _, n := range window {
			sum += n
		}
		if need := float64(sum) / float64(len(window)*targetRequests); math.Abs(need/float64(o.Replicas)-1) > tolerance {
			wanted = int(math.Ceil(need))
		}
		recommendations = append(recommendations, wanted)
		stable := slices.Max(recommendations[max(0, len(recommendations)-stabilization/period):])
		return min(max(1, min(o.Replicas, stable), wanted), max(2*o.Replicas, o.Replicas+4), maxReplicas)
	}
}

// arrivals returns the jobs of independent clients. They keep load(time) requests open if none has to wait.
func arrivals(length time.Duration, load func(time.Duration) float64, times func(time.Duration) (prefill, decode time.Duration)) (jobs []job) {
	random := rand.New(rand.NewPCG(7, 8))
	for at := time.Duration(0); at < length; {
		prefill, decode := times(at)
		vary := func(d time.Duration) time.Duration {
			return time.Duration(float64(d) * (random.ExpFloat64() + random.ExpFloat64()) / 2)
		}
		jobs = append(jobs, job{at, vary(prefill), vary(decode)})
		at += time.Duration(random.ExpFloat64() * float64(prefill+decode) / load(at))
	}
	return jobs
}

func taking(d time.Duration) func(time.Duration) (prefill, decode time.Duration) {
	return func(time.Duration) (prefill, decode time.Duration) { return d / 10, d - d/10 }
}

// scaling sums up the history of a role.
type scaling struct {
	hours float64
	// turns is how often replicas were added within 10 minutes after some were removed.
	peak, turns int
	p95, p99    time.Duration
}

func (o scaling) String() string {
	return fmt.Sprintf("%.1f replica hours, at most %d replicas, %d turns, waits: p95 %.2fs, p99 %.2fs", o.hours, o.peak, o.turns, o.p95.Seconds(), o.p99.Seconds())
}

func (m *simulatedModel) sumUp(t *testing.T, role demand.Role) scaling {
	t.Helper()
	if m.failed > 0 {
		t.Errorf("%d requests have failed", m.failed)
	}
	o, history, removed := scaling{p95: m.waits[len(m.waits)*95/100], p99: m.waits[len(m.waits)*99/100]}, m.roles[role].history, 0
	for second, now := range history {
		o.hours, o.peak = o.hours+float64(now.replicas)/3600, max(o.peak, now.replicas)
		switch before := history[max(0, second-1)].replicas; {
		case now.replicas < before:
			removed = second
		case now.replicas > before && removed > 0 && second-removed < 600:
			o.turns, removed = o.turns+1, 0
		}
	}
	return o
}

func TestScalingAfterAStep(t *testing.T) {
	const stepAt, right = 2 * time.Minute, 8
	load := func(at time.Duration) float64 {
		if at < stepAt {
			return 0.9 * right / 4 * targetRequests
		}
		return 0.9 * right * targetRequests
	}
	run := func(name string, s scaler, duration time.Duration, hasQueue bool) (m *simulatedModel, seconds, peak int) {
		m = newSimulatedModel(right/4, s)
		if !hasQueue {
			m.queue = balancing.Queue{}
		}
		o := m.play(t, arrivals(30*time.Minute, load, taking(duration))).sumUp(t, demand.Main)
		seconds = 1 + slices.IndexFunc(m.roles[0].history, func(m moment) bool { return m.replicas >= right }) - int(stepAt.Seconds())
		t.Logf("%s: %d replicas asked for after %d s; %s", name, right, seconds, o)
		return m, seconds, o.peak
	}
	var timeline []byte
	for name, c := range map[string]struct {
		duration time.Duration
		hasQueue bool
		within   int
	}{
		"requests of 10 s": {10 * time.Second, true, 15},
		"without a queue":  {10 * time.Second, false, 20},
		"requests of 3 s":  {3 * time.Second, true, 15},
		"streams of 60 s":  {time.Minute, true, 100}, // They take that long to be open at once.
	} {
		m, seconds, peak := run(name, modelAutoscaler(targetRequests), c.duration, c.hasQueue)
		if seconds < 0 || seconds > c.within || peak > 2*right {
			t.Errorf("%s: want %d replicas within %d s, and at most twice as many", name, right, c.within)
		}
		if name == "requests of 10 s" {
			other, _, _ := run("HPA", hpa(1), c.duration, true)
			timeline = timelineOf(m.roles[0].history, other.roles[0].history, load)
		}
	}
	if *timelineFile != "" {
		if err := os.WriteFile(*timelineFile, timeline, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// timelineOf returns a line for every fifth second: that, the load, and the replicas and waiting requests of both histories.
func timelineOf(own, other []moment, load func(time.Duration) float64) (text []byte) {
	for s := 0; s < min(len(own), len(other), 1800); s += 5 {
		text = fmt.Appendln(text, s, int(load(time.Duration(s)*time.Second)), own[s].replicas, other[s].replicas, own[s].waiting, other[s].waiting)
	}
	return text
}

func TestScalingDoesNotFlap(t *testing.T) {
	gangwaytesting.Variant(t)
	every := func(period, length time.Duration, low, high float64) func(time.Duration) float64 {
		return func(at time.Duration) float64 {
			if at%period >= period-length {
				return high
			}
			return low
		}
	}
	for _, shape := range []struct {
		name     string
		load     func(time.Duration) float64
		duration time.Duration
	}{
		{"steady at the edge of 3 replicas", func(time.Duration) float64 { return 70 }, 10 * time.Second},
		{"steady in the middle", func(time.Duration) float64 { return 58 }, 10 * time.Second},
		{"steady streams of 2 minutes", func(time.Duration) float64 { return 70 }, 2 * time.Minute},
		{"a burst of 20 s every 3 minutes", every(3*time.Minute, 20*time.Second, 40, 160), 10 * time.Second},
		{"a burst of 20 s every 8 minutes", every(8*time.Minute, 20*time.Second, 40, 160), 10 * time.Second},
		{"a wave of 40 minutes", func(at time.Duration) float64 { return 100 - 60*math.Cos(2*math.Pi*at.Minutes()/40) }, 10 * time.Second},
	} {
		jobs := arrivals(2*time.Hour, shape.load, taking(shape.duration))
		run := func(s scaler) scaling { return newSimulatedModel(3, s).play(t, jobs).sumUp(t, demand.Main) }
		own, other := run(modelAutoscaler(targetRequests)), run(hpa(1))
		t.Logf("%s: %s\n\tHPA: %s", shape.name, own, other)
		if own.turns > max(4, other.turns) {
			t.Errorf("%s: it flaps more than the HPA", shape.name)
		}
	}
}

func TestScalingFollowsPrefillAndDecode(t *testing.T) {
	const half = 40 * time.Minute
	// Three requests come in a second.
	jobs := arrivals(2*half, func(at time.Duration) float64 { return [...]float64{21, 121}[at/half] }, func(at time.Duration) (prefill, decode time.Duration) {
		if at < half {
			return 5 * time.Second, 2 * time.Second
		}
		return 300 * time.Millisecond, 40 * time.Second
	})
	m := newSimulatedModel(2, modelAutoscaler(targetRequests), modelAutoscaler(prefillSlots*3/4)).play(t, jobs)
	for _, role := range []demand.Role{demand.Prefill, demand.Main} {
		// Each role needs 5 replicas in its busy half.
		s := m.sumUp(t, role)
		t.Logf("%s: %s", [...]string{"decode", "prefill"}[role], s)
		if s.peak > 15 {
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

// The trace is played in a loop, at its own speed at night and six times as fast at noon.
func TestScalingForADay(t *testing.T) {
	if *traceFile == "" {
		t.Skip("it needs a trace: make bench-autoscaling TRACE=FILE.jsonl")
	}
	const day = 24 * time.Hour
	calls := prompts.ReadTrace(t, *traceFile, 8)
	var jobs []job
	work := make([]time.Duration, day/loadingTime+1)
	for at, i := time.Duration(0), 0; at < day; i = (i + 1) % len(calls) {
		c, speed := calls[i], 3.5-2.5*math.Cos(2*math.Pi*at.Hours()/24)
		j := job{at, milliseconds(float64(len(c.Blocks)*prompts.BlockTokens) * prompts.PrefillMilliseconds), milliseconds(float64(c.Output) * prompts.DecodeMilliseconds)}
		jobs, work[at/loadingTime] = append(jobs, j), work[at/loadingTime]+j.prefill+j.decode
		at += milliseconds(max(0, calls[(i+1)%len(calls)].Millisecond-c.Millisecond) / speed)
	}
	forPeak := int(slices.Max(work)/loadingTime/targetRequests) + 1
	run := func(name string, s scaler) scaling {
		o := newSimulatedModel(2, s).play(t, jobs).sumUp(t, demand.Main)
		t.Logf("%s: %.3f of the hours of %d fixed replicas; %s", name, o.hours/day.Hours()/float64(forPeak), forPeak, o)
		return o
	}
	own := run("ModelAutoscaler", modelAutoscaler(targetRequests))
	if other := run("HPA", hpa(1)); own.hours > other.hours || own.p95 > other.p95 {
		t.Error("the HPA is better")
	}
	// With a smooth metric, an HPA stays up to a tenth above its target.
	run("HPA on the mean of a minute", hpa(60))
	run("ModelAutoscaler with a target that is a tenth higher", modelAutoscaler(targetRequests*11/10))
}
