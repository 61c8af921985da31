package genai

import (
	"encoding/json/jsontext"
	"math/bits"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// NULMarker replaces the NUL character in audit records. PostgreSQL cannot store NUL, and the Phoenix tracing backend
// notices this only after it has confirmed a record.
const NULMarker = "␀"

const unicodeEscapeSize = len(`\u0000`)

// normalize makes escaped text valid between the quotes of a JSON string. It keeps only the escapes that JSON requires, so that
// a search for a word finds it however the sender encoded it. Text that needs no change is returned without a copy.
//
// Unquoting and quoting with jsontext would take twice as long for a prompt with scattered escapes.
func normalize(text string) string {
	if !utf8.ValidString(text) {
		text = strings.ToValidUTF8(text, string(utf8.RuneError))
	}
	var out strings.Builder
	copied := 0
	for i := skipPlain(text, 0); i < len(text); i = skipPlain(text, i) {
		r, size := rune(text[i]), 1
		if r == '\\' {
			if i+1 < len(text) && isRequiredEscape[text[i+1]] {
				i += 2
				continue
			}
			r, size = readEscape(text[i:])
		}
		if copied == 0 {
			out.Grow(len(text))
		}
		out.WriteString(text[copied:i])
		writeRune(&out, r)
		i += size
		copied = i
	}
	if copied == 0 {
		return text
	}
	out.WriteString(text[copied:])
	return out.String()
}

// normalizeRaw removes needless escapes from a body that looks like JSON but is recorded as text. Everything else stays as it is,
// because the body may be malformed.
func normalizeRaw(body string) string {
	start := value(strings.TrimLeft(body, " \t\r\n"))
	if !start.isObject() && !start.isArray() {
		return body
	}
	var out strings.Builder
	for {
		i := strings.IndexByte(body, '\\')
		if i < 0 {
			out.WriteString(body)
			return out.String()
		}
		out.WriteString(body[:i])
		r, size := readEscape(body[i:])
		if size == 1 || r == utf8.RuneError {
			size = min(2, len(body)-i)
			out.WriteString(body[i : i+size])
		} else {
			writeRune(&out, r)
		}
		body = body[i+size:]
	}
}

// isRequiredEscape tells whether an escape sequence must be kept in a JSON string. It is indexed by the character that
// follows the backslash.
var isRequiredEscape = [256]bool{'"': true, '\\': true, 'b': true, 'f': true, 'n': true, 'r': true, 't': true}

// replacements holds the text to write for each ASCII character that cannot appear literally in a recorded string.
var replacements = func() (table [utf8.RuneSelf]string) {
	for c := range table {
		quoted, _ := jsontext.AppendQuote(nil, []byte{byte(c)}) // ASCII is valid UTF-8.
		if escaped := quoted[1 : len(quoted)-1]; len(escaped) > 1 {
			table[c] = string(escaped)
		}
	}
	table[0] = NULMarker
	return table
}()

func writeRune(out *strings.Builder, r rune) {
	if r < utf8.RuneSelf && replacements[r] != "" {
		out.WriteString(replacements[r])
	} else {
		out.WriteRune(r)
	}
}

// skipPlain returns the index of the next quote, backslash or control character, or the length of the text. Every byte of a
// prompt passes through here, so it tests eight bytes at a time.
func skipPlain(text string, i int) int {
	const ones, highBits = 0x0101010101010101, 0x8080808080808080
	for ; i+8 <= len(text); i += 8 {
		b := text[i : i+8]
		word := uint64(b[0]) | uint64(b[1])<<8 | uint64(b[2])<<16 | uint64(b[3])<<24 | uint64(b[4])<<32 | uint64(b[5])<<40 | uint64(b[6])<<48 | uint64(b[7])<<56
		// A subtraction sets the high bit of a byte that was too small for it. The XOR turns the wanted character into zero first.
		borrows := (word - ones*' ') | ((word ^ ones*'"') - ones) | ((word ^ ones*'\\') - ones)
		if found := borrows &^ word & highBits; found != 0 {
			return i + bits.TrailingZeros64(found)/8
		}
	}
	for i < len(text) && text[i] >= ' ' && text[i] != '"' && text[i] != '\\' {
		i++
	}
	return i
}

// readEscape decodes the \/ or \u escape that starts a text. For anything else, it returns the backslash alone.
func readEscape(text string) (r rune, size int) {
	first, isUnicode := unicodeEscape(text)
	switch {
	case !isUnicode && strings.HasPrefix(text, `\/`):
		return '/', 2
	case !isUnicode:
		return '\\', 1
	case !utf16.IsSurrogate(first):
		return first, unicodeEscapeSize
	}
	second, _ := unicodeEscape(text[unicodeEscapeSize:])
	if r = utf16.DecodeRune(first, second); r != utf8.RuneError {
		return r, 2 * unicodeEscapeSize
	}
	// JSON's grammar allows half of a surrogate pair, but many parsers and databases reject it.
	return utf8.RuneError, unicodeEscapeSize
}

func unicodeEscape(text string) (_ rune, ok bool) {
	if len(text) < unicodeEscapeSize || text[0] != '\\' || text[1] != 'u' {
		return 0, false
	}
	code := hexDigits[text[2]]<<12 | hexDigits[text[3]]<<8 | hexDigits[text[4]]<<4 | hexDigits[text[5]]
	return code, code >= 0
}

// hexDigits maps each hex digit to its value. Other characters map to -1, which makes any number that contains them
// negative.
var hexDigits = func() (table [256]rune) {
	for c := range table {
		table[c] = -1
	}
	for digit := range rune(16) {
		table["0123456789abcdef"[digit]], table["0123456789ABCDEF"[digit]] = digit, digit
	}
	return table
}()

// characterAt returns the bounds of the character or escape sequence that covers the given byte position in escaped
// text.
func characterAt(text string, position int) (start, end int) {
	// Only a scan from the beginning can tell whether a backslash starts an escape.
	for start = skipPlain(text, 0); start <= position && start < len(text); start = skipPlain(text, end) {
		size := 1
		if text[start] == '\\' {
			_, size = readEscape(text[start:])
			if start+1 < len(text) && isRequiredEscape[text[start+1]] {
				size = 2
			}
		}
		if end = start + size; end > position {
			return start, end
		}
	}
	start = position
	for start > max(0, position-utf8.UTFMax+1) && !utf8.RuneStart(text[start]) {
		start--
	}
	_, size := utf8.DecodeRuneInString(text[start:])
	return start, max(start+size, position+1)
}
