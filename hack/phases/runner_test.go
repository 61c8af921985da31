package main

import (
	"context"
	"log"
	"os"
	"strings"
	"testing"
	"time"
)

// inProject changes to a copy of the project in testdata.
func inProject(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

func runPhases(ctx context.Context, phases ...phase) (printed string, passed bool) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	var out strings.Builder
	r := &runner{out: log.New(&out, "", 0), logs: "logs"}
	passed = summarize(&out, r.runAll(ctx, phases), 0)
	return strings.Join(strings.Fields(out.String()), " "), passed
}

func TestFailureHidesNoOtherResult(t *testing.T) {
	inProject(t)
	out, passed := runPhases(t.Context(), phase{name: "go"},
		phase{name: "first", after: []string{"go"}}, phase{name: "second", needs: []string{"go"}})
	if passed || strings.Contains(out, "a detail") {
		t.Errorf("the run has passed (%t), or shows the output of a test that passed: %s", passed, out)
	}
	mustContain(t, out, "go FAILED", "first passed", "second not run: go failed", "1 passed, 2 failed, 1 skipped, 1 left to make test-all",
		"TestSkips: sample_test.go:10: needs a GPU", "wrong answer", "last words", "run it alone with: make go")
	logged, err := os.ReadFile("logs/go.log")
	if err != nil {
		t.Fatal(err)
	}
	mustContain(t, string(logged), "a detail")
}

func TestATimeoutShowsItsStackTraces(t *testing.T) {
	inProject(t)
	out, _ := runPhases(t.Context(), phase{name: "timeout"})
	mustContain(t, out, "panic: test timed out", "timeout_test.go:5", "failed: command-line-arguments TestHangs", "0 passed, 1 failed")
}

func TestOutputAfterTheEndOfATestIsNoFailure(t *testing.T) {
	inProject(t)
	out, _ := runPhases(t.Context(), phase{name: "late"})
	mustContain(t, out, "late passed", "1 passed, 0 failed")
}

func TestTheSummaryEndsWithAFailureOutsideOfTests(t *testing.T) {
	inProject(t)
	out, _ := runPhases(t.Context(), phase{name: "docker"}, phase{name: "first", after: []string{"docker"}})
	_, end, _ := strings.Cut(out, "=== last lines of docker")
	mustContain(t, end, "it needs Docker")
}

func TestOnlyAnOptionalPhasePassesWithoutWhatItNeeds(t *testing.T) {
	inProject(t)
	out, passed := runPhases(t.Context(), phase{name: "docker", optional: true}, phase{name: "go", suite: allSuite, omitted: allSuite.left()})
	if !passed {
		t.Errorf("the run has failed: %s", out)
	}
	mustContain(t, out, "docker not run: it needs Docker", "left to make test-all: go")
	for _, p := range []phase{{name: "docker"}, {name: "misspelt", optional: true}} {
		if out, passed := runPhases(t.Context(), p); passed {
			t.Errorf("the run has passed: %s", out)
		}
	}
}

func TestChainsOverlapAndKeepTheirOrder(t *testing.T) {
	inProject(t)
	out, passed := runPhases(t.Context(), phase{name: "first"},
		phase{name: "go", after: []string{"first"}, omitted: "requires root"},
		phase{name: "receive", after: []string{"go"}}, phase{name: "second", needs: []string{"first"}})
	if !passed {
		t.Errorf("the run has failed: %s", out)
	}
	mustContain(t, out, "[receive] hello", "go not run: requires root")
}

func TestInterruptEndsRunningPhasesAndStartsNoOther(t *testing.T) {
	inProject(t)
	if out, passed := runPhases(t.Context(), phase{name: "first"}); !passed {
		t.Fatal(out)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	opened := make(chan *os.File, 1)
	go func() {
		pipe, _ := os.OpenFile("pipe", os.O_WRONLY, 0) // It returns when the phase reads.
		opened <- pipe
		interrupt()
	}()
	out, passed := runPhases(ctx, phase{name: "receive"}, phase{name: "go", after: []string{"receive"}})
	pipe := <-opened
	defer pipe.Close()
	if _, err := pipe.WriteString("hello"); err == nil || passed {
		t.Errorf("the phase still reads, or the run has passed (%t)", passed)
	}
	mustContain(t, out, "receive FAILED", "go not run: interrupted")
}
