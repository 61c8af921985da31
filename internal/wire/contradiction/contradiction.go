// Package contradiction decides whether the new version of a model fails requests that the old version answers.
//
// A contradiction is a request that fails at one Pod before any output, and that another Pod then answers. For a failure at a new
// Pod, that other Pod must be old. A client's own mistakes fail everywhere, and so count for nothing. Each data plane keeps a Tally,
// and reports its Evidence. The control plane adds the reports up, and asks whether the sum IsEnough.
//
//	contradictions of new Pods  of old Pods  enough?
//	4 in 4 requests             0 in 200     no: too few
//	5 in 50                     0 in 200     yes
//	5 in 50                     4 in 200     no: chance explains that
//	50 in 5,000                 0 in 20,000  no: too small a share
package contradiction

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
)

const (
	minContradictions = 5
	// minShare is well below a tenth, because a Pod that has just failed gets fewer requests of the kind that it fails.
	minShare = 1.0 / 40
	// minFactor is how many times the share of the new version must exceed the share of the old version.
	minFactor = 3
	// maxChance is that small because the evidence is judged again after each contradiction.
	maxChance = 0.001

	// maxExamples and maxExampleSize limit the room that Evidence takes in a Lease and in a status.
	maxExamples, maxExampleSize = 3, 128
)

// Counts belong to one version.
type Counts struct {
	Requests       int `json:"requests,omitempty"`
	Contradictions int `json:"contradictions,omitempty"`
}

func (c Counts) share() float64 { return float64(c.Contradictions) / float64(max(1, c.Requests)) }

func (c Counts) plus(other Counts) Counts {
	return Counts{c.Requests + other.Requests, c.Contradictions + other.Contradictions}
}

// Evidence is what the requests of the last ten minutes have shown.
type Evidence struct {
	// Comparison says which version is new, as servers.ComparisonKey.
	Comparison string `json:"comparison"`
	New        Counts `json:"new,omitzero"`
	Old        Counts `json:"old,omitzero"`
	// Statuses, Clients and RequestIDs are examples from the contradictions of the new version.
	Statuses   []int32  `json:"statuses,omitempty"`
	Clients    []string `json:"clients,omitempty"`
	RequestIDs []string `json:"requestIDs,omitempty"`
}

// Sum adds up the parts that belong to a comparison. Parts can be nil. The sum is nil if no part belongs to the comparison.
func Sum(comparison string, parts ...*Evidence) (sum *Evidence) {
	for _, part := range parts {
		if part != nil && part.Comparison == comparison {
			sum = cmp.Or(sum, &Evidence{Comparison: comparison})
			sum.add(part)
		}
	}
	return sum
}

func (e *Evidence) add(other *Evidence) {
	e.New, e.Old = e.New.plus(other.New), e.Old.plus(other.Old)
	for _, status := range other.Statuses {
		e.Statuses = withExample(e.Statuses, status)
	}
	for _, client := range other.Clients {
		e.Clients = withExample(e.Clients, printable(client))
	}
	for _, id := range other.RequestIDs {
		e.RequestIDs = withExample(e.RequestIDs, printable(id))
	}
}

func withExample[T comparable](examples []T, next T) []T {
	var none T
	if next == none || len(examples) >= maxExamples || slices.Contains(examples, next) {
		return examples
	}
	return append(examples, next)
}

// printable shortens a text that a client has chosen, and removes what a terminal would take for a command.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(text[:min(len(text), maxExampleSize)], ""))
}

// IsEnough reports whether the new version is to blame. The Evidence can be nil.
func (e *Evidence) IsEnough() bool {
	return e != nil && e.New.Contradictions >= minContradictions &&
		e.New.share() >= max(minShare, minFactor*e.Old.share()) && e.chance() <= maxChance
}

// chance returns how likely exactly this division of the contradictions is if both versions are equally good. It is the first
// term of Fisher's exact test. Beyond minFactor, the other terms together are smaller than the first.
func (e *Evidence) chance() float64 {
	return math.Exp(e.New.logWays() + e.Old.logWays() - e.New.plus(e.Old).logWays())
}

// logWays returns the logarithm of the number of ways to choose the contradictions among the requests.
func (c Counts) logWays() float64 {
	logFactorial := func(n int) float64 {
		value, _ := math.Lgamma(float64(n + 1))
		return value
	}
	// A contradiction is counted later than its request, and so stays longer in the window.
	others := max(0, c.Requests-c.Contradictions)
	return logFactorial(others+c.Contradictions) - logFactorial(others) - logFactorial(c.Contradictions)
}
