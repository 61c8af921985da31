package anthropic

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
)

// FieldError says which field of a request cannot be translated.
type FieldError struct {
	Field, Rule string
}

func (e *FieldError) Error() string { return e.Field + " " + e.Rule }

// value is a JSON value within a request body. Its methods record the request's first validation error, and their
// results are meaningless after that. A prompt can be many megabytes long, so it is copied as text and never decoded
// into a tree.
type value struct {
	gjson.Result
	path string
	err  *error
}

func (v value) fail(rule string) {
	if *v.err == nil {
		*v.err = &FieldError{Field: fmt.Sprintf("%.200s", strings.TrimPrefix(v.path, ".")), Rule: rule}
	}
}

// require records an error unless ok is true. wanted describes a valid value, for the error message.
func (v value) require(ok bool, wanted string) {
	switch {
	case ok:
	case v.set():
		v.fail(fmt.Sprintf("is %.40s; it must be %s", v.Raw, wanted))
	default:
		v.fail("is missing; it must be " + wanted)
	}
}

func (v value) unsupported() {
	v.fail("has no equivalent in the Anthropic API, which serves this request; remove it, or list it in spec.parameters.drop of the AIService")
}

// set reports whether the value is neither absent nor null.
func (v value) set() bool { return v.Type != gjson.Null }

// text requires the value to be a string, and returns it as raw JSON, including the quotes.
func (v value) text() string {
	v.require(v.Type == gjson.String, "a string")
	return v.Raw
}

func (v value) boolean() bool {
	v.require(!v.set() || v.IsBool(), "true or false")
	return v.Bool()
}

func (v value) integer() int32 {
	v.require(v.Type == gjson.Number && v.Num >= 0 && v.Num < 1<<31 && v.Num == float64(int32(v.Num)), "a whole number that is not negative")
	return int32(v.Num)
}

// upTo requires the value to be a number from 0 to limit, and returns it. It returns 1 if the value is not set.
func (v value) upTo(limit float64) float64 {
	if !v.set() {
		return 1
	}
	v.require(v.Type == gjson.Number && v.Num >= 0 && v.Num <= limit, fmt.Sprint("a number from 0 to ", limit))
	return v.Num
}

func (v value) oneOf(names ...string) string {
	if !slices.Contains(names, v.Str) {
		v.require(false, strings.Join(names, " or ")+" for the Anthropic API")
	}
	return v.Str
}

// each calls f for each item of an array, and stops at the first error. The array may be absent or null.
func (v value) each(f func(value)) {
	v.require(!v.set() || v.IsArray(), "an array")
	if !v.IsArray() {
		return
	}
	v.ForEach(func(i, item gjson.Result) bool {
		f(value{item, fmt.Sprintf("%s[%d]", v.path, i.Int()), v.err})
		return *v.err == nil
	})
}

func (v value) field(name string) value { return value{v.Get(name), v.path + "." + name, v.err} }

// fields requires the value to be an object, and calls f for each of its fields. It stops at the first error.
func (v value) fields(f func(name string, field value)) {
	v.require(v.IsObject(), "an object")
	if *v.err != nil {
		return
	}
	v.ForEach(func(key, item gjson.Result) bool {
		// Every nested value repeats the path, so long field names are truncated in it.
		f(key.Str, value{item, v.path + "." + key.Str[:min(len(key.Str), 64)], v.err})
		return *v.err == nil
	})
}

// innerHints are the fields of a message, content part, tool or stream options that the translation may ignore.
var innerHints = []string{
	"name", "detail", "filename", "uuid", "prompt_cache_breakpoint", "defer_loading", "include_obfuscation", "continuous_usage_stats",
	// Clients send earlier responses back as they received them, including these fields. Anthropic accepts only
	// reasoning that it has signed.
	"annotations", "parsed", "parsed_arguments", "index", "reasoning_content", "reasoning_details", "extra_content", "provider_specific_fields",
}

// object returns the object's fields that have the given names. It records an error for any other field, unless that
// field can be ignored without changing what the request asks for.
func (v value) object(names ...string) map[string]value {
	fields := make(map[string]value, len(names))
	for _, name := range names {
		fields[name] = value{path: v.path + "." + name, err: v.err}
	}
	v.fields(func(name string, field value) {
		if _, known := fields[name]; known {
			fields[name] = field
		} else if !parameters.Optional(name, field.Result) && !slices.Contains(innerHints, name) {
			field.unsupported()
		}
	})
	return fields
}

// list is a comma-separated sequence of JSON array items or object fields, without the enclosing brackets.
type list []byte

func (l *list) addf(format string, args ...any) {
	if len(*l) > 0 {
		*l = append(*l, ',')
	}
	*l = fmt.Appendf(*l, format, args...)
}

// encode returns v as JSON. It ignores errors, so v must be a value that can always be encoded.
func encode(v any) []byte {
	text, _ := json.Marshal(v)
	return text
}
