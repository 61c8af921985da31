// Package pythonjson reads JSON that may contain NaN, Infinity and -Infinity. JSON does not allow these values, but
// Python writes them, so they occur in engines' responses and in models' configuration files. gjson loses its place at
// such a value, and then misses or misreads the fields that follow.
package pythonjson

import (
	"bytes"
	"strings"

	"github.com/tidwall/gjson"
)

// masks pairs each non-finite number with the valid JSON that stands in for it. An empty array is not mistaken for a
// number, a string or null. The tabs make the mask reversible, because a JSON string cannot contain a raw tab.
var masks = [...]struct{ number, mask string }{{"NaN", "[\t]"}, {"Infinity", "[\t\t]"}, {"-Infinity", "[\t\t\t]"}}

const maskStart = "[\t"

// Parse is like gjson.ParseBytes, but masks non-finite numbers first.
func Parse(data []byte) gjson.Result { return gjson.ParseBytes(Mask(data)) }

// Get is like gjson.GetBytes, but masks non-finite numbers first.
func Get(data []byte, path string) gjson.Result { return gjson.GetBytes(Mask(data), path) }

// Valid reports whether data is valid JSON, apart from non-finite numbers.
func Valid(data []byte) bool { return gjson.ValidBytes(Mask(data)) }

// IsNonFinite reports whether a value from Parse or Get was NaN, Infinity or -Infinity.
func IsNonFinite(value gjson.Result) bool {
	return strings.HasPrefix(value.Raw, maskStart) && strings.Trim(value.Raw, "[\t]") == ""
}

// StartsWithNonFinite reports whether data begins with NaN, Infinity or -Infinity.
func StartsWithNonFinite(data []byte) bool {
	number, _ := numberAt(data)
	return number != ""
}

func numberAt(data []byte) (number, mask string) {
	for _, m := range &masks {
		if bytes.HasPrefix(data, []byte(m.number)) {
			return m.number, m.mask
		}
	}
	return "", ""
}

// Mask replaces each non-finite number in JSON with an empty array. It returns data itself if there is nothing to
// replace.
func Mask(data []byte) []byte {
	if !bytes.Contains(data, []byte("NaN")) && !bytes.Contains(data, []byte("Infinity")) {
		return data
	}
	var masked []byte
	copied, inString := 0, false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			inString = !inString
		case c == '\\':
			i++
		case !inString && (c == 'N' || c == 'I' || c == '-'):
			if number, mask := numberAt(data[i:]); number != "" {
				masked = append(append(masked, data[copied:i]...), mask...)
				copied = i + len(number)
				i = copied - 1
			}
		}
	}
	if masked == nil {
		return data
	}
	return append(masked, data[copied:]...)
}

// Unmask reverses Mask, so that edited JSON is passed on with its original numbers.
func Unmask(data []byte) []byte {
	if !bytes.Contains(data, []byte(maskStart)) {
		return data
	}
	for _, m := range &masks {
		data = bytes.ReplaceAll(data, []byte(m.mask), []byte(m.number))
	}
	return data
}
