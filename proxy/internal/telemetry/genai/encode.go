package genai

import (
	"encoding/json"
	"fmt"
	"strings"
)

// encoder produces valid JSON in valid UTF-8 from any input, and tracks what it has truncated or omitted. One invalid
// byte would make a collector reject a whole batch.
type encoder struct {
	// limit is the maximum size of the result in bytes. It also bounds the work that is spent on larger input.
	limit     int
	truncated bool
	omitted   omissions
}

// workLimit returns the length of the longest escaped text that could still fit into the limit after it is normalized.
func (e *encoder) workLimit() int { return e.limit * unicodeEscapeSize }

// minItemSize is a lower bound for the size of an encoded message or part.
const minItemSize = 24

func (e *encoder) object(v value) object {
	if !v.isObject() {
		return nil
	}
	return e.appendFields(make(object, 0, 4), v)
}

// appendFields appends the fields of the JSON object v to o. The caller provides the slice, which saves an allocation
// for each event of a stream.
func (e *encoder) appendFields(o object, v value) object {
	o, isComplete := v.fields(o)
	e.truncated = e.truncated || !isComplete
	return o
}

// flatten finds the first of the named fields whose value is an object, and replaces that field in o with the fields
// inside it.
func (e *encoder) flatten(o *object, names ...string) {
	for _, name := range names {
		if o.get(name).isObject() {
			inner := o.take(name)
			*o = e.appendFields(*o, inner)
			return
		}
	}
}

// lastItems returns the items of an array. If there are more than could fit into the limit, it drops the earliest
// items.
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

// clean normalizes text that already has JSON escapes, and truncates it to the limit.
func (e *encoder) clean(escaped string) string {
	return e.cut(normalize(e.cut(escaped, e.workLimit())), e.limit)
}

func (e *encoder) cut(escaped string, limit int) string {
	e.truncated = e.truncated || len(escaped) > limit
	return cutMiddle(escaped, limit)
}

// escape adds JSON escapes to arbitrary bytes, after truncating them to the limit.
func (e *encoder) escape(plain string) string {
	return normalize(strings.ReplaceAll(e.cutPlain(plain, e.limit), `\`, `\\`))
}

func (e *encoder) cutPlain(plain string, limit int) string {
	if len(plain) <= limit {
		return plain
	}
	e.truncated = true
	return plain[:limit/2] + cutMarker + plain[len(plain)-limit/2:]
}

// quote returns a JSON string for text that already has JSON escapes.
func (e *encoder) quote(escaped string) string { return `"` + e.clean(escaped) + `"` }

// quotePlain returns a JSON string for arbitrary bytes.
func (e *encoder) quotePlain(plain string) string { return `"` + e.escape(plain) + `"` }

// copyOf returns v as valid JSON. Malformed JSON is converted to a string.
func (e *encoder) copyOf(v value) string { return e.copyWith(v, e.clean) }

// copyWithoutMedia returns a value of unknown meaning as valid JSON. It replaces long base64 strings with their size,
// and removes the credentials from URLs.
func (e *encoder) copyWithoutMedia(v value) string {
	return e.copyWith(v, func(text string) string {
		if _, data := splitDataURL(text); isBase64(data) {
			e.omitted |= omittedBinaryData
			return fmt.Sprintf("[%d bytes of binary data]", decodedSize(data))
		}
		if isLink := strings.HasPrefix(text, "http") && !strings.Contains(text, " "); isLink && strings.ContainsAny(text, "?@") {
			return e.escape(e.withoutCredentials(value(`"` + text + `"`).decoded()))
		}
		return e.clean(text)
	})
}

// JSON parsers limit the nesting depth and the length of numbers. Phoenix, a tracing backend, shows none of a
// conversation's messages if one value exceeds 200 levels or 4,300 digits. Values beyond the limits below are therefore
// recorded as strings.
const (
	maxDepth       = 64
	maxLiteralSize = 256
)

// copyWith copies a value, and replaces the text of each string with the result of convert.
func (e *encoder) copyWith(v value, convert func(string) string) string {
	switch {
	case v == "":
		return "null"
	case v.isString():
		return `"` + convert(v.text()) + `"`
	}
	var out strings.Builder
	out.Grow(min(len(v), e.limit))
	// The outline is a copy of the result with all strings emptied. Only the outline is validated, because the strings
	// are already valid and checking them would be slow.
	var outline []byte
	depth := 0
	for rest, size := string(v), 0; rest != ""; rest = rest[size:] {
		size = 1
		isExcessive := false
		switch c := rest[0]; {
		case c == '"':
			if size = stringSize(rest); size == 0 {
				return e.quotePlain(mapStrings(string(v), convert))
			}
			out.WriteByte('"')
			out.WriteString(convert(rest[1 : size-1]))
			out.WriteByte('"')
			outline = append(outline, `""`...)
			continue
		case (c == '{' || c == '[') && depth == maxDepth:
			size, isExcessive = containerSize(rest), true
		case c == '{', c == '[':
			depth++
		case c == '}', c == ']':
			depth--
		case isLiteral[c]:
			size = literalSize(rest)
			isExcessive = size > maxLiteralSize
		}
		if isExcessive {
			out.WriteString(e.quotePlain(mapStrings(rest[:size], convert)))
			outline = append(outline, `""`...)
		} else {
			out.WriteString(rest[:size])
			outline = append(outline, rest[:size]...)
		}
	}
	if !json.Valid(outline) {
		return e.quotePlain(mapStrings(string(v), convert))
	}
	return out.String()
}

// mapStrings replaces the text of each string in JSON with the result of convert.
func mapStrings(text string, convert func(string) string) string {
	var out strings.Builder
	for {
		start := strings.IndexByte(text, '"')
		if start < 0 {
			out.WriteString(text)
			return out.String()
		}
		out.WriteString(text[:start+1])
		size := stringSize(text[start:])
		if size == 0 {
			out.WriteString(convert(text[start+1:]))
			return out.String()
		}
		out.WriteString(convert(text[start+1 : start+size-1]))
		out.WriteByte('"')
		text = text[start+size:]
	}
}

// objectOf builds a JSON object from alternating names and encoded values. It omits fields whose value is "".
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

// optional returns the string v as valid JSON, or "" if v is empty or not a string.
func (e *encoder) optional(v value) string {
	if v.text() == "" {
		return ""
	}
	return e.quote(v.text())
}
