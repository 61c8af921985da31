package commandline

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Flag is one occurrence of a flag in a command.
type Flag struct {
	Index int
	// Name is the flag's name. Underscores in a long flag are replaced with hyphens, because vLLM accepts both.
	Name string
	// Value is the text after "=", or else the next word. It is meaningless for a flag that does not take a value.
	Value string
	// Words are the one or two words of the command that Name and Value were parsed from.
	Words []string
}

// IsFlag reports whether a word is a flag, such as --port or --port=8000.
func IsFlag(word string) bool { return strings.HasPrefix(word, "-") }

func (c Command) flagAt(i int) Flag {
	name, value, isInline := strings.Cut(c.Words[i], "=")
	flag := Flag{Index: i, Name: name, Value: value, Words: c.Words[i : i+1]}
	if strings.HasPrefix(name, "--") {
		flag.Name = strings.ReplaceAll(name, "_", "-")
	}
	if !isInline && i+1 < len(c.Words) {
		flag.Value, flag.Words = c.Words[i+1], c.Words[i:i+2]
	}
	return flag
}

// Flags iterates over the command's flags in order.
func (c Command) Flags() iter.Seq[Flag] {
	return func(yield func(Flag) bool) {
		for i, word := range c.Words {
			if IsFlag(word) && !yield(c.flagAt(i)) {
				return
			}
		}
	}
}

// Last returns the last flag whose name matches, because the engines use the last occurrence of a repeated flag. Other
// words are matched too, so a subcommand counts as a flag.
func (c Command) Last(matches func(name string) bool) (_ Flag, found bool) {
	for i := range slices.Backward(c.Words) {
		if flag := c.flagAt(i); matches(flag.Name) {
			return flag, true
		}
	}
	return Flag{}, false
}

// Value returns the value of the last flag that has any of the given names.
func (c Command) Value(names ...string) (value string, found bool) {
	flag, found := c.Last(func(name string) bool { return slices.Contains(names, name) })
	return flag.Value, found
}

// Has reports whether the command has a flag with any of the given names.
func (c Command) Has(names ...string) bool {
	_, found := c.Value(names...)
	return found
}

// List returns the values of a flag that takes several values, which are all the words up to the next flag.
func (c Command) List(flag Flag) (values []string) {
	if _, inline, isInline := strings.Cut(c.Words[flag.Index], "="); isInline {
		values = append(values, inline)
	}
	for _, word := range c.Words[flag.Index+1:] {
		if IsFlag(word) {
			break
		}
		values = append(values, word)
	}
	return values
}

// Integer parses a 32-bit integer. Like Python, it accepts spaces around the number and underscores between its digits.
func Integer(text string) (n int64, valid bool) {
	n, err := strconv.ParseInt(strings.ReplaceAll(strings.TrimSpace(text), "_", ""), 10, 32)
	return n, err == nil
}

// Number parses a positive integer. It returns 0 for any other text.
func Number(text string) int {
	if n, valid := Integer(text); valid && n > 0 {
		return int(n)
	}
	return 0
}
