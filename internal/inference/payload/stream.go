package payload

import (
	"bytes"
	"unicode/utf8"

	simd "github.com/segmentio/asm/utf8"
)

// StreamCheck checks the encoding of a body that is forwarded while it arrives. Its zero value is ready to use.
type StreamCheck struct {
	// hasBegun is true after the first byte that cannot precede a JSON object, and isObject if that byte was a brace.
	hasBegun, isObject bool
	isInvalid          bool
	// unfinished holds the first bytes of a character that the next chunk completes.
	unfinished []byte
}

// Next returns ErrEncoding if the body begins like a JSON object, and is not UTF-8 up to the end of this chunk. A zero
// byte counts as invalid, because only JSON in UTF-16 or UTF-32 contains one.
func (c *StreamCheck) Next(chunk []byte) error {
	for i := 0; i < len(chunk) && !c.hasBegun; i++ {
		const marks = "\xef\xbb\xbf\xfe\xff"
		if bytes.IndexByte([]byte("\x00"+whiteSpace+marks), chunk[i]) < 0 {
			c.hasBegun, c.isObject = true, chunk[i] == '{'
		}
	}
	if c.hasBegun && !c.isObject {
		return nil
	}
	c.isInvalid = c.isInvalid || bytes.IndexByte(chunk, 0) >= 0 || !c.continuesUTF8(chunk)
	if c.isObject && c.isInvalid {
		return ErrEncoding
	}
	return nil
}

func (c *StreamCheck) continuesUTF8(chunk []byte) bool {
	for len(c.unfinished) > 0 && len(chunk) > 0 {
		c.unfinished, chunk = append(c.unfinished, chunk[0]), chunk[1:]
		if utf8.FullRune(c.unfinished) {
			if !utf8.Valid(c.unfinished) {
				return false
			}
			c.unfinished = c.unfinished[:0]
		}
	}
	for start := max(0, len(chunk)-(utf8.UTFMax-1)); start < len(chunk); start++ {
		if !utf8.FullRune(chunk[start:]) {
			c.unfinished = append(c.unfinished, chunk[start:]...)
			return simd.Valid(chunk[:start])
		}
	}
	return simd.Valid(chunk)
}
