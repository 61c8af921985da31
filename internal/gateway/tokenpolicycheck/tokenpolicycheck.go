// Package tokenpolicycheck finds the parts of a TokenPolicy that are inconsistent with related objects, such as a price
// that does not match any model, an unknown client name, or API keys that the policies above it reject. The admission
// webhook reports them as warnings, and the Gateway translator reports them in the status. Each caller passes in the
// objects that it can read, and missing information is never reported as a mistake.
package tokenpolicycheck

import (
	"strings"

	"github.com/gangway-serving/gangway/internal/words"
)

// Mistake is a field of a TokenPolicy that does not have the effect that its author expects.
type Mistake struct {
	Field, Problem, Fix string
}

// maxMistakes limits how many mistakes of one kind a check returns, because a policy can contain a thousand.
const maxMistakes = 8

// Message joins mistakes into the message for a status condition.
func Message(mistakes []Mistake) string {
	var sentences []string
	for _, m := range mistakes {
		sentences = append(sentences, m.Field+": "+m.Problem+"; "+m.Fix)
	}
	return strings.Join(sentences, ". ")
}

// list formats the first three items for a message, followed by the number of remaining items.
func list(items []string) string {
	const shown = 3
	return words.Join(words.Limit(items, shown, "%d more"))
}
