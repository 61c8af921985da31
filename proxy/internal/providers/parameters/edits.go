// Package parameters adapts the fields of a request that was written for one model to the provider of another model.
//
// A field is renamed if the provider has an equivalent, and dropped if it is only a hint. All other fields stay, even
// if the provider will reject them, because a response that ignores what the client asked for is worse than an error.
// The package knows about APIs but not about individual models. It learns what a particular model rejects from the
// provider's error message.
package parameters

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// Edits maps the paths of JSON fields to their new values, as raw JSON. A path consists of field names separated by
// dots. An empty value removes the field.
type Edits map[string]string

// Apply returns an edited copy of the JSON object in data, or data itself if there are no edits. Unedited fields keep
// their text and order.
func (e Edits) Apply(data []byte) []byte {
	if len(e) == 0 {
		return data
	}
	return e.Object(gjson.ParseBytes(data))
}

// Object is like Apply, but takes a parsed object. It makes a single pass over the object, no matter how often a field
// name is repeated.
func (e Edits) Object(object gjson.Result) []byte {
	values, nested := map[string]string{}, map[string]Edits{}
	for path := range e {
		name, rest, deeper := strings.Cut(path, ".")
		values[name] = e[name]
		if deeper {
			if nested[name] == nil {
				nested[name] = Edits{}
			}
			nested[name][rest] = e[path]
		}
	}
	out := append(make([]byte, 0, len(object.Raw)+64), '{')
	add := func(key, value string) {
		if len(out) > 1 {
			out = append(out, ',')
		}
		out = append(append(append(out, key...), ':'), value...)
	}
	for key, value := range object.ForEach {
		if _, edited := values[key.Str]; !edited {
			add(key.Raw, value.Raw)
		} else if _, replaced := e[key.Str]; !replaced {
			values[key.Str] = value.Raw
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if value := nested[name].applyToValue(values[name]); value != "" {
			key, _ := json.Marshal(name) // Encoding a string cannot fail.
			add(string(key), value)
		}
	}
	return append(out, '}')
}

// applyToValue applies the edits to the fields of a raw JSON value. A value that is not an object is replaced with an
// object only if the edits set a field.
func (e Edits) applyToValue(value string) string {
	if len(e) == 0 {
		return value
	}
	if object := gjson.Parse(value); object.IsObject() {
		return string(e.Object(object))
	}
	if made := string(e.Object(gjson.Result{})); made != "{}" {
		return made
	}
	return value
}

// EditItems passes each item of array to edit, and returns the Edits that set the named field to the resulting array.
// An empty result removes the item. The Edits are empty if no item changes.
func EditItems(name string, array gjson.Result, edit func(gjson.Result) string) Edits {
	if !array.IsArray() {
		return Edits{}
	}
	items, changed := []byte("["), false
	for _, item := range array.ForEach {
		text := edit(item)
		changed = changed || text != item.Raw
		if text != "" {
			items = append(append(items, text...), ',')
		}
	}
	if !changed {
		return Edits{}
	}
	return Edits{name: string(bytes.TrimSuffix(items, []byte(","))) + "]"}
}

// Overlap reports whether e changes a field that is also changed by the Edits in the others argument, or an object that
// contains such a field.
func (e Edits) Overlap(others Edits) bool {
	for path := range e {
		for other := range others {
			if strings.HasPrefix(other+".", path+".") {
				return true
			}
		}
	}
	return false
}
