package revisionerrors

import "math"

// minFactor is how many times higher one failure rate must be than another to count as worse.
const minFactor = 3

// Counts contains the number of requests on one revision or server. Contradictions is the number of one-sided failures
// among them: requests that failed there and then succeeded on another Pod.
type Counts struct {
	Requests       int `json:"requests,omitempty"`
	Contradictions int `json:"contradictions,omitempty"`
}

func (c Counts) rate() float64 { return float64(c.Contradictions) / float64(max(1, c.Requests)) }

func (c Counts) plus(other Counts) Counts {
	return Counts{c.Requests + other.Requests, c.Contradictions + other.Contradictions}
}

func (c Counts) minus(other Counts) Counts {
	return Counts{max(0, c.Requests-other.Requests), max(0, c.Contradictions-other.Contradictions)}
}

// chance returns the probability that the counts in a would look this much worse than the counts in b if both sides
// failed equally often. It returns 1 unless a's failure rate is at least minFactor times b's. It is the only
// statistical test in this package.
//
// The result is the first term of Fisher's exact test. When the rates differ by more than minFactor, the other terms
// together are smaller than the first.
func chance(a, b Counts) float64 {
	if a.Contradictions == 0 || b.Requests == 0 || a.rate() < minFactor*b.rate() {
		return 1
	}
	return min(1, math.Exp(a.logCombinations()+b.logCombinations()-a.plus(b).logCombinations()))
}

// logCombinations returns the logarithm of the binomial coefficient "Requests choose Contradictions".
func (c Counts) logCombinations() float64 {
	logFactorial := func(n int) float64 {
		value, _ := math.Lgamma(float64(n + 1))
		return value
	}
	// Failures can outnumber requests, because a failure is counted later than its request, and so stays in the time
	// window longer.
	others := max(0, c.Requests-c.Contradictions)
	return logFactorial(others+c.Contradictions) - logFactorial(others) - logFactorial(c.Contradictions)
}

// Sample contains the results of a set of requests on both revisions. Old includes the retries of requests that failed
// on a new Pod.
type Sample struct {
	New Counts `json:"new,omitzero"`
	Old Counts `json:"old,omitzero"`
	// FailedOnBoth is the number of requests that failed on a new Pod and again on an old Pod.
	FailedOnBoth int `json:"failedOnBoth,omitempty"`
}

func (s Sample) plus(other Sample) Sample {
	return Sample{s.New.plus(other.New), s.Old.plus(other.Old), s.FailedOnBoth + other.FailedOnBoth}
}

func (s Sample) minus(other Sample) Sample {
	return Sample{s.New.minus(other.New), s.Old.minus(other.Old), max(0, s.FailedOnBoth-other.FailedOnBoth)}
}

func (s Sample) failures() int { return s.New.Contradictions + s.Old.Contradictions + s.FailedOnBoth }

func (s Sample) hasFailedOnBothVersions() bool {
	return s.FailedOnBoth > 0 || s.New.Contradictions > 0 && s.Old.Contradictions > 0
}

// repeats returns a Sample that contains only each revision's repeated failures, which are all of its Contradictions
// except the first. Contradictions counts the requests that failed on the revision and then succeeded on another Pod.
func (s Sample) repeats() Sample {
	return Sample{New: Counts{Contradictions: max(0, s.New.Contradictions-1)}, Old: Counts{Contradictions: max(0, s.Old.Contradictions-1)}}
}

// ownChance returns the probability that one sender's requests look this much worse on the new revision than on the old
// revision by chance. It is the lower result of two comparisons.
//
// If affinity keeps the sender on a new Pod, only the retries show how its requests fare on old Pods, so a retry that
// fails again must count against both revisions. But invalid requests also fail on both, and would hide the failures of
// the valid requests. The second comparison therefore leaves out the retries, and uses only the requests that went to
// an old Pod first.
func (s Sample) ownChance() float64 {
	repeated := Counts{Contradictions: s.FailedOnBoth}
	return min(chance(s.New.plus(repeated), s.Old.plus(repeated)), chance(s.New, s.firstAttemptsOnOld()))
}

func (s Sample) firstAttemptsOnOld() Counts {
	return s.Old.minus(Counts{Requests: s.New.Contradictions + s.FailedOnBoth})
}
