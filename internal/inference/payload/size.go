package payload

import (
	"bytes"
	"math/bits"
)

// MaxEscape is the length of the longest escape in a string of JSON.
const MaxEscape = len(`\u0000`)

// TextSize returns the TextSize of the whole body, or the size of a form.
func (r *Request) TextSize() int {
	if r.Form {
		return len(r.Data)
	}
	return UnescapedSize(r.Data) - r.whiteSpace
}

// WeightedSize returns the TextSize of the whole body, in which each of the Media counts as mediaSize. Models differ in what they make
// of an image, but hardly by its size in bytes.
func (r *Request) WeightedSize(mediaSize int) int {
	return r.TextSize() + r.mediaSurplus(Span{0, len(r.Data)}, mediaSize)
}

// WeightedSizeOf is WeightedSize for one value in the body.
func (r *Request) WeightedSizeOf(value Span, mediaSize int) int {
	return TextSize(r.Data[value.Start:value.End]) + r.mediaSurplus(value, mediaSize)
}

// mediaSurplus returns how much more the media within a value weigh than their strings.
func (r *Request) mediaSurplus(value Span, mediaSize int) (surplus int) {
	for _, s := range r.MediaIn(value) {
		surplus += mediaSize - UnescapedSize(r.Data[s.Start:s.End])
	}
	return surplus
}

// TextSize returns the size of a JSON value without the white space between its parts, and with its strings in plain UTF-8.
//
// Use it wherever a size stands for a number of tokens. Encoders spell the same prompt very differently: Python's writes
// six bytes for a Cyrillic letter, where JavaScript's writes two.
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

// countShortEscapes counts escapes such as \n, and stops before it reaches \u or \\. It looks at eight bytes at a time,
// which beats a search for each escape where a prompt contains code.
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

// EscapeSize returns the length of the escape with which data begins, and the size in UTF-8 of what it stands for.
func EscapeSize(data []byte) (length, size int) {
	if len(data) < MaxEscape || data[1] != 'u' {
		return min(len(`\n`), len(data)), 1
	}
	// Hexadecimal digits have the order of their characters in either case, so they need not be decoded.
	switch digits := data[len(`\u`):MaxEscape]; {
	case (digits[0] == 'd' || digits[0] == 'D') && digits[1] >= '8': // It is one half of a surrogate pair.
		return MaxEscape, 2
	case digits[0] > '0' || digits[1] >= '8': // U+0800 and above
		return MaxEscape, 3
	case digits[1] > '0' || digits[2] >= '8': // U+0080 and above
		return MaxEscape, 2
	}
	return MaxEscape, 1
}
