package plan_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

var (
	seeds         = flag.Int("seeds", 3000, "how many simulated clusters TestSimulation runs; a tenth with -short")
	firstSeed     = flag.Uint64("first-seed", 1, "TestSimulation leaves out the clusters before this one")
	seed          = flag.Uint64("seed", 0, "the only seed that TestSimulation runs; 0: all")
	shrinkTimeout = flag.Duration("shrink", 8*time.Second, "how long a failing script is reduced")
	soakSeeds     = flag.Uint64("soak-seeds", 50, "how many clusters TestSoak runs at least")
	soak          = flag.Duration("soak", 0, "how long TestSoak runs clusters of seeds that TestSimulation does not")
)

// steps is the number of random steps of a run before the cluster has to converge.
const steps = 160

// TestSimulation runs simulated clusters with random events between any two writes, checks the invariants
// after each step, and lets the clusters converge. If a cluster violates an invariant, the test reduces its
// steps to those that are necessary and prints them as a script. Save that as
// testdata/simulation/NAME.script.
func TestSimulation(t *testing.T) {
	if *seed != 0 {
		simulate(t, *seed)
		return
	}
	n := uint64(*seeds)
	if testing.Short() {
		n /= 10
	}
	// One after the other: a package with parallel tests runs with the race detector, at ten times the cost.
	for s := *firstSeed; s <= n; s++ {
		if !simulate(t, s) {
			return
		}
	}
}

// TestSoak is TestSimulation with other seeds for a given time: go test ./plan -run Soak -soak=10m
// -timeout=0
func TestSoak(t *testing.T) {
	first := uint64(1_000_000)
	began, n := time.Now(), uint64(0)
	for ; time.Since(began) < *soak || n < *soakSeeds; n++ {
		if !simulate(t, first+n) {
			return
		}
		if n%1000 == 999 {
			t.Logf("%d clusters without a violation", n+1)
		}
	}
	t.Logf("%d clusters, seeds from %d on", n, first)
}

// TestScripts replays scripts that violated an invariant.
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/simulation/*.script")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".script"), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if err := replay(parseScript(string(b))); err != nil {
				t.Errorf("%v\nthe run:\n%s", err, replayLog(parseScript(string(b))))
			}
		})
	}
}

// runSeed runs the cluster of a seed, and returns its steps and the first violation.
func runSeed(seed uint64) ([]string, error) {
	return runSteps(clusterOf(seed))
}

// clusterOf draws the cluster of a seed, and returns the source and the number of its steps.
func clusterOf(seed uint64) (header string, next func(*simulation) string, length int) {
	g := newGenerator(seed)
	header, next, length = g.header(), g.step, steps
	switch {
	case seed%5 == 1:
		header, next, length = g.autoscaledHeader(header), g.autoscaledStep, autoscaledSteps
	case seed%3 == 0:
		header, next, length = g.busyHeader(header), g.busyStep, busySteps
	case seed%7 == 2:
		header, next, length = g.prefillHeader(header), g.busyStep, busySteps
	}
	if seed%4 == 0 || *allOptions {
		next = g.withOptions(next)
	}
	if seed%20 == 1 {
		header += " route=30" // An autoscaler scales up while drains wait.
	}
	if seed%2 == 1 || seed%8 == 4 {
		next = withOwnGateway(seed, next)
	}
	if seed%11 == 3 {
		header += " minReady=20"
	}
	return header, next, length
}

// runSteps runs a cluster for a number of steps that next draws, and lets it converge.
func runSteps(header string, next func(*simulation) string, length int) ([]string, error) {
	script, sim := []string{header}, newSimulation(makeModelServing(header))
	err := runGuarded(sim, func() {
		for len(script) <= length && sim.violation == nil {
			line := next(sim)
			script = append(script, line)
			sim.step(line)
		}
		if sim.violation == nil {
			sim.converge()
		}
	})
	return script, err
}

func simulate(t *testing.T, seed uint64) bool {
	t.Helper()
	script, err := runSeed(seed)
	if err != nil {
		reportViolation(t, seed, script, err)
	}
	return err == nil
}

func reportViolation(t *testing.T, seed uint64, script []string, err error) {
	t.Helper()
	script = shrink(script, kindOfFailure(err))
	t.Errorf("seed %d: %v\nscript:\n%s\nthe run:\n%s", seed, err, strings.Join(script, "\n"), replayLog(script))
}

// runGuarded returns a panic as an error.
func runGuarded(sim *simulation, run func()) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v", r)
		}
	}()
	run()
	return sim.violation
}

func replay(script []string) error {
	sim := newSimulation(makeModelServing(script[0]))
	return play(sim, script)
}

func play(sim *simulation, script []string) error {
	return runGuarded(sim, func() {
		for _, line := range script[1:] {
			sim.log("%s", line)
			sim.step(line)
			if sim.violation != nil {
				return
			}
		}
		sim.log("converge")
		sim.converge()
	})
}

// replayLog replays a script and returns a log of the manager's writes.
func replayLog(script []string) string {
	var b strings.Builder
	sim := newSimulation(makeModelServing(script[0]))
	sim.log = func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	err := play(sim, script)
	fmt.Fprintf(&b, "%v\n", err)
	const most = 12_000
	if b.Len() > most {
		return "...\n" + b.String()[b.Len()-most:]
	}
	return b.String()
}

func parseScript(text string) []string {
	var script []string
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") {
			script = append(script, line)
		}
	}
	return script
}

// kindOfFailure returns the first words of an error, which identify the invariant.
func kindOfFailure(err error) string {
	words := strings.Fields(err.Error())
	return strings.Join(words[:min(2, len(words))], " ")
}

// shrink removes steps without which a script still fails in the same way, until shrinkTimeout.
func shrink(script []string, failure string) []string {
	deadline := time.Now().Add(*shrinkTimeout)
	fails := func(s []string) bool {
		err := replay(s)
		return err != nil && kindOfFailure(err) == failure
	}
	for size := len(script) / 2; size > 0 && time.Now().Before(deadline); {
		smaller := false
		for at := 1; at+size <= len(script) && time.Now().Before(deadline); {
			candidate := append(append([]string{}, script[:at]...), script[at+size:]...)
			if fails(candidate) {
				script, smaller = candidate, true
				continue
			}
			at += size
		}
		if !smaller || size > len(script)/2 {
			size /= 2
		}
	}
	return script
}
