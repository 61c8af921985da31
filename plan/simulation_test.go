package plan_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
	"time"
)

var shrinkTimeout = flag.Duration("shrink", 8*time.Second, "how long a failing script is reduced")

// steps is the default number of random steps in a run, after which the cluster has to converge.
const steps = 160

// TestSimulation runs simulated clusters with random events between any two writes, checks the invariants at each step,
// and then lets the clusters converge. If a cluster violates an invariant, the test reduces the run to the necessary
// steps and prints them as a script. Save that script as testdata/simulation/NAME.script.
//
// For an overview of the simulation and how to extend it, see simulation_cluster_test.go.
func TestSimulation(t *testing.T) { runGenerator(t) }

// TestScripts replays the saved scripts that once violated an invariant.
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

func runCluster(g *generator) ([]string, error) { return runSteps(g.cluster()) }

// cluster chooses the kind of run from the seed. It returns the script header, a function that produces the next step,
// and the number of steps.
func (g *generator) cluster() (header string, next func(*simulation) string, length int) {
	seed := g.seed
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
		header += " route=30" // With a route, an autoscaler can scale up while Pods are still draining.
	}
	if seed%2 == 1 || seed%8 == 4 {
		next = withOwnGateway(seed, next)
	}
	if seed%11 == 3 {
		header += " minReady=20"
	}
	return header, next, length
}

// runSteps plays length steps from next on the cluster that header describes, and then lets the cluster converge. It
// returns the script and the first violation.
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

// scriptedCluster is a simulation that records its steps as a script, so that a failure can be replayed.
type scriptedCluster struct {
	*simulation
	script []string
}

func newScriptedCluster(header string) *scriptedCluster {
	return &scriptedCluster{newSimulation(makeModelServing(header)), []string{header}}
}

// do records and plays the given steps. It skips all steps after the first violation.
func (c *scriptedCluster) do(steps ...string) {
	for _, step := range steps {
		if c.violation == nil {
			c.script = append(c.script, step)
			c.step(step)
		}
	}
}

// describeFailure formats a failing script and the log of its run. It shrinks the script first, unless replaying it
// does not reproduce the failure, as happens with checks that only the generator makes.
func describeFailure(script []string, err error) string {
	if len(script) == 0 {
		return ""
	}
	if replayed := replay(script); replayed != nil && kindOfFailure(replayed) == kindOfFailure(err) {
		script = shrink(script, kindOfFailure(err))
	}
	return fmt.Sprintf("script:\n%s\nthe run:\n%s", strings.Join(script, "\n"), replayLog(script))
}

// runGuarded calls run and returns the simulation's violation, if any. It converts a panic into an error.
func runGuarded(sim *simulation, run func()) error {
	return catchPanic(func() error {
		run()
		return sim.violation
	})
}

func catchPanic(run func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v\n%s", r, debug.Stack())
		}
	}()
	return run()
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

// kindOfFailure returns the first two words of an error, which identify the violated invariant.
func kindOfFailure(err error) string {
	words := strings.Fields(err.Error())
	return strings.Join(words[:min(2, len(words))], " ")
}

// shrink removes steps from a script as long as the script still fails in the same way. It stops after shrinkTimeout.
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
