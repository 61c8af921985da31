package main

// suite is a target of the Makefile that runs phases.
type suite string

const (
	// quickSuite has the main scenario of every feature, and needs little that make demo has not built.
	quickSuite suite = "test"
	// fullSuite has the rest of what continuous integration checks.
	fullSuite suite = "test-full"
	// allSuite has the other two with all variants, and phases of its own.
	allSuite suite = "test-all"
)

var suites = []suite{quickSuite, fullSuite, allSuite}

// left is the reason for which other suites omit the phases of this one. gangwaytesting.Variant skips a test with the same words.
func (s suite) left() string { return "left to make " + string(s) }

// part is the value of PART in the Makefile. The empty one stands for all tests of a phase.
type part string

const (
	// mainPart has the tests that hack/main-scenarios.txt lists, and restPart the others.
	mainPart part = "main"
	restPart part = "rest"
)

// partOf has the part that a suite runs of a phase that is split.
var partOf = map[suite]part{quickSuite: mainPart, fullSuite: restPart}

// leaves says where the other part runs.
func (p part) leaves() string {
	if p == mainPart {
		return fullSuite.left()
	}
	return quickSuite.left()
}

// has reports whether a suite runs a phase, or a part of it.
func (s suite) has(p phase) bool { return s == allSuite || s == p.suite || p.split }
