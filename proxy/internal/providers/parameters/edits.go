// Package parameters adapts the members of a request that was written for one model to the provider of another.
//
// A member is renamed if the provider has an equivalent, and left out if it is only a hint. All others stay, also if the
// provider will refuse them: an answer that ignores what was asked for is worse than an error. The package knows APIs and no
// models. What a single model refuses, it reads from the refusal.
package parameters

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// Edits has the values of members as JSON, by their paths. A path has dots between its names. An empty value removes a member.
type Edits map[string]string

// Parse returns the object of a body. Editors on Windows write a byte order mark, and model servers accept it.
func Parse(data []byte) gjson.Result {
	return gjson.ParseBytes(bytes.TrimPrefix(data, []byte("\uFEFF")))
}

// Apply returns an edited copy of an object, or data itself if there are no Edits. Other members keep their text and order.
func (e Edits) Apply(data []byte) []byte {
	if len(e) == 0 {
		return data
	}
	return e.Object(Parse(data))
}

// Object is Apply for a parsed object. It reads it once, however often that has a name.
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
		if value := nested[name].inside(values[name]); value != "" {
			key, _ := json.Marshal(name) // It is a string.
			add(string(key), value)
		}
	}
	return append(out, '}')
}

// inside edits the members of a value. One that is no object gives way only if there is something to set.
func (e Edits) inside(value string) string {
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

// EditItems returns the Edits that give a member the items of its array as edit returns them, or none if all stay the same.
// "" removes an item.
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

// Overlap reports whether the Edits change a member that others change too, or an object with such a member.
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
