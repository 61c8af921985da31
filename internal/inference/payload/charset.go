package payload

import (
	"bytes"
	"errors"

	"github.com/segmentio/asm/utf8"
)

// ErrEncoding is returned for a JSON body that is not in UTF-8.
var ErrEncoding = errors.New("the request body is JSON, but it is not valid UTF-8; encode it as UTF-8, not as UTF-16, UTF-32 or a Windows code page")

const whiteSpace = " \t\r\n"

// TrimMark removes the UTF-8 byte order mark that Windows programs write before JSON. Engines accept the mark, but JSON
// parsers in Go do not.
func TrimMark(data []byte) []byte { return bytes.TrimPrefix(data, []byte("\ufeff")) }

// BeginsWithObject reports whether a body begins like a JSON object in UTF-8.
func BeginsWithObject(data []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeft(TrimMark(data), whiteSpace), []byte("{"))
}

// IsWideJSON reports whether a body begins like a JSON object in UTF-16 or UTF-32, with or without a byte order mark.
// Engines written in Python detect these encodings, regardless of the Content-Type.
func IsWideJSON(data []byte) bool {
	// These encodings pad each ASCII character with zero bytes.
	const padding = "\x00" + whiteSpace
	rest := bytes.TrimLeft(data, "\x00")
	rest = bytes.TrimPrefix(bytes.TrimPrefix(rest, []byte("\xff\xfe")), []byte("\xfe\xff"))
	rest, isObject := bytes.CutPrefix(bytes.TrimLeft(rest, padding), []byte("{\x00"))
	if !isObject {
		return false
	}
	// Raw audio can begin with a brace and a zero too, so the next character must also fit.
	rest = bytes.TrimLeft(rest, padding)
	quote := "\"\x00"
	if isBigEndian := (len(data)-len(rest))%2 == 1; isBigEndian {
		quote = `"` // The next byte belongs to the first character of the key, which need not be ASCII.
	}
	return bytes.HasPrefix(rest, []byte(quote)) || bytes.HasPrefix(rest, []byte("}"))
}

// HasInvalidUTF8 reports whether a body begins like a JSON object, but is not valid UTF-8.
//
// It uses vector instructions, because the standard library's check would add about half to the CPU time of a request
// with a long Chinese prompt.
func HasInvalidUTF8(data []byte) bool { return BeginsWithObject(data) && !utf8.Valid(data) }
