package main

import (
	"fmt"
	"slices"
	"strings"
)

// suite is a target of the Makefile that runs phases.
type suite string

const (
	// checkSuite has the cheap phases of the other suites.
	checkSuite suite = "check"
	// quickSuite has the main scenario of every feature, and needs little that make demo has not built.
	quickSuite suite = "test"
	// fullSuite has the rest of what continuous integration checks.
	fullSuite suite = "test-full"
	// allSuite has the other suites with all variants, and phases of its own.
	allSuite suite = "test-all"
)

var suites = []suite{checkSuite, quickSuite, fullSuite, allSuite}

// left is the reason for which other suites omit the phases of this one. gangwaytesting.Variant skips a test with the same words.
func (s suite) left() string { return "left to make " + string(s) }

// part is the value of PART in the Makefile. The empty one stands for all tests of a phase.
type part string

const (
	mainPart part = "main"
	restPart part = "rest"
)

// goals are the suites that one call of make names. They run as one suite, so no phase runs twice and no cluster starts twice.
type goals []suite

func parseGoals(text string) (goals, error) {
	var g goals
	for name := range strings.SplitSeq(text, " ") {
		if !slices.Contains(suites, suite(name)) {
			return nil, fmt.Errorf("-suite has %q; use some of %q", name, suites)
		}
		g = append(g, suite(name))
	}
	return g, nil
}

func (g goals) include(s suite) bool { return slices.Contains(g, s) || slices.Contains(g, allSuite) }

// partOf returns which part of a phase runs, and false if nothing of the phase runs.
func (g goals) partOf(p phase) (part, bool) {
	hasMain := g.include(p.suite) || p.cheap && g.include(checkSuite)
	switch {
	case p.rest == "" || hasMain == g.include(p.rest):
		return "", hasMain
	case hasMain:
		return mainPart, true
	default:
		return restPart, true
	}
}
