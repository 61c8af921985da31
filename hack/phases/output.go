package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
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

// output receives what a phase prints, in which the lines of go test are JSON. It logs everything as text, and shows
// everything but the output of tests that do not fail.
type output struct {
	log  io.Writer
	show func(line string)

	mu      sync.Mutex
	partial []byte
	running map[string][]string // the output of each test
	counts  counts
}

func newOutput(log io.Writer, show func(string)) *output {
	return &output{log: log, show: show, running: map[string][]string{}}
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.partial = append(o.partial, b...)
	for {
		end := bytes.IndexByte(o.partial, '\n') + 1
		if end == 0 {
			return len(b), nil
		}
		o.read(o.partial[:end])
		o.partial = o.partial[end:]
	}
}

func (o *output) read(line []byte) {
	var event struct{ Action, Package, Test, Output string } // See go doc test2json.
	if json.Unmarshal(line, &event) != nil || event.Action == "" {
		event.Output = string(line)
		if obstacle, found := strings.CutPrefix(event.Output, cannotRun); found {
			o.counts.obstacle = strings.TrimSpace(obstacle)
		}
	}
	fmt.Fprint(o.log, event.Output)
	if event.Test == "" {
		if event.Output != "PASS\n" && !strings.HasSuffix(event.Output, "[no test files]\n") {
			o.showAll(event.Output)
			o.counts.lastLines = tail(append(o.counts.lastLines, event.Output))
		}
		return
	}
	test := strings.TrimPrefix(event.Package, module) + " " + event.Test
	switch event.Action {
	case "pass":
		o.counts.passed++
	case "fail":
		o.fail(test)
	case "skip":
		if reason := skipReason(o.running[test]); strings.HasSuffix(reason, allSuite.left()) {
			o.counts.variants++
		} else {
			o.counts.skipped = append(o.counts.skipped, test+": "+reason)
		}
	case "output":
		o.running[test] = append(o.running[test], event.Output)
		return
	default:
		return
	}
	delete(o.running, test)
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

func (o *output) fail(test string) {
	if len(o.counts.failed) == 0 {
		o.counts.firstFailure = tail(o.running[test])
	}
	o.counts.failed = append(o.counts.failed, test)
	o.showAll(o.running[test]...)
}

func (o *output) showAll(texts ...string) {
	for line := range strings.Lines(strings.Join(texts, "")) {
		o.show(strings.TrimSuffix(line, "\n"))
	}
}

func (o *output) progress() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.counts.empty() {
		o.show("still running")
	} else {
		o.show("still running; so far " + o.counts.String())
	}
}

// finish returns the counts. A test without a result has failed: its process timed out or was killed.
func (o *output) finish() counts {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.read(o.partial)
	for _, test := range slices.Sorted(maps.Keys(o.running)) {
		// Goroutines of a test that has its result can still print.
		if strings.HasPrefix(o.running[test][0], "=== RUN") {
			o.fail(test)
		}
	}
	return o.counts
}
