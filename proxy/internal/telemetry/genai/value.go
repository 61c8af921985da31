package genai

import (
	"encoding/json/jsontext"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// value is the raw text of a JSON value. It is empty for a field that is absent.
type value string

func (v value) isString() bool { return strings.HasPrefix(string(v), `"`) }
func (v value) isObject() bool { return strings.HasPrefix(string(v), "{") }
func (v value) isArray() bool  { return strings.HasPrefix(string(v), "[") }
func (v value) isNumber() bool { return v != "" && strings.IndexByte("-0123456789", v[0]) >= 0 }

func (v value) isEmpty() bool { return v == "" || v == "null" || v == `""` || v == "[]" || v == "{}" }

// text returns a string without its quotes but with its escapes. It returns "" for other values.
func (v value) text() string {
	if !v.isString() || len(v) < 2 {
		return ""
	}
	return string(v[1 : len(v)-1])
}

// decoded returns a normalized string without its escapes. It returns "" for other values.
func (v value) decoded() string {
	text := normalize(v.text())
	if !strings.Contains(text, `\`) {
		return text
	}
	plain, _ := jsontext.AppendUnquote(nil, `"`+text+`"`) // Normalized text is valid.
	return string(plain)
}

func (v value) number() int64 { return gjson.Parse(string(v)).Int() }

// items iterates over the items of an array. Any other non-empty value is treated as an array of one item.
func (v value) items(yield func(value) bool) {
	switch {
	case v.isArray():
		for item, rest := nextValue(string(v[1:])); item != ""; item, rest = nextValue(rest) {
			if !yield(item) {
				return
			}
		}
	case !v.isEmpty():
		yield(v)
	}
}

// object holds the fields of a JSON object. Converters take out the fields that they recognize, and the remaining
// fields are recorded as unknown content.
type object []objectField

type objectField struct {
	name  string
	value value
}

// maxFields bounds the memory for an object with millions of fields. No API has nearly as many.
const maxFields = 1024

// fields appends the fields of the object v to o. isComplete is false if fields were dropped because of maxFields.
func (v value) fields(o object) (_ object, isComplete bool) {
	if !v.isObject() {
		return o, true
	}
	for rest := string(v[1:]); ; {
		var name, content value
		name, rest = nextValue(rest)
		content, rest = nextValue(rest)
		if name == "" || content == "" {
			return o, true
		}
		if len(o) >= maxFields {
			return o, false
		}
		m := objectField{name.text(), content}
		if strings.Contains(m.name, `\`) {
			m.name = name.decoded()
		}
		o = append(o, m)
	}
}

// get returns the value of the last field with the given name. Engines also use the last duplicate, so a duplicate
// cannot hide a prompt.
func (o object) get(name string) value {
	for _, m := range slices.Backward(o) {
		if m.name == name {
			return m.value
		}
	}
	return ""
}

// first returns the value of the first named field that is not empty.
func (o object) first(names ...string) value {
	for _, name := range names {
		if v := o.get(name); !v.isEmpty() {
			return v
		}
	}
	return ""
}

// take removes the named field and returns its value. Earlier duplicates stay, so they are recorded with the
// unrecognized fields.
func (o *object) take(name string) value {
	for i, m := range slices.Backward(*o) {
		if m.name == name {
			copy((*o)[i:], (*o)[i+1:])
			*o = (*o)[:len(*o)-1]
			return m.value
		}
	}
	return ""
}

// takeString removes the named field and returns its value if that is a string. Any other value stays in o, to be
// recorded with the unrecognized fields.
func (o *object) takeString(name string) value {
	if !o.get(name).isString() {
		return ""
	}
	return o.take(name)
}

// takeFirst removes the first named field that is not empty, and returns its value.
func (o *object) takeFirst(names ...string) value {
	for _, name := range names {
		if !o.get(name).isEmpty() {
			return o.take(name)
		}
	}
	return ""
}

// drop removes the fields that are empty or for which isUnwanted returns true.
func (o *object) drop(isUnwanted func(objectField) bool) {
	kept := 0
	for _, m := range *o {
		if !m.value.isEmpty() && !isUnwanted(m) {
			(*o)[kept] = m
			kept++
		}
	}
	*o = (*o)[:kept]
}
