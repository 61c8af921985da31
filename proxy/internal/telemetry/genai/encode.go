package genai

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// encoder writes valid JSON in valid UTF-8, whatever its input is. One invalid byte would make a collector refuse a whole batch.
type encoder struct {
	// limit is the most that the result can keep. It bounds the work for larger input.
	limit     int
	truncated bool
}

// minItemSize is less than the smallest encoded message or part.
const minItemSize = 24

func (e *encoder) object(v value) object {
	o, isComplete := v.members(make(object, 0, 8))
	e.truncated = e.truncated || !isComplete
	return o
}

// lastItems returns the items of an array, except for early ones that could not fit into the limit.
func (e *encoder) lastItems(v value) (items []value) {
	most := e.limit/minItemSize + 1
	for item := range v.items {
		if len(items) == 2*most {
			items, e.truncated = append(items[:0], items[most:]...), true
		}
		items = append(items, item)
	}
	return items
}

// quote returns a JSON string for text that already has JSON escapes.
func (e *encoder) quote(escaped string) string {
	if len(escaped) > e.limit {
		escaped, e.truncated = cutMiddle(escaped, e.limit), true
	}
	return `"` + repair(escaped) + `"`
}

// quotePlain returns a JSON string for arbitrary bytes.
func (e *encoder) quotePlain(plain string) string {
	if len(plain) > e.limit {
		plain, e.truncated = plain[:e.limit/2]+cutMarker+plain[len(plain)-e.limit/2:], true
	}
	return `"` + repair(strings.ReplaceAll(plain, `\`, `\\`)) + `"`
}

// copyOf returns a value as valid JSON. Malformed JSON becomes a string.
func (e *encoder) copyOf(v value) string { return e.copyWith(v, e.quote) }

// copyWithoutMedia is for values whose meaning is unknown. It replaces long base64 strings with their size, and removes
// the credentials from URLs.
func (e *encoder) copyWithoutMedia(v value) string {
	return e.copyWith(v, func(text string) string {
		if _, data := splitDataURL(text); isBase64(data) {
			return fmt.Sprintf(`"[%d bytes of binary data]"`, decodedSize(data))
		}
		if isLink := strings.HasPrefix(text, "http") && !strings.Contains(text, " "); isLink && strings.ContainsAny(text, "?@") {
			return e.quotePlain(withoutCredentials(value(`"` + text + `"`).decoded()))
		}
		return e.quote(text)
	})
}

func (e *encoder) copyWith(v value, quote func(string) string) string {
	switch {
	case v == "":
		return "null"
	case v.isString():
		return quote(v.text())
	case json.Valid([]byte(v)):
		return mapStrings(string(v), quote)
	}
	return e.quotePlain(string(v))
}

// mapStrings replaces each string in valid JSON with the result of quote, which gets the string without its quotes.
func mapStrings(text string, quote func(string) string) string {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(text, `"`)
		out.WriteString(before)
		if !found {
			return out.String()
		}
		end := 0
		for rest[end] != '"' {
			if rest[end] == '\\' {
				end++
			}
			end++
		}
		out.WriteString(quote(rest[:end]))
		text = rest[end+1:]
	}
}

// repair makes text valid between the quotes of a JSON string. It returns valid text unchanged, without copying it.
func repair(text string) string {
	var out []byte
	copied := 0
	for i := 0; i < len(text); {
		if isPlain[text[i]] {
			i++
			continue
		}
		size, replacement := nextCharacter(text[i:])
		if replacement != "" {
			out = append(append(out, text[copied:i]...), replacement...)
			copied = i + size
		}
		i += size
	}
	if copied == 0 {
		return text
	}
	return string(append(out, text[copied:]...))
}

var isPlain = func() (table [256]bool) {
	for c := ' '; c < utf8.RuneSelf; c++ {
		table[c] = c != '"' && c != '\\'
	}
	return table
}()

// nextCharacter returns the size of the character or escape that starts a text, and a replacement if it is invalid in JSON.
func nextCharacter(text string) (size int, replacement string) {
	switch c := text[0]; {
	case c == '\\':
		return nextEscape(text)
	case c == '"':
		return 1, `\"`
	case c == '\n':
		return 1, `\n`
	case c < ' ':
		return 1, fmt.Sprintf(`\u%04x`, c)
	}
	r, size := utf8.DecodeRuneInString(text)
	if r == utf8.RuneError && size == 1 {
		return 1, string(utf8.RuneError)
	}
	return size, ""
}

const unicodeEscapeSize = len(`\u0000`)

func nextEscape(text string) (size int, replacement string) {
	if len(text) > 1 && strings.IndexByte(`"\/bfnrt`, text[1]) >= 0 {
		return 2, ""
	}
	first, isUnicode := unicodeEscape(text)
	switch {
	case !isUnicode:
		return 1, `\\`
	case !utf16.IsSurrogate(first):
		return unicodeEscapeSize, ""
	}
	if second, _ := unicodeEscape(text[unicodeEscapeSize:]); utf16.DecodeRune(first, second) != utf8.RuneError {
		return 2 * unicodeEscapeSize, ""
	}
	// JSON's grammar allows half of a surrogate pair, but many parsers and databases reject it.
	return unicodeEscapeSize, string(utf8.RuneError)
}

func unicodeEscape(text string) (_ rune, ok bool) {
	if len(text) < unicodeEscapeSize || !strings.HasPrefix(text, `\u`) {
		return 0, false
	}
	code, err := strconv.ParseUint(text[2:unicodeEscapeSize], 16, 16)
	return rune(code), err == nil
}

// objectOf joins names with encoded values. It omits members whose value is "".
func objectOf(namesAndValues ...string) string {
	pieces := make([]string, 0, 32)
	for i := 0; i < len(namesAndValues); i += 2 {
		if name, encoded := namesAndValues[i], namesAndValues[i+1]; encoded != "" {
			pieces = append(pieces, `,"`, name, `":`, encoded)
		}
	}
	if len(pieces) == 0 {
		return "{}"
	}
	pieces[0] = `{"`
	return strings.Join(append(pieces, "}"), "")
}

func arrayOf(encoded []string) string { return "[" + strings.Join(encoded, ",") + "]" }

// optional returns a string member as valid JSON, or "" if it is empty or not a string.
func (e *encoder) optional(v value) string {
	if v.text() == "" {
		return ""
	}
	return e.quote(v.text())
}
