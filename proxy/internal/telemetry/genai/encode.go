package genai

import (
	"encoding/json"
	"fmt"
	"strings"
)

// encoder writes valid JSON in valid UTF-8, whatever its input is. One invalid byte would make a collector refuse a whole batch.
type encoder struct {
	// limit is the most that the result can keep. It bounds the work for larger input.
	limit     int
	truncated bool
	omitted   omissions
}

// workLimit is the length of the longest escaped text that could fit into the limit after it is normalized.
func (e *encoder) workLimit() int { return e.limit * unicodeEscapeSize }

// minItemSize is less than the smallest encoded message or part.
const minItemSize = 24

func (e *encoder) object(v value) object {
	if !v.isObject() {
		return nil
	}
	return e.appendMembers(make(object, 0, 4), v)
}

// appendMembers lets the caller provide the memory, which matters for the events of a stream.
func (e *encoder) appendMembers(o object, v value) object {
	o, isComplete := v.members(o)
	e.truncated = e.truncated || !isComplete
	return o
}

// flatten replaces the first of the named members that is an object with the members inside it.
func (e *encoder) flatten(o *object, names ...string) {
	for _, name := range names {
		if o.get(name).isObject() {
			inner := o.take(name)
			*o = e.appendMembers(*o, inner)
			return
		}
	}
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

// clean normalizes text that already has JSON escapes, and cuts it to the limit.
func (e *encoder) clean(escaped string) string {
	return e.cut(normalize(e.cut(escaped, e.workLimit())), e.limit)
}

func (e *encoder) cut(escaped string, limit int) string {
	e.truncated = e.truncated || len(escaped) > limit
	return cutMiddle(escaped, limit)
}

// escape is like clean, but takes arbitrary bytes.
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

// copyOf returns a value as valid JSON. Malformed JSON becomes a string.
func (e *encoder) copyOf(v value) string { return e.copyWith(v, e.clean) }

// copyWithoutMedia is for values whose meaning is unknown. It replaces long base64 strings with their size, and removes
// the credentials from URLs.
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

// Parsers limit the depth of JSON and the length of its numbers. Phoenix shows no message of a conversation in which one value
// exceeds 200 levels or 4,300 digits. Such values are recorded as strings.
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
	// The outline is the copy without the text of its strings. Those are valid already, and validating them would be slow.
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
