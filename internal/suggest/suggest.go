// Package suggest finds the name that a user probably meant, for "did you mean" hints.
package suggest

import (
	"strings"

	"github.com/agext/levenshtein"
)

const (
	// maxLength is how many bytes of each name are compared. The cost of a comparison grows with the square of the
	// length.
	maxLength = 64
	// maxCandidates limits the number of comparisons.
	maxCandidates = 1000
)

// Name returns the candidate that is most similar to name, ignoring case. ok is false if more than half of the longer
// name differs.
func Name(name string, candidates []string) (candidate string, ok bool) {
	name = clip(name)
	best, bestDistance := "", -1
	for _, c := range candidates[:min(len(candidates), maxCandidates)] {
		d := levenshtein.Distance(strings.ToLower(name), strings.ToLower(clip(c)), nil)
		if bestDistance < 0 || d < bestDistance {
			best, bestDistance = c, d
		}
	}
	return best, bestDistance >= 0 && 2*bestDistance <= max(len(clip(best)), len(name))
}

func clip(s string) string { return s[:min(len(s), maxLength)] }
