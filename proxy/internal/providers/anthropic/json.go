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

// value is a part of a request. Its methods record the first error of the request, and then return nothing of use.
// A prompt can have many megabytes, so it is copied as text and never decoded to a tree.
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

// require fails unless ok, with what the value must be.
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

// text returns a string as JSON.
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

// upTo returns a number from 0 to a limit, or 1 if the value is not set.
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

// each calls f for the items of an optional array.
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

func (v value) member(name string) value { return value{v.Get(name), v.path + "." + name, v.err} }

// members calls f for those of an object.
func (v value) members(f func(name string, member value)) {
	v.require(v.IsObject(), "an object")
	if *v.err != nil {
		return
	}
	v.ForEach(func(key, item gjson.Result) bool {
		// All values inside repeat the path, so it has only the start of a long name.
		f(key.Str, value{item, v.path + "." + key.Str[:min(len(key.Str), 64)], v.err})
		return *v.err == nil
	})
}

// innerHints describe a message, one of its parts, a tool or a stream.
var innerHints = []string{
	"name", "detail", "filename", "uuid", "prompt_cache_breakpoint", "defer_loading", "include_obfuscation", "continuous_usage_stats",
	// Clients return an earlier answer as they got it. Anthropic accepts only reasoning that it has signed.
	"annotations", "parsed", "parsed_arguments", "index", "reasoning_content", "reasoning_details", "extra_content", "provider_specific_fields",
}

// object returns the members with these names, and fails if another one asks for something.
func (v value) object(names ...string) map[string]value {
	members := make(map[string]value, len(names))
	for _, name := range names {
		members[name] = value{path: v.path + "." + name, err: v.err}
	}
	v.members(func(name string, member value) {
		if _, known := members[name]; known {
			members[name] = member
		} else if !parameters.Optional(name, member.Result) && !slices.Contains(innerHints, name) {
			member.unsupported()
		}
	})
	return members
}

// list is the text of items or members, with commas between them.
type list []byte

func (l *list) addf(format string, args ...any) {
	if len(*l) > 0 {
		*l = append(*l, ',')
	}
	*l = fmt.Appendf(*l, format, args...)
}

// encode is for values that always have an encoding.
func encode(v any) []byte {
	text, _ := json.Marshal(v)
	return text
}
