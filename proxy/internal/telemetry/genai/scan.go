package genai

import "strings"

// The functions in this file find the bounds of JSON values without validating them, because a truncated response is still worth
// recording. They skip strings with a vectorized search, which makes it cheap to read a prompt once for each level of nesting.

// nextValue returns the first JSON value or field name in text, and the text after it. It returns "" at the end of the
// enclosing array or object. An array or object that is not closed extends to the end of the text.
func nextValue(text string) (_ value, rest string) {
	for i := range len(text) {
		var size int
		switch c := text[i]; {
		case c == '"':
			size = stringSize(text[i:])
		case c == '{', c == '[':
			size = containerSize(text[i:])
		case c == '}', c == ']':
		case isLiteral[c]:
			size = literalSize(text[i:])
		default:
			continue
		}
		return value(text[i : i+size]), text[i+size:]
	}
	return "", ""
}

// stringSize returns the length of the string that starts a text, including its quotes. It returns 0 if the string is not closed.
func stringSize(text string) int {
	for end := 1; ; end++ {
		offset := strings.IndexByte(text[end:], '"')
		if offset < 0 {
			return 0
		}
		end += offset
		backslashes := 0
		for text[end-1-backslashes] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			return end + 1
		}
	}
}

func containerSize(text string) int {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '"':
			size := stringSize(text[i:])
			if size == 0 {
				return len(text)
			}
			i += size - 1
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return len(text)
}

func literalSize(text string) (size int) {
	for size < len(text) && isLiteral[text[size]] {
		size++
	}
	return size
}

// isLiteral is true for the characters of numbers, true, false and null, and of extensions such as NaN.
var isLiteral = func() (table [256]bool) {
	for c := range table {
		table[c] = 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '-' || c == '+' || c == '.'
	}
	return table
}()
