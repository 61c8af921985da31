// Package words puts numbers, lists and the text of others into the sentences of messages.
package words

import (
	"fmt"
	"strings"
	"unicode"
)

// Plural returns the form of a word that goes with n things, such as "is" or "are".
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count returns "1 Pod", "2 Pods" and so on.
func Count(n int, noun string) string {
	return fmt.Sprintf("%d %s", n, Plural(n, noun, noun+"s"))
}

// Join returns "a", "a and b" or "a, b and c".
func Join(parts []string) string {
	if len(parts) < 2 {
		return strings.Join(parts, "")
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " and " + parts[len(parts)-1]
}

// Abridge returns "a, b", or "a, b and 3 more" if there are more names than the limit.
func Abridge(names []string, limit int) string {
	return AndMore(strings.Join(names[:min(limit, len(names))], ", "), len(names)-limit)
}

// AndMore returns "a and 3 more", or only the text if the number of others is not positive.
func AndMore(text string, others int) string {
	if others <= 0 {
		return text
	}
	return fmt.Sprintf("%s and %d more", text, others)
}

// Limit replaces the items beyond the limit with one item that counts them, in a format such as "%d more". It does not change
// its argument.
func Limit(items []string, limit int, format string) []string {
	if len(items) <= limit {
		return items
	}
	return append(items[:limit:limit], fmt.Sprintf(format, len(items)-limit))
}

// Printable returns a text as valid UTF-8, with a space for each character that would start a line or control a terminal.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text)
}

// ManagerNotRunning is the state of the finding that no manager runs. The console recognizes that finding by this state, because the
// released type explain.Finding has no field for a cause.
const ManagerNotRunning = "not running"
