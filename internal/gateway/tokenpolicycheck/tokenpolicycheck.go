// Package tokenpolicycheck finds the parts of a TokenPolicy that do not fit the objects around it: a price that matches no model, a
// name that is no client, and keys that the policies above refuse. Admission warns of them, and the translator reports them in
// the status. Each passes in what it can read, and what is not known is no mistake.
package tokenpolicycheck

import (
	"strings"

	"github.com/gangway-serving/gangway/internal/words"
)

// Mistake is a field of a TokenPolicy that does not have the effect that its author expects.
type Mistake struct {
	Field, Problem, Fix string
}

// most is how many mistakes of one kind a rule returns. A policy can have a thousand.
const most = 8

// Message returns the text of a condition.
func Message(mistakes []Mistake) string {
	var sentences []string
	for _, m := range mistakes {
		sentences = append(sentences, m.Field+": "+m.Problem+"; "+m.Fix)
	}
	return strings.Join(sentences, ". ")
}

// list names the first few items.
func list(items []string) string {
	const shown = 3
	return words.Join(words.Limit(items, shown, "%d more"))
}
