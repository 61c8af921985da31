// Package words formats numbers, lists and untrusted text for use in human-readable messages.
package words

import (
	"fmt"
	"strings"
	"unicode"
)

// Plural returns the singular form (one) if n is 1, and the plural form (many) otherwise. For example, it chooses
// between "is" and "are".
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count returns n followed by the singular or plural noun, such as "1 Pod" or "2 Pods".
func Count(n int, noun string) string {
	return fmt.Sprintf("%d %s", n, Plural(n, noun, noun+"s"))
}

// Join formats parts as an English list: "a", "a and b" or "a, b and c".
func Join(parts []string) string {
	if len(parts) < 2 {
		return strings.Join(parts, "")
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " and " + parts[len(parts)-1]
}

// Abridge joins up to limit names with commas and counts the others, as in "a, b" or "a, b and 3 more".
func Abridge(names []string, limit int) string {
	return AndMore(strings.Join(names[:min(limit, len(names))], ", "), len(names)-limit)
}

// AndMore appends the number of omitted items to text, as in "a and 3 more". It returns text unchanged if others is not
// positive.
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

// Printable returns text as valid UTF-8, with a space in place of each non-printable character, such as a line break or
// a terminal control code.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text)
}
