package gangwaytesting

import (
	"fmt"
	"strings"
)

// SaysNothingTwice returns an error if text repeats a sequence of eight words, which is about the length of a short
// sentence.
func SaysNothingTwice(text string) error {
	const wordsOfSentence = 8
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" \t\n:;,.", r) })
	seen := map[string]bool{}
	for i := range len(words) - wordsOfSentence + 1 {
		run := strings.Join(words[i:i+wordsOfSentence], " ")
		if seen[run] {
			return fmt.Errorf("%q stands twice in %q", run, text)
		}
		seen[run] = true
	}
	return nil
}
