package genai

import (
	"bytes"
	"slices"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// wideEncodings are the encodings other than UTF-8 in which engines written in Python accept JSON. UTF-32 comes first,
// because its little-endian form begins with the same bytes as UTF-16.
var wideEncodings = []encoding.Encoding{
	utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM),
	unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
}

// asUTF8 converts a body that begins like a JSON object in UTF-16 or UTF-32, and returns any other body unchanged. To
// bound the memory use, it converts only both ends of a long body.
func (e *encoder) asUTF8(body []byte) []byte {
	const unit = 4 // A multiple of this many bytes is aligned in all of the encodings.
	for _, wide := range wideEncodings {
		start := bytes.TrimPrefix(decode(wide, body[:min(len(body), 2*unit)]), []byte("\ufeff"))
		if bytes.IndexAny(start, "{ \t\r\n") != 0 {
			continue
		}
		if len(body) <= e.workLimit() {
			return decode(wide, body)
		}
		e.truncated = true
		half := e.workLimit() / 2
		return slices.Concat(decode(wide, body[:half/unit*unit]), []byte(cutMarker), decode(wide, body[(len(body)-half)/unit*unit:]))
	}
	return body
}

func decode(from encoding.Encoding, text []byte) []byte {
	decoded, _ := from.NewDecoder().Bytes(text) // The decoders replace invalid bytes instead of failing.
	return decoded
}
