package payload

import (
	"bytes"
	"math/bits"
)

// MaxEscape is the length of the longest escape sequence in a JSON string.
const MaxEscape = len(`\u0000`)

// TextSize returns the size of a JSON body without white space between tokens and with its escapes decoded. For a form,
// it returns the raw size.
func (r *Request) TextSize() int {
	if r.Form {
		return len(r.Data)
	}
	return UnescapedSize(r.Data) - r.whiteSpace
}

// WeightedSize returns the TextSize of the whole body, counting each of the Media as mediaSize bytes. The token cost of
// an image varies by model, but hardly depends on its size in bytes.
func (r *Request) WeightedSize(mediaSize int) int {
	return r.TextSize() + r.mediaSurplus(Span{0, len(r.Data)}, mediaSize)
}

// WeightedSizeOf returns the TextSize of one value in the body, counting each of the Media in it as mediaSize bytes.
func (r *Request) WeightedSizeOf(value Span, mediaSize int) int {
	return TextSize(r.Data[value.Start:value.End]) + r.mediaSurplus(value, mediaSize)
}

// mediaSurplus returns how much the size of a value grows if each media item in it counts as mediaSize instead of its
// actual length. The result can be negative.
func (r *Request) mediaSurplus(value Span, mediaSize int) (surplus int) {
	for _, s := range r.MediaIn(value) {
		surplus += mediaSize - UnescapedSize(r.Data[s.Start:s.End])
	}
	return surplus
}

// TextSize returns the size of a JSON value without the white space outside its strings, and with its strings in plain
// UTF-8.
//
// Use it wherever a size approximates a number of tokens. JSON encoders write the same prompt very differently:
// Python's uses six bytes for a Cyrillic letter, while JavaScript's uses two.
func TextSize(value []byte) int { return UnescapedSize(value) - whiteSpaceIn(value) }

// whiteSpaceIn counts the white space outside the strings of a value.
func whiteSpaceIn(value []byte) int {
	s := scanner{data: value}
	for s.peek() != 0 {
		if s.data[s.at] == '"' {
			s.text()
		} else {
			s.at++
		}
	}
	return s.whiteSpace
}

// UnescapedSize returns the size that a piece of JSON would have with each escape replaced by its character.
func UnescapedSize(data []byte) int {
	size := len(data)
	for {
		next := bytes.IndexByte(data, '\\')
		if next < 0 {
			return size
		}
		data = data[next:]
		for len(data) > 0 && data[0] == '\\' {
			length, meant := EscapeSize(data)
			data, size = data[length:], size-length+meant
		}
		skipped, escapes := countShortEscapes(data[:min(len(data), denseRun)])
		data, size = data[skipped:], size-escapes
	}
}

// countShortEscapes counts two-byte escapes such as \n, and stops before it reaches \u or \\. It checks eight bytes at
// a time, which is faster than searching for each escape when a prompt contains code.
func countShortEscapes(data []byte) (skipped, escapes int) {
	for ; len(data) > 8; data, skipped = data[8:], skipped+8 {
		backslashes := equalBytes(data, '\\')
		if backslashes&(equalBytes(data[1:], 'u')|equalBytes(data[1:], '\\')) != 0 {
			break
		}
		escapes += bits.OnesCount64(backslashes)
	}
	return skipped, escapes
}

// EscapeSize returns the length of the escape sequence at the start of data, and the UTF-8 size of the character that
// it encodes.
func EscapeSize(data []byte) (length, size int) {
	if len(data) < MaxEscape || data[1] != 'u' {
		return min(len(`\n`), len(data)), 1
	}
	// Hexadecimal digits compare in the same order as their characters, in upper or lower case, so they need not be
	// decoded.
	switch digits := data[len(`\u`):MaxEscape]; {
	case (digits[0] == 'd' || digits[0] == 'D') && digits[1] >= '8': // One half of a surrogate pair
		return MaxEscape, 2
	case digits[0] > '0' || digits[1] >= '8': // U+0800 and above
		return MaxEscape, 3
	case digits[1] > '0' || digits[2] >= '8': // U+0080 and above
		return MaxEscape, 2
	}
	return MaxEscape, 1
}
