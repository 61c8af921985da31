package commandline

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Flag is an occurrence of a flag among the words of a command.
type Flag struct {
	Index int
	// Name has hyphens in place of underscores, because vLLM accepts both.
	Name string
	// Value follows "=", or is the next word. It has no meaning for a flag that takes none.
	Value string
	// Words are the one or two that Name and Value come from.
	Words []string
}

// IsFlag reports whether a word is the name of a flag, with or without a value.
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

// Flags yields all flags in order.
func (c Command) Flags() iter.Seq[Flag] {
	return func(yield func(Flag) bool) {
		for i, word := range c.Words {
			if IsFlag(word) && !yield(c.flagAt(i)) {
				return
			}
		}
	}
}

// Last returns the last flag whose name matches, which is the one that the engines use. A subcommand counts as a flag.
func (c Command) Last(matches func(name string) bool) (_ Flag, found bool) {
	for i := range slices.Backward(c.Words) {
		if flag := c.flagAt(i); matches(flag.Name) {
			return flag, true
		}
	}
	return Flag{}, false
}

// Value returns that of the last flag with one of the names.
func (c Command) Value(names ...string) (value string, found bool) {
	flag, found := c.Last(func(name string) bool { return slices.Contains(names, name) })
	return flag.Value, found
}

// Has reports whether there is a flag with one of the names.
func (c Command) Has(names ...string) bool {
	_, found := c.Value(names...)
	return found
}

// List returns the values of a flag that takes several: all up to the next flag.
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

// Integer parses a whole number, which may have the spaces and underscores that Python allows.
func Integer(text string) (n int64, valid bool) {
	n, err := strconv.ParseInt(strings.ReplaceAll(strings.TrimSpace(text), "_", ""), 10, 32)
	return n, err == nil
}

// Number returns 0 for anything but a positive number.
func Number(text string) int {
	if n, valid := Integer(text); valid && n > 0 {
		return int(n)
	}
	return 0
}
