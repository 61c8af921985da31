package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"gotest.tools/gotestsum/testjson"
)

const module = "github.com/gangway-serving/gangway/"

// cannotRun begins the line with which a target says what this machine lacks, before it fails.
const cannotRun = "error: cannot run here: "

// counts are the results of Go tests and subtests.
type counts struct {
	passed  int
	failed  []string
	skipped []string // with their reasons
	// variants are the tests that were left to make test-all.
	variants int
	// obstacle is what follows cannotRun.
	obstacle string
	// firstFailure is the output of the first test that failed, and lastLines the end of what was printed outside of tests.
	firstFailure, lastLines []string
}

func (c counts) empty() bool { return c.passed+len(c.failed)+len(c.skipped) == 0 }

func (c counts) String() string {
	text := fmt.Sprintf("%d passed, %d failed, %d skipped", c.passed, len(c.failed), len(c.skipped))
	if c.variants > 0 {
		text += fmt.Sprintf(", %d %s", c.variants, allSuite.left())
	}
	return text
}

// counter handles the events that gotestsum reads from the output of a phase. It logs everything as text, and shows
// everything but the output of tests that do not fail.
type counter struct {
	log  io.Writer
	show func(line string)

	mu     sync.Mutex
	counts counts
}

// read consumes all output, also after an error, so that the phase is never blocked.
func (c *counter) read(output io.Reader) error {
	execution, err := testjson.ScanTestOutput(testjson.ScanConfig{Stdout: output, Handler: c, IgnoreNonJSONOutputLines: true})
	_, _ = io.Copy(c.log, output) // Something is left only after an error.
	for _, name := range execution.Packages() {
		// This is a timeout. gotestsum assigns its stack traces to the package, whose output has the ID 0.
		if pkg := execution.Package(name); pkg.TestMainFailed() && len(pkg.Failed) > 0 {
			c.showAll(outputOf(pkg, 0)...)
		}
	}
	return err
}

// Err receives the lines that are not from go test.
func (c *counter) Err(line string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if obstacle, found := strings.CutPrefix(line, cannotRun); found {
		c.counts.obstacle = obstacle
	}
	fmt.Fprintln(c.log, line)
	c.showOutsideOfTests(line + "\n")
	return nil
}

func (c *counter) Event(event testjson.TestEvent, execution *testjson.Execution) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	fmt.Fprint(c.log, event.Output)
	pkg, test := execution.Package(event.Package), strings.TrimPrefix(event.Package, module)+" "+event.Test
	switch {
	case event.PackageEvent():
		if event.Output != "PASS\n" && !strings.HasSuffix(event.Output, "[no test files]\n") {
			c.showOutsideOfTests(event.Output)
		}
	case event.Action == testjson.ActionPass:
		c.counts.passed++
	case event.Action == testjson.ActionSkip:
		if reason := skipReason(outputOf(pkg, pkg.Skipped[len(pkg.Skipped)-1].ID)); strings.HasSuffix(reason, allSuite.left()) {
			c.counts.variants++
		} else {
			c.counts.skipped = append(c.counts.skipped, test+": "+reason)
		}
	case event.Action == testjson.ActionFail:
		c.fail(test, pkg, pkg.LastFailedByName(event.Test))
	}
	return nil
}

func (c *counter) fail(name string, pkg *testjson.Package, test testjson.TestCase) {
	lines := outputOf(pkg, test.ID)
	// gotestsum reports a test without a result as failed, with a negative duration: its process timed out or was killed.
	// It reports the same if a goroutine prints after its test has ended.
	if test.Elapsed < 0 && (len(lines) == 0 || !strings.HasPrefix(lines[0], "=== RUN")) {
		return
	}
	if len(c.counts.failed) == 0 {
		c.counts.firstFailure = tail(lines)
	}
	c.counts.failed = append(c.counts.failed, name)
	c.showAll(lines...)
}

func (c *counter) showOutsideOfTests(text string) {
	c.showAll(text)
	c.counts.lastLines = tail(append(c.counts.lastLines, text))
}

func (c *counter) showAll(texts ...string) {
	for line := range strings.Lines(strings.Join(texts, "")) {
		c.show(strings.TrimSuffix(line, "\n"))
	}
}

func (c *counter) progress() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.counts.empty() {
		c.show("still running")
	} else {
		c.show("still running; so far " + c.counts.String())
	}
}

// outputOf returns the lines of a test without those of its subtests.
func outputOf(pkg *testjson.Package, id int) []string {
	var text strings.Builder
	_ = pkg.WriteOutputTo(&text, id) // A strings.Builder does not fail.
	return slices.Collect(strings.Lines(text.String()))
}

// tail returns as many of the last lines as the summary shows of a failure.
func tail(lines []string) []string { return lines[max(0, len(lines)-15):] }

func skipReason(lines []string) string {
	for _, line := range slices.Backward(lines) {
		if line = strings.TrimSpace(line); !strings.HasPrefix(line, "--- ") && !strings.HasPrefix(line, "=== ") {
			return line
		}
	}
	return "no reason given"
}
