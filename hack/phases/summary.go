package main

import (
	"fmt"
	"io"
	"strings"
	"time"
)

// summarize lists what ran and what did not, and reports whether the run has passed.
func summarize(w io.Writer, results []*result, took time.Duration) bool {
	fmt.Fprintf(w, "\n=== results after %s\n", took.Round(time.Second))
	var total counts
	left := map[string][]string{}
	passed := true
	for _, r := range results {
		passed = passed && r.err == nil
		if r.isLeftToAnotherSuite() {
			left[r.omitted] = append(left[r.omitted], r.name)
			continue
		}
		if r.part != "" && r.omitted == "" {
			reason := r.otherPart().left()
			left[reason] = append(left[reason], "a part of "+r.name)
		}
		if r.omitted != "" {
			fmt.Fprintf(w, "%-21s not run: %s\n", r.name, r.omitted)
			continue
		}
		line := fmt.Sprintf("passed in %s", r.took)
		if r.earlier != nil {
			line = fmt.Sprintf("passed in an earlier run, in %s", r.took)
		}
		if r.err != nil {
			line = fmt.Sprintf("FAILED after %s", r.took)
		}
		line += fmt.Sprintf(" (CPU %s)", r.cpu.Round(time.Second))
		if !r.tests.empty() {
			line += "; tests: " + r.tests.String()
		}
		fmt.Fprintf(w, "%-21s %s\n", r.name, line)
		for _, test := range r.tests.failed {
			fmt.Fprintln(w, "    failed:", test)
		}
		for _, test := range r.tests.skipped {
			fmt.Fprintln(w, "    skipped:", test)
		}
		if r.err != nil {
			fmt.Fprintf(w, "    its output is in %s; run it alone with: make %s\n", r.log, strings.Join(r.arguments(), " "))
			if len(r.tests.failed) == 0 {
				total.failed = append(total.failed, r.name)
			}
		}
		total.passed += r.tests.passed
		total.variants += r.tests.variants
		total.failed = append(total.failed, r.tests.failed...)
		total.skipped = append(total.skipped, r.tests.skipped...)
	}
	for _, s := range suites {
		if names := left[s.left()]; len(names) > 0 {
			fmt.Fprintf(w, "%s: %s\n", s.left(), strings.Join(names, ", "))
		}
	}
	// CI systems often keep only the end of the output.
	for _, r := range results {
		switch {
		case len(r.tests.failed) > 0:
			fmt.Fprintf(w, "=== first failure of %s\n%s", r.name, strings.Join(r.tests.firstFailure, ""))
		case r.err != nil && r.omitted == "":
			fmt.Fprintf(w, "=== last lines of %s\n%s", r.name, strings.Join(r.tests.lastLines, ""))
		}
	}
	fmt.Fprintln(w, total)
	return passed
}
